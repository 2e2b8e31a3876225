// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Two data paths, a and b, in one process on one ring, joined by two real links over loopback, told
 * what to do by lines on standard input; a test's stand-in for the decision core. Each line is
 * answered by "ok LINE" or "fail LINE: why" once it is done; events are printed as "event NODE
 * TEXT".
 *
 *   dp-pair STORE_A MOUNT_A STORE_B MOUNT_B PORT [META_A META_B SINCE]
 *
 * With the last three, both keep a map of changes in these directories, and what lies there counts
 * if it does so since SINCE.
 *
 *   policy NODE readonly|pair|solo|frozen|failed
 *   sync NODE [maps]    resync with NODE as the source; answered when it's started. maps: both use
 *                      their maps, from now on under another id
 *   era ID [log]       both hold the same: new maps since ID, and perhaps activity logs
 *   checkpoint NODE    the logs begin anew if that is due; not waited for
 *   die NODE           the other one ends in order, and NODE as if it were killed
 *   fold NODE          NODE goes on alone
 *   wait synced|up|broken SECONDS   answered when that has happened since the last wait for it
 *   flush NODE, drain NODE
 *   link up|down|drop  drop: down and at once up again, resumed when up
 *   memory NODE on|off what NODE receives is acknowledged in memory (mode semi)
 *   ahead NODE MIB MS  its guest is told ahead of the other (mode async), so far at most; 0: not
 *   cache NODE MIB MS  the same in mode flush
 *   turn, end          the stream's hand-over and end, on both
 *   check NODE MS      breaks the stream if the peer has not answered for that long
 *   verify NODE compare DIR   answered when it has ended; what differs is printed as "found
 *                      WHAT FROM TO left|repaired KEPT NAME", replaced bytes go to DIR
 *   verify NODE start|wait|stop   begins one and does not wait for its end; wait: for that; stop
 *   limit NODE MBPS    of a resync from there; 0: none
 *   views NODE DIR     takes the servers of views, at a socket there
 *   stat NODE, quit
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "mirror/path/ahead.h"
#include "mirror/path/assembly/data_path.h"
#include "mirror/path/verify/verify.h"
#include "mirror/path/view/views.h"

#define BUFFERS 700

struct pair;

struct node {
	struct pair *pair;
	char name;
	struct pool *pool;
	struct data_path *path;
	struct link *link;
	bool streams; /* a stream runs and may be resumed */
	bool freeze;  /* the policy goes to frozen when the link breaks, as the core does it */
	bool ahead;   /* or not, in mode async */
	enum path_policy policy;
	struct verify *verify;
	uint64_t since;
	int view_fd;
	struct ring_op view_op;
};

enum { W_SYNCED, W_UP, W_BROKEN, W_KINDS };

struct pair {
	struct ring *ring;
	struct node node[2];
	struct ring_op input;
	char buf[4096], line[4096];
	size_t len;
	bool busy; /* a line isn't answered yet */
	int seen[W_KINDS];
	int waiting; /* -1: not */
	struct ring_timer timeout;
	struct ring_timer verify_timer;
	struct node *verifier; /* whose verification is waited for */
	uint64_t pairing;
	unsigned ups, logs; /* logs: that are not begun yet */
	const struct node *dies;
};

static void next_line(struct pair *p);

static void answer(struct pair *p, const char *why)
{
	if (why)
		printf("fail %s: %s\n", p->line, why);
	else
		printf("ok %s\n", p->line);
	fflush(stdout);
	p->busy = false;
}

static void happened(struct pair *p, int what)
{
	p->seen[what]++;
	if (p->waiting != what)
		return;
	p->waiting = -1;
	p->seen[what] = 0;
	ring_timer_cancel(p->ring, &p->timeout);
	answer(p, NULL);
	next_line(p);
}

static void timed_out(struct ring_timer *t)
{
	struct pair *p = (struct pair *)((char *)t - offsetof(struct pair, timeout));
	p->waiting = -1;
	answer(p, "not in time");
	next_line(p);
}

/* ---- events ---- */

static void event(struct node *n, const char *text)
{
	printf("event %c %s\n", n->name, text);
	fflush(stdout);
}

static void on_sync_done(void *ctx)
{
	struct node *n = ctx;
	event(n, "synced");
	happened(n->pair, W_SYNCED);
}

static void on_broken(void *ctx, const char *text)
{
	struct node *n = ctx;
	printf("event %c broken: %s\n", n->name, text);
	fflush(stdout);
	happened(n->pair, W_BROKEN);
}

