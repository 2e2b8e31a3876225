// SPDX-License-Identifier: GPL-2.0-or-later
/* The mirror's part of a view and the server's files together. The test is the server's loop. */
#include "tests/unit/mirror/path/data_path.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include "mirror/path/view/views.h"
#include "backup/view/internal.h"

#define SIZE (40 * VIEW_GRAIN + 1234)
#define WAIT_NS 60000000000ull

static char home[64], moment[SIZE];
static struct data_path path;
static struct store_inode *disk;
static struct view_file file;
static struct path_op *newest;
static int dir, server;
static unsigned seed, under_way;
static bool fit;
static void (*before_read)(void);

/* Takes the place of the C library's. */
ssize_t pread(int fd, void *out, size_t length, off_t offset)
{
	void (*once)(void) = before_read;
	before_read = NULL;
	if (once)
		once();
	return syscall(SYS_pread64, fd, out, length, offset);
}

static bool is_fit(void *)
{
	return fit;
}

static unsigned below(unsigned n)
{
	return (unsigned)rand_r(&seed) % n;
}

static bool has_news(int fd)
{
	return poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, 0) == 1;
}

static struct view_msg hear(int fd)
{
	uint8_t packet[VIEW_MSG_SIZE];
	struct view_msg msg;
	assert_int_equal(recv(fd, packet, sizeof packet, 0), sizeof packet);
	assert_int_equal(view_msg_decode(&msg, packet, sizeof packet), 0);
	return msg;
}

static void serve(void)
{
	struct view_msg msg = hear(server);
	assert_in_range(msg.kind, VIEW_SAVE, VIEW_GROW);
	assert_int_equal(msg.inode, file.inode);
	assert_int_equal(view_file_save(&file, dir, msg.offset, msg.length), 0);
	assert_int_equal(send(server, "", 1, 0), 1);
}

static int connect_view(void)
{
	int ends[2];
	assert_int_equal(socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends), 0);
	views_add(&path, ends[0], is_fit, NULL);
	return ends[1];
}

static void step(void)
{
	assert_int_equal(ring_step(path.ring, vt_boottime_ns() + WAIT_NS), 0);
}

/* Until the kernel has nothing but the wait for the server. */
static void run_disk(void)
{
	assert_int_equal(ring_step(path.ring, 0), 0);
	while (ring_in_flight(path.ring) > (path.view[0] != NULL))
		step();
}

static void finish(void)
{
	while (under_way > 0) {
		while (has_news(server))
			serve();
		step();
	}
}

static void changed(struct path_op *op, int res)
{
	assert_true(res >= 0);
	under_way--;
	path_release_range(op);
	path_op_free(op);
	path_pump(&path);
}

static void start(struct path_op *op)
{
	(op->zero_mode ? local_zero : local_write)(op, changed);
}

static void change(uint64_t offset, uint64_t length, bool discards)
{
	static uint8_t bytes[3 * VIEW_GRAIN] = {[0 ... 3 * VIEW_GRAIN - 1] = 0xee};
	struct path_op *op = path_op_get(&path);
	op->inode = store_ref(disk);
	op->offset = offset;
	op->length = length;
	op->payload = bytes;
	op->zero_mode = discards ? FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE : 0;
	op->start = start;
	newest = op;
	under_way++;
	path_wait_range(op, path_key(disk), offset, length);
	path_pump(&path);
}

static void start_cut(struct path_op *op)
{
	struct store_inode *made;
	if (!path.hooks->alters(op, disk))
		changed(op, store_exec(path.store, &op->meta, NULL, NULL, disk, &made));
}

static void cut(uint64_t size)
{
	struct path_op *op = path_op_get(&path);
	op->frame = FRAME_META;
	op->meta =
	    (struct metaop_op){.kind = METAOP_SETATTR, .flags = METAOP_SET_SIZE, .size = size};
	op->start = start_cut;
	under_way++;
	path_wait_all(op);
	path_pump(&path);
}

static void assert_as_at_moment(void)
{
	static char seen[SIZE];
	for (size_t at = 0, got; at < SIZE; at += got) {
		got = (size_t)view_file_read(&file, seen + at, 1 + below(VIEW_PIECE), at);
		assert_in_range(got, 1, SIZE - at);
	}
	assert_true(memcmp(seen, moment, SIZE) == 0);
	for (off_t hole = 0, data; hole < SIZE; hole = view_file_seek(&file, data, SEEK_HOLE)) {
		data = view_file_seek(&file, hole, SEEK_DATA);
		assert_in_range(data, hole, SIZE);
		while (hole < data)
			assert_int_equal(moment[hole++], 0);
	}
}

/* Every third run of grains is a hole. */
static int setup(void **)
{
	const struct metaop_op op = {.kind = METAOP_CREATE, .mode = S_IFREG | 0600, .name = "disk"};
	struct stat st;
	path = (struct data_path){.policy = PATH_SOLO};
	strcpy(home, "/var/tmp/vmtwin-test-views-XXXXXX");
	assert_int_equal(path_begin(&path, home, 4), 0);
	assert_int_equal(store_exec(path.store, &op, store_root(path.store), NULL, NULL, &disk), 0);
	for (size_t at = 0; at < SIZE; at++)
		moment[at] = (char)(at / 4 / VIEW_GRAIN % 3 == 1 ? 0 : 1 + at % 199);
	for (size_t at = 0; at < SIZE; at += VIEW_GRAIN)
		if (moment[at])
			assert_true(pwrite(store_write_fd(disk), moment + at,
					   SIZE - at < VIEW_GRAIN ? SIZE - at : VIEW_GRAIN,
					   (off_t)at) > 0);
	assert_int_equal(ftruncate(store_write_fd(disk), SIZE), 0);
	dir = open(home, O_RDONLY | O_DIRECTORY);
	assert_int_equal(store_stat(disk, &st), 0);
	assert_int_equal(view_file_open(&file, dir, "disk", &st), 0);
	fit = true;
	server = connect_view();
	assert_int_equal(hear(server).kind, VIEW_MOMENT);
	assert_int_equal(send(server, "", 1, 0), 1);
	step();
	return 0;
}

