/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether a migration gets anywhere, by QEMU's figures. No limit is a fixed time for the whole:
 * they follow from the guest's memory and from what the network carries. Pure. */
#ifndef VMTWIN_RA_VM_MOVE_PROGRESS_H
#define VMTWIN_RA_VM_MOVE_PROGRESS_H

#include <stdint.h>

#define VM_PATIENCE_S 30

/* In bytes. All are 0 until QEMU sends. */
struct vm_figures {
	unsigned long long total, left, sent, rate;
	unsigned long long
	    round; /* rises whenever QEMU has looked for what the guest has changed */
	unsigned long long pause_ms;
	int throttle; /* percent of the guest's processor time that QEMU withholds */
};

struct vm_progress {
	uint64_t start_s; /* for the other host to start its QEMU */
	struct vm_figures last;
	uint64_t looked_ms;
	uint64_t sent_ms;	     /* when a byte was last sent, or the move began */
	uint64_t gain_ms, gain_sent; /* when the end last came nearer, and what was sent by then */
	uint64_t least, most;	     /* left at the start of a round: ever, and since that gain */
};

enum vm_course {
	VM_GOES_ON,
	VM_NOT_BEGUN,
	VM_STALLS,
	VM_DIVERGES,
};

void vm_progress_begin(struct vm_progress *p, uint64_t memory_bytes, uint64_t now_ms);
/* f NULL: libvirt has no figures now. */
enum vm_course vm_progress_judge(struct vm_progress *p, const struct vm_figures *f,
				 uint64_t now_ms);

#endif
