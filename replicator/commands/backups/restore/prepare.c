// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/backups/restore/prepare.h"

#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/files/replace.h"
#include "base/text/shell.h"
#include "vm/disks/disks.h"
#include "vm/files/file.h"
#include "vm/disks/lacks.h"
#include "vm/disks/restoring.h"
#include "vm/disks/spare.h"
#include "vm/files/tpm.h"
#include "commands/backups/restore/rewrite.h"
#include "vm/unit/dirs.h"
#include "vm/definition/tuning.h"
#include "vm/files/snapshot_names.h"
#include "vm/inventory/next_start.h"
#include "vm/job/record.h"

#define QCOW2_NAME_LEN_AT 16

struct preparing {
	struct restore_files *files;
	struct vt_fail *fail;
	struct restore_change change;
	struct vm_saved saved;	 /* the comment of the definition */
	struct records *records; /* of the backup, and then of the restored VM */
	char uuid[40];
	char expected[128]; /* the name that the VM is to have in place */
	char *xml;
	struct def_vm def; /* of xml */
};

static void note(const char *text)
{
	char line[2 * VT_SHELL_MAX];
	vt_text_line(line, sizeof line, text);
	printf("  %s\n", line);
}

static int failed(const struct preparing *p, int rc, const char *path)
{
	if (rc < 0)
		return vt_fail(p->fail, rc, "cannot prepare %s: %s", path, strerror(-rc));
	return 0;
}

/*
 * Returns the file's XML without vmtwin's comment, or NULL with p->fail set. The caller frees it.
 * The XML decides what root runs, so only root may have been able to change the file.
 */
static char *read_xml(const struct preparing *p, const char *name, struct vm_saved *saved)
{
	struct vt_fail doubt = {}, why = {};
	g_autofree char *text = vm_read_file(VT_WORD("%s/%s", p->files->at, name), &doubt, &why);
	if (!text) {
		vt_fail(p->fail, why.code, "cannot read %s of the backup: %s", name, why.text);
		return NULL;
	}
	if (doubt.code != 0) {
		vt_fail(p->fail, -EPERM,
			"users other than root could change %s of the backup, or its directory. "
			"Check a copy of the files, give both to root alone, and restore that copy "
			"with --from",
			name);
		return NULL;
	}
	vm_saved_parse(text, saved);
	text[saved->xml_len] = '\0';
	return g_steal_pointer(&text);
}

static int take_xml(struct preparing *p, char *xml)
{
	free(p->xml);
	def_free(&p->def);
	p->xml = xml;
	p->def = def_read(xml);
	if (!p->def.valid)
		return vt_fail(p->fail, -EINVAL, "%s.xml of the backup is not a VM's definition",
			       p->files->domain);
	return 0;
}

/* Returns a description under which the backup's files appear to be in `directory`. */
static struct vt_disks seen_as(const struct preparing *p, const char *directory)
{
	return (struct vt_disks){.directory = directory, .at = p->files->at};
}

/* ---- which VM it was, and where -------------------------------------------------------------- */

static int read_definition(struct preparing *p)
{
	vm_saved_free(&p->saved);
	char *xml = read_xml(p, VT_WORD("%s.xml", p->files->domain), &p->saved);
	if (!xml)
		return p->fail->code;
	int rc = take_xml(p, xml);
	if (rc == 0 && strcmp(p->def.name, p->files->domain) != 0)
		return vt_fail(p->fail, -EINVAL, "%s.xml of the backup describes the VM '%s'",
			       p->files->domain, p->def.name);
	return rc;
}

static int refuse_other_vm(const struct preparing *p)
{
	return vt_fail(p->fail, -EINVAL,
		       "the backup is of a VM '%s' that has another UUID than %s; add --as NAME to "
		       "make a new VM of it",
		       p->def.name, p->expected);
}

/*
 * Reads the VM's definition. If the unit is gone or was renamed, the VM's name is not known, and is
 * taken from the only definition in the backup.
 */