static void on_disk(void *ctx, int error, const char *text)
{
	struct node *n = ctx;
	printf("event %c disk %d: %s\n", n->name, error, text);
	fflush(stdout);
}

static void on_lacks(void *ctx)
{
	event(ctx, "lacks");
}

/* There is no metadata that would have to record it. */
static bool on_flawed(void *ctx, bool flawed)
{
	(void)ctx, (void)flawed;
	return true;
}

static void on_carried(void *ctx)
{
	event(ctx, "carried");
}

static void on_gone(void *ctx)
{
	event(ctx, "mount gone");
}

static void set_policy(struct node *n, enum path_policy policy)
{
	n->policy = policy;
	path_set_policy(n->path, policy);
}

static void went_down(struct node *n)
{
	event(n, "down");
	data_path_link_down(n->path);
	verify_on_link_down(n->verify);
	if (n->policy == PATH_PAIR && !n->ahead) {
		n->freeze = true;
		set_policy(n, PATH_FROZEN);
	}
}

static void on_up(void *ctx)
{
	struct node *n = ctx;
	struct pair *p = n->pair;
	event(n, "up");
	if (++p->ups < 2)
		return;
	p->ups = 0;
	/* Both ends are up: the target first, so that it hears all that is sent again. */
	for (int i = 0; i < 2; i++)
		if (p->node[i].streams && p->node[i].policy == PATH_READONLY)
			stream_resume(p->node[i].path);
	for (int i = 0; i < 2; i++) {
		if (!p->node[i].streams || p->node[i].policy == PATH_READONLY)
			continue;
		stream_resume(p->node[i].path);
		if (p->node[i].freeze)
			set_policy(&p->node[i], PATH_PAIR);
		p->node[i].freeze = false;
	}
	happened(p, W_UP);
}

static void on_down(void *ctx, [[maybe_unused]] const char *text)
{
	went_down(ctx);
}

static void on_frame(void *ctx, const struct frame_header *h, struct pool_buf *payload)
{
	struct node *n = ctx;
	if (h->type == FRAME_CHECK || h->type == FRAME_FOUND)
		verify_frame(n->verify, n->path, h, payload);
	else
		data_path_frame(n->path, h, payload);
}

static void on_note(void *ctx, enum vt_level level, const char *text)
{
	struct node *n = ctx;
	fprintf(stderr, "note %c %d %s\n", n->name, level, text);
}

/* ---- commands ---- */

static void link_up(struct pair *p)
{
	p->ups = 0;
	link_enable(p->node[0].link, p->pairing, 101, 102);
	link_enable(p->node[1].link, p->pairing, 102, 101);
}

static void link_down(struct pair *p)
{
	for (int i = 0; i < 2; i++) {
		bool up = link_is_up(p->node[i].link);
		link_disable(p->node[i].link);
		if (up)
			went_down(&p->node[i]);
	}
}

static void done_ctx(void *ctx)
{
	answer(ctx, NULL);
	next_line(ctx);
}

static void flush_done(void *ctx, int res)
{
	answer(ctx, res < 0 ? strerror(-res) : NULL);
	next_line(ctx);
}

static const char *do_policy(struct node *n, const char *arg)
{
	static const char *const names[] = {"readonly", "pair", "solo", "frozen", "failed"};
	for (int i = 0; i < 5; i++) {
		if (strcmp(arg, names[i]) == 0) {
			set_policy(n, (enum path_policy)i);
			return NULL;
		}
	}
	return "no such policy";
}

static void nothing(void *)
{
}

static void log_begun(void *ctx)
{
	struct pair *p = ctx;
	if (--p->logs == 0)
		done_ctx(p);
}

static void do_era(struct pair *p, const char *id, bool logs)
{
	p->logs = logs ? 2 : 1;
	for (int i = 0; i < 2; i++) {
		p->node[i].since = strtoull(id, NULL, 10);
		if (logs)
			changes_begin_with_activity_log(p->node[i].path, p->node[i].since,
							log_begun, p);
		else
			changes_begin(p->node[i].path, p->node[i].since);
	}
	if (!logs)
		log_begun(p);
}

static void do_die(const struct node *n)
{
	data_path_close(n->pair->node[n == &n->pair->node[0]].path);
	_exit(0);
}

static void do_sync(struct pair *p, struct node *source, bool by_map)
{
	struct node *target = &p->node[source == &p->node[0]];
	for (int i = 0; i < 2 && by_map; i++) {
		struct node *n = &p->node[i];
		changes_rebase(n->path, n->since, n->since + 1, n == source, nothing, NULL);
		n->since++;
	}
	source->streams = target->streams = true;
	p->seen[W_SYNCED] = p->seen[W_BROKEN] = 0;
	data_path_start_target(target->path);
	data_path_start_source(source->path, by_map);
}

