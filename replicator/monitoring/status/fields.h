/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The plain fields of what a host says of a unit. A row makes a member of struct status_host, and
 * fills it from that key of the control socket (docs/internals/CONTROL.md). Whoever includes this
 * file defines the rows that it needs.
 *
 *   TEXT(member, key)          "" if it is not reported
 *   FLAG(member, key, word)    the key has that word
 *   NUMBER(member, key)        -1 if it is not reported
 *   SHOWN(name)                a NUMBER with one name as member, as key and in JSON
 *   METRIC(name, metric, help) a SHOWN that is the metric vmtwin_METRIC too
 */
#ifndef TEXT
#define TEXT(member, key)
#define FLAG(member, key, word)
#define NUMBER(member, key)
#endif
#ifndef SHOWN
#define SHOWN(name) NUMBER(name, #name)
#endif
#ifndef METRIC
#define METRIC(name, metric, help) SHOWN(name)
#endif

TEXT(name, "host")
TEXT(text, "text")
TEXT(file, "file")	   /* the digest of the unit's file */
TEXT(users, "ready-users") /* what keeps the unit's directory busy, besides the VM */
SHOWN(older_copy) /* during a resync: the time of the VM's last write in the copy from before */
SHOWN(held)	  /* writes; reported only while they are frozen */
SHOWN(ring)	  /* corosync's ring that the data link uses */
METRIC(lag_s, "lag_seconds", "Modes async and flush: how far the other host is behind.")
METRIC(lag_bytes, "lag_bytes", "Modes async and flush: what the other host has not confirmed.")
METRIC(bad_sectors, "bad_sectors", "Places that this host's disks could not read lately.")
SHOWN(disk_wait_s)	     /* for so long its disk has not answered */
NUMBER(uptodate, "uptodate") /* 1 or 0 */
NUMBER(lease_ms, "lease_ms")
NUMBER(stop_s, "stop_s")	  /* that the guest has left, while a stop is under way */
NUMBER(vm_runs, "vm-runs")	  /* 1 or 0: the VM's QEMU, whoever has started it */
TEXT(vm_uuid, "vm-uuid")	  /* of the domain that runs */
NUMBER(vm_since, "vm-since")	  /* when that was started; 0: it does not run */
NUMBER(paused, "paused")	  /* 1 or 0: the worker has paused the guest */
FLAG(uncertain, "uncertain", "1") /* the other host may have gone on alone */
FLAG(judging, "ready-fresh", "0") /* it has not answered its own request for fresh readiness */
NUMBER(asked, "ready-asked")	  /* the number of that request */
/* the number of the other host's request, once it is answered */
NUMBER(answered, "ready-answered")

/* Of the other host only: */
FLAG(gone, "member", "no")
NUMBER(silent_s, "silent_s") /* if it is gone: since it was last heard */
TEXT(network, "network")     /* the faults of its networks */
TEXT(fenced, "fenced")	     /* changes each time it is fenced */
TEXT(no_vote, "no-vote")     /* the quorum device, if that is missed too */
FLAG(fencing, "fencing", "pending")
FLAG(fence_failed, "fence-failed", "1") /* since it left */
NUMBER(fence_left_s, "fence-left_s")	/* that fence_vmtwin still waits */
NUMBER(awaited_s, "awaited_s")		/* until this host starts without it */

#undef TEXT
#undef FLAG
#undef NUMBER
#undef SHOWN
#undef METRIC
