// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The queue of frames for the connection. A large payload is compressed in a thread, so that the
 * VM's reads continue meanwhile. The frames behind it wait, and keep their order.
 */
#include "protocol/link/internal.h"

#include <stdlib.h>
#include <string.h>

/* A smaller payload is compressed in less than half a millisecond, which is not worth a thread. */
static const uint32_t thread_from[PACK_CODECS] = {[PACK_LZ4] = 256u << 10, [PACK_ZSTD] = 64u << 10};

struct link_queued_frame {
	struct link_queued_frame *next;
	struct frame_header h;
	uint8_t payload[];
};

static bool is_bulk(const struct frame_header *h)
{
	return (h->type == FRAME_WRITE || h->type == FRAME_COPY || h->type == FRAME_TREE) &&
	       h->length > 0;
}

static bool may_pack(const struct link_conn *c, const struct frame_header *h)
{
	return is_bulk(h) && c->link->config.packs;
}

static enum pack_codec choose(struct link_conn *c, const struct frame_header *h,
			      const void *payload)
{
	if (!may_pack(c, h))
		return PACK_NONE;
	if (pack_is_zeroes(payload, h->length))
		return PACK_ZEROES;
	return compression_choose_codec(&c->compression, vt_boottime_ns());
}

static bool needs_thread(const struct frame_header *h)
{
	return h->codec > PACK_ZEROES && h->length >= thread_from[h->codec];
}

static uint32_t shrink(struct link *link, const struct frame_header *h, const void *payload)
{
	if (h->codec <= PACK_ZEROES)
		return 0;
	return (uint32_t)pack_shrink(&link->packer, h->codec, payload, h->length);
}

/* Passes a frame to the connection. `packed` is the result of shrink(). */
static void post(struct link_conn *c, struct frame_header h, const void *payload, uint32_t packed)
{
	if (h.codec > PACK_ZEROES) {
		compression_record_result(&c->compression, packed > 0);
		h.packed = packed;
		h.codec = packed > 0 ? h.codec : PACK_NONE;
	}
	link_conn_send(c, &h, packed > 0 ? c->link->packer.packed : payload);
	if (is_bulk(&h))
		link_gauge(c, h.length, vt_boottime_ns());
}

/* ---- waiting frames ---- */

static size_t size_of(const struct link_queued_frame *p)
{
	return FRAME_HEADER_SIZE + p->h.length;
}

/* Appends a copy of the frame to the queue. Returns false if that fails; the link is then down. */
static bool add(struct link *link, const struct frame_header *h, const void *payload)
{
	struct link_outbox *box = &link->outbox;
	struct link_queued_frame *p = NULL;
	if (box->bytes < TLS_OUT_MAX)
		p = malloc(sizeof *p + h->length);
	if (!p) {
		link_conn_fail(link->up,
			       "cannot queue for the peer at %s: %zu bytes wait for compression "
			       "already, or out of memory",
			       link->up->who, box->bytes);
		return false;
	}
	p->next = NULL;
	p->h = *h;
	if (h->length > 0)
		memcpy(p->payload, payload, h->length);
	if (box->first)
		box->last->next = p;
	else
		box->first = p;
	box->last = p;
	box->bytes += size_of(p);
	return true;
}

static struct link_queued_frame *take_first(struct link_outbox *box)
{
	struct link_queued_frame *p = box->first;
	box->first = p->next;
	box->bytes -= size_of(p);
	return p;
}

static int work(void *arg)
{
	struct link *link = arg;
	const struct link_queued_frame *p = link->outbox.packing;
	return (int)shrink(link, &p->h, p->payload);
}

static void worked(struct ring_thread *thread, int res, bool ran);

static void pack_first(struct link *link)
{
	struct link_outbox *box = &link->outbox;
	box->packing = take_first(box);
	box->dropped = false;
	box->thread.done = worked;
	ring_thread_run(link->ring, &box->thread, work, link);
}

/* Sends the waiting frames. Any send may take the link down, which empties the outbox. */
static void post_waiting(struct link *link)
{
	for (struct link_queued_frame *p; (p = link->outbox.first);) {
		p->h.codec = choose(link->up, &p->h, p->payload);
		if (needs_thread(&p->h)) {
			pack_first(link);
			return;
		}
		take_first(&link->outbox);
		post(link->up, p->h, p->payload, shrink(link, &p->h, p->payload));
		free(p);
	}
}

static void worked(struct ring_thread *thread, int res, bool ran)
{
	struct link *link = (struct link *)((char *)thread - offsetof(struct link, outbox.thread));
	struct link_queued_frame *p = link->outbox.packing;
	link->outbox.packing = NULL;
	if (!link->outbox.dropped)
		post(link->up, p->h, p->payload, ran && res > 0 ? (uint32_t)res : 0);
	free(p);
	post_waiting(link);
}

void link_outbox_put(struct link *link, struct frame_header h, const void *payload)
{
	if (h.type == FRAME_FLUSH)
		neighbours_announce_flush(&link->neighbours, vt_boottime_ns());
	if (link->outbox.packing) {
		add(link, &h, payload);
		return;
	}
	h.codec = choose(link->up, &h, payload);
	if (!needs_thread(&h))
		post(link->up, h, payload, shrink(link, &h, payload));
	else if (add(link, &h, payload))
		pack_first(link);
}

size_t link_outbox_bytes(const struct link_outbox *box)
{
	return box->bytes + (box->packing && !box->dropped ? size_of(box->packing) : 0);
}

void link_outbox_drop(struct link_outbox *box)
{
	box->dropped = true;
	while (box->first)
		free(take_first(box));
}
