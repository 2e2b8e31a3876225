// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/change/cd.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <sys/stat.h>
#include <unistd.h>

#include "commands/change/fetch.h"
#include "commands/job/room.h"
#include "commands/run/disks/definition.h"
#include "vm/disks/disks.h"
#include "vm/disks/media.h"
#include "vm/disks/restoring.h"
#include "vm/files/file.h"
#include "vm/files/snapshot_names.h"
#include "vm/unit/dirs.h"

#define UNFINISHED VM_UNUSED_DIR "/unfinished-cd" /* the next copy writes over it */

static const struct def_disk *first_drive(const struct def_vm *def)
{
	const struct def_disk *disk = def->disks;
	while (disk && !disk->cd)
		disk = disk->next;
	return disk;
}

static bool has_inserted(const struct def_vm *def, const char *path)
{
	const struct def_disk *drive = first_drive(def);
	return drive && strcmp(drive->image.file, path) == 0;
}

static struct vt_layer locate(const struct disks *d, const char *file)
{
	return vt_layers_locate(disks_walk(d, &d->defined).where, file);
}

/* Both hosts reach such a file by the same path. */
static bool stays_in_place(const struct vt_layer *image)
{
	return image->error == 0 && image->place != VT_LOCAL;
}

enum exit_code cd_check(struct disks *d, struct fetch *file)
{
	struct job *job = &d->job;
	if (!file->path[0])
		return EX_DONE;
	const struct vt_layer image = locate(d, file->path);
	if (image.error == ETIMEDOUT)
		return job_fail(job, "%s is on a share that does not answer", file->path);
	bool is_inserted =
	    has_inserted(&d->defined, file->path) || has_inserted(&d->live, file->path);
	if (disks_uses(d, file->path) && !is_inserted)
		return job_fail(job, "the VM uses %s already", file->path);
	if (fetch_find(job, file) != EX_DONE)
		return EX_FAILED;
	if (stays_in_place(&image))
		return EX_DONE;
	return room_check(job, &(struct room_need){&job->conf, "the CD", file->bytes, file->bytes});
}

/* Stores the path from which both hosts can read the image. */
static enum exit_code bring(struct disks *d, const struct fetch *file, char path[VT_PATH_MAX])
{
	struct vt_fail fail = {};
	struct job *job = &d->job;
	const struct vt_layer image = locate(d, file->path);
	const char *directory = job->conf.directory;
	const char *unfinished = VT_WORD("%s/" UNFINISHED, directory);
	if (disks_is_set_aside(d, image.path) && !disks_uses(d, image.path))
		return disks_take_back(d, image.path, VM_MEDIA_DIR "/", path);
	g_strlcpy(path, image.path, VT_PATH_MAX);
	if (stays_in_place(&image))
		return EX_DONE;
	int rc = dir_make(VT_WORD("%s/" VM_UNUSED_DIR, directory), 0755);
	if (rc == 0)
		rc = dir_make(VT_WORD("%s/" VM_MEDIA_DIR, directory), 0755);
	if (rc < 0)
		return job_fail(job, "cannot write to %s: %s", directory, strerror(-rc));
	if (disks_new_path(d, VT_WORD(VM_MEDIA_DIR "/%s", vm_file_name(file->path)), path) !=
	    EX_DONE)
		return EX_FAILED;
	job_print(job, "copying %s from %s into the unit, so that both hosts have it", file->path,
		  file->host);
	umask(0077);
	if (fetch_copy(job, file, unfinished, &fail) == 0)
		rc = dir_move(unfinished, path, false);
	unlink(unfinished);
	if (rc < 0)
		vt_fail(&fail, rc, "cannot make %s: %s", path, strerror(-rc));
	if (fail.code)
		return job_fail(job, "%s", fail.text);
	return EX_DONE;
}

/* A guest that has locked the tray loses the medium all the same. */
static int put_into(const struct disks *d, const struct def_disk *drive, const char *path,
		    unsigned flags)
{
	g_autofree char *xml = vm_media_drive_with(drive, path);
	return virDomainUpdateDeviceFlags(d->dom, xml, flags | VIR_DOMAIN_DEVICE_MODIFY_FORCE);
}

static enum exit_code change_medium(struct disks *d, const char *path)
{
	const struct def_disk *drive = first_drive(&d->defined);
	if (!drive) {
		g_autofree char *xml = vm_media_new_drive(&d->defined, path);
		if (virDomainAttachDeviceFlags(d->dom, xml, VIR_DOMAIN_AFFECT_CONFIG) < 0)
			return disks_fail(d, "add a CD drive");
		return EX_DONE;
	}
	const struct def_disk *live = def_disk(&d->live, drive->target);
	if (live && put_into(d, live, path, VIR_DOMAIN_AFFECT_LIVE) < 0)
		return disks_fail(d, "change the CD");
	if (put_into(d, drive, path, VIR_DOMAIN_AFFECT_CONFIG) < 0)
		return disks_fail(d, "change the CD in the definition");
	return EX_DONE;
}

static void report(const struct disks *d, const char *path)
{
	const struct job *job = &d->job;
	if (!path[0])
		job_print(job, "its CD drive is empty");
	else if (d->live.valid && !first_drive(&d->live))
		job_print(job, "gets a drive with %s after `%s`", path,
			  VT_SHELL("vmtwin", "restart", job->unit));
	else
		job_print(job, "its CD drive has %s", path);
}

static bool is_in_snapshot(const struct disks *d, const char *path)
{
	const char *directory = d->job.conf.directory;
	VT_DIR_EACH (entry, directory) {
		g_autofree char *xml = NULL;
		if (snapshot_is_folder(entry.name))
			g_file_get_contents(VT_WORD("%s/%s/" SNAPSHOT_DEFINITION, directory,
						    entry.name),
					    &xml, NULL, NULL);
		DEF_AUTO struct def_vm def = def_read(xml);
		for (const struct def_disk *disk = def.disks; disk; disk = disk->next)
			if (strcmp(disk->image.file, path) == 0)
				return true;
	}
	return false;
}

/* The original may have been deleted since, so a copy is not. */
static void set_copies_aside(struct disks *d)
{
	const char *folder = VT_WORD("%s/" VM_MEDIA_DIR, d->job.conf.directory);
	VT_DIR_EACH (entry, folder) {
		const char *path = VT_WORD("%s/%s", folder, entry.name);
		if (!disks_uses(d, path) && !is_in_snapshot(d, path))
			disks_set_aside(d, path);
	}
	rmdir(folder);
}

static enum exit_code change(struct disks *d, const struct fetch *file)
{
	char path[VT_PATH_MAX] = "";
	if (!file->path[0] && !first_drive(&d->defined)) {
		job_print(&d->job, "has no CD drive");
		return EX_DONE;
	}
	if (file->path[0] && (bring(d, file, path) != EX_DONE || disks_refresh(d) != EX_DONE))
		return EX_FAILED;
	if (change_medium(d, path) != EX_DONE || definition_save(d) != EX_DONE)
		return EX_FAILED;
	report(d, path);
	return EX_DONE;
}

enum exit_code cd_change(struct disks *d, const struct fetch *file)
{
	enum exit_code code = change(d, file);
	if (disks_refresh(d) == EX_DONE)
		set_copies_aside(d);
	return code;
}
