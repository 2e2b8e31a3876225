// SPDX-License-Identifier: GPL-2.0-or-later
/* Which images a VM is started from: real files with qcow2's head, as qemu-img and libvirt write
 * it. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "vm/disks/outside.h"

#define ROOM (VT_PATH_MAX + 64)

static char home[64];
static struct vm_changes changes;
static struct vm_refusal refusal;
static struct vm_saved saved;
static char *fitted;

static int setup(void **state)
{
	(void)state;
	snprintf(home, sizeof home, "/tmp/test_vm_disks.XXXXXX");
	fitted = NULL;
	return mkdtemp(home) ? 0 : -1;
}

static int teardown(void **state)
{
	char command[ROOM];
	(void)state;
	free(fitted);
	vm_saved_free(&saved);
	snprintf(command, sizeof command, "rm -r %s", home);
	return system(command);
}

/* A path in the unit's directory; of the last eight calls. */
static const char *at(const char *name)
{
	static char path[8][ROOM];
	static unsigned next;
	char *out = path[next++ % 8];
	snprintf(out, ROOM, "%s/%s", home, name);
	return out;
}

/* An image that was last written to so many seconds after the epoch; base NULL: a raw one, "":
 * none. */
static void image(const char *name, const char *base, time_t written)
{
	uint8_t bytes[512] = {'Q', 'F', 'I', 0xfb, [7] = 3, [15] = 104};
	const struct timespec times[2] = {{.tv_sec = written}, {.tv_sec = written}};
	if (base) {
		bytes[19] = (uint8_t)strlen(base);
		snprintf((char *)bytes + 104, sizeof bytes - 104, "%s", base);
	} else {
		memset(bytes, 0, sizeof bytes);
	}
	int fd = open(at(name), O_WRONLY | O_CREAT | O_TRUNC, 0600);
	assert_true(fd >= 0);
	assert_int_equal(write(fd, bytes, sizeof bytes), sizeof bytes);
	assert_int_equal(futimens(fd, times), 0);
	close(fd);
}

/* Writes one byte over an image, its times as before. */
static void poke(const char *name, off_t offset, uint8_t value)
{
	struct stat st;
	int fd = open(at(name), O_WRONLY);
	assert_int_equal(fstat(fd, &st), 0);
	const struct timespec times[2] = {st.st_atim, st.st_mtim};
	assert_int_equal(pwrite(fd, &value, 1, offset), 1);
	assert_int_equal(futimens(fd, times), 0);
	close(fd);
}

static void fit(const char *devices)
{
	char xml[8192];
	snprintf(xml, sizeof xml, "<domain><name>vm1</name>%s</domain>", devices);
	free(fitted);
	fitted = vm_disks_choose_images(xml, home, home, &saved, &changes, &refusal);
	assert_true(fitted ? refusal.why.code == 0 : refusal.why.code < 0 && refusal.why.text[0]);
	if (fitted && !changes.count)
		assert_string_equal(fitted, xml);
}

static void fit_disk(const char *file, const char *more)
{
	char devices[4096];
	snprintf(devices, sizeof devices,
		 "<devices><disk type='file' device='disk'><driver name='qemu' type='raw' "
		 "cache='none'/><source file='%s'/>%s<target dev='vda'/></disk></devices>",
		 file, more);
	fit(devices);
}

static void fits(void)
{
	assert_non_null(fitted);
	assert_int_equal(changes.count, 0);
}

static void becomes(const char *file)
{
	char want[ROOM + 32];
	assert_non_null(fitted);
	assert_int_equal(changes.count, 1);
	assert_string_equal(changes.change[0].disk, "vda");
	assert_string_equal(changes.change[0].to, file);
	snprintf(want, sizeof want, "<source file=\"%s\"/>", file);
	assert_non_null(strstr(fitted, want));
	assert_non_null(strstr(fitted, "type=\"qcow2\" cache=\"none\""));
	assert_null(strstr(fitted, "backingStore"));
}

