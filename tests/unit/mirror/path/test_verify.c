// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A verification with both of its halves in one process. The link between them is this test's: it
 * delivers in order, and as late as the test wants.
 */
#include "tests/unit/mirror/path/data_path.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "mirror/path/verify/internal.h"
#include "protocol/wire/compare.h"

#define SIZE (3u * PATH_GRAIN)
#define LIMIT_NS 60000000000u

struct link { /* one end; the other one is its peer */
	struct link *peer;
	struct data_path *path;
	struct letter *first, **last;
	bool up;
};

struct letter {
	struct letter *next;
	struct frame_header h;
	uint8_t payload[];
};

static char home[2][32];
static struct data_path here, there;
static struct link ends[2];
static struct verify *verify;
static struct ring *ring;
static unsigned runs;
static bool flawed; /* as the target has recorded it */
static unsigned flaws;
static bool loses_names; /* the target finds none of its names */
static struct {		 /* so many answers about that file say this instead */
	int error;
	unsigned count;
	uint64_t file;
} fault;

void link_send(struct link *link, const struct frame_header *h, const void *payload)
{
	struct letter *l = malloc(sizeof *l + h->length);
	assert_non_null(l);
	l->next = NULL;
	l->h = *h;
	if (h->length)
		memcpy(l->payload, payload, h->length);
	*link->peer->last = l;
	link->peer->last = &l->next;
}

bool link_is_up(const struct link *link)
{
	return link->up;
}

size_t link_backlog(const struct link *)
{
	return 0;
}

static void put_fault(struct letter *l)
{
	struct compare_msg m;
	struct vt_wbuf w;
	if (l->h.type != FRAME_FOUND || l->h.flags == COMPARE_STATE || fault.count == 0 ||
	    l->h.file != fault.file)
		return;
	fault.count--;
	assert_int_equal(compare_get(&m, l->payload, l->h.length), 0);
	l->h.length = COMPARE_HEAD;
	vt_wbuf_init(&w, l->payload, COMPARE_HEAD);
	compare_put_head(&w, &(struct compare_msg){.token = m.token, .error = fault.error});
}

/* Hands over the oldest frame that has come. */
static bool deliver(struct link *link)
{
	struct letter *l = link->first;
	struct pool_buf *buf = NULL;
	if (!l)
		return false;
	put_fault(l);
	if (l->h.length) {
		buf = pool_get(link->path->pool, true);
		assert_non_null(buf);
		buf->data = buf->mem;
		memcpy(buf->mem, l->payload, l->h.length);
	}
	link->first = l->next;
	if (!link->first)
		link->last = &link->first;
	if (buf && l->h.type == FRAME_FOUND && l->h.flags == COMPARE_NAMES && loses_names)
		memset(buf->mem + COMPARE_HEAD, COMPARE_MISSING, l->h.length - COMPARE_HEAD);
	if (l->h.type == FRAME_CHECK || l->h.type == FRAME_FOUND)
		verify_frame(verify, link->path, &l->h, buf);
	else
		data_path_frame(link->path, &l->h, buf);
	free(l);
	return true;
}

static void fill(int i, uint8_t with)
{
	char name[64];
	static uint8_t bytes[SIZE];
	memset(bytes, with, sizeof bytes);
	snprintf(name, sizeof name, "%s/disk", home[i]);
	int fd = open(name, O_WRONLY | O_CREAT | O_TRUNC, 0600);
	assert_int_equal(write(fd, bytes, sizeof bytes), sizeof bytes);
	close(fd);
}

static uint8_t byte_at(int i, off_t at, const uint8_t *new)
{
	char name[64];
	uint8_t byte = 0;
	snprintf(name, sizeof name, "%s/disk", home[i]);
	int fd = open(name, O_RDWR);
	if (new)
		assert_int_equal(pwrite(fd, new, 1, at), 1);
	else
		assert_int_equal(pread(fd, &byte, 1, at), 1);
	close(fd);
	return byte;
}

static void open_path(struct data_path *path, int i)
{
	strcpy(home[i], "/tmp/vmtwin-verify-XXXXXX");
	path->ring = ring;
	assert_int_equal(path_begin(path, home[i], 256), 0);
	fill(i, 7);
	strcpy(path->data_dir, home[i]);
	path->connected = true;
	path->link = &ends[i];
	ends[i] = (struct link){.peer = &ends[!i], .path = path, .up = true};
	ends[i].last = &ends[i].first;
}