static int find_definition(struct preparing *p)
{
	struct restore_files *f = p->files;
	char name[sizeof f->domain];
	int rc = read_definition(p), count = 0;
	const struct vt_fail first = *p->fail;
	bool knows_uuid = !f->new_vm && f->uuid && f->uuid[0];
	if (rc == 0 && knows_uuid && p->def.uuid[0] && strcmp(p->def.uuid, f->uuid) != 0)
		return refuse_other_vm(p);
	if (rc != -ENOENT || !(f->new_vm || f->uuid))
		return rc;
	VT_DIR_EACH (e, f->at) {
		const char *end = strrchr(e.name, '.');
		if (!end || strcmp(end, ".xml") != 0 || strchr(".-", e.name[0]))
			continue;
		snprintf(f->domain, sizeof f->domain, "%.*s", (int)(end - e.name), e.name);
		if (read_definition(p) == 0 && count++ == 0)
			memcpy(name, f->domain, sizeof name);
	}
	*p->fail = first;
	if (count != 1)
		return rc;
	memcpy(f->domain, name, sizeof name);
	rc = read_definition(p);
	if (rc < 0 || f->new_vm)
		return rc;
	if (!knows_uuid || strcmp(p->def.uuid, f->uuid) != 0)
		return refuse_other_vm(p);
	p->change.name = p->expected;
	return 0;
}

/*
 * Derives the VM's old directory from an image's path. It is what precedes the longest suffix that
 * names a file of the backup.
 */
static void try_image(struct preparing *p, const char *path)
{
	struct stat st;
	for (const char *end = path;
	     path[0] == '/' && !p->change.from[0] && (end = strchr(end + 1, '/'));)
		if (lstat(VT_WORD("%s%s", p->files->at, end), &st) == 0 && !S_ISDIR(st.st_mode) &&
		    st.st_size > 0)
			snprintf(p->change.from, VT_PATH_MAX, "%.*s", (int)(end - path), path);
}

static int plan_change(struct preparing *p)
{
	struct vm_states states;
	for (unsigned i = 0; i < p->saved.disk_count; i++)
		try_image(p, p->saved.disk[i].image);
	struct vt_walk walk = vt_layers_of(&p->def, seen_as(p, ""));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (l->disk->lasting)
			try_image(p, l->name);
	if (!p->change.from[0])
		return vt_fail(p->fail, -ENOENT,
			       "the backup has none of the disks that %s.xml names, or they are "
			       "empty; a backup that was fetched by hand needs its folder "
			       "'segments' beside 'files'",
			       p->files->domain);
	p->change.to = p->files->directory;
	vm_spare_list(&p->def, p->change.from, &states);
	if (p->files->new_vm && states.count > 0 &&
	    !vt_path_inside(states.path[states.count - 1], p->change.from))
		memcpy(p->change.nvram, states.path[states.count - 1], VT_PATH_MAX);
	if (!p->files->copy)
		return 0;
	uint64_t a = vt_random_u64(), b = vt_random_u64();
	snprintf(p->uuid, sizeof p->uuid,
		 "%08" PRIx64 "-%04" PRIx64 "-4%03" PRIx64 "-8%03" PRIx64 "-%012" PRIx64, a >> 32,
		 a >> 16 & 0xffff, a & 0xfff, b >> 52, b & 0xffffffffffff);
	p->change.name = p->files->copy;
	p->change.uuid = p->uuid;
	return 0;
}

/* ---- each file ------------------------------------------------------------------------------- */

static bool is_raw(const struct preparing *p, const char *image)
{
	struct vt_walk walk = vt_layers_of(&p->def, seen_as(p, p->change.from));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (l->place == VT_IN_UNIT && strcmp(l->format, "raw") == 0 &&
		    strcmp(l->path + strlen(p->change.from) + 1, image) == 0)
			return true;
	return false;
}

/*
 * Makes the name of an image's backing file relative. An absolute name would lead to the original's
 * base image, which the original VM may change. A raw disk is left alone, because its header is the
 * guest's data. The image keeps its modification time, by which the agent recognises it.
 */
static int name_base(struct preparing *p, int fd, const char *name, const struct stat *st)
{
	char old[VT_PATH_MAX], base[VT_PATH_MAX];
	struct vt_image head;
	if (strcmp(p->change.from, p->change.to) == 0)
		return 0;
	int rc = vt_image_read(fd, &head, old);
	if (rc <= 0 || !restore_base_name(&p->change, name, old, base))
		return rc < 0 ? rc : 0;
	if (is_raw(p, name))
		return 0;
	ssize_t len = (ssize_t)strlen(base);
	uint32_t number = htobe32((uint32_t)len);
	errno = EIO;
	if (pwrite(fd, base, (size_t)len, (off_t)head.offset) != len ||
	    pwrite(fd, &number, sizeof number, QCOW2_NAME_LEN_AT) != sizeof number ||
	    futimens(fd, (const struct timespec[]){st->st_atim, st->st_mtim}) != 0)
		return -errno;
	return 0;
}

