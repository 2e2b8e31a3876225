// SPDX-License-Identifier: GPL-2.0-or-later
/* Writes that wait until the old bytes are in their file (path/resync/older_copy.h). */
#include "tests/unit/mirror/path/data_path.h"

#include <fcntl.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include "base/log.h"
#include "mirror/path/resync/older_copy.h"
#include "mirror/store/undo_record.h"

#define GRAINS 64u
#define WRITES 3u
#define WAIT_NS 10000000000ull

static char home[64];
static struct data_path path;
static struct store_inode inode;
static struct path_op ops[WRITES];
static off_t durable_at[WRITES]; /* of the old data, when that write might begin */
static unsigned begun;
static unsigned under_way; /* requests to the kernel, when the last batch began */
static sem_t may_flush;
static _Atomic off_t durable;
static atomic_bool flushing, ended; /* the keeper's thread */
static pthread_key_t at_end;

static void thread_ends(void *)
{
	ended = true;
}

/* Takes the place of the C library's. */
int fdatasync(int fd)
{
	struct stat st;
	flushing = true;
	pthread_setspecific(at_end, &at_end);
	if (sem_wait(&may_flush) < 0 || fstat(fd, &st) < 0)
		return -1;
	durable = st.st_size;
	return 0;
}

/* Each batch begins with it. */
int pipe2(int ends[2], int flags)
{
	under_way = ring_in_flight(path.ring);
	return (int)syscall(SYS_pipe2, ends, flags);
}

static const char *in_home(const char *name)
{
	static char whole[128];
	snprintf(whole, sizeof whole, "%s/%s", home, name);
	return whole;
}

static bool is_cached(unsigned grain)
{
	unsigned char page;
	void *at = mmap(NULL, 1, PROT_READ, MAP_SHARED, inode.fd, (off_t)grain * PATH_GRAIN);
	assert_true(at != MAP_FAILED);
	assert_int_equal(mincore(at, 1, &page), 0);
	munmap(at, 1);
	return page & 1;
}

static void write_begins(struct path_op *op, int res)
{
	assert_int_equal(res, 0);
	durable_at[op - ops] = durable;
	begun++;
}

static void write_comes(unsigned i, uint8_t frame, unsigned grain)
{
	ops[i] = (struct path_op){.path = &path,
				  .inode = &inode,
				  .frame = frame,
				  .offset = (uint64_t)grain * PATH_GRAIN,
				  .length = PATH_GRAIN};
	assert_true(older_copy_saves(&ops[i], false, write_begins));
}

#define RUN_UNTIL(condition)                                                                   \
	do {                                                                                   \
		uint64_t until = vt_boottime_ns() + WAIT_NS;                                   \
		while (!(condition) && vt_boottime_ns() < until)                               \
			assert_int_equal(ring_step(path.ring, vt_boottime_ns() + 1000000), 0); \
		assert_true(condition);                                                        \
	} while (0)

/* An image that is not in the cache; the flush for a first write does not end. */
static int setup(void **)
{
	static uint8_t bytes[GRAINS * PATH_GRAIN];
	strcpy(home, "/var/tmp/vmtwin-test-keeper-XXXXXX");
	path = (struct data_path){.role = STREAM_TARGET};
	assert_int_equal(path_begin(&path, home, 1), 0);
	assert_int_equal(mkdir(in_home("before"), 0700), 0);
	inode = (struct store_inode){.mode = S_IFREG, .ino = 1};
	inode.fd = open(in_home("disk"), O_RDWR | O_CREAT | O_EXCL, 0600);
	memset(bytes, 7, sizeof bytes);
	assert_int_equal(write(inode.fd, bytes, sizeof bytes), sizeof bytes);
	assert_int_equal(fsync(inode.fd), 0);
	assert_int_equal(posix_fadvise(inode.fd, 0, 0, POSIX_FADV_DONTNEED), 0);
	begun = 0;
	sem_init(&may_flush, 0, 1); /* for the new file's first mark */
	older_copy_begin(&path, home);
	durable = 0;
	flushing = ended = false;
	write_comes(0, FRAME_COPY, 10);
	RUN_UNTIL(flushing);
	return 0;
}

static int teardown(void **)
{
	for (unsigned i = 0; i < WRITES; i++)
		sem_post(&may_flush);
	older_copy_end(&path);
	RUN_UNTIL(ring_in_flight(path.ring) == 0);
	close(inode.fd);
	unlink(in_home("disk"));
	unlink(in_home("before/old.0"));
	rmdir(in_home("before"));
	return path_end_all(&path, home);
}

static void copies_are_read_during_a_flush(void **)
{
	if (is_cached(50))
		skip(); /* this file system is in memory */
	write_comes(1, FRAME_WRITE, 30);
	write_comes(2, FRAME_COPY, 50);
	RUN_UNTIL(is_cached(50) && ring_in_flight(path.ring) == 1);
	assert_false(is_cached(30));
	assert_int_equal(begun, 0);
}

/* Also if the keeper is ended while the kernel is asked to read. */
static void writes_wait_for_their_old_bytes(void **)
{
	const off_t record = UNDO_HEAD + PATH_GRAIN, mark = UNDO_HEAD; /* one before each batch */
	write_comes(1, FRAME_COPY, 30);
	write_comes(2, FRAME_COPY, 50);
	older_copy_end(&path);
	sem_post(&may_flush);
	RUN_UNTIL(begun == 1);
	sem_post(&may_flush);
	RUN_UNTIL(begun == WRITES);
	assert_int_equal(durable_at[0], mark + record);
	assert_int_equal(durable_at[1], 2 * mark + WRITES * record);
	assert_int_equal(durable_at[2], 2 * mark + WRITES * record);
}

/* The thread has ended first: the answer of the kernel begins the next batch. Not earlier, for
 * that closes the file which the kernel is asked to read. */
static void batch_begins_after_reading_ahead(void **)
{
	sem_post(&may_flush);
	for (uint64_t until = vt_boottime_ns() + WAIT_NS; !ended && vt_boottime_ns() < until;)
		usleep(1000);
	assert_true(ended);
	write_comes(1, FRAME_COPY, 30);
	sem_post(&may_flush);
	RUN_UNTIL(begun == 2);
	assert_int_equal(under_way, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup_teardown(copies_are_read_during_a_flush, setup, teardown),
	    cmocka_unit_test_setup_teardown(writes_wait_for_their_old_bytes, setup, teardown),
	    cmocka_unit_test_setup_teardown(batch_begins_after_reading_ahead, setup, teardown),
	};
	pthread_key_create(&at_end, thread_ends);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
