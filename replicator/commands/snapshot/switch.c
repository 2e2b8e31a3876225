// SPDX-License-Identifier: GPL-2.0-or-later
/* Switches a running VM to other top images, while its guest is suspended. */
#include <errno.h>
#include <libvirt/virterror.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include "commands/snapshot/snapshot.h"
#include "vm/files/file.h"
#include "vm/running/quiesce.h"
#include "vm/disks/saved.h"
#include "vm/unit/dirs.h"

#define SAVE_S 30 /* the agent saves at once, and at the latest in its next monitor */
#define POLL_MS 10

static bool names_top_images(const struct disks *d, const struct def_vm *live,
			     const struct vm_saved *saved)
{
	struct vt_walk walk = disks_walk(d, live);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (!vt_layer_is_top(l) || !l->disk->lasting || l->place != VT_IN_UNIT)
			continue;
		const struct vm_disk *disk = vm_saved_disk(saved, l->target);
		if (!disk || strcmp(disk->image, l->path) != 0)
			return false;
	}
	return live->valid;
}

static bool is_saved(const struct disks *d, const struct def_vm *live)
{
	struct vt_fail doubt, ignored;
	struct vm_saved saved;
	char *text =
	    vm_read_file(VT_WORD("%s/%s.xml", d->conf.directory, d->conf.domain), &doubt, &ignored);
	if (!text)
		return false;
	vm_saved_parse(text, &saved);
	bool named = names_top_images(d, live, &saved);
	vm_saved_free(&saved);
	free(text);
	return named;
}

int snapshot_await_saved(const struct disks *d, struct vt_fail *fail)
{
	DEF_AUTO struct def_vm live = def_query(d->dom, 0);
	uint64_t end_ns = vt_boottime_in_ms(SAVE_S * 1000);
	while (!is_saved(d, &live)) {
		if (vt_boottime_ns() > end_ns)
			return vt_fail(fail, -ETIMEDOUT,
				       "the cluster has not saved the VM's new images within %d s, "
				       "and the guest waits until it has; see `vmtwin status`",
				       SAVE_S);
		poll(NULL, 0, POLL_MS);
	}
	int rc = dir_flush(d->conf.directory);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot flush %s: %s", d->conf.directory, strerror(-rc));
	return 0;
}

int snapshot_switch_images(struct disks *d,
			   int (*change)(struct disks *d, void *ctx, struct vt_fail *fail),
			   void *ctx, struct vt_fail *fail)
{
	sigset_t all, before;
	sigfillset(&all);
	sigprocmask(SIG_BLOCK, &all, &before);
	int handle = vm_suspend(d->conf.name, d->dom, fail);
	int rc = handle;
	if (handle >= 0) {
		rc = change(d, ctx, fail);
		/* A change that has failed may have been made all the same. */
		int saved = snapshot_await_saved(d, rc == 0 ? fail : NULL);
		if (rc == 0)
			rc = saved;
		if (saved == 0)
			vm_suspend_end(handle, d->conf.name, d->dom);
		else
			close(handle); /* the agent resumes the guest once it has saved */
	}
	sigprocmask(SIG_SETMASK, &before, NULL);
	return rc;
}
