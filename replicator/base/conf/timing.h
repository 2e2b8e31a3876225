/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Calculates how long it takes until a silent host has certainly stopped its VMs. fence_vmtwin,
 * self-fencing and the check all use these formulas. Does no I/O; all times are in milliseconds.
 * The reasons are in docs/reference/FENCING-DETAILS.md.
 */
#ifndef VMTWIN_BASE_CONF_TIMING_H
#define VMTWIN_BASE_CONF_TIMING_H

#include <stdbool.h>
#include <stdint.h>

#include "base/os/clock.h"

/* The settings of corosync that the formulas depend on. */
struct vt_cluster_timing {
	/* silence after which a node is out, and reaching agreement on it */
	uint32_t token_ms, consensus_ms;
	/* A host has quorum alone, so quorum does not show which side is cut off. */
	bool two_node;
	bool device; /* a quorum device has a vote */
	/* the device's answer is believed that long: quorum.device.timeout */
	uint32_t device_timeout_ms;
	/* how long it is believed while a membership forms: quorum.device.sync_timeout */
	uint32_t device_sync_ms;
};

/* corosync's own defaults (corosync.conf(5), corosync-qdevice(8)) for two nodes. */
#define VT_TOKEN_DEFAULT_MS 3000
#define VT_DEVICE_TIMEOUT_DEFAULT_MS 10000
#define VT_DEVICE_SYNC_DEFAULT_MS 30000
/* The values with which `timing = fast` replaces those defaults and a unit's defaults. */
#define VT_FAST_TOKEN_MS 1000
#define VT_FAST_DEVICE_MS 2000
#define VT_FAST_LEASE_MS 8000
#define VT_FAST_LINK_MS 2000
#define VT_FAST_OUTDATE_MS 3000
/* The time between two proofs of quorum. */
#define VT_PROOF_INTERVAL_MS 1000
/*
 * A watchdog resets the host this long after vmtwind last fed it, unless vmtwind.conf sets another
 * time.
 */
#define VT_WATCHDOG_DEFAULT_MS 10000

/*
 * Returns how long a cut-off host may still get proofs of quorum, as seen from the other side of a
 * split: until both sides see the same membership (token and consensus), and until a quorum
 * device's last answer has expired.
 */
uint32_t vt_timing_notice_ms(const struct vt_cluster_timing *t);
/*
 * Returns the safety margin that is added to the lease: vt_timing_notice_ms(), an allowance for
 * clock drift, and one second of reserve.
 */
uint32_t vt_timing_margin_ms(const struct vt_cluster_timing *t, uint32_t lease_ms);
/*
 * Returns lease_ms plus its margin. fence_vmtwin reports success after the peer has been silent,
 * and this host has had quorum, for that long.
 */
uint32_t vt_timing_fence_ms(const struct vt_cluster_timing *t, uint32_t lease_ms);
/*
 * Returns the length of a gap in the proofs of quorum that shows that this host was cut off. A
 * failure of the other host interrupts them for a shorter time.
 */
uint32_t vt_timing_outage_ms(const struct vt_cluster_timing *t);
/*
 * Returns the part of the lease that a host itself relies on: nine tenths. It uses the last tenth
 * to stop whatever it must stop.
 */
uint32_t vt_timing_own_ms(uint32_t lease_ms);

#endif
