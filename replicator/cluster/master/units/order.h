/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The order of starts (start_after): a unit's first score waits for other units. */
#ifndef VMTWIN_CLUSTER_MASTER_ORDER_H
#define VMTWIN_CLUSTER_MASTER_ORDER_H

#include <stdbool.h>

struct master_unit;

#define MASTER_ORDER_START_MS 5000
#define MASTER_ORDER_READY_MS 20000
/*
 * Returns true if the unit's first score must wait for the units named in its start_after. A timer
 * then publishes the unit again.
 */
bool master_order_defers(struct master_unit *unit);

#endif