static void refused(int code, const char *overlay)
{
	assert_null(fitted);
	assert_int_equal(refusal.why.code, code);
	assert_string_equal(refusal.overlay, overlay);
}

static void test_no_snapshot(void **state)
{
	(void)state;
	image("vm1", NULL, 10);
	image("other", "", 10);
	image("above", "elsewhere", 10); /* which isn't there */
	fit_disk(at("vm1"), "");
	fits();
	fit_disk(at("missing"), ""); /* libvirt tells it */
	fits();
	fit_disk("/dev/null", "");
	fits();
}

/* Whatever the definition says, the snapshot's image has what was written last. */
static void test_snapshot(void **state)
{
	(void)state;
	image("vm1", NULL, 10);
	image("vm1.s", at("vm1"), 11);
	fit_disk(at("vm1"), "");
	becomes(at("vm1.s"));
	assert_string_equal(changes.change[0].from, at("vm1"));
	fit_disk(at("vm1.s"), "<backingStore type='file'><source file='x'/></backingStore>");
	fits();
	image("vm1.s", "vm1", 10); /* relative; an idle guest */
	fit_disk(at("vm1"), "<backingStore/>");
	becomes(at("vm1.s"));
	fit_disk(at("vm1"), "<readonly/>");
	fits();
}

static void test_long_chain(void **state)
{
	(void)state;
	assert_int_equal(mkdir(at("snaps"), 0700), 0);
	image("vm1", "", 10);
	image("snaps/a", "../vm1", 11);
	image("snaps/b", "a", 12);
	image("c", "./snaps/../snaps/b", 13);
	fit_disk(at("vm1"), "");
	becomes(at("c"));
	fit_disk(at("snaps/b"), "");
	becomes(at("c"));
	image("fork", "snaps/a", 13);
	fit_disk(at("snaps/b"), "");
	becomes(at("c"));
	fit_disk(at("vm1"), "");
	assert_null(fitted);
	assert_int_equal(refusal.why.code, -ENOTUNIQ);
	assert_non_null(strstr(refusal.why.text, at("snaps/a")));
	assert_non_null(strstr(refusal.why.text, at("fork")));
}

/* After a blockcommit the base is written to again: the overlay would bring back the state of that
 * time. */
static void test_left_over(void **state)
{
	(void)state;
	image("vm1", "", 20);
	image("vm1.s", "vm1", 11);
	fit_disk(at("vm1"), "");
	refused(-ESTALE, at("vm1.s"));
	assert_string_equal(refusal.disk, "vda");
	assert_int_equal(mkdir(at("unused"), 0700), 0);
	assert_int_equal(rename(at("vm1.s"), at("unused/vm1.s")), 0);
	fit_disk(at("vm1"), "");
	fits();
}

/* The file of a backup job that had just begun: newer than the image, and of old data. */
static void test_backup_just_begun(void **state)
{
	(void)state;
	image("vm1.qcow2", "", 10);
	image("vm1.qcow2.1766009999", "vm1.qcow2", 11);
	fit_disk(at("vm1.qcow2"), "");
	refused(-EUCLEAN, at("vm1.qcow2.1766009999"));
	assert_int_equal(unlink(at("vm1.qcow2.1766009999")), 0);
	image("vm1.night", "vm1.qcow2", 11); /* as libvirt calls a snapshot's */
	fit_disk(at("vm1.qcow2"), "");
	becomes(at("vm1.night"));
}

/* What was saved of the overlay, and then it was written to: while the VM ran, or when its host
 * failed. */
static void test_written_since(void **state)
{
	(void)state;
	image("vm1", "", 10);
	image("clone", "vm1", 11);
	struct vm_unused *u = vm_saved_add(&saved);
	snprintf(u->path, sizeof u->path, "%s", at("clone"));
	u->size = 512;
	u->written.tv_sec = 11;
	fit_disk(at("vm1"), "");
	fits();
	image("clone", "vm1", 12);
	fit_disk(at("vm1"), "");
	refused(-EUCLEAN, at("clone"));
	u->writer = VM_WRITER_OTHER;
	fit_disk(at("vm1"), "");
	fits();
	image("clone", "vm1", 9);
	fit_disk(at("vm1"), "");
	fits();
}

