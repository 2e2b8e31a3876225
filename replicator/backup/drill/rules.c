// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/drill/rules.h"

#include "vm/disks/lacks.h"

#define SPARE_KIB (512u << 10) /* for QEMU itself, and for the host */
/* Together with the reserve that each copy leaves free, this makes 4 % of the disk or 2 GiB. */
#define SPARES 3

enum drill_use drill_use_of(const struct vt_layer *l)
{
	bool top = vt_layer_is_top(l), ours = l->place == VT_IN_UNIT;
	bool written = top && l->disk->written;
	bool is_file = l->path[0] && strncmp(l->path, "/dev/", 5) != 0;
	/* The firmware would skip a broken disk, and the agent of a live CD would answer. */
	if (top && ((!ours && (written || !is_file)) || l->disk->drive))
		return DRILL_LEAVE_OUT;
	if (vm_needed_layer_is_missing(l))
		return DRILL_MISSING;
	/*
	 * QEMU would open an external data file by the name that the image records. An overlay
	 * would store in plain text what the VM encrypts.
	 */
	if (!is_file || l->data_file || l->disk->image.sliced || l->disk->encrypted ||
	    (written && l->format[0] && strcmp(l->format, "raw") != 0 &&
	     strcmp(l->format, "qcow2") != 0))
		return DRILL_UNFIT;
	return written ? DRILL_OVERLAY : DRILL_READ;
}

bool drill_judge(const struct drill_observation *s, struct vt_outcome *o)
{
	if (!s->answers && s->runs && s->waited_s < s->limit_s)
		return false;
	if (s->answers)
		o->result = VT_DRILL_BOOTED;
	else if (s->runs && !s->has_channel)
		o->result = VT_DRILL_UNPROVEN;
	else
		o->result = VT_DRILL_FAILED;
	o->seconds = s->answers ? s->waited_s : 0;
	if (s->answers)
		o->text[0] = '\0';
	else if (!s->runs)
		snprintf(o->text, sizeof o->text,
			 "the guest has crashed or powered off after %ld s", s->waited_s);
	else if (s->has_channel)
		snprintf(o->text, sizeof o->text, "the guest agent has not answered within %ld s",
			 s->limit_s);
	else
		snprintf(o->text, sizeof o->text,
			 "the VM has no channel for a guest agent, so only a person can tell "
			 "whether it boots");
	return true;
}

uint64_t drill_needs_kib(uint64_t guest_kib)
{
	return guest_kib + SPARE_KIB;
}

bool drill_has_space(const struct vt_space *space)
{
	return vt_space_fits(space, SPARES * space->spare_bytes);
}
