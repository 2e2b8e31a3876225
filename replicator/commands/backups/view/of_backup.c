// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A folder that shows a backup, with an image for each of the VM's disks.
 *
 * An overlay may name its base by an absolute path, which on this host leads to the running VM's
 * image. So this process gets a mount namespace of its own, in which the backup lies at the place
 * of the unit's directory. All of these mounts end with the process.
 *
 * The kernel takes that cover away if the directory is removed or replaced on the host, as by a
 * restore of a deleted VM. So the folder's links and disks do not lead through it, and a view that
 * has lost it fails.
 */
#include "commands/backups/view/of_backup.h"

#include <errno.h>
#include <sched.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/conf/conffile.h"
#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/paths.h"
#include "commands/job/copy_disk.h"
#include "vm/disks/layers.h"
#include "vm/inventory/next_start.h"

#define PLACE VT_RUN_DIR "/backup-view"
#define POINT_AT PLACE "/point"
/* When the unit leaves this host, the kernel takes the lowest mount at its directory away here too.
 * When it comes, the kernel puts its mount below ours. */
#define COVERS 2

static int failed(struct vt_fail *fail, const char *doing, const char *path)
{
	return vt_fail(fail, -errno, "cannot %s %s: %s", doing, path, strerror(errno));
}

static int enter_own_mounts(struct vt_fail *fail)
{
	mkdir(VT_RUN_DIR, 0700);
	mkdir(PLACE, 0700);
	if (unshare(CLONE_NEWNS) != 0 || mount(NULL, "/", NULL, MS_REC | MS_SLAVE, NULL) != 0 ||
	    mount("vmtwin-view", PLACE, "tmpfs", MS_NODEV | MS_NOSUID, "mode=0700,size=64m") != 0 ||
	    mkdir(BACKUP_VIEW_FOLDER, 0700) != 0)
		return failed(fail, "mount", PLACE);
	return 0;
}

/* The backup records where its files were, so this host need not have the unit. */
static int read_unit(struct backup_view *v, struct vt_fail *fail)
{
	static char text[VT_CONF_FILE_MAX];
	const char *path = VT_WORD("%s/" BACKUP_UNIT_FILE, v->mount.directory);
	int rc = vt_read_file(path, text, sizeof text, fail);
	if (rc < 0)
		return rc;
	return vt_unitconf_parse(&v->conf, v->point.unit, text, path, fail);
}

/* Returns 0 if there is no such file. It does not wait for a mount that hangs. */
static dev_t device_of(const char *path)
{
	struct statx st;
	if (statx(AT_FDCWD, path, AT_STATX_DONT_SYNC, 0, &st) != 0)
		return 0;
	return makedev(st.stx_dev_major, st.stx_dev_minor);
}

/*
 * A directory that is made here stays. By the end of the view, another view or a new unit may have
 * a mount on it, which its removal would take away.
 */
static int cover_directory(struct backup_view *v, struct vt_fail *fail)
{
	const char *directory = v->conf.directory;
	/* Otherwise this namespace would keep the unit's own mount alive. */
	umount2(directory, MNT_DETACH);
	mkdir(directory, 0700);
	for (int i = 0; i < COVERS; i++)
		if (mount(v->files, directory, NULL, MS_BIND, NULL) != 0)
			return failed(fail, "show the backup at", directory);
	v->device = device_of(v->files);
	return 0;
}

/* The overlay states the image's format, which a program would otherwise guess from guest data. */
static int add_disk(const struct vt_layer *top, struct vt_fail *fail)
{
	char error_output[512] = "";
	const struct vt_run how = {.output = VT_CAPTURE,
				   .errors = VT_CAPTURE,
				   .captured = error_output,
				   .cap = sizeof error_output};
	const char *format = top->format[0] ? top->format : "raw";
	const char *name = VT_WORD(BACKUP_VIEW_FOLDER "/%s", top->target);
	if (strchr(top->target, '/') || vt_run_with(ARGV(QEMU_IMG, "create", "-q", "-f", "qcow2",
							 "-b", top->now, "-F", format, name),
						    JOB_CALL_MS, &how) != 0)
		return vt_fail(fail, -EIO, "disk %s cannot be read: %.*s", top->target,
			       (int)strcspn(error_output, "\n"), error_output);
	return 0;
}

