// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Three processes. One waits for libvirt's call. One is the tunnel's end, at a socket that libvirt
 * takes for the other host's libvirt. This one watches, and keeps the move alive at the worker. The
 * others die with it, and without the tunnel libvirt gives the migration up.
 */
#include "ra/vm/move/migrate.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/report/moving.h"
#include "base/paths.h"
#include "base/os/distribution.h"
#include "base/os/pidfd.h"
#include "base/report/stopping.h"
#include "ipc/ask_worker.h"
#include "ra/vm/move/locks.h"
#include "ra/vm/stop/shutdown.h"

/* Unsafe: libvirt does not know that both hosts have the disks. The domain stays defined here, for
 * libvirt would delete its TPM and NVRAM with it. */
#define FLAGS                                                                                    \
	(VIR_MIGRATE_LIVE | VIR_MIGRATE_PEER2PEER | VIR_MIGRATE_TUNNELLED | VIR_MIGRATE_UNSAFE | \
	 VIR_MIGRATE_PERSIST_DEST | VIR_MIGRATE_AUTO_CONVERGE | VIR_MIGRATE_ABORT_ON_ERROR)
#define LOOK_MS 200
#define THROTTLE_FIRST 30 /* percent of the guest's processor time; */
#define THROTTLE_STEP 20  /* QEMU takes more every second round, up to 99 */
#define ROUNDS_MAX 30	  /* over the memory, if they took PATIENCE_MS at least */
#define PATIENCE_MS 30000 /* also without any progress, and when something waits */
#define ABORT_MS 5000	  /* for libvirt to give up; then the tunnel is cut */
#define END_MS 60000	  /* and then for its call to return */

struct result {
	struct vt_fail fail;
	struct vm_arrival_error error;
};

struct migration {
	struct vm *vm;
	virDomainPtr dom;
	struct vm_migration *asked;
	struct sockaddr_un at;
	struct result *result; /* of libvirt's call, in shared memory */
	pid_t caller, carrier;
	uint64_t begun_ns, progress_ns, hurried_ns, sent;
};

/* ---- the other two processes ----------------------------------------------------------------- */

static bool is_child(pid_t *pid)
{
	fflush(NULL);
	*pid = fork();
	if (*pid == 0)
		prctl(PR_SET_PDEATHSIG, SIGKILL);
	return *pid == 0;
}

static void end_child(pid_t *pid)
{
	if (*pid > 0 && kill(*pid, SIGKILL) == 0)
		waitpid(*pid, NULL, 0);
	*pid = 0;
}

struct carrier {
	const char *unit;
	struct vm_locks locks;
	bool parked;
};

/*
 * The other host resumes the guest at a word of libvirt that passes here when QEMU has finished. So
 * the worker learns of that before. If the locks are still gone then, nothing was written between.
 */
static bool goes_on(void *ctx)
{
	struct carrier *c = ctx;
	struct vt_fail fail = {.code = 0};
	struct vt_kv reply;
	if (c->parked || !vm_locks_are_gone(&c->locks))
		return true;
	c->parked = true;
	return worker_ask(c->unit, "move-park", VM_WORKER_MS, &reply, &fail) == 0 &&
	       vm_locks_are_gone(&c->locks);
}

/* libvirt notices its end, and says so. */
static void carry(const struct vm *vm, struct vl_tunnel *tunnel, int listener)
{
	struct vt_fail fail;
	struct carrier c = {.unit = vm->unit};
	vm_locks_find(vm, &c.locks);
	int fd = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
	close(listener);
	if (fd >= 0)
		vl_tunnel_carry(tunnel, fd, goes_on, &c, 0, &fail);
	_exit(0);
}

/* It would say the same next time. libvirt has no codes of their own for the two cases that are
 * told by their words. If these are not recognised, they are ordinary failures. */
static bool is_refusal(int code, const char *said)
{
	if (code == VIR_ERR_OPERATION_INVALID) /* also "domain is not running" */
		return strstr(said, "migrat") != NULL;
	return code == VIR_ERR_OPERATION_UNSUPPORTED || code == VIR_ERR_CONFIG_UNSUPPORTED ||
	       code == VIR_ERR_CPU_INCOMPATIBLE || code == VIR_ERR_ARGUMENT_UNSUPPORTED ||
	       code == VIR_ERR_NO_SUPPORT;
}