/* Years of snapshots, each merged and left behind. */
static void test_many_left_over(void **state)
{
	char name[16];
	(void)state;
	image("vm1", "", 10);
	for (int i = 0; i < 300; i++) {
		snprintf(name, sizeof name, "s%d", i);
		image(name, "vm1", 9);
		struct vm_unused *u = vm_saved_add(&saved);
		snprintf(u->path, sizeof u->path, "%s", at(name));
		u->size = 512;
		u->written.tv_sec = 9;
	}
	fit_disk(at("vm1"), "");
	fits();
	image("new", "vm1", 11);
	fit_disk(at("vm1"), "");
	becomes(at("new"));
}

static void test_links(void **state)
{
	(void)state;
	image("vm1", "", 10);
	assert_int_equal(symlink("vm1", at("current")), 0);
	image("current.s", "current", 11);
	fit_disk(at("vm1"), "");
	becomes(at("current.s"));
	assert_int_equal(unlink(at("current.s")), 0);
	image("vm1.s", "vm1", 11);
	fit_disk(at("current"), "");
	becomes(at("vm1.s"));
}

static void test_unsafe(void **state)
{
	char devices[4096];
	(void)state;
	image("vm1", "", 10);
	image("vm1.s", "vm1", 11);
	snprintf(devices, sizeof devices,
		 "<devices><disk><source file='%s'/><target dev='vda'/></disk><disk><source "
		 "file='%s'/><target dev='vdb'/></disk></devices>",
		 at("vm1"), at("vm1.s"));
	fit(devices);
	refused(-EBUSY, at("vm1.s"));
	poke("vm1.s", 79, 4);
	fit_disk(at("vm1"), "");
	refused(-EINVAL, at("vm1.s"));
	poke("vm1.s", 79, 0);
	fit_disk(at("vm1"), "");
	becomes(at("vm1.s"));
	image("vm1", "vm1.s", 11);
	fit_disk(at("vm1"), "");
	assert_null(fitted);
	assert_int_equal(refusal.why.code, -ELOOP);
}

static void test_no_disk(void **state)
{
	char devices[4096];
	(void)state;
	fit("<devices/>");
	refused(-ENOENT, "");
	fit("");
	refused(-ENOENT, "");
	fit("<devices><disk type='file' device='cdrom'><source "
	    "file='/srv/x.iso'/></disk></devices>");
	refused(-ENOENT, "");
	snprintf(devices, sizeof devices,
		 "<devices><disk><source file='%s' startupPolicy='optional'/><target "
		 "dev='vda'/></disk></devices>",
		 at("gone"));
	fit(devices);
	refused(-ENOENT, "");
	assert_string_equal(refusal.disk, "vda");
	fit("<devices><disk type='block'><source dev='/dev/null'/></disk></devices>");
	fits();
	free(fitted);
	/* libvirt says what is wrong with it */
	fitted = vm_disks_choose_images("<domain", home, home, &saved, &changes, &refusal);
	assert_string_equal(fitted, "<domain");
}

static struct vm_disk *used_as(const char *target, const char *name)
{
	struct vm_disk *d = vm_saved_add_disk(&saved, target);
	snprintf(d->image, sizeof d->image, "%s", at(name));
	strcpy(d->format, "qcow2");
	return d;
}

static struct vm_disk *used_last(const char *name)
{
	return used_as("vda", name);
}

