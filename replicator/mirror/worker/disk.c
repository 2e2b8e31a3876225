// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Detects a disk that no longer answers. The duration of a flush or of punching a hole proves
 * nothing: a flush waits for everybody's writes, and a hole may span any number of extents. So
 * during such work a block of the metadata is read directly from the disk, as a probe.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/report/disk.h"
#include "base/text/text.h"
#include "mirror/worker/verify.h"

#define NS_PER_S 1000000000ull
/* The disk is probed when a flush or hole has taken this long, and again at this interval. */
#define PROBE_NS (2 * NS_PER_S)
/* A secondary's limit. The peer's guest waits for it, and gives up its own disk after 30 s. */
#define SECONDARY_S 10
#define SAMPLE_NS (20 * NS_PER_S)
#define SLOW_AGAIN_NS (3600 * NS_PER_S)

static void on_probed(struct ring_op *op, int res, [[maybe_unused]] bool more)
{
	struct worker *w = (struct worker *)((char *)op - offsetof(struct worker, disk.probe));
	close(w->disk.fd);
	w->disk.asked = false;
	if (w->path)
		path_disk_probed(w->path, res > 0, vt_boottime_ns());
}

bool worker_disk_probe(void *worker)
{
	struct worker *w = worker;
	struct worker_disk *d = &w->disk;
	char path[40];
	if (d->asked)
		return true;
	if (!d->block)
		d->block = aligned_alloc(META_SLOT_SIZE, META_SLOT_SIZE);
	/*
	 * The probe reads the slot that nobody is writing. Without direct I/O there is no probe,
	 * and long operations get no more time than others.
	 */
	snprintf(path, sizeof path, "/proc/self/fd/%d", w->meta.fd[w->meta.current]);
	d->fd = -1;
	if (d->block)
		d->fd = open(path, O_RDONLY | O_DIRECT | O_NOATIME | O_CLOEXEC);
	if (d->fd < 0)
		return false;
	struct io_uring_sqe *sqe = ring_sqe(w->ring);
	io_uring_prep_read(sqe, d->fd, d->block, META_SLOT_SIZE, 0);
	d->probe.done = on_probed;
	d->asked = true;
	ring_attach(sqe, &d->probe);
	return true;
}

static void probe_if_due(struct worker *w, uint64_t now)
{
	uint64_t since = path_long_since(w->path);
	if (w->actions.waiting && (since == 0 || w->actions.since_ns < since))
		since = w->actions.since_ns;
	if (!since || now <= MAX(since, w->disk.asked_ns) + PROBE_NS)
		return;
	w->disk.asked_ns = now;
	worker_disk_probe(w);
}

/* Without another host that would take the VM, nothing is gained by giving the disk up. */
long worker_disk_limit_s(const struct worker *w)
{
	bool spare = w->core.d.standing == CORE_PAIRED && w->core.peer_member &&
		     !w->conf.manual_failover && !worker_verify_flawed(w);
	return w->core.role != CORE_SECONDARY && spare ? (long)w->conf.disk_timeout_s : 0;
}

/* The unit's log may be on that disk, so the wait is logged when it is over. */
static void follow_wait(struct worker *w, long wait_s)
{
	char text[80];
	long before_s = w->disk.wait_s;
	w->disk.wait_s = wait_s < VT_DISK_STALL_S ? 0 : wait_s;
	if (w->disk.wait_s != before_s && w->actions.waiting)
		worker_report_again(w);
	if (w->disk.wait_s || !before_s)
		return;
	snprintf(text, sizeof text, "this host's disk did not answer for %ld s. Check it",
		 before_s);
	worker_log(w, text);
}

/* Logs a slow disk. alarm/disk.c decides whether the disk is at fault, by comparing both hosts. */
static void follow_speed(struct worker *w, uint64_t now)
{
	struct worker_disk *d = &w->disk;
	struct path_progress p;
	char text[80];
	if (now < d->sample_ns || d->wait_s)
		return;
	data_path_progress(w->path, &p);
	uint64_t requests = p.sums.disk_requests - d->requests,
		 ns = p.sums.disk_busy_ns - d->busy_ns;
	bool slow = requests > 2 && ns > SAMPLE_NS / 2 && ns / requests / 1000 >= VT_DISK_SLOW_US;
	d->requests = p.sums.disk_requests;
	d->busy_ns = p.sums.disk_busy_ns;
	d->sample_ns = now + (slow ? SLOW_AGAIN_NS : SAMPLE_NS);
	if (!slow)
		return;
	snprintf(text, sizeof text,
		 "this host's disk is slow: it has taken %llu ms for each request",
		 (unsigned long long)(ns / requests / VT_NS_PER_MS));
	worker_log(w, text);
}

void worker_disk_watch(struct worker *w, uint64_t now)
{
	uint64_t action_ns =
	    path_disk_silence_ns(w->path, w->actions.waiting ? w->actions.since_ns : 0, now);
	long wait_s = (long)(MAX(action_ns, path_disk_wait_ns(w->path, now)) / NS_PER_S);
	bool overdue = worker_disk_limit_s(w) && wait_s >= worker_disk_limit_s(w);
	probe_if_due(w, now);
	follow_wait(w, wait_s);
	follow_speed(w, now);
	if (now - w->disk.bad_ns > VT_DISK_MEMORY_S * NS_PER_S)
		w->disk.bad_sectors = 0;
	if (overdue && w->actions.waiting)
		worker_die(w,
			   "unit %s: the disk did not answer for %ld s (disk_timeout_s); ending, "
			   "so that the other host can go on. Check the disk with %s",
			   w->conf.name, wait_s, w->conf.store);
	if (overdue || (w->core.role == CORE_SECONDARY && wait_s >= SECONDARY_S))
		path_disk_overdue(w->path);
}

void worker_disk_bad_sector(void *worker, const char *text, bool replaced)
{
	struct worker *w = worker;
	char line[1024];
	/* A sector that stays bad is hit repeatedly, and must not be counted each time. */
	w->disk.bad_sectors += replaced || w->disk.bad_sectors == 0;
	w->disk.bad_ns = vt_boottime_ns();
	if (!text)
		return;
	vt_text_line(line, sizeof line, text); /* the text includes a file's name */
	worker_log(w, line);
}

void worker_disk_put(const struct worker *w, struct vt_kv *status)
{
	vt_kv_add(status, "disk-silent_s", "%ld", w->disk.wait_s);
	vt_kv_add(status, "disk-limit_s", "%ld", worker_disk_limit_s(w));
	vt_kv_add(status, "disk-errors", "%ld", w->disk.bad_sectors);
}