/* A disk that cannot be shown fails the view only at its end, so that the others can be read. */
static void add_disks(struct backup_view *v)
{
	struct vt_fail why = {};
	const char *directory = v->conf.directory;
	RECORDS_AUTO struct records *records = records_of_unit(&v->conf, directory, NULL);
	g_autofree char *xml = records_next_definition(records, &why);
	if (!xml)
		vt_fail(&v->missing_disk, -EIO, "no disk can be shown: %s", why.text);
	DEF_AUTO struct def_vm def = def_read(xml);
	struct vt_walk walk =
	    vt_layers_of(&def, (struct vt_disks){.directory = directory, .at = v->files});
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (!l->disk->lasting)
			continue;
		if (l->place != VT_IN_UNIT && l->depth == 0)
			vt_error(EX_DONE, "disk %s is not in the backup", l->target);
		else if (l->place != VT_IN_UNIT)
			vt_error(EX_DONE,
				 "disk %s is based on %s, which is not in the backup, and is read "
				 "as it is today",
				 l->target, l->name);
		else if (vt_layer_is_top(l))
			add_disk(l, &v->missing_disk);
	}
}

static int add_files(const char *directory, struct vt_fail *fail)
{
	VT_DIR_EACH (entry, directory) {
		const char *link = VT_WORD(BACKUP_VIEW_FOLDER "/%s", entry.name);
		if (symlink(VT_WORD("%s/%s", directory, entry.name), link) != 0 && errno != EEXIST)
			return failed(fail, "make", link);
	}
	if (mount(NULL, PLACE, NULL, MS_REMOUNT | MS_BIND | MS_RDONLY | MS_NODEV | MS_NOSUID,
		  NULL) != 0)
		return failed(fail, "protect", PLACE);
	return 0;
}

static int check_reads(const struct backup_view *v, bool suspected, struct vt_fail *fail)
{
	struct vt_fail why = {};
	if (backup_mount_check(&v->mount, suspected, &why) < 0)
		return vt_fail(fail, why.code, "%s cannot be read: %s", v->point.name, why.text);
	return 0;
}

static int fill_folder(struct backup_view *v, struct vt_fail *fail)
{
	snprintf(v->files, sizeof v->files, "%s/" BACKUP_FILES, v->mount.directory);
	if (read_unit(v, fail) < 0 || cover_directory(v, fail) < 0)
		return fail->code;
	add_disks(v);
	return add_files(v->files, fail);
}

int backup_view_open(struct backup_view *v, const char *unit, const char *point_name,
		     struct vt_fail *fail)
{
	*v = (struct backup_view){.mounted = false};
	if (backup_conf_load(&v->repository.conf, VT_BACKUP_CONF, fail) < 0 ||
	    backup_find(&v->repository, unit, point_name, &v->point, fail) < 0 ||
	    enter_own_mounts(fail) < 0 ||
	    backup_mount(&v->mount, &v->repository, &v->point, POINT_AT, fail) < 0)
		return fail->code;
	v->mounted = true;
	fprintf(stderr, "%s: showing %s\n", unit, v->point.name);
	/* A QEMU that libvirt starts would see the live files. */
	setenv("LIBGUESTFS_BACKEND", "direct", 1);
	int rc = fill_folder(v, fail);
	/* The engine knows the cause of a failure better. */
	if (check_reads(v, rc < 0, fail) < 0)
		return fail->code;
	if (rc == 0 && v->missing_disk.code)
		vt_error(EX_DONE, "%s", v->missing_disk.text);
	return rc;
}

int backup_view_check(const struct backup_view *v, bool suspected, struct vt_fail *fail)
{
	if (check_reads(v, suspected || v->missing_disk.code, fail) < 0)
		return fail->code;
	if (device_of(v->conf.directory) != v->device)
		return vt_fail(fail, -ESTALE,
			       "%s was removed or replaced meanwhile. Since then, a backing file "
			       "or "
			       "another path in that directory has not led to the backup; run the "
			       "command again",
			       v->conf.directory);
	if (v->missing_disk.code)
		return vt_fail(fail, v->missing_disk.code, "%s", v->missing_disk.text);
	return 0;
}

void backup_view_close(struct backup_view *v)
{
	if (v->mounted)
		backup_unmount(&v->mount);
}
