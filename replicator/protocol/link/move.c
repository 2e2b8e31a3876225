// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Moves the link to a better ring while it is in use. The connector makes a spare connection on
 * that ring, and both ends keep it alive for a while before it takes over. Then each end sends a
 * last frame on the old connection (a ping with FRAME_LAST), and continues on the spare one. The
 * other end reads from the spare connection only after that frame. So no frame is lost, doubled or
 * reordered, and no sender waits. If the new ring fails soon after, it must work for longer before
 * the next move.
 */
#include "protocol/link/internal.h"

#include <string.h>

/* Returns the ring that has the connection's peer address, or -1 if none has it any more. */
static int ring_in_use(const struct link *link)
{
	for (int i = 0; i < link->config.rings; i++)
		if (strcmp(link->config.peer_addr[i], link->up->who) == 0)
			return i;
	return -1;
}

/* The best ring has the lowest rank. */
static unsigned rank_of(const struct link *link, unsigned ring)
{
	return link->avoided & (1u << ring) ? WMSG_RINGS + ring : ring;
}

unsigned link_best_ring(const struct link *link)
{
	unsigned best = 0;
	for (unsigned ring = 1; ring < link->config.rings; ring++)
		if (rank_of(link, ring) < rank_of(link, best))
			best = ring;
	return best;
}

static bool is_better(const struct link *link, unsigned ring)
{
	int used = ring_in_use(link);
	return used < 0 || rank_of(link, ring) < rank_of(link, (unsigned)used);
}

/* Returns each ring in turn that is better than the one in use, or -1 if there is none. */
static int better_ring(const struct link *link)
{
	int rings[WMSG_RINGS];
	unsigned n = 0;
	for (unsigned ring = 0; ring < link->config.rings; ring++)
		if (is_better(link, ring) && link_is_address(link->config.peer_addr[ring]))
			rings[n++] = (int)ring;
	return n == 0 ? -1 : rings[link->better_try % n];
}

void link_avoid(struct link *link, uint8_t rings)
{
	link->avoided = rings;
	if (link->config.connector && link->up && link->spare &&
	    !is_better(link, (unsigned)link->spare->ring))
		link_conn_fail(link->spare, "its ring is no longer the better one");
	if (link->up)
		link->try_ring = link_best_ring(link);
}

void link_probe_better_ring(struct ring_timer *timer)
{
	struct link *link = (struct link *)((char *)timer - offsetof(struct link, ring_probe));
	ring_timer_arm(link->ring, timer, vt_boottime_ns() + link->ring_probe_ns);
	if (!link->up || link->spare || link->leaving)
		return;
	for (const struct link_conn *c = link->conns; c; c = c->next)
		if (c->state < CONN_SPARE)
			return; /* one is being made */
	int ring = better_ring(link);
	if (ring >= 0)
		link_connect(link, ring, true);
}

void link_spare_made(struct link_conn *c)
{
	struct link *link = c->link;
	if (!link->up || link->leaving) {
		link_conn_fail(c, "there is no connection that it could take over from");
		return;
	}
	if (link->spare)
		link_conn_fail(link->spare, "a newer spare connection was made");
	link->spare = c;
	c->held = true;
	c->since_ns = vt_boottime_ns();
	link_conn_watch(c, CONN_SPARE);
}

static void send_last_frame(struct link_conn *c)
{
	struct frame_header last = {.type = FRAME_PING, .flags = FRAME_LAST};
	link_conn_send(c, &last, NULL);
	c->sent_last = true;
	ring_again(c->link->ring);
}

/* Allows the frames on this connection to be read. */
static void release(struct link_conn *c)
{
	c->held = false;
	ring_again(c->link->ring); /* the idle hook continues to read */
}

static void take_over(struct link *link)
{
	struct link_conn *c = link->spare;
	link->leaving = link->up;
	link->up = c;
	link->spare = NULL;
	c->spare = false;
	c->state = CONN_UP;
	send_last_frame(link->leaving);
	link->moved_ns = vt_boottime_ns();
	link->better_try = 0;
	if (link->events.moved)
		link->events.moved(link->events.ctx);
}

void link_spare_tick(struct link_conn *c, uint64_t now)
{
	const struct link *link = c->link;
	if (link->config.connector && c == link->spare && now - c->since_ns >= link->good_ns)
		take_over(c->link);
}

void link_on_last(struct link_conn *c)
{
	struct link *link = c->link;
	if (c->got_last || (c != link->leaving && (c != link->up || !link->spare))) {
		link_conn_fail(c, "the peer at %s moved to a connection that is not there", c->who);
		return;
	}
	c->got_last = true;
	if (c == link->up)
		take_over(link); /* the listener follows */
	release(link->up);
	/* Both ends have sent FRAME_LAST, so no frame is lost. */
	if (link->config.connector)
		link_conn_fail(c, "it is not needed any more");
}

void link_move_lost(struct link *link)
{
	uint64_t now = vt_boottime_ns();
	bool soon = link->moved_ns && now - link->moved_ns < LINK_KEPT_NS;
	link->good_ns = soon ? link->good_ns * 2 : link->good_first_ns;
	if (link->good_ns > LINK_GOOD_MAX_NS)
		link->good_ns = LINK_GOOD_MAX_NS;
	link->moved_ns = 0;
}

void link_blame_ring(const struct link_conn *c)
{
	c->link->bad_ring = (unsigned)c->ring;
	c->link->bad_ns = vt_boottime_ns();
}

void link_begin_with(struct link *link)
{
	bool bad = link->bad_ns && vt_boottime_ns() - link->bad_ns < LINK_KEPT_NS;
	link->try_ring = bad ? link->bad_ring + 1 : link_best_ring(link);
}
