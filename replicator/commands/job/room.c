// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/room.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/files/space.h"

#define MIB (1u << 20)

static bool ask_other(const struct job *job, const struct vt_unitconf *conf, const char *host,
		      struct vt_space *space)
{
	const struct pacemaker_node *node = job_node(job, host);
	struct vt_fail ignored = {};
	g_autofree char *output = NULL;
	return node && node->online &&
	       errand_ask(ERRAND(host, "room", conf->name, .text = conf->store), &output,
			  &ignored) == EX_DONE &&
	       sscanf(output, "%" SCNu64 " %" SCNu64, &space->free_bytes, &space->spare_bytes) == 2;
}

static enum exit_code refuse(const struct job *job, const struct room_need *need, const char *host,
			     const struct vt_space *space, uint64_t bytes)
{
	uint64_t need_mib = bytes / MIB + 1, free_mib = space->free_bytes / MIB;
	uint64_t spare_mib = space->spare_bytes / MIB + 1;
	return job_fail(job,
			"there is no room for %s on %s: it needs %" PRIu64 " MiB, %" PRIu64
			" MiB must stay free for the running VMs, and the file system of %s has "
			"%" PRIu64 " MiB free. Free at least %" PRIu64
			" MiB there, and run the command again",
			need->what, host, need_mib, spare_mib, need->conf->store, free_mib,
			need_mib + spare_mib - free_mib);
}

enum exit_code room_check(struct job *job, const struct room_need *need)
{
	const char *other = vt_unitconf_peer(need->conf, job->self);
	struct vt_space space;
	if (vt_space_at(need->conf->store, &space) && !vt_space_fits(&space, need->here_bytes))
		return refuse(job, need, job->self, &space, need->here_bytes);
	if (other && need->there_bytes > 0 && ask_other(job, need->conf, other, &space) &&
	    !vt_space_fits(&space, need->there_bytes))
		return refuse(job, need, other, &space, need->there_bytes);
	return EX_DONE;
}

static void warn(const struct job *job, const char *host, const struct vt_space *space,
		 uint64_t bytes, const char *then)
{
	if (!vt_space_fits(space, bytes))
		job_print(job, "warning: %s has only %.1f GiB free; when that is used up, %s", host,
			  (double)space->free_bytes / MIB / 1024, then);
}

void room_warn(const struct job *job, const struct vt_unitconf *conf, uint64_t bytes)
{
	const char *other = vt_unitconf_peer(conf, job->self);
	struct vt_space space;
	if (vt_space_at(conf->store, &space))
		warn(job, job->self, &space, bytes, "the VM is paused");
	if (other && ask_other(job, conf, other, &space))
		warn(job, other, &space, bytes, "the VM is no longer mirrored");
}