static void set_ahead(struct node *n, enum vt_mode mode, size_t mib, uint64_t ms)
{
	n->ahead = mib > 0;
	path_limit_ahead(n->path, mib << 20, ms * 1000000u);
	path_trust_ahead(n->path, UINT64_MAX);
	path_set_ahead(n->path, n->ahead ? mode : VT_SYNC);
}

static void do_stat(struct node *n)
{
	struct path_progress g;
	struct path_ahead ahead;
	data_path_progress(n->path, &g);
	path_get_lag(n->path, &ahead);
	printf("stat %c total %llu done %llu sent %llu held %llu writes %llu reads %llu flushes "
	       "%llu ahead %u bytes %zu\n",
	       n->name, (unsigned long long)g.total_bytes, (unsigned long long)g.done_bytes,
	       (unsigned long long)g.sent_bytes, (unsigned long long)g.held,
	       (unsigned long long)g.writes, (unsigned long long)g.reads,
	       (unsigned long long)g.flushes, ahead.writes, ahead.bytes);
	pool_free_count(n->pool);
}

static void do_wait(struct pair *p, const char *what, const char *seconds)
{
	static const char *const names[] = {"synced", "up", "broken"};
	for (int i = 0; i < W_KINDS; i++) {
		if (strcmp(what, names[i]) != 0)
			continue;
		if (p->seen[i]) {
			p->seen[i] = 0;
			answer(p, NULL);
			return;
		}
		p->waiting = i;
		p->timeout.fire = timed_out;
		ring_timer_arm(p->ring, &p->timeout,
			       vt_boottime_ns() + strtoull(seconds, NULL, 10) * 1000000000u);
		return;
	}
	answer(p, "wait for what?");
}

static void do_link(struct pair *p, const char *how)
{
	if (strcmp(how, "up") != 0)
		link_down(p);
	if (strcmp(how, "down") != 0)
		link_up(p);
	p->seen[W_UP] = 0;
}

static const char *do_both(struct pair *p, const char *word)
{
	for (int i = 0; i < 2; i++) {
		if (strcmp(word, "turn") == 0)
			data_path_turn_stream(p->node[i].path);
		else
			data_path_end_stream(p->node[i].path);
		p->node[i].streams = strcmp(word, "turn") == 0;
	}
	return NULL;
}

static void tell_findings(const struct node *n, const struct verify_status *look)
{
	static const char *const what[] = {"content", "unreadable", "unread",
					   "missing", "extra",	    "attributes"};
	for (uint32_t i = 0; i < look->findings; i++) {
		const struct verify_finding *f = verify_finding(n->verify, i);
		printf("found %s %llu %llu %s %u %s\n", what[f->what], (unsigned long long)f->from,
		       (unsigned long long)f->to, f->repaired ? "repaired" : "left", f->kept,
		       f->name);
	}
	printf("verified %c %llu of %llu bytes, %llu names, %u found, %llu more\n", n->name,
	       (unsigned long long)look->done_bytes, (unsigned long long)look->total_bytes,
	       (unsigned long long)look->names, look->findings, (unsigned long long)look->more);
}

static void look_at_verify(struct ring_timer *t)
{
	struct pair *p = (struct pair *)((char *)t - offsetof(struct pair, verify_timer));
	struct verify_status look;
	verify_poll(p->verifier->verify, &look);
	if (look.state == VERIFY_RUNS) {
		ring_timer_arm(p->ring, t, vt_boottime_ns() + 10000000u);
		return;
	}
	tell_findings(p->verifier, &look);
	answer(p, look.state == VERIFY_DONE ? NULL : look.text);
	next_line(p);
}

/* True: it is answered later. */
static bool do_verify(struct node *n, const char *how, const char *dir, const char **why)
{
	static struct vt_fail fail;
	struct pair *p = n->pair;
	const struct verify_config config = {.keep_dir = dir, .peer = "the peer"};
	if (strcmp(how, "stop") == 0) {
		verify_stop(n->verify, "stopped");
		return false;
	}
	if (strcmp(how, "wait") != 0 && verify_start(&n->verify, n->path, &config, &fail) < 0) {
		*why = fail.text;
		return false;
	}
	if (strcmp(how, "start") == 0)
		return false;
	p->verifier = n;
	p->verify_timer.fire = look_at_verify;
	ring_timer_arm(p->ring, &p->verify_timer, vt_boottime_ns());
	return true;
}

