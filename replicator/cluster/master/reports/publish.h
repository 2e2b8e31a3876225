/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Computes the promotion scores and node attributes of the units. attrd.h and display.h give them
 * to Pacemaker.
 */
#ifndef VMTWIN_CLUSTER_MASTER_PUBLISH_H
#define VMTWIN_CLUSTER_MASTER_PUBLISH_H

#include <stdbool.h>
#include <stdint.h>

struct master;
struct master_unit;

/* The values that are published to Pacemaker for a unit. Only the newest of each kind is sent. */
enum master_kind { MASTER_SCORE, MASTER_STATE, MASTER_PROGRESS, MASTER_LAG, MASTER_KINDS };

#define MASTER_ATTRIBUTE_MAX 160
#define MASTER_VALUE_MAX 128

struct master_published {
	struct master_unit *unit; /* NULL if the value has never been set */
	enum master_kind kind;
	char want[MASTER_VALUE_MAX]; /* "": delete */
	char sent[MASTER_VALUE_MAX]; /* by the last command */
	uint64_t due_ns;	     /* of the next command; 0: none */
	unsigned retry_ms;
	bool running;
	bool is_new;	/* the attribute manager may not have it */
	bool unwritten; /* the CIB may not have it */
};

/* Updates the unit's promotion score and node attributes in Pacemaker, asynchronously. */
void master_publish(struct master_unit *unit);
/* Sends all published values again, because a restarted Pacemaker may have lost them. */
void master_publish_all(struct master *m);
/* Publishes the deferred scores. Called when Pacemaker is idle or the membership has changed. */
void master_publish_deferred(struct master *m);

#endif