/* A person has entered the base, and the VM had used an overlay; or it is the other way round. */
static void test_revert(void **state)
{
	(void)state;
	image("vm1", NULL, 10);
	image("one", "vm1", 20);
	image("two", "one", 30);
	saved.entered.tv_sec = 40;
	fit_disk(at("vm1"), "");
	refused(-EUCLEAN, at("one")); /* nothing tells what it used */
	used_last("two");
	fit_disk(at("vm1"), "");
	fits();
	assert_string_equal(changes.revert.from, at("two"));
	used_last("vm1");
	fit_disk(at("vm1"), "");
	becomes(at("two"));
	assert_string_equal(changes.revert.disk, "");
	used_last("another");
	saved.entered.tv_sec = 15; /* the snapshots came later */
	fit_disk(at("vm1"), "");
	becomes(at("two"));
	saved.entered.tv_sec = 0;
}

/* The definition was changed while the VM ran, and then its host failed. */
static void test_definition_is_older(void **state)
{
	(void)state;
	image("vm1", NULL, 10);
	image("two", "vm1", 30);
	image("vm1.other", "vm1", 20); /* would make the choice unclear */
	struct vm_disk *used = used_last("two");
	fit_disk(at("vm1"), "");
	becomes(at("two"));
	saved.entered.tv_sec = 25; /* in libvirt, and not saved any more */
	fit_disk(at("vm1"), "");
	becomes(at("two"));
	saved.entered.tv_sec = 40; /* somebody has corrected something else since */
	used->undefined = true;
	fit_disk(at("vm1"), "");
	becomes(at("two"));
	strcpy(used->target, "hda");
	fit_disk(at("vm1"), "");
	becomes(at("two"));
	saved.entered.tv_sec = 0;
	assert_int_equal(unlink(at("vm1.other")), 0);
	image("vm1", NULL, 31); /* a commit, whose pivot was not saved any more */
	fit_disk(at("vm1"), "");
	refused(-ESTALE, at("two"));
}

/* The VM has switched to the base of an overlay that was empty, and has not written since. */
static void test_committed_overlay_of_an_idle_disk(void **state)
{
	(void)state;
	image("idle", "", 30);
	image("idle.s", "idle", 40);
	used_last("idle")->undefined = true;
	fit_disk(at("idle.s"), "");
	fits();
}

/* The other host's clock was ahead, so the base looks older though the guest has written to it. */
static void test_merged_overlay_that_looks_newer(void **state)
{
	(void)state;
	image("base", "", 30);
	image("vmtwin-snapshot-vda", "base", 40);
	used_last("base")->undefined = true;
	fit_disk(at("vmtwin-snapshot-vda"), "");
	becomes(at("base"));
}

/* The host has failed while `vmtwin snapshot --delete` merged another disk. */
static void test_merged_overlay_of_a_snapshot(void **state)
{
	(void)state;
	image("base", "", 30);
	image("vmtwin-snapshot-vda", "base", 20);
	used_last("base");
	fit_disk(at("base"), "");
	fits();
	/* QEMU has closed it after the definition was saved, and the guest has not written since.
	 */
	snprintf(vm_saved_add(&saved)->path, VT_PATH_MAX, "%s", at("vmtwin-snapshot-vda"));
	image("vmtwin-snapshot-vda", "base", 40);
	fit_disk(at("base"), "");
	becomes(at("vmtwin-snapshot-vda"));
}

/* It names what the disk was before it was copied. */
static void test_definition_names_another_image(void **state)
{
	(void)state;
	image("old", NULL, 50);
	image("copy", "", 30);
	struct vm_disk *used = used_last("copy");
	fit_disk(at("old"), "");
	fits(); /* a person has changed it since the VM has ended */
	used->undefined = true;
	fit_disk(at("old"), "");
	becomes(at("copy"));
	fit_disk("/srv/before-protect", "");
	becomes(at("copy"));
	image("copy.s", "copy", 40);
	fit_disk(at("old"), "");
	becomes(at("copy.s"));
	assert_int_equal(unlink(at("copy")) | unlink(at("copy.s")), 0);
	fit_disk(at("old"), "");
	fits();
}