/* The disk's inode, as a resync leaves it: both hosts know it by the same id. */
static struct store_inode *disk(struct data_path *path)
{
	struct store_inode *inode;
	struct stat st;
	assert_int_equal(store_lookup(path->store, store_root(path->store), "disk", &inode, &st),
			 0);
	store_set_id(store_root(path->store), 1);
	store_set_id(inode, 2);
	return inode;
}

static bool record(void *, bool now)
{
	bool was = flawed;
	flaws += now && !was;
	flawed = now;
	return was == now; /* as a disk, it is not done at once */
}

static void ignore(struct ring_timer *)
{
}

/* The stream was broken for one. The tests go on as if it had been made. */
static void resync_is_due(void)
{
	assert_true(flawed && here.broken);
	flawed = here.broken = verify->flawed = false;
}

static int setup(void **)
{
	if (ring_open(&ring, 64) < 0)
		return -1;
	open_path(&here, 0);
	open_path(&there, 1);
	store_unref(disk(&here));
	store_unref(disk(&there));
	here.role = STREAM_SOURCE;
	here.policy = PATH_PAIR;
	here.resumable = true;
	there.role = STREAM_TARGET;
	there.events.flawed = record;
	here.pipeline->defer_timer.fire = ignore;
	applied_reset(&there.stream->applied);
	return 0;
}

static int teardown(void **)
{
	char command[200];
	verify_stop(verify, "the test ends");
	verify_free(verify);
	snprintf(command, sizeof command, "rm -rf %s %s %s.replaced", home[0], home[1], home[0]);
	return system(command); /* both names are mkdtemp's */
}

static void round_of(bool later)
{
	assert_int_equal(ring_step(ring, vt_boottime_ns() + 1000000), 0);
	if (!later)
		while (deliver(&ends[1]) || deliver(&ends[0]))
			;
	stream_send_acks(&there);
}

static struct verify_status run_to_end(void)
{
	char dir[64];
	struct vt_fail fail = {};
	struct verify_status look;
	snprintf(dir, sizeof dir, "%s.replaced/%u", home[0], ++runs);
	const struct verify_config config = {.keep_dir = dir, .peer = "h2"};
	assert_int_equal(verify_start(&verify, &here, &config, &fail), 0);
	uint64_t until = vt_boottime_ns() + LIMIT_NS;
	do {
		round_of(false);
		verify_poll(verify, &look);
	} while (look.state == VERIFY_RUNS && vt_boottime_ns() < until);
	return look;
}

static struct verify_status compare_both(void)
{
	struct verify_status look = run_to_end();
	assert_int_equal(look.state, VERIFY_DONE);
	return look;
}

static void equal(void **)
{
	struct verify_status look = compare_both();
	assert_int_equal(look.findings, 0);
	assert_true(look.done_bytes == SIZE && look.total_bytes == SIZE);
	assert_int_equal(look.names, 2); /* the top and the disk */
}

static void one_byte(void **)
{
	const off_t at = PATH_GRAIN + 77;
	const uint8_t wrong = 9;
	uint8_t kept = 0;
	char name[64];
	byte_at(1, at, &wrong);
	assert_int_equal(compare_both().findings, 1);
	const struct verify_finding *f = verify_finding(verify, 0);
	assert_int_equal(f->what, FINDING_CONTENT);
	assert_string_equal(f->name, "disk");
	assert_true(f->from == (uint64_t)at && f->to == (uint64_t)at + 1 && f->repaired);
	assert_true(flaws == 1 && !flawed && !here.broken);
	assert_int_equal(byte_at(1, at, NULL), 7);
	snprintf(name, sizeof name, "%s.replaced/%u/1", home[0], runs);
	int fd = open(name, O_RDONLY);
	assert_int_equal(read(fd, &kept, 1), 1);
	close(fd);
	assert_int_equal(kept, wrong);
	assert_int_equal(compare_both().findings, 0);
}

/* The peer may be the first of the two. */
static void half_done(struct path_op *op)
{
	if (--op->pending == 0)
		path_op_free(op);
}

