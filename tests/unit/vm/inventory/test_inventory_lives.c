// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * S18, in random lives of a VM. The model has files of a few blocks, a QEMU, libvirt's definition
 * and the unit's records. The power may fail after each step, and either host may then start the
 * VM. Each life has its number as its seed.
 */
#include "tests/unit/unit.h"

#include <stdio.h>

#include "vm/inventory/choose.h"
#include "vm/inventory/follow.h"
#include "vm/inventory/json.h"

#define LIVES 8000
#define STEPS 18
#define DISKS 2
#define BLOCKS 3
#define FILES (DISKS * (STEPS + 1))
#define UNIT "/unit"
#define CUT_ONE_IN 9

struct data {
	unsigned block[BLOCKS]; /* 0: not allocated */
};

struct file {
	char path[32];
	struct file *base;
	struct file *head; /* a merge has made its head name this base, but no definition yet */
	struct data data;
	int64_t written;
	bool exists, vmtwins, merged;
	bool base_written;    /* so the inventory need not offer its snapshot */
	bool spent;	      /* its snapshot is deleted */
	bool watched, closed; /* by the mount */
	struct data kept;     /* what its base had when it was made */
};

/* A disk in a definition. */
struct entry {
	struct file *file; /* NULL: the definition does not have this disk */
	char target[4];
};

struct definition {
	struct entry disk[DISKS];
};

/* The truth about a disk, which the inventory has to find. */
struct disk {
	struct file *top, *job;
	bool lower_job; /* a commit between two lower layers runs */
	struct data flushed;
	char target[4]; /* "": QEMU does not have it */
};

static struct world {
	unsigned life, clock, files;
	GRand *random;
	struct file file[FILES];
	struct disk disk[DISKS];
	struct definition libvirts, units;
	char *json;
	bool runs, starts, refused;
	bool taken_over; /* by the other host, which has not started the VM yet */
	bool has_merged_lower;
	bool unrecorded; /* a person has changed a chain since the last save */
} w;

static struct {
	unsigned starts, refusals, deletions, reverts, reverts_by_hand, corrections;
	unsigned lower_merges, merges_off, snapshots_off, reverts_after_merge, deep_reverts;
} total;