static int teardown(void **)
{
	views_end(&path, VIEW_STOPS);
	while (path_ops_in_use(&path))
		step();
	assert_int_equal(path.running, 0);
	store_unref(disk);
	unlinkat(dir, "disk", 0);
	free((void *)file.marks);
	for (const int *fd = (const int[]){file.live, file.saved, server, dir, 0}; *fd; fd++)
		close(*fd);
	return path_end_all(&path, home);
}

/* Before each answer the disk does all that it has been given, so what is let go too early shows.
 */
static void it_stays_as_at_its_moment(void **state)
{
	for (unsigned life = 1; life <= 20; life++) {
		seed = life;
		for (int round = 0; round < 8; round++) {
			for (unsigned n = below(5); n > 0; n--)
				change(below(SIZE + VIEW_GRAIN),
				       1 + below(below(2) ? 4096 : 3 * VIEW_GRAIN), below(4) == 0);
			if (below(6) == 0)
				cut(below(SIZE + VIEW_GRAIN));
			run_disk();
			finish();
			assert_as_at_moment();
		}
		assert_int_equal(teardown(state), 0);
		setup(state);
	}
}

static void overwrite_now(void)
{
	change(0, 4096, false);
	finish();
}

static void a_write_may_come_during_a_read(void **)
{
	before_read = overwrite_now;
	assert_as_at_moment();
	assert_null(before_read);
}

static void a_read_may_come_during_a_save(void **)
{
	before_read = assert_as_at_moment;
	overwrite_now();
	assert_null(before_read);
}

static void a_grain_is_saved_once(void **)
{
	overwrite_now();
	change(8192, 4096, false);
	run_disk();
	assert_int_equal(under_way, 0);
	assert_false(has_news(server));
}

static void many_writes_wait_their_turn(void **)
{
	for (unsigned i = 0; i < 600; i++)
		change(i * 4096ull, 512, false);
	finish();
	assert_as_at_moment();
}

static void assert_ends(enum view_kind why)
{
	for (int i = 0; i < 100 && under_way > 0; i++)
		step();
	assert_int_equal(under_way, 0);
	assert_in_range(hear(server).kind, VIEW_SAVE, VIEW_GROW);
	assert_int_equal(hear(server).kind, why);
	assert_int_equal(recv(server, &(char){0}, 1, MSG_DONTWAIT), 0);
}

static void a_slow_server_loses_its_view(void **)
{
	change(0, 4096, false);
	assert_ends(VIEW_SLOW);
}

static void a_truncation_does_not_hold_the_thread(void **)
{
	cut(0);
	assert_int_equal(under_way, 1);
	assert_ends(VIEW_SLOW);
}

static void long_waits_add_up(void **)
{
	change(0, 512, false);
	newest->view.since_ns -= 6000 * VT_NS_PER_MS;
	serve();
	while (under_way > 0)
		step();
	assert_int_equal(hear(server).kind, VIEW_SLOW);
}

static void a_resync_ends_it(void **)
{
	change(0, 4096, false);
	data_path_start_target(&path);
	assert_ends(VIEW_RESYNC);
}

static void a_dead_server_holds_nothing_up(void **)
{
	change(0, 4096, false);
	shutdown(server, SHUT_RDWR);
	run_disk();
	assert_int_equal(under_way, 0);
}

static void the_moment_lies_between_two_writes(void **)
{
	change(0, 4096, false);
	int second = connect_view();
	change(VIEW_GRAIN, 4096, false);
	assert_false(has_news(second));
	serve();
	while (!has_news(second))
		step();
	assert_int_equal(hear(second).kind, VIEW_MOMENT);
	assert_int_equal(under_way, 1);
	assert_false(has_news(server));
	assert_int_equal(send(second, "", 1, 0), 1);
	step();
	serve();
	step();
	assert_int_equal(hear(second).offset, VIEW_GRAIN);
	close(second);
	finish();
	assert_as_at_moment();
}

static void assert_refused(enum view_kind why)
{
	int fd = connect_view();
	assert_int_equal(hear(fd).kind, why);
	close(fd);
	step();
}

static void only_a_whole_copy_has_one(void **)
{
	fit = false;
	assert_refused(VIEW_UNFIT);
	fit = true;
	path.role = STREAM_TARGET;
	path.stream->halted = ++path.gen;
	assert_refused(VIEW_UNFIT);
	path.role = STREAM_STARTING;
	assert_refused(VIEW_RESYNC);
}

#define WITH_VIEW(test) cmocka_unit_test_setup_teardown(test, setup, teardown)

int main(void)
{
	const struct CMUnitTest tests[] = {
	    WITH_VIEW(it_stays_as_at_its_moment),
	    WITH_VIEW(a_write_may_come_during_a_read),
	    WITH_VIEW(a_read_may_come_during_a_save),
	    WITH_VIEW(a_grain_is_saved_once),
	    WITH_VIEW(many_writes_wait_their_turn),
	    WITH_VIEW(a_slow_server_loses_its_view),
	    WITH_VIEW(a_truncation_does_not_hold_the_thread),
	    WITH_VIEW(long_waits_add_up),
	    WITH_VIEW(a_resync_ends_it),
	    WITH_VIEW(a_dead_server_holds_nothing_up),
	    WITH_VIEW(the_moment_lies_between_two_writes),
	    WITH_VIEW(only_a_whole_copy_has_one),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