static void written(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	assert_true(res > 0);
	path_release_range(op);
	half_done(op);
	path_pump(path);
}

static void write_start(struct path_op *op)
{
	stream_emit(op);
	local_write(op, written);
}

static void write_acked(struct path_op *op)
{
	assert_int_equal(op->peer_res, 0);
	half_done(op);
}

/* A write, as the pipeline does a guest's: its frame goes out when its local part begins. */
static void write_byte(struct store_inode *inode, uint8_t with)
{
	struct path_op *op = path_op_get(&here);
	assert_non_null(op);
	op->inode = store_ref(inode);
	op->buf = pool_get(here.pool, false);
	assert_non_null(op->buf);
	memset(op->buf->mem, with, RANGE_PAGE);
	op->payload = op->buf->mem;
	op->length = RANGE_PAGE;
	op->frame = FRAME_WRITE;
	op->start = write_start;
	op->on_ack = write_acked;
	op->pending = 2;
	path_wait_range(op, path_key(inode), 0, op->length);
	path_pump(&here);
}

/* The same page is written all the time, and the target is always behind. */
static void writes_in_flight(void **)
{
	struct store_inode *inode = disk(&here);
	struct vt_fail fail = {};
	struct verify_status look;
	const struct verify_config config = {.keep_dir = "", .peer = "h2"};
	uint64_t until = vt_boottime_ns() + LIMIT_NS;
	for (int run = 0; run < 20; run++) {
		assert_int_equal(verify_start(&verify, &here, &config, &fail), 0);
		unsigned i = 0;
		do {
			if (here.next_seq - here.oldest_seq < 16 && here.pipeline->ops_used < 40)
				write_byte(inode, (uint8_t)i);
			round_of(i++ % 3 != 0);
			verify_poll(verify, &look);
		} while (look.state == VERIFY_RUNS && vt_boottime_ns() < until);
		assert_int_equal(look.state, VERIFY_DONE);
		assert_int_equal(look.findings, 0);
	}
	while (here.next_seq != here.oldest_seq && vt_boottime_ns() < until)
		round_of(false);
	store_unref(inode);
}

/* What is asked on a link that breaks is asked again. */
static void broken_link(void **)
{
	struct vt_fail fail = {};
	struct verify_status look;
	const struct verify_config config = {.keep_dir = "", .peer = "h2"};
	uint64_t until = vt_boottime_ns() + LIMIT_NS;
	assert_int_equal(verify_start(&verify, &here, &config, &fail), 0);
	while (!ends[1].first && vt_boottime_ns() < until)
		round_of(true);
	while (ends[1].first) { /* lost */
		struct letter *l = ends[1].first;
		ends[1].first = l->next;
		free(l);
	}
	ends[1].last = &ends[1].first;
	verify_on_link_down(verify);
	do {
		round_of(false);
		verify_poll(verify, &look);
	} while (look.state == VERIFY_RUNS && vt_boottime_ns() < until);
	assert_int_equal(look.state, VERIFY_DONE);
	assert_true(look.done_bytes == SIZE);
}

/* Even the unit's directory: nothing can be compared then. */
static void unreadable_copy(void **)
{
	loses_names = true;
	struct verify_status look = run_to_end();
	loses_names = false;
	assert_int_equal(look.state, VERIFY_ENDED);
	assert_string_equal(look.text, "h2 cannot read its copy; check its disk");
	resync_is_due();
	assert_int_equal(compare_both().findings, 0);
}

/* Delivers frames until such a one is the next for that end. */
static void run_until(struct link *end, uint8_t type, enum compare_kind kind)
{
	uint64_t until = vt_boottime_ns() + LIMIT_NS;
	while (!end->first || end->first->h.type != type || end->first->h.flags != kind) {
		assert_true(vt_boottime_ns() < until);
		if (!deliver(end) && !deliver(end->peer))
			round_of(true);
	}
}

static struct letter *take_letter(struct link *end)
{
	struct letter *l = end->first;
	end->first = l->next;
	if (!end->first)
		end->last = &end->first;
	return l;
}