#define holds(condition)                                             \
	do {                                                         \
		if (!(condition))                                    \
			fail_msg("life %u: %s", w.life, #condition); \
	} while (0)

static unsigned draw(unsigned count)
{
	return (unsigned)g_rand_int_range(w.random, 0, (int)count);
}

/* ---- files ----------------------------------------------------------------------------------- */

static struct file *plan_file(struct file *base)
{
	struct file *file = &w.file[w.files];
	snprintf(file->path, sizeof file->path, UNIT "/image%u", w.files++);
	file->base = base;
	return file;
}

static struct data data_of(const struct file *file)
{
	struct data data = {{0}};
	for (; file; file = file->base) {
		holds(file->exists);
		for (unsigned b = 0; b < BLOCKS; b++)
			if (!data.block[b])
				data.block[b] = file->data.block[b];
	}
	return data;
}

static bool is_same(struct data a, struct data b)
{
	return memcmp(&a, &b, sizeof a) == 0;
}

static bool is_empty(const struct file *file)
{
	return is_same(file->data, (struct data){{0}});
}

static struct file *create(struct file *file)
{
	file->exists = true;
	file->written = ++w.clock;
	return file;
}

static void write_block(struct file *file, unsigned block, unsigned value)
{
	file->data.block[block] = value;
	file->written = ++w.clock;
}

static struct file *file_at(const char *path)
{
	struct file *file = w.file;
	while (strcmp(file->path, path) != 0)
		file++;
	return file;
}

/* Returns vmtwin's overlay among the layers from top down to, but without, end. */
static struct file *vmtwins_between(struct file *top, const struct file *end)
{
	while (top != end && !(top->vmtwins && top->base))
		top = top->base;
	return top == end ? NULL : top;
}

static bool has_overlay(const struct file *base)
{
	for (const struct file *file = w.file; file < w.file + w.files; file++)
		if (file->exists && file->base == base)
			return true;
	return false;
}

static struct file *file_above(struct file *top, const struct file *file)
{
	while (top && top->base != file)
		top = top->base;
	return top;
}

/* Returns any of vmtwin's overlays of the disk, or NULL. */
static struct file *draw_overlay(const struct disk *disk)
{
	struct file *drawn = NULL;
	unsigned count = 0;
	for (struct file *file = disk->top; file->base; file = file->base)
		if (file->vmtwins && draw(++count) == 0)
			drawn = file;
	return drawn;
}

/* Returns the overlay whose merge was interrupted, or NULL. No other job runs before that ends. */
static struct file *spent_overlay(const struct disk *disk)
{
	struct file *file = disk->top;
	while (file && !file->spent)
		file = file->base;
	return file;
}

/* A person writes to a lower layer, which the guest sees through all above it. */
static void spoil_above(const struct disk *disk, const struct file *written)
{
	for (struct file *file = disk->top; file != written; file = file->base)
		file->base_written = true;
}

/* ---- the records ----------------------------------------------------------------------------- */

/* What one process of vmtwin has read. */
struct view {
	struct inventory *inventory;
	struct images *images;
};

static void close_view(struct view *v)
{
	inventory_free(v->inventory);
	images_free(v->images);
}
#define VIEW_AUTO __attribute__((cleanup(close_view)))

static struct view open_view(void)
{
	struct view v = {w.json ? inventory_from_json(w.json, UNIT) : inventory_new(),
			 images_new(NULL)};
	holds(v.inventory);
	v.images->overlays = g_ptr_array_new();
	for (const struct file *file = w.file; file < w.file + w.files; file++) {
		if (!file->exists)
			continue;
		const struct file *base = file->head ? file->head : file->base;
		struct image *image = images_add(v.images, file->path, base ? base->path : NULL);
		image->stamp = (struct image_stamp){.bytes = 1, .written_ns = file->written};
		image->empty = file->base && is_empty(file);
		image->closed = file->closed;
		if (file->base)
			g_ptr_array_add(v.images->overlays, image);
	}
	return v;
}

static void watch_tops(const struct inventory *inventory)
{
	for (const struct inventory_disk *disk = inventory->disks; disk; disk = disk->next)
		for (const struct inventory_layer *layer = disk->top; layer; layer = layer->below)
			if (layer->opened) {
				holds(layer != disk->top); /* or the watch would never end */
				file_at(disk->top->path)->watched = true;
				file_at(disk->top->path)->closed = false;
			}
}

static void save(const struct view *v)
{
	watch_tops(v->inventory);
	g_free(w.json);
	w.json = inventory_to_json(v->inventory, UNIT);
	w.units = w.libvirts;
	w.unrecorded = w.taken_over = false;
}

static struct inventory_want *wants_of(const struct view *v)
{
	struct inventory_want *wants = NULL;
	for (unsigned i = DISKS; i-- > 0;) {
		const struct entry *entry = &w.libvirts.disk[i];
		if (!entry->file)
			continue;
		struct inventory_want *want = inventory_alloc(v->inventory, sizeof *want);
		*want = (struct inventory_want){.next = wants,
						.target = entry->target,
						.path = entry->file->path,
						.format = "qcow2",
						.missing = !entry->file->exists};
		wants = want;
	}
	return wants;
}

static struct inventory_disk *see(const struct view *v, const char *target, const struct file *top)
{
	struct inventory_disk *disk = inventory_new_disk(v->inventory, target);
	for (struct inventory_layer **end = &disk->top; top; top = top->base) {
		*end = inventory_new_layer(v->inventory, top->path, "qcow2");
		(*end)->in_unit = true;
		end = &(*end)->below;
	}
	return disk;
}

static void follow(const struct view *v)
{
	struct inventory_sighting seen = {.host = "host",
					  .wants = wants_of(v),
					  .live = w.runs && !w.starts,
					  .ended = !w.runs};
	for (unsigned i = 0; i < DISKS; i++) {
		const struct entry *entry = &w.libvirts.disk[i];
		const struct disk *has = &w.disk[i];
		if (w.runs ? !has->target[0] : !entry->file)
			continue;
		struct inventory_disk *disk =
		    w.runs ? see(v, has->target, has->top) : see(v, entry->target, entry->file);
		if (has->job)
			disk->job = has->job->path;
		seen.job_runs |= has->job || has->lower_job;
		disk->next = seen.disks;
		seen.disks = disk;
	}
	inventory_follow(v->inventory, v->images, &seen);
}

static void monitor(void)
{
	VIEW_AUTO struct view v = open_view();
	follow(&v);
	save(&v);
}

/* No only copy is deleted. */
static void delete_needless(void)
{
	VIEW_AUTO struct view v = open_view();
	follow(&v);
	for (struct file *file = w.file; file < w.file + w.files; file++) {
		if (!inventory_may_delete(v.inventory, v.images, wants_of(&v), file->path))
			continue;
		holds(file->vmtwins && (file->merged || is_empty(file)));
		file->exists = false;
		total.deletions++;
	}
	for (unsigned i = 0; i < DISKS; i++)
		holds(is_same(data_of(w.disk[i].top), w.disk[i].flushed));
}

/* Enters the chosen images in the definition. They have what the guest has flushed. */
static bool choose(const struct view *v, struct inventory_circumstances how)
{
	struct inventory_doubt doubt;
	struct inventory_want *want = wants_of(v);
	how.edited = true;
	how.ran_here = !w.taken_over;
	if (!inventory_choose(v->inventory, v->images, how, want, &doubt)) {
		holds(w.unrecorded);
		w.refused = true;
		total.refusals++;
		return false;
	}
	for (unsigned i = 0; i < DISKS; i++) {
		struct entry *entry = &w.libvirts.disk[i];
		if (!entry->file)
			continue;
		total.corrections += strcmp(want->image, want->path) != 0;
		entry->file = w.disk[i].top = file_at(want->image);
		holds(is_same(data_of(entry->file), w.disk[i].flushed));
		want = want->next;
	}
	return true;
}

/* ---- the VM's beginning and end -------------------------------------------------------------- */

static void start(void)
{
	VIEW_AUTO struct view v = open_view();
	if (!choose(&v, (struct inventory_circumstances){}))
		return;
	for (unsigned i = 0; i < DISKS; i++)
		if (w.libvirts.disk[i].file)
			strcpy(w.disk[i].target, w.libvirts.disk[i].target);
	w.runs = w.starts = true;
	follow(&v);
	w.starts = false;
	save(&v);
	total.starts++;
}

static void end_qemu(void)
{
	w.runs = false;
	for (unsigned i = 0; i < DISKS; i++) {
		w.disk[i].target[0] = '\0';
		w.disk[i].job = NULL;
		w.disk[i].lower_job = false;
	}
}

/* A definition that does not name the top cannot show whether a commit has switched. */
static void close_tops(void)
{
	for (unsigned i = 0; i < DISKS; i++) {
		struct file *top = w.disk[i].top;
		top->closed = top->watched;
		w.unrecorded |= top->closed && w.libvirts.disk[i].file != top;
	}
}

static bool shut_down(void)
{
	close_tops();
	end_qemu();
	VIEW_AUTO struct view v = open_view();
	if (!choose(&v, (struct inventory_circumstances){.shut_down = true}))
		return false;
	follow(&v);
	save(&v);
	return true;
}

/* Returns true if the power fails now, or QEMU is killed. */
static bool is_cut(void)
{
	if (draw(CUT_ONE_IN) != 0)
		return false;
	end_qemu();
	w.taken_over = draw(2);
	if (w.taken_over)
		w.libvirts = w.units;
	else if (draw(2))
		close_tops();
	return true;
}

static void guest_writes(void)
{
	for (unsigned i = 0; i < DISKS; i++) {
		struct disk *disk = &w.disk[i];
		if (!disk->target[0] || draw(2))
			continue;
		unsigned block = draw(BLOCKS);
		disk->flushed.block[block] = ++w.clock;
		write_block(disk->top, block, w.clock);
	}
}

/* The guest goes on, and the power may fail. Returns false if it has. */
static bool goes_on(void)
{
	guest_writes();
	return !is_cut();
}

/* ---- what QEMU and libvirt do ---------------------------------------------------------------- */

/* libvirt follows in the definition only if that names the same image. */
static void switch_to(unsigned i, struct file *file)
{
	if (w.libvirts.disk[i].file == w.disk[i].top)
		w.libvirts.disk[i].file = file;
	w.disk[i].top = file;
	w.disk[i].job = NULL;
}

static void copy_blocks(const struct disk *disk, unsigned count)
{
	for (unsigned b = 0; b < count; b++)
		if (disk->top->data.block[b])
			write_block(disk->job, b, disk->top->data.block[b]);
}

static void pivot(unsigned i)
{
	copy_blocks(&w.disk[i], BLOCKS);
	w.disk[i].top->closed = w.disk[i].top->watched;
	switch_to(i, w.disk[i].job);
}

/* ---- vmtwin's jobs --------------------------------------------------------------------------- */

static struct file *plan_overlay(const struct view *v, struct file *base, unsigned snapshot)
{
	struct file *overlay = plan_file(base);
	overlay->vmtwins = true;
	inventory_add_former(v->inventory, overlay->path, snapshot, INVENTORY_PLANNED);
	return overlay;
}

/* The guest is paused from the switch until the save. */
static void snapshot(unsigned i)
{
	if (spent_overlay(&w.disk[i]))
		return;
	VIEW_AUTO struct view v = open_view();
	follow(&v);
	struct file *overlay = plan_overlay(&v, w.disk[i].top, ++v.inventory->last_snapshot);
	save(&v);
	if (!goes_on())
		return;
	create(overlay);
	if (!goes_on())
		return;
	overlay->kept = w.disk[i].flushed;
	switch_to(i, overlay);
	if (!is_cut())
		monitor();
}

static void merge_top(unsigned i)
{
	struct disk *disk = &w.disk[i];
	VIEW_AUTO struct view v = open_view();
	follow(&v);
	struct inventory_disk *known = inventory_disk_with(v.inventory, disk->top->path);
	inventory_begin_merge(known);
	disk->top->base_written = true;
	save(&v);
	if (!goes_on())
		return;
	disk->job = disk->top->base;
	copy_blocks(disk, draw(BLOCKS + 1));
	if (!goes_on())
		return;
	copy_blocks(disk, BLOCKS);
	known->own_job = true;
	save(&v);
	if (!goes_on())
		return;
	disk->top->merged = true;
	pivot(i);
	if (is_cut())
		return;
	monitor();
	if (goes_on())
		delete_needless();
}

static void commit_blocks(const struct file *overlay, unsigned count)
{
	for (unsigned b = 0; b < count; b++)
		if (overlay->data.block[b])
			write_block(overlay->base, b, overlay->data.block[b]);
}

static void begin_idle_merge(const struct file *overlay)
{
	VIEW_AUTO struct view v = open_view();
	follow(&v);
	const struct inventory_disk *known = inventory_disk_with(v.inventory, overlay->path);
	inventory_begin_idle_merge(known, inventory_layer_in(known, overlay->path));
	save(&v);
}

static void change_head(struct file *above, const struct file *overlay)
{
	above->head = overlay->base;
	above->written = ++w.clock;
}

static void drop_from_chain(struct file *above, struct file *overlay)
{
	above->base = g_steal_pointer(&above->head);
	overlay->merged = w.has_merged_lower = true;
}

/* The agent reads the images before it asks libvirt, so QEMU's last writes may come in between. */
static void merge_lower(struct disk *disk, struct file *overlay)
{
	struct file *above = file_above(disk->top, overlay);
	begin_idle_merge(overlay);
	disk->lower_job = true;
	commit_blocks(overlay, draw(BLOCKS + 1));
	if (draw(2))
		monitor();
	if (!goes_on())
		return;
	VIEW_AUTO struct view early = open_view();
	commit_blocks(overlay, BLOCKS);
	change_head(above, overlay);
	if (!goes_on())
		return;
	drop_from_chain(above, overlay);
	if (draw(2)) {
		follow(&early);
		save(&early);
	}
	disk->lower_job = false;
	total.lower_merges++;
	if (!goes_on())
		return;
	monitor();
	if (goes_on())
		delete_needless();
}

/* Returns the overlay of the snapshot that is deleted now, or NULL. */
static struct file *give_up_snapshot(const struct disk *disk)
{
	struct file *overlay = spent_overlay(disk);
	if (!overlay)
		overlay = draw_overlay(disk);
	if (!overlay || !disk->top->vmtwins)
		return NULL;
	overlay->spent = overlay->base_written = true;
	return overlay;
}

static void merge(unsigned i)
{
	struct file *overlay = give_up_snapshot(&w.disk[i]);
	if (overlay == w.disk[i].top)
		merge_top(i);
	else if (overlay)
		merge_lower(&w.disk[i], overlay);
}

static void merge_off(unsigned i)
{
	struct disk *disk = &w.disk[i];
	struct file *overlay = w.libvirts.disk[i].file ? give_up_snapshot(disk) : NULL;
	if (!overlay)
		return;
	struct file *above = file_above(disk->top, overlay);
	delete_needless();
	begin_idle_merge(overlay);
	commit_blocks(overlay, draw(BLOCKS + 1));
	if (is_cut())
		return;
	commit_blocks(overlay, BLOCKS);
	overlay->written = ++w.clock; /* qemu-img opens it for writing */
	if (above)
		change_head(above, overlay);
	if (is_cut())
		return;
	if (above)
		drop_from_chain(above, overlay);
	else
		switch_to(i, overlay->base);
	overlay->merged = true;
	monitor();
	total.merges_off++;
	if (is_cut())
		return;
	delete_needless();
	holds(!overlay->exists || has_overlay(overlay));
}

static void snapshot_off(unsigned i)
{
	struct disk *disk = &w.disk[i];
	if (!w.libvirts.disk[i].file || spent_overlay(disk))
		return;
	VIEW_AUTO struct view v = open_view();
	struct file *overlay = plan_overlay(&v, disk->top, ++v.inventory->last_snapshot);
	save(&v);
	if (is_cut())
		return;
	create(overlay)->kept = disk->flushed;
	if (is_cut())
		return;
	switch_to(i, overlay);
	monitor();
	total.snapshots_off++;
}

/* The inventory offers a snapshot exactly as long as its data is unchanged. */
static bool is_offered(const struct view *v, const struct file *overlay)
{
	const struct inventory_disk *known = inventory_disk_with(v->inventory, overlay->path);
	const struct inventory_layer *base = inventory_layer_in(known, overlay->base->path);
	if (!inventory_has_snapshot(v->inventory, known, base, v->images)) {
		holds(overlay->base_written);
		return false;
	}
	holds(base->keeps == inventory_layer_in(known, overlay->path)->made_for);
	holds(is_same(data_of(overlay->base), overlay->kept));
	return true;
}

static void check_snapshots(unsigned i)
{
	VIEW_AUTO struct view v = open_view();
	for (const struct file *file = w.disk[i].top; file->base; file = file->base)
		if (file->vmtwins)
			is_offered(&v, file);
}

static void revert(unsigned i)
{
	struct disk *disk = &w.disk[i];
	struct file *overlay = draw_overlay(disk);
	if (!overlay || !w.libvirts.disk[i].file || spent_overlay(disk))
		return;
	if (draw(4) == 0) { /* as by guestfish */
		write_block(overlay->base, draw(BLOCKS), ++w.clock);
		spoil_above(disk, overlay->base);
	}
	VIEW_AUTO struct view v = open_view();
	if (!is_offered(&v, overlay)) {
		w.refused = true;
		return;
	}
	const struct inventory_disk *known = inventory_disk_with(v.inventory, overlay->path);
	unsigned number = inventory_layer_in(known, overlay->path)->made_for;
	total.deep_reverts += vmtwins_between(disk->top, overlay) != NULL;
	for (struct file *file = disk->top; file != overlay->base; file = file->base)
		file->exists = !file->vmtwins;
	disk->top = w.libvirts.disk[i].file = create(plan_overlay(&v, overlay->base, number));
	disk->flushed = disk->top->kept = overlay->kept;
	save(&v);
	monitor();
	total.reverts++;
	total.reverts_after_merge += w.has_merged_lower;
}

/* ---- what people do -------------------------------------------------------------------------- */

/* The agent saves each such change, but only after a moment. */
static void is_noticed(void)
{
	if (goes_on())
		monitor();
}

static void snapshot_by_hand(unsigned i)
{
	switch_to(i, create(plan_file(w.disk[i].top)));
	w.unrecorded = true;
	is_noticed();
}

/* A commit may end before the agent has seen it. A person who cancels one takes longer. */
static void commit_by_hand(unsigned i)
{
	struct disk *disk = &w.disk[i];
	struct file *top = disk->top;
	bool is_slow = draw(2);
	if (!top->base || spent_overlay(disk))
		return;
	disk->job = top->base;
	top->base_written = true;
	w.unrecorded = true;
	copy_blocks(disk, draw(BLOCKS + 1));
	if (is_slow)
		monitor();
	if (!goes_on())
		return;
	if (is_slow && draw(3) == 0) {
		copy_blocks(disk, draw(BLOCKS + 1));
		disk->job = NULL;
		is_noticed();
		return;
	}
	pivot(i);
	w.unrecorded = true;
	if (!goes_on())
		return;
	monitor();
	top->exists = draw(2);
}

/* The disk's target says nothing about which disk it is. */
static void name_target(unsigned i)
{
	char *target = w.libvirts.disk[i].target;
	do
		snprintf(target, sizeof w.libvirts.disk[i].target, "%cd%c", "vs"[draw(2)],
			 "ab"[draw(2)]);
	while (strcmp(target, w.libvirts.disk[!i].target) == 0 ||
	       strcmp(target, w.disk[!i].target) == 0);
}

static void change_bus(unsigned i)
{
	if (w.libvirts.disk[i].file)
		name_target(i);
	if (w.runs)
		is_noticed();
}

/* A person who attaches a disk to a running VM says on which image. */
static void attach_or_detach(unsigned i)
{
	struct entry *entry = &w.libvirts.disk[i];
	if (entry->file) {
		*entry = (struct entry){.file = NULL};
	} else {
		entry->file = w.disk[i].top;
		name_target(i);
	}
	if (!w.runs)
		return;
	strcpy(w.disk[i].target, entry->target);
	is_noticed();
}

/* Only below libvirt's own snapshots of a VM that is off is that a revert. */
static void define_lower_layer(unsigned i)
{
	struct disk *disk = &w.disk[i];
	struct file *lower = disk->top->base;
	if (!lower)
		return;
	if (lower->base && draw(2))
		lower = lower->base;
	if (!w.libvirts.disk[i].file && w.runs)
		return;
	if (!w.libvirts.disk[i].file)
		name_target(i);
	w.libvirts.disk[i].file = lower;
	if (w.runs) {
		is_noticed();
	} else if (!vmtwins_between(disk->top, lower)) {
		disk->top = lower;
		disk->flushed = data_of(lower);
		total.reverts_by_hand++;
	}
}

/* ---- the lives ------------------------------------------------------------------------------- */

static void step(void)
{
	static void (*const on_chain[])(unsigned) = {snapshot,	    snapshot, snapshot,
						     merge,	    merge,    snapshot_by_hand,
						     commit_by_hand};
	static void (*const on_definition[])(unsigned) = {change_bus, attach_or_detach,
							  define_lower_layer};
	static void (*const while_off[])(unsigned) = {snapshot_off, merge_off, revert};
	unsigned i = draw(DISKS), kind = draw(9);
	guest_writes();
	if (kind < 4 && w.disk[i].target[0])
		on_chain[draw(G_N_ELEMENTS(on_chain))](i);
	else if (kind < 6)
		on_definition[draw(G_N_ELEMENTS(on_definition))](i);
	else if (!shut_down())
		return;
	else if (kind == 6)
		on_definition[draw(G_N_ELEMENTS(on_definition))](i);
	else
		while_off[draw(G_N_ELEMENTS(while_off))](i);
	if (!w.runs && !w.refused)
		start();
	if (w.runs && draw(4) == 0)
		delete_needless();
	if (w.runs && !w.refused && w.disk[i].target[0])
		check_snapshots(i);
}

static void live(unsigned life)
{
	w = (struct world){.life = life, .random = g_rand_new_with_seed(life)};
	for (unsigned i = 0; i < DISKS; i++) {
		w.disk[i].top = w.libvirts.disk[i].file = create(plan_file(NULL));
		name_target(i);
	}
	start();
	for (unsigned n = 0; n < STEPS && !w.refused; n++)
		step();
	g_rand_free(w.random);
	g_free(w.json);
}

static void the_guests_data_starts_and_stays(void **)
{
	for (unsigned life = 0; life < LIVES; life++)
		live(life);
	/* The lives must reach what they are meant to test. */
	assert_true(total.starts > 2 * LIVES && total.corrections > LIVES / 10);
	assert_true(total.deletions > LIVES / 10 && total.refusals > 0);
	assert_true(total.reverts > LIVES / 10 && total.reverts_by_hand > 0);
	assert_true(total.lower_merges > LIVES / 20 && total.merges_off > LIVES / 20);
	assert_true(total.snapshots_off > LIVES / 10 && total.deep_reverts > LIVES / 100);
	assert_true(total.reverts_after_merge > LIVES / 100);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(the_guests_data_starts_and_stays)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
