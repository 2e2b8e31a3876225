// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * One child process waits in libvirt's migration call, and the carriers relay its connections. The
 * calling process polls the progress, and aborts the migration if necessary.
 */
#include "ra/vm/move/migrate.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <libxml/uri.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/os/distribution.h"
#include "base/process/pidfd.h"
#include "base/report/move_time.h"
#include "base/marks/moving.h"
#include "base/marks/site_down.h"
#include "base/marks/stopping.h"
#include "ra/vm/move/barred.h"
#include "ra/vm/move/carrier.h"
#include "ra/vm/move/progress.h"
#include "ra/vm/stop/shutdown.h"
#include "vm/running/connect.h"

/* Unsafe: libvirt does not know that both hosts have the disks. The domain stays defined here, for
 * libvirt would delete its TPM and NVRAM with it. */
#define FLAGS                                                            \
	(VIR_MIGRATE_LIVE | VIR_MIGRATE_PEER2PEER | VIR_MIGRATE_UNSAFE | \
	 VIR_MIGRATE_PERSIST_DEST | VIR_MIGRATE_AUTO_CONVERGE | VIR_MIGRATE_ABORT_ON_ERROR)
#define POLL_MS 200
/* The first throttling takes this percentage of the guest's processor time. */
#define THROTTLE_FIRST 30
#define THROTTLE_STEP 20 /* QEMU adds this every second round, up to 99 */
/* From this percentage on, a longer pause hurts the guest less than more throttling. */
#define THROTTLE_HARD 90
#define PAUSE_QEMU_MS 300 /* QEMU's default; another value is the administrator's, and stays */
#define PAUSE_LONG_MS 2000
#define SPAN_MS 2000 /* of one measurement of the network's rate */
#define REVIEW_MS 20000
#define BARRED_MS 3000 /* between two questions to Pacemaker */
#define ABORT_MS 5000  /* for libvirt to give up; then the tunnels are cut */
#define END_MS 60000   /* and then for its call to return */

struct result {
	struct vt_fail fail;
	struct vm_arrival_error error;
};

struct amount {
	uint64_t bytes, ms;
};

struct migration {
	struct vm *vm;
	virDomainPtr dom;
	struct vm_migration *asked;
	struct result *result; /* of libvirt's call, in shared memory */
	pid_t caller;
	struct vm_carriers carriers;
	struct vm_progress progress;
	uint64_t not_expedited_ms, reviewed_ms, checked_ms;
	struct amount span_start, measured;
};

static uint64_t now_ms(void)
{
	return vt_boottime_ns() / VT_NS_PER_MS;
}

/* ---- libvirt's call -------------------------------------------------------------------------- */

/*
 * Returns true for an error that another try would give again. libvirt has no codes of their own
 * for the two cases that are recognised by their text. If the text changes, they count as ordinary
 * failures.
 */
static bool is_refusal(int code, const char *message)
{
	if (code == VIR_ERR_OPERATION_INVALID) /* also "domain is not running" */
		return strstr(message, "migrat") != NULL;
	return code == VIR_ERR_OPERATION_UNSUPPORTED || code == VIR_ERR_CONFIG_UNSUPPORTED ||
	       code == VIR_ERR_CPU_INCOMPATIBLE || code == VIR_ERR_ARGUMENT_UNSUPPORTED ||
	       code == VIR_ERR_NO_SUPPORT;
}

static void record_libvirt_error(struct result *r)
{
	struct vt_fail *fail = &r->fail;
	const char *message = virGetLastErrorMessage();
	trial_reason(r->error.reason, message);
	bool of_connection = virGetLastErrorDomain() == VIR_FROM_RPC;
	int code = virGetLastErrorCode();
	r->error.code = of_connection ? 0 : code;
	if (code == VIR_ERR_INTERNAL_ERROR && strstr(message, "to the same host"))
		vt_fail(fail, -ENOTSUP,
			"libvirt has the same name or UUID for both hosts; set host_uuid in "
			"/etc/libvirt/%s.conf on one of them, and restart %s there",
			vt_libvirt_daemon(), vt_libvirt_daemon());
	else
		vt_fail(fail, is_refusal(code, message) ? -ENOTSUP : -EIO, "libvirt: %s", message);
}

