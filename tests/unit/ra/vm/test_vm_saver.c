// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The process that follows libvirt between two monitors. Its libvirt is made of files, its QEMU is
 * a process that sleeps, and both are in mounts of its own: as root only.
 */
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/wait.h>

#define LOG_END_AFTER_MS 1000
#include "ra/vm/definition/settle.h"
#include "ra/vm/monitor/saver.c" /* NOLINT(bugprone-suspicious-include): its limits are static */
#include "tests/unit/unit.h"

#define LIMIT_MS 20000
#define CONF "/etc/libvirt/qemu"
#define DIRECTORY "/run/images"
#define SNAPSHOTS_OF_VM "/var/lib/libvirt/qemu/snapshot/vm1"

static struct {
	_Atomic int count;
	_Atomic pid_t by;
	_Atomic int kept;     /* its states, when QEMU has ended */
	_Atomic int told;     /* lines about its end in the unit's log */
	_Atomic time_t story; /* the time of the last line */
} * followed;
static struct vm vm = {.domain = "vm1",
		       .directory = DIRECTORY,
		       .states = {.count = 1, .path = {DIRECTORY "/tpm/state"}}};
static pid_t qemu;

/* ---- what ra/vm/monitor/saver.c uses
 * --------------------------------------------------------------------
 */

void vm_follow(struct vm *v, [[maybe_unused]] virDomainPtr dom, int limit_ms)
{
	int turn = vm_saver_lock(v, limit_ms);
	fprintf(stderr, "followed\n");
	followed->by = getpid();
	followed->count++;
	vm_saver_unlock(turn);
	vm_saver_start(v);
}

bool vm_has_unfinished_move(const struct vm *)
{
	return false;
}

void vm_unit_log(const struct vm *v, const char *fmt, ...)
{
	followed->told += v == &vm && strstr(fmt, "the VM has ended");
}

void vm_states_keep(const struct vm *v, const struct vm_states *states)
{
	followed->kept += v == &vm && states->count == 1;
}

time_t vm_seen_time(const struct vm *v)
{
	return v == &vm ? followed->story : 0;
}

bool vm_is_local_qemu(const struct vm *v)
{
	return v == &vm;
}

bool qemu_proc_pid_file(const char *domain, char *out, size_t cap)
{
	return snprintf(out, cap, VM_STATUS_DIR "/%s.pid", domain) < (int)cap;
}

/* As the real one, it finds no process that has ended. */
pid_t qemu_proc_find(const char *domain)
{
	char path[64];
	snprintf(path, sizeof path, "/proc/%d/exe", (int)qemu);
	return strcmp(domain, "vm1") == 0 && access(path, F_OK) == 0 ? qemu : 0;
}

int vm_connect(struct vm *, struct vt_fail *fail)
{
	return fail->code;
}

virDomainPtr virDomainLookupByName([[maybe_unused]] virConnectPtr conn, const char *name)
{
	return (virDomainPtr)(uintptr_t)name;
}

int virDomainIsActive(virDomainPtr dom)
{
	return dom != NULL;
}

int virDomainFree(virDomainPtr dom)
{
	return dom ? 0 : -1;
}

int virConnectClose(virConnectPtr conn)
{
	return conn ? -1 : 0;
}

/* ---- the tests ------------------------------------------------------------------------------- */

static void put(const char *path)
{
	char new[300];
	snprintf(new, sizeof new, "%s.new", path);
	FILE *f = fopen(new, "w");
	assert_non_null(f);
	assert_int_equal(fclose(f), 0);
	assert_int_equal(rename(new, path), 0);
}