static bool is_fit(void *)
{
	return true;
}

static void take_view(struct ring_op *op, int fd, [[maybe_unused]] bool more)
{
	struct node *n = (struct node *)((char *)op - offsetof(struct node, view_op));
	if (fd >= 0)
		views_add(n->path, fd, is_fit, NULL);
	struct io_uring_sqe *sqe = ring_sqe(n->pair->ring);
	io_uring_prep_accept(sqe, n->view_fd, NULL, NULL, 0);
	op->done = take_view;
	ring_attach(sqe, op);
}

static const char *do_views(struct node *n, const char *dir)
{
	struct sockaddr_un at = {.sun_family = AF_UNIX};
	snprintf(at.sun_path, sizeof at.sun_path, "%.90s/dp-%c." VIEW_SUFFIX, dir, n->name);
	n->view_fd = socket(AF_UNIX, SOCK_SEQPACKET, 0);
	if (n->view_fd < 0 || bind(n->view_fd, (struct sockaddr *)&at, sizeof at) < 0 ||
	    listen(n->view_fd, 4) < 0)
		return strerror(errno);
	take_view(&n->view_op, -1, false);
	return NULL;
}

static void command(struct pair *p)
{
	char words[4][256] = {"", "", "", ""};
	const char *why = NULL;
	p->busy = true;
	sscanf(p->line, "%255s %255s %255s %255s", words[0], words[1], words[2], words[3]);
	struct node *n = &p->node[words[1][0] == 'b'];
	if (strcmp(words[0], "policy") == 0) {
		why = do_policy(n, words[2]);
	} else if (strcmp(words[0], "sync") == 0) {
		do_sync(p, n, strcmp(words[2], "maps") == 0);
	} else if (strcmp(words[0], "era") == 0) {
		do_era(p, words[1], strcmp(words[2], "log") == 0);
		return;
	} else if (strcmp(words[0], "checkpoint") == 0) {
		stream_checkpoint(n->path, vt_boottime_ns());
	} else if (strcmp(words[0], "fold") == 0) {
		changes_persist_in_flight(n->path, done_ctx, p);
		return;
	} else if (strcmp(words[0], "wait") == 0) {
		do_wait(p, words[1], words[2]);
		return;
	} else if (strcmp(words[0], "flush") == 0) {
		path_flush(n->path, flush_done, p);
		return;
	} else if (strcmp(words[0], "memory") == 0) {
		stream_set_memory(n->path, strcmp(words[2], "on") == 0 ? on_lacks : NULL, n);
	} else if (strcmp(words[0], "ahead") == 0 || strcmp(words[0], "cache") == 0) {
		set_ahead(n, words[0][0] == 'a' ? VT_ASYNC : VT_FLUSH, strtoull(words[2], NULL, 10),
			  strtoull(words[3], NULL, 10));
	} else if (strcmp(words[0], "drain") == 0) {
		path_drain(n->path, done_ctx, p);
		return;
	} else if (strcmp(words[0], "link") == 0) {
		do_link(p, words[1]);
	} else if (strcmp(words[0], "turn") == 0 || strcmp(words[0], "end") == 0) {
		why = do_both(p, words[0]);
	} else if (strcmp(words[0], "check") == 0) {
		stream_check_peer(n->path, vt_boottime_ns(),
				  strtoull(words[2], NULL, 10) * 1000000u);
		if (path_disk_wait_ns(n->path, vt_boottime_ns()) >
		    strtoull(words[2], NULL, 10) * 1000000u)
			path_disk_overdue(n->path);
	} else if (strcmp(words[0], "verify") == 0) {
		if (do_verify(n, words[2], words[3], &why))
			return;
	} else if (strcmp(words[0], "limit") == 0) {
		resync_limit(n->path, (uint32_t)strtoul(words[2], NULL, 10));
	} else if (strcmp(words[0], "views") == 0) {
		why = do_views(n, words[2]);
	} else if (strcmp(words[0], "stat") == 0) {
		do_stat(n);
	} else if (strcmp(words[0], "die") == 0) {
		p->dies = n;
		ring_stop(p->ring); /* a callback may not run it */
		return;
	} else if (strcmp(words[0], "quit") == 0) {
		ring_stop(p->ring);
		return;
	} else {
		why = "no such command";
	}
	answer(p, why);
}

static void read_more(struct pair *p);