static void call(struct migration *m, const struct vm_stream *stream)
{
	char uri[3 * sizeof stream->at.sun_path + 32];
	virTypedParameterPtr params = NULL;
	int count = 0, cap = 0;
	unsigned flags = FLAGS | (vm_stream_is_used(stream) ? 0 : VIR_MIGRATE_TUNNELLED);
	if (vm_stream_is_used(stream)) {
		snprintf(uri, sizeof uri, "unix://%s",
			 xmlURIEscapeStr((const xmlChar *)stream->at.sun_path,
					 (const xmlChar *)"/"));
		virTypedParamsAddString(&params, &count, &cap, VIR_MIGRATE_PARAM_URI, uri);
	}
	virTypedParamsAddInt(&params, &count, &cap, VIR_MIGRATE_PARAM_AUTO_CONVERGE_INITIAL,
			     THROTTLE_FIRST);
	virTypedParamsAddInt(&params, &count, &cap, VIR_MIGRATE_PARAM_AUTO_CONVERGE_INCREMENT,
			     THROTTLE_STEP);
	snprintf(uri, sizeof uri, "qemu+unix:///system?socket=%s", m->carriers.libvirt_at.sun_path);
	char uuid[VT_UUID_TEXT];
	virConnectPtr conn = vm_libvirt_open(m->vm->uri);
	virDomainPtr dom = NULL;
	if (conn)
		dom = virDomainLookupByUUIDString(conn, vm_uuid(m->vm->dom, uuid));
	if (dom && virDomainMigrateToURI3(dom, uri, params, (unsigned)count, flags) == 0)
		m->result->fail.code = 0;
	else
		record_libvirt_error(m->result);
	if (dom)
		virDomainFree(dom);
	if (conn)
		virConnectClose(conn);
	_exit(0);
}

static int begin(struct migration *m, struct link_tunnel *libvirt, struct vm_stream *stream,
		 struct vt_fail *fail)
{
	vm_progress_begin(&m->progress, (uint64_t)virDomainGetMaxMemory(m->dom) << 10, now_ms());
	m->not_expedited_ms = m->reviewed_ms = m->checked_ms = now_ms();
	if (vm_carriers_begin(&m->carriers, m->vm, libvirt, stream, fail) != 0)
		return fail->code;
	vt_fail(&m->result->fail, -EIO, "libvirt's call was killed, or did not end");
	m->caller = vt_child_fork();
	if (m->caller == 0)
		call(m, stream);
	if (m->caller <= 0)
		return vt_fail(fail, -EIO, "can't start a process: %s", strerror(errno));
	return 0;
}

/* ---- watching -------------------------------------------------------------------------------- */

static bool ask_figures(virDomainPtr dom, unsigned flags, struct vm_figures *f)
{
	virTypedParameterPtr all = NULL;
	int type = VIR_DOMAIN_JOB_NONE, count = 0;
	*f = (struct vm_figures){.total = 0};
	if (virDomainGetJobStats(dom, &type, &all, &count, flags) != 0)
		return false;
	virTypedParamsGetULLong(all, count, VIR_DOMAIN_JOB_MEMORY_TOTAL, &f->total);
	virTypedParamsGetULLong(all, count, VIR_DOMAIN_JOB_MEMORY_REMAINING, &f->left);
	virTypedParamsGetULLong(all, count, VIR_DOMAIN_JOB_MEMORY_PROCESSED, &f->sent);
	virTypedParamsGetULLong(all, count, VIR_DOMAIN_JOB_MEMORY_BPS, &f->rate);
	virTypedParamsGetULLong(all, count, VIR_DOMAIN_JOB_MEMORY_ITERATION, &f->round);
	virTypedParamsGetULLong(all, count, VIR_DOMAIN_JOB_DOWNTIME, &f->pause_ms);
	virTypedParamsGetInt(all, count, VIR_DOMAIN_JOB_AUTO_CONVERGE_THROTTLE, &f->throttle);
	virTypedParamsFree(all, count);
	return f->total > 0 && f->left <= f->total;
}

