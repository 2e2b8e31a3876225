// SPDX-License-Identifier: GPL-2.0-or-later
/* The worker's side of `vmtwin verify`: start, poll and stop (docs/internals/CONTROL.md). */
#include "mirror/worker/verify.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "mirror/store/store.h"
#include "protocol/wire/compare.h"

#define SILENCE_S 60	/* the command polls each second */
#define REPLY_ROOM 6000 /* left for one more finding: its name may be long */

static const char *const states[] = {"none", "running", "done", "ended"};
static const char *const kinds[] = {"content", "unreadable", "unread",
				    "missing", "extra",	     "attributes"};

/* Names a new directory in the store, whose file system has room for the unit. */
static void replaced_dir(struct worker *w, char *out, size_t cap)
{
	char stamp[32];
	time_t now = time(NULL);
	struct tm tm;
	if (now == w->verify_s || (now < w->verify_s && w->verify_s - now < SILENCE_S))
		now = w->verify_s + 1; /* several runs in one second */
	w->verify_s = now;
	gmtime_r(&now, &tm);
	strftime(stamp, sizeof stamp, "%Y%m%d-%H%M%S", &tm);
	snprintf(out, cap, "%s/" STORE_REPLACED "/%s", w->conf.store, stamp);
}

static void start(struct worker *w, struct verify **v, uint32_t id, bool gentle)
{
	char dir[VT_PATH_MAX + 64], text[800];
	struct vt_fail fail = {};
	const struct verify_config config = {.keep_dir = dir,
					     .peer = w->who.peer_name,
					     .silence_ns = SILENCE_S * 1000000000ull,
					     .gentle = gentle};
	if (w->core.role != CORE_PRIMARY) {
		snprintf(text, sizeof text,
			 "unit %s: %s does not have the VM; see `vmtwin status %s`", w->conf.name,
			 w->who.self_name, w->conf.name);
		worker_reply(w, id, -EREMOTE, text);
		return;
	}
	replaced_dir(w, dir, sizeof dir);
	int rc = verify_start(v, w->path, &config, &fail);
	if (rc == 0) {
		w->figures.verifying = true;
		vt_log(VT_NOTICE, w->conf.name, "comparing with the copy on %s", w->who.peer_name);
		worker_reply(w, id, 0, NULL);
		return;
	}
	snprintf(text, sizeof text, "unit %s: %s", w->conf.name, fail.text);
	worker_reply(w, id, rc, text);
}

static const char *attributes(uint8_t differs, char *out, size_t cap)
{
	static const struct {
		uint8_t bit;
		const char *name;
	} names[] = {{COMPARE_OTHER, "another file"}, {COMPARE_MODE, "mode"},
		     {COMPARE_OWNER, "owner"},	      {COMPARE_SIZE, "size"},
		     {COMPARE_XATTRS, "xattrs"},      {COMPARE_TARGET, "target"}};
	size_t len = 0;
	out[0] = 0;
	for (size_t i = 0; i < sizeof names / sizeof names[0] && len < cap; i++)
		if (differs & names[i].bit)
			len += (size_t)snprintf(out + len, cap - len, "%s%s", len ? ", " : "",
						names[i].name);
	return out;
}

static void add_finding(struct vt_kv *kv, uint32_t i, const struct verify_finding *f)
{
	char key[32], text[128];
#define ADD(name, ...)                                     \
	do {                                               \
		snprintf(key, sizeof key, "f%u." name, i); \
		vt_kv_add(kv, key, __VA_ARGS__);           \
	} while (0)
	ADD("kind", "%s", kinds[f->what]);
	ADD("file", "%s", f->name);
	ADD("repaired", "%d", f->repaired);
	if (f->to > 0) {
		ADD("from", "%llu", (unsigned long long)f->from);
		ADD("to", "%llu", (unsigned long long)f->to);
	}
	if (f->what == FINDING_ATTRIBUTES)
		ADD("differs", "%s", attributes(f->differs, text, sizeof text));
	if (f->kept)
		ADD("kept", "%u", f->kept);
	if (f->aside)
		ADD("aside", "%u", f->aside);
	if (f->error)
		ADD("error", "%s", strerror(-f->error));
#undef ADD
}

static void reply_with_status(struct worker *w, struct verify *v, uint32_t id, long from)
{
	struct verify_status l;
	verify_poll(v, &l);
	struct vt_kv *kv = worker_begin_reply(w, id, 0);
	vt_kv_add(kv, "state", "%s", states[l.state]);
	vt_kv_add(kv, "host", "%s", w->who.self_name);
	vt_kv_add(kv, "peer", "%s", w->who.peer_name);
	vt_kv_add(kv, "repair", "1"); /* for the JSON of `vmtwin verify` */
	vt_kv_add(kv, "flawed", "%d", l.flawed);
	vt_kv_add(kv, "resync", "%d", l.resyncs);
	vt_kv_add(kv, "bytes", "%llu", (unsigned long long)l.total_bytes);
	vt_kv_add(kv, "done", "%llu", (unsigned long long)l.done_bytes);
	vt_kv_add(kv, "names", "%llu", (unsigned long long)l.names);
	vt_kv_add(kv, "found", "%llu", (unsigned long long)l.findings + l.more);
	vt_kv_add(kv, "listed", "%u", l.findings);
	if (l.text[0])
		vt_kv_add(kv, "why", "%s", l.text);
	if (l.keep_dir[0])
		vt_kv_add(kv, "kept-in", "%s", l.keep_dir);
	vt_kv_add(kv, "kept-on-both", "%d", l.kept_on_both);
	if (l.aside_dir[0])
		vt_kv_add(kv, "aside-in", "%s", l.aside_dir);
	uint32_t i = from > 0 ? (uint32_t)from : 0;
	for (; i < l.findings && kv->len < VT_KV_MAX - REPLY_ROOM; i++)
		add_finding(kv, i, verify_finding(v, i));
	vt_kv_add(kv, "next", "%u", i);
	worker_send_reply(w);
}

bool worker_verify_flawed(const struct worker *w)
{
	return w->core.flawed || verify_flawed(w->verify);
}

bool worker_answer_verify(struct worker *w, struct verify **v, uint32_t id, const char *cmd,
			  const struct vt_kv *request)
{
	if (strcmp(cmd, "verify") == 0) {
		start(w, v, id, vt_kv_long(request, "gentle", 0) == 1);
	} else if (strcmp(cmd, "verify-look") == 0) {
		reply_with_status(w, *v, id, vt_kv_long(request, "from", 0));
	} else if (strcmp(cmd, "verify-stop") == 0) {
		verify_stop(*v, "it was stopped");
		worker_reply(w, id, 0, NULL);
	} else {
		return false;
	}
	return true;
}