static void tell_error(struct result *r)
{
	struct vt_fail *fail = &r->fail;
	const char *said = virGetLastErrorMessage();
	trial_reason(r->error.reason, said);
	r->error.code = virGetLastErrorDomain() == VIR_FROM_RPC ? 0 : virGetLastErrorCode();
	if (virGetLastErrorCode() == VIR_ERR_INTERNAL_ERROR && strstr(said, "to the same host"))
		vt_fail(fail, -ENOTSUP,
			"libvirt has the same name or UUID for both hosts; set host_uuid in "
			"/etc/libvirt/%s.conf on one of them, and restart %s there",
			vt_libvirt_daemon(), vt_libvirt_daemon());
	else
		vt_fail(fail, is_refusal(virGetLastErrorCode(), said) ? -ENOTSUP : -EIO,
			"libvirt: %s", said);
}

static void call(struct migration *m)
{
	char uri[sizeof m->at.sun_path + 32];
	virTypedParameterPtr params = NULL;
	int count = 0, cap = 0;
	snprintf(uri, sizeof uri, "qemu+unix:///system?socket=%s", m->at.sun_path);
	virTypedParamsAddInt(&params, &count, &cap, VIR_MIGRATE_PARAM_AUTO_CONVERGE_INITIAL,
			     THROTTLE_FIRST);
	virTypedParamsAddInt(&params, &count, &cap, VIR_MIGRATE_PARAM_AUTO_CONVERGE_INCREMENT,
			     THROTTLE_STEP);
	virConnectPtr conn = virConnectOpen(m->vm->uri);
	virDomainPtr dom = conn ? virDomainLookupByName(conn, m->vm->domain) : NULL;
	if (dom && virDomainMigrateToURI3(dom, uri, params, (unsigned)count, FLAGS) == 0)
		m->result->fail.code = 0;
	else
		tell_error(m->result);
	if (dom)
		virDomainFree(dom);
	if (conn)
		virConnectClose(conn);
	_exit(0);
}

static int begin(struct migration *m, struct vl_tunnel *tunnel, struct vt_fail *fail)
{
	snprintf(m->at.sun_path, sizeof m->at.sun_path, VT_RUN_DIR "/%s.tunnel", m->vm->unit);
	unlink(m->at.sun_path);
	int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (listener < 0 || bind(listener, (struct sockaddr *)&m->at, sizeof m->at) < 0 ||
	    listen(listener, 1) < 0)
		return vt_fail(fail, -EIO, "can't listen at %s: %s", m->at.sun_path,
			       strerror(errno));
	if (is_child(&m->carrier))
		carry(m->vm, tunnel, listener);
	close(listener);
	vl_tunnel_close(tunnel); /* so that it ends with the carrier */
	vt_fail(&m->result->fail, -EIO, "libvirt's call was killed, or did not end");
	if (m->carrier > 0 && is_child(&m->caller))
		call(m);
	if (m->caller <= 0)
		return vt_fail(fail, -EIO, "can't start a process: %s", strerror(errno));
	return 0;
}

/* ---- watching -------------------------------------------------------------------------------- */

struct figures {
	unsigned long long total, left, sent, rate, round, pause_ms;
};

static bool ask_figures(virDomainPtr dom, unsigned flags, struct figures *f)
{
	virTypedParameterPtr all = NULL;
	int type = VIR_DOMAIN_JOB_NONE, count = 0;
	*f = (struct figures){.total = 0};
	if (virDomainGetJobStats(dom, &type, &all, &count, flags) != 0)
		return false;
	virTypedParamsGetULLong(all, count, VIR_DOMAIN_JOB_MEMORY_TOTAL, &f->total);
	virTypedParamsGetULLong(all, count, VIR_DOMAIN_JOB_MEMORY_REMAINING, &f->left);
	virTypedParamsGetULLong(all, count, VIR_DOMAIN_JOB_MEMORY_PROCESSED, &f->sent);
	virTypedParamsGetULLong(all, count, VIR_DOMAIN_JOB_MEMORY_BPS, &f->rate);
	virTypedParamsGetULLong(all, count, VIR_DOMAIN_JOB_MEMORY_ITERATION, &f->round);
	virTypedParamsGetULLong(all, count, VIR_DOMAIN_JOB_DOWNTIME, &f->pause_ms);
	virTypedParamsFree(all, count);
	return f->total > 0 && f->left <= f->total;
}

static void show(struct migration *m, const struct figures *f)
{
	const struct vt_progress memory = {
	    .percent = (long)((f->total - f->left) * 100 / f->total),
	    .eta_s = f->rate ? (long)(f->left / f->rate) : -1,
	    .total_bytes = f->total,
	    .done_bytes = f->total - f->left,
	    .bytes_per_s = f->rate,
	};
	vt_moving_show(m->asked->handle, &memory);
	if (f->sent != m->sent)
		m->progress_ns = vt_boottime_ns();
	m->sent = f->sent;
}