/*
 * libvirt counts an image's users in extended attributes. These are removed, or it would still
 * count the VM that was backed up.
 */
static int sanitize_file(struct preparing *p, const FTSENT *e, const char *name)
{
	static const char *const labels[] = {"dac",	"ref_dac",     "timestamp_dac",
					     "selinux", "ref_selinux", "timestamp_selinux"};
	mode_t mode = e->fts_statp->st_mode;
	int fd = open(e->fts_path, O_RDWR | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return errno == ENOENT ? 0 : -errno; /* a temporary one of vt_put_file() */
	for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
		fremovexattr(fd, VT_WORD("trusted.libvirt.security.%s", labels[i]));
	fremovexattr(fd, "security.capability");
	int rc = name_base(p, fd, name, e->fts_statp);
	if (rc == 0 &&
	    (((mode & (S_ISUID | S_ISGID)) && fchmod(fd, mode & 0777) < 0) || fsync(fd) < 0))
		rc = -errno;
	close(fd);
	return rc;
}

/* Root writes into the VM's directory, so no link may lead out of it. */
static int sanitize_other(const struct preparing *p, const FTSENT *e, const char *name)
{
	char target[VT_PATH_MAX] = "";
	ssize_t len = readlink(e->fts_path, target, sizeof target - 1);
	bool link = len > 0 && len < VT_PATH_MAX - 1 && !strstr(target, "..");
	if (link && target[0] != '/')
		return 0;
	if (unlink(e->fts_path) < 0)
		return -errno;
	if (link && vt_path_inside(target, p->change.from)) {
		restore_move_path(&p->change, target);
		if (symlink(target, e->fts_path) < 0)
			return -errno;
		return 0;
	}
	note(VT_WORD("left out: %s, %s%s", name,
		     target[0] ? "a symbolic link to " : "which is not a regular file", target));
	return 0;
}

/*
 * Rewrites the XML of a snapshot or checkpoint. vmtwin's comment is dropped: with it, a host of the
 * same name would assume that the entry was deleted since the backup.
 */
static int rewrite_history(struct preparing *p, const FTSENT *e, const char *name)
{
	struct vm_saved saved = {.intact = false};
	char directory[DIR_PATH_MAX];
	g_autofree char *old = read_xml(p, name, &saved);
	if (!old)
		return p->fail->code;
	g_autofree char *xml = restore_rewrite(&p->change, old);
	dir_parent(directory, e->fts_path);
	int rc = vt_put_file(directory, e->fts_name, xml ? xml : old, 0600);
	vm_saved_free(&saved);
	return failed(p, rc, e->fts_path);
}

static int sanitize_entry(struct preparing *p, const FTSENT *e)
{
	const char *name = e->fts_path + strlen(p->files->at) + (e->fts_level > 0);
	const char *end = strrchr(name, '.');
	if (e->fts_info == FTS_D)
		return 0;
	if (e->fts_info == FTS_F && e->fts_level == 2 && end && strcmp(end, ".xml") == 0 &&
	    (vt_path_inside(name, "snapshots") || vt_path_inside(name, "checkpoints") ||
	     snapshot_is_folder(e->fts_parent->fts_name)))
		return rewrite_history(p, e, name);
	int rc;
	if (e->fts_errno)
		rc = -e->fts_errno;
	else if (e->fts_info == FTS_DP)
		rc = dir_flush(e->fts_path);
	else if (e->fts_info == FTS_F)
		rc = sanitize_file(p, e, name);
	else
		rc = sanitize_other(p, e, name);
	return failed(p, rc, e->fts_path);
}

static int sanitize_all(struct preparing *p)
{
	FTS *fts =
	    fts_open((char *const[]){(char *)p->files->at, NULL}, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	int rc = 0;
	for (const FTSENT *e; fts && rc == 0 && (e = dir_walk(fts));)
		rc = sanitize_entry(p, e);
	if (rc == 0)
		rc = failed(p, -errno, p->files->at);
	if (fts)
		fts_close(fts);
	return rc;
}

/* ---- the new definition ---------------------------------------------------------------------- */

static int check_place(const struct preparing *p, const struct vt_layer *l)
{
	const struct restore_change *c = &p->change;
	bool outside = l->place != VT_IN_UNIT, shared = l->place == VT_SHARED;
	bool foreign = shared ? p->files->copy != NULL : p->files->new_vm;
	if (outside && (l->depth == 0 ? foreign : vt_path_inside(l->path, c->from)))
		return vt_fail(p->fail, -EXDEV,
			       "disk %s would use %s, which is not a file of the backup and may be "
			       "another VM's",
			       l->target, l->name);
	if (outside && l->error == 0 && !l->pool[0])
		note(VT_WORD("not restored: %s of disk %s, which is outside of the VM's directory",
			     l->name, l->target));
	return 0;
}

static const char *why_missing(const struct preparing *p, const struct vm_missing_file *file)
{
	const char *unused = VT_WORD("%s/" VM_UNUSED_DIR, p->files->directory);
	if (file->place != VT_IN_UNIT)
		return "is neither in the backup nor on this host";
	if (!p->files->new_vm && vt_path_inside(file->name, unused))
		return "is among the unit's leftovers, so only a restore with --as NAME brings it "
		       "back";
	return "the backup lacks";
}

/*
 * S14: no VM is replaced by one that lacks a disk. A new VM is still worth having without a disk
 * that holds none of its data, and any VM is without a file that is not a disk.
 */
static int check_files(struct preparing *p)
{
	struct vt_fail ignored;
	g_autofree char *chosen =
	    records_choose(p->records, p->xml, RECORDS_TAKEOVER_AHEAD, &ignored);
	g_autofree char *xml = records_as_files(p->records, chosen ? chosen : p->xml);
	DEF_AUTO struct def_vm def = def_read(xml);
	struct vt_walk walk = vt_layers_of(&def, seen_as(p, p->files->directory));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (l->disk->lasting && check_place(p, l) < 0)
			return p->fail->code;
	for (const struct vm_missing_file *l =
		 vm_find_missing_files(&def, walk.where, &p->records->inventory->states);
	     l; l = l->next) {
		const char *text =
		    VT_WORD("%s needs %s, which %s", l->of, l->name, why_missing(p, l));
		if (l->disk && (l->disk->lasting || !p->files->new_vm))
			return vt_fail(p->fail, -l->error, "%s", text);
		note(text);
	}
	return 0;
}

static struct records *read_records(const struct preparing *p, const char *directory)
{
	const struct restore_files *f = p->files;
	return records_read(seen_as(p, directory), f->at, VT_WORD("%s/%s.xml", f->at, f->domain));
}

/*
 * Adapts the inventory to the new directory. It keeps what the agent needs to choose the images as
 * it would have in a takeover at the moment of the backup.
 */
static int move_records(struct preparing *p)
{
	RECORDS_AUTO struct records *old = read_records(p, p->change.from);
	const struct inventory_disk *outside = inventory_outside(old->inventory);
	if (outside && !records_ran_here(old))
		return vt_fail(p->fail, -EXDEV,
			       "the data of disk %s is not in the backup, but in %s on %s; restore "
			       "it while the VM is on that host",
			       outside->target, outside->outside, old->inventory->host);
	/* A pool's volume would be the original's file. */
	if (p->files->new_vm && take_xml(p, records_as_files(old, p->xml)) < 0)
		return p->fail->code;
	p->records = read_records(p, p->change.to);
	records_take_restored(p->records, old);
	struct vm_states *states = &p->records->inventory->states;
	*states = old->inventory->states;
	for (unsigned i = 0; i < states->count; i++)
		restore_move_path(&p->change, states->path[i]);
	return 0;
}

/*
 * A new VM is defined in libvirt before it is protected, so this does what the agent does before a
 * start.
 */
static int fit_new_vm(struct preparing *p)
{
	const struct restore_files *f = p->files;
	struct vt_fail why = {};
	struct vm_states states;
	vm_spare_list(&p->def, f->directory, &states);
	for (unsigned i = 0; i < states.count; i++) {
		if (!vt_path_inside(states.path[i], f->directory))
			return vt_fail(p->fail, -EXDEV,
				       "the VM would write to %s, which may be another VM's",
				       states.path[i]);
		const char *path = VT_WORD("%s%s", f->at, states.path[i] + strlen(f->directory));
		if (vm_spare_is_missing(path) && failed(p, vm_spare_restore(f->at, path), path) < 0)
			return p->fail->code;
	}
	char *xml = records_choose(p->records, p->xml, RECORDS_START, &why);
	if (!xml) {
		note(VT_WORD("the disks are those of the definition, although %s", why.text));
		return 0;
	}
	return take_xml(p, xml);
}

/*
 * If a file `current` exists, even an empty one, libvirt is made to forget the snapshots or
 * checkpoints that the unit does not have.
 */
static int mark_history(const struct preparing *p, const char *kind)
{
	const char *path = VT_WORD("%s/%s", p->files->at, kind);
	int rc = dir_make(path, 0755);
	if (rc == 0 && access(VT_WORD("%s/current", path), F_OK) != 0)
		rc = vt_put_file(path, "current", "", 0600);
	return failed(p, rc, path);
}

static int write_definition(struct preparing *p)
{
	struct restore_files *f = p->files;
	unlink(p->records->definition);
	if (p->change.name)
		snprintf(f->domain, sizeof f->domain, "%s", p->change.name);
	g_free(p->records->definition);
	p->records->definition = g_strdup_printf("%s/%s.xml", f->at, f->domain);
	/* With vmtwin's comment, an older image in a person's file would count as a revert. */
	struct vt_fail ignored;
	g_autofree char *chosen = NULL;
	if (!p->saved.host[0])
		chosen = records_choose(p->records, p->xml, RECORDS_TAKEOVER_AHEAD, &ignored);
	int rc = records_write(p->records, chosen ? chosen : p->xml, NULL);
	return failed(p, rc, "the definition");
}

/*
 * Removes what must not be restored. The unit keeps its own unused/. The mark of a copied TPM would
 * give libvirt's state priority over the backup's.
 */
static int drop_leftovers(const struct preparing *p)
{
	const char *at = p->files->at, *unused = VT_WORD("%s/" VM_UNUSED_DIR, at);
	if (job_record_has_mixed_files(at))
		return vt_fail(p->fail, -EINVAL,
			       "the backup was made while a restore was half done; choose another");
	job_record_discard(at);
	if (dir_kind(VT_WORD("%s/" VT_TPM_DIR, at)) == DIR_FILLED)
		unlink(VT_WORD("%s/" VT_TPM_DIR "/" VT_TPM_COPY, at));
	if (p->files->new_vm || dir_kind(unused) == DIR_ABSENT)
		return 0;
	return dir_remove_tree(unused, p->fail);
}

/*
 * Applies the current disk defaults, which an older backup may lack. Returns the XML, which the
 * caller frees, or NULL if memory runs out.
 */
static char *with_tuned_disks(const struct preparing *p)
{
	bool changed = false;
	DEF_AUTO struct def_vm def = def_read(p->xml);
	for (const struct def_disk *disk = def.disks; disk; disk = disk->next)
		if (vt_path_inside(disk->image.file, p->change.to))
			changed |= vm_disk_tune(&def, disk, p->files->qemu_major);
	if (changed)
		return vm_disks_format_xml(def.doc);
	return strdup(p->xml);
}

static int prepare(struct preparing *p)
{
	const struct restore_files *f = p->files;
	if (dir_kind(f->at) != DIR_FILLED)
		return vt_fail(p->fail, -ENOENT, "the backup has no files");
	if (drop_leftovers(p) < 0 || find_definition(p) < 0 || plan_change(p) < 0 ||
	    sanitize_all(p) < 0 || move_records(p) < 0 ||
	    take_xml(p, restore_rewrite(&p->change, p->xml)) < 0 ||
	    take_xml(p, with_tuned_disks(p)) < 0 || (f->new_vm && fit_new_vm(p) < 0))
		return p->fail->code;
	if (check_files(p) < 0 || mark_history(p, "snapshots") < 0 ||
	    mark_history(p, "checkpoints") < 0)
		return p->fail->code;
	return write_definition(p);
}

int restore_prepare(struct restore_files *files, struct vt_fail *fail)
{
	struct preparing p = {.files = files, .fail = fail};
	snprintf(p.expected, sizeof p.expected, "%s", files->domain);
	int rc = prepare(&p);
	vm_saved_free(&p.saved);
	records_free(&p.records);
	def_free(&p.def);
	free(p.xml);
	return rc;
}