static void test_definition_names_a_committed_overlay(void **state)
{
	(void)state;
	image("vm1", NULL, 30);
	image("two", "vm1", 20);
	used_last("vm1")->undefined = true;
	fit_disk(at("two"), "");
	becomes(at("vm1"));
}

static void test_disks_change_places(void **state)
{
	char devices[4096];
	(void)state;
	image("a", "", 10);
	image("b", "", 10);
	image("a.s", "a", 20);
	used_as("vdb", "a.s")->undefined = true;
	used_as("vda", "b");
	snprintf(devices, sizeof devices,
		 "<devices><disk><source file='%s'/><target dev='vda'/></disk><disk><source "
		 "file='%s'/><target dev='vdb'/></disk></devices>",
		 at("a"), at("b"));
	fit(devices);
	assert_int_equal(changes.count, 1);
	assert_string_equal(changes.change[0].disk, "vda");
	assert_string_equal(changes.change[0].to, at("a.s"));
}

static void test_undefined_is_recorded(void **state)
{
	char xml[2048];
	struct vm_saved read, stopped = {.off = true};
	(void)state;
	used_as("vda", "a");
	used_as("vdb", "b.s");
	snprintf(xml, sizeof xml,
		 "<domain><devices><disk><source file='%s'/><target "
		 "dev='hda'/></disk><disk><source "
		 "file='%s'/><target dev='vdb'/></disk></devices></domain>",
		 at("a"), at("b"));
	DEF_AUTO struct def_vm defined = def_read(xml);
	vm_disks_mark_undefined(&defined, &saved);
	strcpy(saved.host, "host1");
	char *text = vm_saved_format(xml, &saved);
	vm_saved_parse(text, &read);
	free(text);
	assert_true(read.intact && !read.disk[0].undefined && read.disk[1].undefined);
	vm_disks_keep_undefined(&read, &stopped);
	assert_int_equal(stopped.disk_count, 1);
	assert_string_equal(stopped.disk[0].image, at("b.s"));
	vm_saved_free(&read);
	vm_saved_free(&stopped);
}

/* ---- what is on one host only ---------------------------------------------------------------- */

#define ELSEWHERE "/dev/null" /* is there, and not in the unit */

/* The next look at the VM. chain: its layers from the top down, those in the unit by their names.
 */
static const struct vm_disk *record(const char *domain, const char *more, const char *const *chain)
{
	char xml[4096];
	struct vm_saved fresh = {.off = strstr(domain, "off") != NULL};
	int n = snprintf(xml, sizeof xml, "<domain %s><devices><disk><target dev='vda'/>%s", domain,
			 more);
	int layers = 0;
	for (; chain[layers]; layers++)
		n += snprintf(xml + n, sizeof xml - (size_t)n, "<source file='%s'/><backingStore>",
			      chain[layers][0] == '/' ? chain[layers] : at(chain[layers]));
	while (layers-- > 0)
		n += snprintf(xml + n, sizeof xml - (size_t)n, "</backingStore>");
	snprintf(xml + n, sizeof xml - (size_t)n, "</disk></devices></domain>");
	DEF_AUTO struct def_vm def = def_read(xml);
	vm_outside_record(&def, home, home, &saved, &fresh);
	vm_saved_free(&saved);
	saved = fresh;
	return vm_saved_outside(&saved);
}

#define CHAIN(...) ((const char *const[]){__VA_ARGS__, NULL})
#define RUNS(...) record("id='1'", "", CHAIN(__VA_ARGS__))

static void is_outside(const struct vm_disk *d, const char *outside, const char *image)
{
	assert_non_null(d);
	assert_string_equal(d->outside, outside);
	assert_string_equal(d->image, image);
}