static void start_run(void)
{
	static char dir[64];
	struct vt_fail fail = {};
	uint64_t until = vt_boottime_ns() + LIMIT_NS;
	snprintf(dir, sizeof dir, "%s.replaced/%u", home[0], ++runs);
	const struct verify_config config = {.keep_dir = dir, .peer = "h2"};
	int rc;
	while ((rc = verify_start(&verify, &here, &config, &fail)) == -EBUSY &&
	       vt_boottime_ns() < until)
		round_of(false);
	assert_int_equal(rc, 0);
}

static struct verify_status wait_for_end(void)
{
	struct verify_status look;
	uint64_t until = vt_boottime_ns() + LIMIT_NS;
	do {
		round_of(false);
		verify_poll(verify, &look);
	} while (look.state == VERIFY_RUNS && vt_boottime_ns() < until);
	return look;
}

/* It says that the grains are the same, and they were. */
static void answer_of_an_earlier_run(void **)
{
	const uint8_t right = byte_at(0, 5, NULL), wrong = right ^ 1;
	start_run();
	run_until(&ends[0], FRAME_FOUND, COMPARE_GRAINS);
	struct letter *late = take_letter(&ends[0]);
	verify_stop(verify, "");
	byte_at(1, 5, &wrong);
	start_run();
	run_until(&ends[1], FRAME_CHECK, COMPARE_GRAINS);
	late->next = ends[0].first;
	if (!late->next)
		ends[0].last = &late->next;
	ends[0].first = late;
	deliver(&ends[0]);
	assert_int_equal(wait_for_end().findings, 1);
	byte_at(1, 5, &right);
}

/* What the target can't open for a moment is no damage. */
static void shortage(void **)
{
	for (uint64_t file = 1; file <= 2; file++) { /* names, content */
		fault.error = -EMFILE;
		fault.count = 6;
		fault.file = file;
		assert_int_equal(compare_both().findings, 0);
		assert_int_equal(fault.count, 0);
	}
}

static void lost_question(void **)
{
	start_run();
	run_until(&ends[1], FRAME_CHECK, COMPARE_GRAINS);
	free(take_letter(&ends[1]));
	for (unsigned i = 0; i < VERIFY_JOBS; i++)
		verify->data[i].job.asked_ns -= 121000000000u;
	assert_int_equal(wait_for_end().state, VERIFY_DONE);
	start_run();
	for (int i = 0; i < 2; i++) { /* and if that is lost as well, it ends */
		run_until(&ends[1], FRAME_CHECK, COMPARE_GRAINS);
		free(take_letter(&ends[1]));
		for (unsigned k = 0; k < VERIFY_JOBS; k++)
			verify->data[k].job.asked_ns -= 121000000000u;
	}
	assert_int_equal(wait_for_end().state, VERIFY_ENDED);
}

static void hold(struct path_op *)
{
}

/* The target has a write already that this disk takes long for. */
static void slow_write(void **)
{
	const uint8_t written = byte_at(0, 5, NULL) ^ 1;
	struct path_op *op = path_op_get(&here);
	op->inode = disk(&here);
	op->start = hold;
	path_wait_range(op, path_key(op->inode), 0, RANGE_PAGE);
	byte_at(1, 5, &written);
	start_run();
	uint64_t until = vt_boottime_ns() + LIMIT_NS;
	while (here.pipeline->ranges.count < 2 && verify->state == VERIFY_RUNS &&
	       vt_boottime_ns() < until)
		round_of(false); /* until the second look waits for it */
	byte_at(0, 5, &written);
	path_release_range(op);
	path_op_free(op);
	path_pump(&here);
	assert_int_equal(wait_for_end().findings, 0);
}

/* The link breaks when the bytes are to be sent: they are sent when it is up again. */
static void link_breaks_in_repair(void **)
{
	const uint8_t right = byte_at(0, 5, NULL), wrong = right ^ 1;
	struct store_inode *inode = disk(&here);
	byte_at(1, 5, &wrong);
	start_run();
	run_until(&ends[0], FRAME_FOUND, COMPARE_BYTES);
	struct path_op *op = path_op_get(&here);
	assert_non_null(op);
	op->inode = store_ref(inode);
	op->start = hold;
	path_wait_range(op, path_key(inode), 0, PATH_GRAIN);
	uint64_t until = vt_boottime_ns() + LIMIT_NS;
	while (!verify->repaired && vt_boottime_ns() < until)
		round_of(false);
	here.connected = false;
	verify_on_link_down(verify);
	path_release_range(op);
	path_op_free(op);
	path_pump(&here);
	round_of(false);
	here.connected = true;
	assert_int_equal(wait_for_end().findings, 1);
	assert_true(verify_finding(verify, 0)->repaired);
	assert_int_equal(byte_at(1, 5, NULL), right);
	store_unref(inode);
}