static void show(const struct migration *m, const struct vm_figures *f)
{
	const struct vt_progress memory = {
	    .percent = (long)((f->total - f->left) * 100 / f->total),
	    .eta_s = f->rate ? (long)(f->left / f->rate) : -1,
	    .total_bytes = f->total,
	    .done_bytes = f->total - f->left,
	    .bytes_per_s = f->rate,
	};
	vt_moving_show(m->asked->handle, &memory);
}

/*
 * Measures the network's rate for the next estimate. A time in which `virsh migrate-setspeed` was
 * the limit does not count.
 */
static void measure(struct migration *m, const struct vm_figures *f)
{
	unsigned long limit_mib = 0;
	const struct amount now = {f->sent, now_ms()},
			    span = {now.bytes - m->span_start.bytes, now.ms - m->span_start.ms};
	if (span.ms < SPAN_MS)
		return;
	if (m->span_start.ms && virDomainMigrateGetMaxSpeed(m->dom, &limit_mib, 0) == 0 &&
	    (span.bytes * 1000 / span.ms >> 20) < limit_mib / 2) {
		m->measured.bytes += span.bytes;
		m->measured.ms += span.ms;
	}
	m->span_start = now;
}

/* libvirt puts the old value back when the migration ends. */
static void allow_longer_pause(const struct migration *m, const struct vm_figures *f)
{
	unsigned long long ms = 0;
	if (f->throttle >= THROTTLE_HARD && m->progress.last.throttle < THROTTLE_HARD &&
	    virDomainMigrateGetMaxDowntime(m->dom, &ms, 0) == 0 && ms == PAUSE_QEMU_MS)
		virDomainMigrateSetMaxDowntime(m->dom, PAUSE_LONG_MS, 0);
}

static int follow(struct migration *m, struct vt_fail *why)
{
	struct vm_figures f;
	bool has_figures = ask_figures(m->dom, 0, &f);
	if (has_figures) {
		show(m, &f);
		measure(m, &f);
		allow_longer_pause(m, &f);
	}
	switch (vm_progress_judge(&m->progress, has_figures ? &f : NULL, now_ms())) {
	case VM_NOT_BEGUN:
		return vt_fail(why, -EIO, "the other host has not started its QEMU within %ld s",
			       (long)m->progress.start_s);
	case VM_STALLS:
		return vt_fail(why, -EIO, "no memory was sent for %d s", VM_PROGRESS_TIMEOUT_S);
	case VM_DIVERGES:
		return vt_fail(why, -EIO,
			       "its guest changes its memory faster than the network carries it, "
			       "although it was slowed down; is `virsh migrate-getspeed` a limit?");
	case VM_GOES_ON:
		break;
	}
	return 0;
}

/* Returns 0, or -ECANCELED with the reason in why if the destination may no longer run the VM. */
static int check_destination(struct migration *m, struct vt_fail *why)
{
	if (now_ms() - m->checked_ms < BARRED_MS)
		return 0;
	int rc = vm_check_barred(m->vm, m->asked->to, why);
	m->checked_ms = now_ms();
	return rc;
}