static bool is_long_ago(uint64_t ns)
{
	return vt_boottime_ns() - ns > PATIENCE_MS * VT_NS_PER_MS;
}

/* 0, or why the move is given up. */
static int look(struct migration *m, struct vt_fail *why)
{
	char hurry[VT_HURRY_TEXT];
	struct vt_kv reply;
	struct figures f;
	if (ask_figures(m->dom, 0, &f))
		show(m, &f);
	if (!vt_agent_hurried(m->asked->waits, hurry))
		m->hurried_ns = vt_boottime_ns();
	if (worker_ask(m->vm->unit, "move-on", VM_WORKER_MS, &reply, why) != 0)
		return why->code = -EIO;
	if (vt_moving_is_cancelled(m->asked->handle) || vt_stop_left_s(m->vm->unit) >= 0)
		return vt_fail(why, -ECANCELED, "it was cancelled");
	if (f.round > ROUNDS_MAX && is_long_ago(m->begun_ns))
		return vt_fail(why, -EIO,
			       "its guest changes its memory faster than the network carries it, "
			       "although it was slowed down; is `virsh migrate-getspeed` a limit?");
	if (is_long_ago(m->progress_ns))
		return vt_fail(why, -EIO, "no memory was sent for %d s", PATIENCE_MS / 1000);
	if (is_long_ago(m->hurried_ns))
		return vt_fail(why, -EIO, "it can't be given more time: %s", hurry);
	if (vt_boottime_ns() >= m->asked->end_ns)
		return vt_fail(why, -EIO, "its memory was not sent within the time limit");
	return 0;
}

/* Until libvirt's call has returned. why: this process has given up, for that reason. */
static void watch(struct migration *m, struct vt_fail *why)
{
	struct pollfd call = {.fd = vt_pidfd_open(m->caller), .events = POLLIN};
	uint64_t cut_ns = UINT64_MAX, end_ns = UINT64_MAX;
	m->begun_ns = m->progress_ns = m->hurried_ns = vt_boottime_ns();
	while (poll(&call, 1, LOOK_MS) != 1 && vt_boottime_ns() < end_ns) {
		struct vt_fail now = {.code = 0};
		guard_alive(m->vm->note, VM_HANG_MS);
		if (look(m, &now) != 0 && why->code == 0) {
			*why = now;
			cut_ns = vt_boottime_in_ms(ABORT_MS);
			end_ns = vt_boottime_in_ms(ABORT_MS + END_MS);
		}
		/* Once the memory is there libvirt does not give up, and the tunnel has to stay. */
		if (why->code != 0 && virDomainAbortJob(m->dom) != 0 && why->code == -ECANCELED)
			cut_ns = vt_boottime_in_ms(ABORT_MS);
		if (vt_boottime_ns() >= cut_ns)
			end_child(&m->carrier);
	}
	close(call.fd);
}

int vm_migrate(struct vm *vm, virDomainPtr dom, struct vl_tunnel *tunnel,
	       struct vm_migration *asked, struct vt_fail *fail)
{
	struct migration m = {.vm = vm, .dom = dom, .asked = asked, .at.sun_family = AF_UNIX};
	struct figures f;
	m.result =
	    mmap(NULL, sizeof *m.result, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (m.result == MAP_FAILED)
		return vt_fail(fail, -ENOMEM, "out of memory");
	guard_doing(vm->note, "migrating domain %s", vm->domain);
	*fail = (struct vt_fail){.code = 0};
	if (begin(&m, tunnel, fail) == 0) {
		watch(&m, fail);
		if (fail->code == 0 && m.result->fail.code == -EIO && !m.sent)
			asked->error = m.result->error;
		if (m.result->fail.code == 0 || fail->code == 0)
			*fail = m.result->fail;
	}
	end_child(&m.caller);
	end_child(&m.carrier);
	unlink(m.at.sun_path);
	munmap(m.result, sizeof *m.result);
	if (fail->code == 0 && ask_figures(dom, VIR_DOMAIN_JOB_STATS_COMPLETED, &f))
		asked->pause_ms = (long)f.pause_ms;
	/* Memory was sent, so it was no refusal. */
	return fail->code == -ENOTSUP && m.sent ? fail->code = -EIO : fail->code;
}