/* The target is not called whole between them. */
static void several_flaws(void **)
{
	const uint8_t wrong = 0xee;
	for (off_t at = RANGE_PAGE; at < SIZE; at += PATH_GRAIN)
		byte_at(1, at, &wrong);
	flaws = 0;
	assert_int_equal(compare_both().findings, SIZE / PATH_GRAIN);
	assert_true(flaws == 1 && !flawed);
}

static void stopped_in_repair(void **)
{
	const uint8_t right = byte_at(0, 5, NULL), wrong = right ^ 1;
	byte_at(1, 5, &wrong);
	start_run();
	run_until(&ends[0], FRAME_FOUND, COMPARE_STATE);
	assert_true(flawed && byte_at(1, 5, NULL) == wrong); /* the state comes first */
	verify_stop(verify, "");
	resync_is_due();
	byte_at(1, 5, &right);
}

static void make_sub(struct data_path *path, int i)
{
	char name[64];
	struct store_inode *sub, *file;
	struct stat st;
	snprintf(name, sizeof name, "%s/sub", home[i]);
	assert_int_equal(mkdir(name, 0700), 0);
	strcat(name, "/file");
	assert_int_equal(mknod(name, S_IFREG | 0600, 0), 0);
	assert_int_equal(store_lookup(path->store, store_root(path->store), "sub", &sub, &st), 0);
	assert_int_equal(store_lookup(path->store, sub, "file", &file, &st), 0);
	store_set_id(sub, 3);
	store_set_id(file, 4);
	store_unref(file);
	store_unref(sub);
}

/* Names that can't be read there are neither missing nor the same. */
static void unreadable_names(void **)
{
	make_sub(&here, 0);
	make_sub(&there, 1);
	assert_int_equal(compare_both().findings, 0);
	fault.error = -EIO;
	fault.count = 100;
	fault.file = 3;
	assert_int_equal(compare_both().findings, 2);
	fault.count = 0;
	for (uint32_t i = 0; i < 2; i++) {
		const struct verify_finding *f = verify_finding(verify, i);
		assert_int_equal(f->what, FINDING_UNREADABLE);
		assert_int_equal(f->error, -EIO);
		assert_string_equal(f->name, i == 0 ? "sub/file" : "sub");
	}
	resync_is_due();
}

static void refusals(void **)
{
	struct vt_fail fail = {};
	const struct verify_config config = {.keep_dir = "", .peer = "h2"};
	here.policy = PATH_SOLO;
	assert_int_equal(verify_start(&verify, &here, &config, &fail), -ENOTCONN);
	here.policy = PATH_PAIR;
	assert_null(ends[1].first);
	assert_int_equal(verify_start(&verify, &here, &config, &fail), 0);
	assert_int_equal(verify_start(&verify, &here, &config, &fail), -EALREADY);
	here.gen++; /* the stream has ended */
	struct verify_status look;
	uint64_t until = vt_boottime_ns() + LIMIT_NS;
	do {
		round_of(true);
		verify_poll(verify, &look);
	} while (look.state == VERIFY_RUNS && vt_boottime_ns() < until);
	assert_int_equal(look.state, VERIFY_ENDED);
	assert_string_equal(look.text, "the connection to h2 ended, or the VM was moved");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(equal),
	    cmocka_unit_test(one_byte),
	    cmocka_unit_test(writes_in_flight),
	    cmocka_unit_test(slow_write),
	    cmocka_unit_test(broken_link),
	    cmocka_unit_test(unreadable_copy),
	    cmocka_unit_test(answer_of_an_earlier_run),
	    cmocka_unit_test(shortage),
	    cmocka_unit_test(lost_question),
	    cmocka_unit_test(link_breaks_in_repair),
	    cmocka_unit_test(several_flaws),
	    cmocka_unit_test(stopped_in_repair),
	    cmocka_unit_test(unreadable_names),
	    cmocka_unit_test(refusals),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
