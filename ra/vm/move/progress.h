/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides from QEMU's statistics whether a migration makes progress. There is no fixed limit for
 * its total time: the limits follow from the guest's memory and the network's throughput. Pure.
 *
 * A migration stalls if nothing is sent for VM_PROGRESS_TIMEOUT_S. It gains when a round begins
 * with a tenth less memory left than at the last such gain, or when QEMU throttles the guest
 * further. It diverges if it has not gained for VM_PROGRESS_TIMEOUT_S and for three passes over the
 * remaining memory.
 */
#ifndef VMTWIN_RA_VM_MOVE_PROGRESS_H
#define VMTWIN_RA_VM_MOVE_PROGRESS_H

#include <stdint.h>

#define VM_PROGRESS_TIMEOUT_S 30

/* QEMU's statistics, with amounts in bytes. All are 0 until QEMU sends. */
struct vm_figures {
	unsigned long long total, left, sent, rate;
	/* Grows whenever QEMU has scanned for memory that the guest has changed. */
	unsigned long long round;
	unsigned long long pause_ms;
	int throttle; /* percent of the guest's processor time that QEMU withholds */
};

struct vm_progress {
	uint64_t start_s; /* for the other host to start its QEMU */
	struct vm_figures last;
	uint64_t polled_ms;
	uint64_t sent_ms;	     /* when a byte was last sent, or the move began */
	uint64_t gain_ms, gain_sent; /* when the end last came nearer, and what was sent by then */
	/*
	 * The bytes left: the lowest at the start of a round that gained, and the highest since
	 * then.
	 */
	uint64_t min_left, max_left;
};

enum vm_course {
	VM_GOES_ON,
	VM_NOT_BEGUN,
	VM_STALLS,
	VM_DIVERGES,
};

/* Initialises p for a migration that starts at now_ms, of a guest with that much memory. */
void vm_progress_begin(struct vm_progress *p, uint64_t memory_bytes, uint64_t now_ms);
/*
 * Records the latest statistics; f is NULL if libvirt has none now. Returns VM_GOES_ON, or the
 * reason to abort the migration.
 */
enum vm_course vm_progress_judge(struct vm_progress *p, const struct vm_figures *f,
				 uint64_t now_ms);

#endif
