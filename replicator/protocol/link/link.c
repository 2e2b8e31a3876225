// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/link/internal.h"

#include <assert.h>
#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define NOTE_GAP_NS (60 * 1000000000ull)
#define UNREACHABLE_GAP_NS (600 * 1000000000ull) /* a peer may be down for long */

void link_notice(struct link *link, enum link_kind kind, enum vt_level level, const char *fmt, ...)
{
	char text[LINK_TEXT];
	uint64_t now = vt_boottime_ns();
	uint64_t gap = kind == LINK_NOTE_UNREACHABLE ? UNREACHABLE_GAP_NS : NOTE_GAP_NS;
	if (!link->events.note || (link->noted_ns[kind] && now - link->noted_ns[kind] < gap))
		return;
	link->noted_ns[kind] = now;
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	link->events.note(link->events.ctx, level, text);
}

void link_deliver_down(struct link *link)
{
	if (!link->down_pending)
		return;
	link->down_pending = false;
	link->events.down(link->events.ctx, link->down_text);
}

void link_pool_wake(void *ctx)
{
	struct link *link = ctx;
	link->woken = true;
	ring_again(link->ring);
}

/* Reads the frames that waited on the new connection, once the old one is read to its end. */
static void resume_stopped(struct link *link)
{
	struct link_conn *c = link->up;
	if (!c || !c->stopped || c->held)
		return;
	c->stopped = false;
	c->heard_ns = vt_boottime_ns();
	link_conn_pump(c);
}

static void resume_starved(struct link *link)
{
	/* only these take buffers; the older frames first */
	struct link_conn *readers[] = {link->leaving, link->up};
	if (!link->woken)
		return;
	link->woken = false;
	for (unsigned i = 0; i < 2; i++) {
		struct link_conn *c = readers[i];
		if (!c || !c->starved || c->state == CONN_DEAD)
			continue;
		c->starved = false;
		c->heard_ns = vt_boottime_ns(); /* this host was not reading */
		link_conn_pump(c);
	}
}

/* Frees dead connections; returns how many are alive. */
static unsigned reap(struct link *link)
{
	unsigned alive = 0;
	for (struct link_conn **at = &link->conns; *at;) {
		struct link_conn *next = (*at)->next;
		if ((*at)->state != CONN_DEAD)
			alive++;
		else if (link_conn_reap(*at)) {
			*at = next;
			continue;
		}
		at = &(*at)->next;
	}
	return alive;
}

/*
 * The first retries come quickly, because the other host is often ready for a new pairing a moment
 * later than this one.
 */
static uint64_t next_try_ns(const struct link *link)
{
	uint64_t now = vt_boottime_ns(), pause = now - link->enabled_ns + LINK_RETRY_NS / 20;
	return now + (pause < LINK_RETRY_NS ? pause : LINK_RETRY_NS);
}

static void idle(void *ctx)
{
	struct link *link = ctx;
	resume_starved(link);
	resume_stopped(link);
	for (struct link_conn *c = link->conns; c; c = c->next)
		if (c->state != CONN_DEAD)
			link_conn_flush(c);
	link_deliver_down(link);
	unsigned alive = reap(link);
	link_listen_reap(link);
	if (link->enabled && link->config.connector && alive == 0 && !link->retry.at_ns)
		ring_timer_arm(link->ring, &link->retry, next_try_ns(link));
}

int link_open(struct link **out, struct ring *ring, struct pool *pool,
	      const struct link_config *config, const struct link_events *events,
	      struct vt_fail *fail)
{
	char identity[TLS_IDENTITY_MAX];
	struct link *link = calloc(1, sizeof *link);
	if (!link)
		return vt_fail(fail, -ENOMEM, "out of memory for the data link");
	link->retry.fire = link_try;
	link->relisten.fire = link_relisten;
	link->ring_probe.fire = link_probe_better_ring;
	link->ring_probe_ns = LINK_RING_PROBE_NS;
	link->good_ns = link->good_first_ns = LINK_GOOD_NS;
	link->ring = ring;
	link->pool = pool;
	link->config = *config;
	link->events = *events;
	link->neighbours = (struct neighbours){.file = config->commits_file, .self = config->port};
	snprintf(link->unit, sizeof link->unit, "%s", config->unit);
	link->config.unit = link->unit;
	explicit_bzero(link->config.key, sizeof link->config.key); /* creds has it */
	link_identity(link, identity);
	int rc = tls_creds_init(&link->creds, !config->connector, config->key, identity);
	if (rc < 0)
		vt_fail(fail, rc, "out of memory for the data link's key");
	else if (!config->connector)
		rc = link_listen(link, true, fail);
	if (rc < 0) {
		link_close(link);
		return rc;
	}
	ring_on_idle(ring, idle, link);
	*out = link;
	return 0;
}