static void make(const char *path)
{
	char part[300];
	for (const char *slash = strchr(path + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
		snprintf(part, sizeof part, "%.*s", (int)(slash - path), path);
		mkdir(part, 0755);
	}
	mkdir(path, 0755);
}

static int setup(void **state)
{
	bool may = geteuid() == 0 && unshare(CLONE_NEWNS) == 0 &&
		   mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0;
	for (const char *const *at = (const char *const[]){"/run", "/etc", "/var/lib", NULL}; *at;
	     at++)
		may = may && mount("tmpfs", *at, "tmpfs", 0, NULL) == 0;
	*state = may ? &vm : NULL;
	if (!may)
		return 0;
	make(VM_STATUS_DIR);
	make(CONF);
	make(DIRECTORY "/tpm");
	put(vm.states.path[0]);
	make("/var/lib/libvirt/qemu/snapshot");
	put(VM_STATUS_DIR "/vm1.pid");
	followed =
	    mmap(NULL, sizeof *followed, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	qemu = fork();
	if (qemu == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		pause();
		_exit(0);
	}
	return followed == MAP_FAILED || qemu < 0 ? -1 : 0;
}

static void wait_for_more_than(int count)
{
	for (uint64_t end_ns = vt_boottime_in_ms(LIMIT_MS); followed->count <= count;) {
		assert_true(vt_boottime_ns() < end_ns);
		poll(NULL, 0, 5);
	}
}

/* Until the process waits for a change and nothing else. */
static int settled(void)
{
	int count;
	do {
		count = followed->count;
		poll(NULL, 0, 3 * SETTLE_MS);
	} while (count != followed->count);
	return count;
}

static void it_follows_until_qemu_ends(void **state)
{
	if (!*state)
		skip();
	vm_saver_start(&vm);
	wait_for_more_than(0);
	pid_t by = followed->by;
	int count = settled();
	vm_saver_start(&vm);
	put(CONF "/vm1.xml");
	wait_for_more_than(count);
	count = settled();
	make(SNAPSHOTS_OF_VM); /* with the first snapshot */
	wait_for_more_than(count);
	count = settled();
	put(SNAPSHOTS_OF_VM "/first.xml");
	wait_for_more_than(count);
	count = settled();
	assert_int_equal(unlink(SNAPSHOTS_OF_VM "/first.xml"), 0);
	wait_for_more_than(count);
	count = settled();
	put(DIRECTORY "/vm1.qcow2.backup");
	wait_for_more_than(count);
	count = settled();
	put(VM_STATUS_DIR "/vm1.xml");
	wait_for_more_than(count);
	put(vm.states.path[0]);
	count = settled();
	put(vm.states.path[0]); /* the new file is watched too */
	wait_for_more_than(count);
	count = settled();
	put(DIRECTORY "/vm1.xml"); /* saved by vm_follow() */
	put(CONF "/vm10.xml");
	assert_int_equal(settled(), count);
	assert_int_equal(followed->by, by); /* one process, though it was asked for again */
	kill(qemu, SIGKILL);
	assert_int_equal(waitpid(by, NULL, 0), by);
	assert_int_equal(followed->kept, 1);
	assert_int_equal(followed->told, 1); /* nobody else did */
}

/* By the cluster's stop, or the next monitor. */
static void an_end_that_was_told_is_not_told_again(void **state)
{
	if (!*state)
		skip();
	followed->story = time(NULL);
	followed->told = 0;
	log_end(&vm);
	assert_int_equal(followed->told, 0);
}

/* A revert to a snapshot ends QEMU and starts another one. */
static void a_replaced_process_is_no_end(void **state)
{
	if (!*state)
		skip();
	pid_t before = qemu;
	qemu = getpid();
	followed->story = 0;
	followed->told = 0;
	log_end(&vm);
	qemu = before;
	assert_int_equal(followed->told, 0);
}

static void what_it_said_is_passed_on_once(void **state)
{
	char said[64] = "";
	if (!*state)
		skip();
	FILE *out = tmpfile();
	int old = dup(STDERR_FILENO);
	assert_non_null(out);
	dup2(fileno(out), STDERR_FILENO);
	vm_saver_unlock(vm_saver_lock(&vm, LIMIT_MS));
	fflush(stderr);
	off_t end = lseek(fileno(out), 0, SEEK_END);
	vm_saver_unlock(vm_saver_lock(&vm, LIMIT_MS));
	fflush(stderr);
	off_t again = lseek(fileno(out), 0, SEEK_END);
	dup2(old, STDERR_FILENO);
	close(old);
	assert_int_equal(pread(fileno(out), said, 9, 0), 9);
	assert_string_equal(said, "followed\n");
	assert_int_equal(again, end);
	fclose(out);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(it_follows_until_qemu_ends),
	    cmocka_unit_test(an_end_that_was_told_is_not_told_again),
	    cmocka_unit_test(a_replaced_process_is_no_end),
	    cmocka_unit_test(what_it_said_is_passed_on_once),
	};
	return cmocka_run_group_tests(tests, setup, NULL);
}