static int poll_migration(struct migration *m, struct vt_fail *why)
{
	char expedite_reason[VT_EXPEDITE_TEXT];
	struct vt_fail course = {.code = 0};
	follow(m, &course);
	if (!vt_agent_is_expedited(m->asked->waits, expedite_reason))
		m->not_expedited_ms = now_ms();
	if (m->asked->review && now_ms() - m->reviewed_ms > REVIEW_MS) {
		m->asked->review(m->vm, m->asked);
		m->reviewed_ms = now_ms();
	}
	if (vm_role_keep_alive(m->vm->unit, why) != 0)
		return why->code = -EIO;
	if (vt_moving_is_cancelled(m->asked->handle) || vt_stop_left_s(m->vm->unit) >= 0)
		return vt_fail(why, -ECANCELED, "it was cancelled");
	if (vt_site_goes_down())
		return vt_fail(why, -ECANCELED, "the site is being shut down");
	if (course.code != 0) {
		*why = course;
		return why->code;
	}
	if (now_ms() - m->not_expedited_ms > VM_PROGRESS_TIMEOUT_S * 1000)
		return vt_fail(why, -EIO, "it can't be given more time: %s", expedite_reason);
	if (vt_boottime_ns() >= m->asked->end_ns)
		return vt_fail(why, -EIO, "its memory was not sent within %s", m->asked->limit);
	return check_destination(m, why);
}

/*
 * Supervises the migration until libvirt's call returns. If this process gives up, why gets the
 * reason.
 */
static void supervise(struct migration *m, struct vt_fail *why)
{
	struct pollfd call = {.fd = vt_pidfd_open(m->caller), .events = POLLIN};
	uint64_t cut_ns = UINT64_MAX, end_ns = UINT64_MAX;
	while (poll(&call, 1, POLL_MS) != 1 && vt_boottime_ns() < end_ns) {
		struct vt_fail now = {.code = 0};
		guard_alive(m->vm->note, VM_HANG_MS);
		if (poll_migration(m, &now) != 0 && why->code == 0) {
			*why = now;
			cut_ns = vt_boottime_in_ms(ABORT_MS);
			end_ns = vt_boottime_in_ms(ABORT_MS + END_MS);
		}
		/* Once the memory is there libvirt does not give up, and the tunnel has to stay. */
		if (why->code != 0 && virDomainAbortJob(m->dom) != 0 && why->code == -ECANCELED)
			cut_ns = vt_boottime_in_ms(ABORT_MS);
		if (vt_boottime_ns() >= cut_ns)
			vm_carriers_end(&m->carriers);
	}
	close(call.fd);
}

int vm_migrate(struct vm *vm, struct link_tunnel *libvirt, struct vm_stream *stream,
	       struct vm_migration *asked, struct vt_fail *fail)
{
	struct migration m = {.vm = vm, .dom = vm->dom, .asked = asked};
	struct vm_figures f;
	m.result = vt_child_memory(sizeof *m.result);
	if (!m.result)
		return vt_fail(fail, -ENOMEM, "out of memory");
	guard_doing(vm->note, "migrating domain %s", vm->domain);
	*fail = (struct vt_fail){.code = 0};
	if (begin(&m, libvirt, stream, fail) == 0) {
		supervise(&m, fail);
		if (fail->code == 0 && m.result->fail.code == -EIO && !m.progress.last.sent)
			asked->error = m.result->error;
		if (m.result->fail.code == 0 || fail->code == 0)
			*fail = m.result->fail;
	}
	vm_end_child(&m.caller);
	vm_carriers_end(&m.carriers);
	munmap(m.result, sizeof *m.result);
	if (fail->code == 0 && ask_figures(m.dom, VIR_DOMAIN_JOB_STATS_COMPLETED, &f))
		asked->pause_ms = (long)f.pause_ms;
	if (fail->code == 0 && m.measured.ms > 0)
		vt_move_rate_save((long)(m.measured.bytes * 1000 / m.measured.ms >> 10));
	/* Memory was sent, so it was no refusal. */
	if (fail->code == -ENOTSUP && m.progress.last.sent)
		fail->code = -EIO;
	return fail->code;
}