int link_set_unit(struct link *link, const uint8_t unit_id[16], const uint8_t key[32])
{
	char identity[TLS_IDENTITY_MAX];
	assert(!link->enabled);
	memcpy(link->config.unit_id, unit_id, sizeof link->config.unit_id);
	link_identity(link, identity);
	return tls_creds_rekey(&link->creds, key, identity);
}

void link_set_addresses(struct link *link, const struct wmsg_addresses *at)
{
	assert(at->rings <= WMSG_RINGS);
	link->config.rings = at->rings;
	memcpy(link->config.self_addr, at->self, sizeof at->self);
	memcpy(link->config.peer_addr, at->peer, sizeof at->peer);
	link->try_ring = link_best_ring(link);
	if (!link->config.connector)
		link_listen_follow(link);
}

void link_set_peer(struct link *link, uint8_t rings, char addr[][WMSG_ADDR_MAX], uint16_t port)
{
	assert(rings <= WMSG_RINGS);
	link->config.rings = rings;
	memcpy(link->config.peer_addr, addr, (size_t)rings * WMSG_ADDR_MAX);
	link->config.peer_port = port;
	link->try_ring = link_best_ring(link);
}

void link_enable(struct link *link, uint64_t pairing, uint64_t self, uint64_t peer)
{
	if (link->enabled && link->pairing == pairing && link->self == self && link->peer == peer)
		return;
	link_disable(link);
	link_begin_with(link);
	link->enabled = true;
	link->pairing = pairing;
	link->self = self;
	link->peer = peer;
	link->enabled_ns = vt_boottime_ns();
	if (!link->config.connector)
		return;
	ring_timer_arm(link->ring, &link->retry, vt_boottime_ns());
	ring_timer_arm(link->ring, &link->ring_probe, vt_boottime_ns() + link->ring_probe_ns);
}

void link_disable(struct link *link)
{
	uint64_t good_ns = link->good_ns;
	link->enabled = false;
	ring_timer_cancel(link->ring, &link->retry);
	ring_timer_cancel(link->ring, &link->ring_probe);
	for (struct link_conn *c = link->conns; c; c = c->next)
		link_conn_fail(c, "the link was disabled");
	link->down_pending = false;
	link->good_ns = good_ns; /* no ring is to blame for this */
}

void link_set_packing(struct link *link, bool packs)
{
	link->config.packs = packs;
}

bool link_is_up(const struct link *link)
{
	return link->up != NULL;
}

void link_send(struct link *link, const struct frame_header *h, const void *payload)
{
	if (!link->up)
		return;
	link_outbox_put(link, *h, payload);
	ring_again(link->ring); /* in case our idle hook was called already in this round */
}

size_t link_backlog(const struct link *link)
{
	const struct link_conn *c = link->up;
	return c ? link_outbox_bytes(&link->outbox) + c->tls.queued + c->tls.staged : 0;
}

int link_ring(const struct link *link)
{
	return link->up ? link->up->ring : -1;
}

/* Frees what has ended. Returns false while the kernel or a thread still uses part of the link. */
static bool has_ended(struct link *link)
{
	reap(link);
	return link_listen_reap(link) && !link->conns && !link->outbox.packing;
}

void link_close(struct link *link)
{
	if (!link)
		return;
	link->closing = true;
	link_disable(link);
	ring_on_idle(link->ring, NULL, link);
	pool_unwait(link->pool, link_pool_wake, link);
	link_listen_stop(link);
	uint64_t until = vt_boottime_ns() + LINK_CLOSE_NS;
	/* If the wait fails, the link is leaked, because the kernel or a thread may write to it. */
	while (!has_ended(link))
		if (vt_boottime_ns() >= until || ring_step(link->ring, until) < 0)
			return;
	pack_free(&link->packer);
	tls_creds_free(&link->creds);
	free(link);
}