static void test_outside(void **state)
{
	(void)state;
	assert_null(RUNS("top", "/srv/template"));
	is_outside(RUNS("/srv/overlay", "top", "/srv/template"), "/srv/overlay", at("top"));
	assert_null(RUNS("vm1"));
	is_outside(RUNS("top", "/srv/middle", "vm1"), "/srv/middle", at("vm1"));
	is_outside(RUNS("/srv/copy"), "/srv/copy", at("vm1"));
	is_outside(RUNS("top", "/srv/copy"), "/srv/copy", at("vm1")); /* no template */
	assert_null(RUNS("vm1"));
	static const char *const fine[] = {"<readonly/>", "<shareable/>", "<transient/>"};
	for (size_t i = 0; i < sizeof fine / sizeof fine[0]; i++)
		assert_null(record("id='1'", fine[i], CHAIN("/srv/x")));
	is_outside(RUNS("/srv/new"), "/srv/new", "");
	assert_null(record("id='1'", "<mirror><source file='/srv/x'/></mirror>", CHAIN("vm1")));
}

static void test_outside_while_off(void **state)
{
	(void)state;
	assert_null(record("", "", CHAIN("/srv/absent"))); /* the other host may have it */
	is_outside(record("", "", CHAIN(ELSEWHERE)), ELSEWHERE, "");
	is_outside(record("off=''", "", CHAIN("vm1")), ELSEWHERE, "");
	assert_null(record("", "", CHAIN("vm1"))); /* it starts with that */
}

/* Several disks, names that XML writes in another way. */
static void test_several(void **state)
{
	char devices[4096];
	(void)state;
	image("a&b", "", 10);
	image("a&b.s", "a&b", 11);
	image("data", NULL, 10);
	image("data.s", "data", 11);
	snprintf(devices, sizeof devices,
		 "<devices><disk><source file='%s/a&amp;b'/><target "
		 "dev='vda'/></disk><disk><source file='%s'/><target dev='vdb'/></disk></devices>",
		 home, at("data"));
	fit(devices);
	assert_non_null(fitted);
	assert_int_equal(changes.count, 2);
	assert_string_equal(changes.change[0].to, at("a&b.s"));
	assert_string_equal(changes.change[1].to, at("data.s"));
	assert_non_null(strstr(fitted, "a&amp;b.s\""));
	assert_non_null(strstr(fitted, "<driver name=\"qemu\" type=\"qcow2\"/>"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

/* As in a unit's store: the mounted directory has the same names, and is not asked for each file.
 */
static void files_are_elsewhere(void **state)
{
	char xml[1024], directory[ROOM], files[ROOM];
	(void)state;
	snprintf(directory, sizeof directory, "%s", at("unit"));
	snprintf(files, sizeof files, "%s", at("data"));
	assert_int_equal(mkdir(directory, 0700) | mkdir(files, 0700), 0);
	image("data/disk", "", 10);
	image("data/disk.s1", at("unit/disk"), 20);
	snprintf(xml, sizeof xml,
		 "<domain><devices><disk><source file='%s'/><target dev='vda'/></disk></devices>"
		 "</domain>",
		 at("unit/disk"));
	fitted = vm_disks_choose_images(xml, directory, files, &saved, &changes, &refusal);
	assert_non_null(fitted);
	assert_int_equal(changes.count, 1);
	assert_string_equal(changes.change[0].to, at("unit/disk.s1"));
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    TEST(test_no_snapshot),
	    TEST(test_snapshot),
	    TEST(test_long_chain),
	    TEST(test_left_over),
	    TEST(test_links),
	    TEST(test_unsafe),
	    TEST(test_backup_just_begun),
	    TEST(test_written_since),
	    TEST(test_many_left_over),
	    TEST(test_revert),
	    TEST(test_outside),
	    TEST(test_outside_while_off),
	    TEST(test_no_disk),
	    TEST(test_several),
	    TEST(files_are_elsewhere),
	    TEST(test_definition_is_older),
	    TEST(test_definition_names_another_image),
	    TEST(test_definition_names_a_committed_overlay),
	    TEST(test_disks_change_places),
	    TEST(test_committed_overlay_of_an_idle_disk),
	    TEST(test_merged_overlay_of_a_snapshot),
	    TEST(test_merged_overlay_that_looks_newer),
	    TEST(test_undefined_is_recorded),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
