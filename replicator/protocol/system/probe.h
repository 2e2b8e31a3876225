/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tests whether witnesses are reachable, with an ICMP echo request or with a TCP connection that is
 * closed at once.
 */
#ifndef VMTWIN_PROTOCOL_SYSTEM_PROBE_H
#define VMTWIN_PROTOCOL_SYSTEM_PROBE_H

#include "base/conf/witness.h"

/*
 * Probes `count` witnesses in parallel, and waits at most timeout_ms for all of them. Returns a
 * mask in which bit i is set if witness[i] has answered, by an echo reply with this call's own
 * payload or by accepting the connection. No state is kept between calls.
 */
uint32_t vt_probe(const struct vt_witness *witness, unsigned count, unsigned timeout_ms);
/*
 * Returns a mask in which bit i is set if witness[i] is currently an address of this host, and so
 * would answer even if the network is cut. If the host's addresses cannot be read, all `count` bits
 * are set.
 */
uint32_t vt_probe_own(const struct vt_witness *witness, unsigned count);

#endif
