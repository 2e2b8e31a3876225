/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A queue of packets that wait for a socket or for CPG. */
#ifndef VMTWIN_CLUSTER_MASTER_QUEUE_H
#define VMTWIN_CLUSTER_MASTER_QUEUE_H

#include <stddef.h>
#include <stdint.h>

/* A packet waiting for a socket or for CPG. */
struct master_packet {
	struct master_packet *next;
	size_t len;
	uint8_t data[];
};

struct master_queue {
	struct master_packet *first, **last;
	unsigned count;
};

/* Initializes q as an empty queue. */
void master_queue_init(struct master_queue *q);
/* Appends a copy of the data to the queue. Returns 0 or -ENOMEM. */
int master_queue_add(struct master_queue *q, const void *data, size_t len);
/* Removes and frees the first packet. The queue must not be empty. */
void master_queue_pop(struct master_queue *q);

/* Removes and frees all packets. */
void master_queue_clear(struct master_queue *q);

#endif
