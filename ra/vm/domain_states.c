// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of libvirt's domain states. docs/reference/FAILURE-MODES.md has it for operators. */
#include "ra/vm/domain_states.h"

#define IN_JOB "paused by libvirt for a snapshot, dump, save or the like"
#define PAUSED(why) .state = VIR_DOMAIN_PAUSED, .reason = (why)
#define OFF(why) .state = VIR_DOMAIN_SHUTOFF, .reason = (why), .seen = VM_OFF
#define ANY(which) .state = (which), .reason = VM_ANY_REASON

static const struct vm_domain_state rows[] = {
    {ANY(VIR_DOMAIN_RUNNING), .seen = VM_RUNNING, .note = "running"},
    {ANY(VIR_DOMAIN_NOSTATE), .seen = VM_RUNNING, .note = "running"},
    {ANY(VIR_DOMAIN_BLOCKED), .seen = VM_RUNNING, .note = "running"},
    {ANY(VIR_DOMAIN_SHUTDOWN), .seen = VM_RUNNING, .note = "shutting down"},
    {ANY(VIR_DOMAIN_PMSUSPENDED), .seen = VM_PAUSED, .note = "suspended by its guest"},
    {ANY(VIR_DOMAIN_CRASHED), .seen = VM_BROKEN, .note = "crashed", .may_dump = true,
     .passing = true},

    {PAUSED(VIR_DOMAIN_PAUSED_USER), .seen = VM_PAUSED, .note = "paused by a user"},
    {PAUSED(VIR_DOMAIN_PAUSED_FROM_SNAPSHOT), .seen = VM_PAUSED,
     .note = "paused since a snapshot was restored"},
    {PAUSED(VIR_DOMAIN_PAUSED_UNKNOWN), .seen = VM_PAUSED,
     .note = "paused, libvirt does not know why"},
    {PAUSED(VM_PAUSED_API_ERROR), .seen = VM_PAUSED,
     .note = "paused, since libvirt could not resume it"},
    {PAUSED(VIR_DOMAIN_PAUSED_SAVE), .seen = VM_IN_JOB, .note = IN_JOB},
    {PAUSED(VIR_DOMAIN_PAUSED_DUMP), .seen = VM_IN_JOB, .note = IN_JOB},
    {PAUSED(VIR_DOMAIN_PAUSED_SNAPSHOT), .seen = VM_IN_JOB, .note = IN_JOB},
    {PAUSED(VIR_DOMAIN_PAUSED_STARTING_UP), .seen = VM_IN_JOB, .note = "being started by libvirt"},
    {PAUSED(VIR_DOMAIN_PAUSED_SHUTTING_DOWN), .seen = VM_IN_JOB,
     .note = "being shut down by libvirt"},
    {PAUSED(VIR_DOMAIN_PAUSED_POSTCOPY), .seen = VM_IN_JOB,
     .note = "paused while libvirt migrates it"},
    {PAUSED(VIR_DOMAIN_PAUSED_WATCHDOG), .seen = VM_BROKEN, .note = "paused by its watchdog device",
     .may_dump = true, .passing = true},
    {PAUSED(VIR_DOMAIN_PAUSED_CRASHED), .seen = VM_BROKEN, .note = "paused after the guest crashed",
     .may_dump = true, .passing = true},
    {PAUSED(VIR_DOMAIN_PAUSED_IOERROR), .seen = VM_BROKEN,
     .note = "paused on an I/O error of its disk"},
    /* This domain must not be resumed: its disks may have newer data than its memory. */
    {PAUSED(VIR_DOMAIN_PAUSED_MIGRATION), .seen = VM_BROKEN,
     .note = "paused by a live move that has not ended in order"},
    {PAUSED(VIR_DOMAIN_PAUSED_POSTCOPY_FAILED), .seen = VM_BROKEN,
     .note = "paused after a failed migration"},
    {PAUSED(VM_ANY_REASON), .seen = VM_IN_JOB, .note = IN_JOB},

    {OFF(VIR_DOMAIN_SHUTOFF_DESTROYED), .note = "off: it was destroyed", .by_person = true},
    {OFF(VIR_DOMAIN_SHUTOFF_SAVED), .note = "off: it was saved", .by_person = true},
    {OFF(VIR_DOMAIN_SHUTOFF_MIGRATED), .note = "off: it was migrated away", .by_person = true},
    /* A revert to a snapshot with memory may have to start another QEMU. */
    {OFF(VIR_DOMAIN_SHUTOFF_FROM_SNAPSHOT), .note = "off: it was reverted to a snapshot",
     .by_person = true, .passing = true},
    /* on_guest_shutdown decides. */
    {OFF(VIR_DOMAIN_SHUTOFF_SHUTDOWN), .note = "off: its guest shut down"},
    {OFF(VIR_DOMAIN_SHUTOFF_CRASHED), .note = "off: its QEMU ended unexpectedly"},
    {OFF(VIR_DOMAIN_SHUTOFF_FAILED), .note = "off: it failed to start"},
    {OFF(VIR_DOMAIN_SHUTOFF_DAEMON),
     .note = "off: libvirt's daemon could not reconnect to it, and ended it"},
    {OFF(VIR_DOMAIN_SHUTOFF_UNKNOWN), .note = "off"},
    {OFF(VM_ANY_REASON), .note = "off"},
};

const struct vm_domain_state *vm_domain_state(int state, int reason)
{
	for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
		if (rows[i].state == state &&
		    (rows[i].reason == reason || rows[i].reason == VM_ANY_REASON))
			return &rows[i];
	return &rows[0];
}