static void next_line(struct pair *p)
{
	char *end;
	while (!p->busy && (end = memchr(p->buf, '\n', p->len))) {
		size_t n = (size_t)(end - p->buf);
		memcpy(p->line, p->buf, n);
		p->line[n] = 0;
		p->len -= n + 1;
		memmove(p->buf, end + 1, p->len);
		command(p);
	}
}

static void input_done(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct pair *p = (struct pair *)((char *)op - offsetof(struct pair, input));
	if (res <= 0) {
		ring_stop(p->ring);
		return;
	}
	p->len += (size_t)res;
	next_line(p);
	if (p->len < sizeof p->buf)
		read_more(p);
	else
		ring_stop(p->ring);
}

static void read_more(struct pair *p)
{
	struct io_uring_sqe *sqe = ring_sqe(p->ring);
	io_uring_prep_read(sqe, 0, p->buf + p->len, (unsigned)(sizeof p->buf - p->len), (__u64)-1);
	p->input.done = input_done;
	ring_attach(sqe, &p->input);
}

static struct changes *open_changes(struct node *n, const char *data, const char *meta,
				    const char *since)
{
	struct changes *changes;
	struct vt_fail fail = {};
	n->since = strtoull(since, NULL, 10);
	const struct core_durable durable = {.standing = CORE_PAIRED, .map_base = n->since};
	if (changes_open(&changes, meta, data, &durable, &fail) < 0)
		fprintf(stderr, "note %c %s\n", n->name, fail.text);
	return changes;
}

static void open_node(struct pair *p, int i, char **dirs, uint16_t port, char **metas)
{
	struct node *n = &p->node[i];
	struct vt_fail fail = {};
	char name[] = {'d', 'p', '-', (char)('a' + i), 0};
	n->pair = p;
	n->name = (char)('a' + i);
	n->pool = pool_create(BUFFERS);
	struct data_path_config dc = {.unit = name, .data_dir = dirs[0], .mount_dir = dirs[1]};
	if (metas)
		dc.changes = open_changes(n, dirs[0], metas[i], metas[2]);
	struct path_events de = {.ctx = n,
				 .resync_done = on_sync_done,
				 .stream_broken = on_broken,
				 .disk_failed = on_disk,
				 .mount_gone = on_gone,
				 .flawed = on_flawed,
				 .carried = on_carried};
	struct link_config lc = {.unit = "dp-pair",
				 .port = (uint16_t)(port + i),
				 .peer_port = (uint16_t)(port + 1 - i),
				 .rings = 1,
				 .self_addr = {"127.0.0.1"},
				 .peer_addr = {"127.0.0.1"},
				 .connector = i == 0,
				 .timeout_ms = 5000};
	struct link_events le = {.ctx = n,
				 .up = on_up,
				 .down = on_down,
				 .frame = on_frame,
				 .note = on_note};
	memset(lc.key, 7, sizeof lc.key);
	if (!n->pool || data_path_open(&n->path, p->ring, n->pool, &dc, &de, &fail) < 0 ||
	    link_open(&n->link, p->ring, n->pool, &lc, &le, &fail) < 0) {
		fprintf(stderr, "%s\n", fail.text);
		if (p->node[0].path)
			data_path_close(p->node[0].path);
		exit(1);
	}
	stream_set_link(n->path, n->link);
}

int main(int argc, char **argv)
{
	static struct pair pair;
	struct pair *p = &pair;
	struct rlimit files = {65536, 65536};
	if (argc != 6 && argc != 9) {
		fprintf(stderr, "usage: dp-pair STORE_A MOUNT_A STORE_B MOUNT_B PORT [META_A "
				"META_B SINCE]\n");
		return 2;
	}
	umask(0);
	setrlimit(RLIMIT_NOFILE, &files);
	p->waiting = -1;
	p->pairing = 77;
	if (ring_open(&p->ring, 1024) < 0)
		return 1;
	for (int i = 0; i < 2; i++)
		open_node(p, i, argv + 1 + 2 * i, (uint16_t)strtoul(argv[5], NULL, 10),
			  argc == 9 ? argv + 6 : NULL);
	printf("ready\n");
	fflush(stdout);
	read_more(p);
	int rc = ring_run(p->ring);
	if (p->dies)
		do_die(p->dies);
	for (int i = 0; i < 2; i++)
		verify_stop(p->node[i].verify, "dp-pair ends");
	for (int i = 0; i < 2; i++) {
		link_close(p->node[i].link);
		data_path_close(p->node[i].path);
		verify_free(p->node[i].verify);
		pool_destroy(p->node[i].pool);
	}
	printf("bye\n");
	return rc < 0;
}
