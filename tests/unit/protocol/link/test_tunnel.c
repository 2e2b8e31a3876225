// SPDX-License-Identifier: GPL-2.0-or-later
/* The connection of a live move, between two processes on loopback. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "protocol/link/tunnel.h"

#define ID "0123456789abcdef"
#define LIMIT_MS 30000
#define BYTES (8u << 20) /* more than all buffers on the way hold */

static char authkey[64];
static struct link_tunnel_config config = {.authkey = authkey,
					   .self = "127.0.0.1",
					   .peer = "127.0.0.1"};

static int set_up(void **)
{
	struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	int key = memfd_create("authkey", 0), fd = socket(AF_INET, SOCK_STREAM, 0);
	signal(SIGPIPE, SIG_IGN);
	assert_int_equal(dprintf(key, "%0128d", 7), 128);
	snprintf(authkey, sizeof authkey, "/proc/self/fd/%d", key);
	assert_int_equal(bind(fd, (struct sockaddr *)&at, sizeof at), 0);
	assert_int_equal(getsockname(fd, (struct sockaddr *)&at, &(socklen_t){sizeof at}), 0);
	config.port = ntohs(at.sin_port);
	return close(fd);
}

static int open_end(struct link_tunnel *t, bool listens, const char *id, int limit_ms)
{
	struct vt_fail fail;
	config.listens = listens;
	config.id = id;
	return link_tunnel_open(t, &config, limit_ms, &fail);
}

static bool always(void *ctx)
{
	return !ctx;
}

/* A process carries; returns this one's end of its socket. */
static int carried(struct link_tunnel *t)
{
	struct vt_fail fail;
	int fd[2];
	if (socketpair(AF_UNIX, SOCK_STREAM, 0, fd) < 0)
		abort();
	if (fork() == 0) {
		close(fd[0]);
		_exit(link_tunnel_relay(t, fd[1], always, NULL, 0, &fail) != 0);
	}
	close(fd[1]);
	link_tunnel_close(t);
	return fd[0];
}

/* Says back all that it hears. */
static pid_t echo(void)
{
	struct link_tunnel t;
	struct vt_fail fail;
	struct vt_kv kv;
	char bytes[5000];
	pid_t pid = fork();
	if (pid != 0)
		return pid;
	if (open_end(&t, true, ID, LIMIT_MS) < 0 ||
	    link_tunnel_receive(&t, &kv, LIMIT_MS, &fail) < 0 ||
	    link_tunnel_send(&t, &kv, LIMIT_MS, &fail) < 0)
		_exit(1);
	int fd = carried(&t);
	for (ssize_t n; (n = read(fd, bytes, sizeof bytes)) > 0;)
		if (send(fd, bytes, (size_t)n, 0) != n)
			_exit(1);
	_exit(0);
}

static void only_its_own_move_gets_through_and_all_of_it(void **)
{
	static unsigned char sent[BYTES], back[BYTES];
	struct link_tunnel t;
	struct vt_fail fail;
	struct vt_kv kv;
	int status = -1;
	pid_t other = echo();
	assert_true(open_end(&t, false, "fedcba9876543210", 500) < 0);
	link_tunnel_close(&t);

	assert_int_equal(open_end(&t, false, ID, LIMIT_MS), 0);
	vt_kv_init(&kv);
	vt_kv_add(&kv, "domain", "vm1");
	assert_int_equal(link_tunnel_send(&t, &kv, LIMIT_MS, &fail), 0);
	vt_kv_init(&kv);
	assert_int_equal(link_tunnel_receive(&t, &kv, LIMIT_MS, &fail), 0);
	assert_string_equal(vt_kv_get(&kv, "domain"), "vm1");
	int fd = carried(&t);
	for (unsigned i = 0; i < BYTES; i++)
		sent[i] = (unsigned char)(i + i / 251);
	if (fork() == 0)
		_exit(send(fd, sent, BYTES, 0) != BYTES);
	assert_int_equal(recv(fd, back, BYTES, MSG_WAITALL), BYTES);
	assert_memory_equal(sent, back, BYTES);
	close(fd);
	assert_int_equal(waitpid(other, &status, 0), other);
	assert_int_equal(status, 0);
}

/* The first of the other addresses is none. */
static void the_other_host_may_come_on_another_ring(void **)
{
	struct link_tunnel t;
	config.self = "127.0.0.2";
	config.others = " x 127.0.0.3 127.0.0.1";
	pid_t other = echo();
	int rc = open_end(&t, false, ID, LIMIT_MS);
	link_tunnel_close(&t);
	config.self = config.peer;
	config.others = NULL;
	assert_int_equal(waitpid(other, NULL, 0), other);
	assert_int_equal(rc, 0);
}

static int asked;

static bool is_wanted_once(const void *)
{
	return ++asked == 1;
}

static void neither_end_waits_for_a_move_that_is_over(void **)
{
	struct link_tunnel t;
	config.is_wanted = is_wanted_once;
	for (int listens = 0; listens < 2; listens++) {
		asked = 0;
		assert_int_equal(open_end(&t, listens, ID, LIMIT_MS), -ECANCELED);
		assert_int_equal(asked, 2);
		link_tunnel_close(&t);
	}
	config.is_wanted = NULL;
}

static pid_t latecomer;

static bool starts_the_other_end(const void *listens)
{
	struct link_tunnel t;
	if (latecomer == 0 && (latecomer = fork()) == 0) {
		config.is_wanted = NULL;
		_exit(open_end(&t, !*(const int *)listens, ID, LIMIT_MS) < 0);
	}
	return true;
}

static void either_end_waits_for_a_move_that_goes_on(void **)
{
	static int listens;
	struct link_tunnel t;
	config.is_wanted = starts_the_other_end;
	config.ctx = &listens;
	for (listens = 0; listens < 2; listens++) {
		int status = -1;
		latecomer = 0;
		assert_int_equal(open_end(&t, listens, ID, LIMIT_MS), 0);
		assert_int_equal(waitpid(latecomer, &status, 0), latecomer);
		assert_int_equal(status, 0);
		link_tunnel_close(&t);
	}
	config.is_wanted = NULL;
}

static void two_listeners_take_turns_on_one_port(void **)
{
	static const char *const ids[] = {ID, "fedcba9876543210"};
	struct link_tunnel t;
	pid_t pid[2];
	for (int i = 0; i < 2; i++) {
		pid[i] = fork();
		if (pid[i] == 0) /* whichever gets the port first, its other end comes */
			_exit(open_end(&t, true, ids[i], LIMIT_MS) < 0);
	}
	pid_t connector = fork();
	int rc = open_end(&t, false, ids[connector == 0], LIMIT_MS), status = -1;
	link_tunnel_close(&t);
	if (connector == 0)
		_exit(rc < 0);
	assert_int_equal(rc, 0);
	for (int i = 0; i < 3; i++) {
		waitpid(i < 2 ? pid[i] : connector, &status, 0);
		assert_int_equal(status, 0);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(two_listeners_take_turns_on_one_port),
	    cmocka_unit_test(only_its_own_move_gets_through_and_all_of_it),
	    cmocka_unit_test(the_other_host_may_come_on_another_ring),
	    cmocka_unit_test(neither_end_waits_for_a_move_that_is_over),
	    cmocka_unit_test(either_end_waits_for_a_move_that_goes_on),
	};
	return cmocka_run_group_tests(tests, set_up, NULL);
}
