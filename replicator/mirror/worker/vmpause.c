// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/worker/vmpause.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/ready/pause.h"
#include "mirror/worker/worker.h"

#define RESUME_MS 60000

bool worker_may_pause(const struct worker *w)
{
	struct vt_kv room;
	bool matters = w->core.role == CORE_PRIMARY && w->core.d.standing == CORE_PAIRED &&
		       !w->core.paused && vt_boottime_ns() >= w->core.lease_end_ns;
	return matters && !vt_pause_obstacle(w->conf.name, &room);
}

static int start_helper(struct worker *w)
{
	pid_t pid = vt_spawn_with_socket(VT_VMPAUSE_PATH,
					 ARGV(w->conf.name, w->conf.domain, w->conf.directory,
					      w->paths.data),
					 &w->vmpause.fd);
	w->vmpause.pid = pid > 0 ? pid : 0;
	return pid > 0 ? 0 : pid;
}

static int order(const struct worker *w, uint64_t by_ns)
{
	if (send(w->vmpause.fd, &by_ns, sizeof by_ns, MSG_DONTWAIT | MSG_NOSIGNAL) < 0)
		return -errno;
	return 0;
}

static void hang_up(struct worker_vmpause *p)
{
	if (p->fd)
		close(p->fd);
	p->fd = 0;
}

void worker_vm_pause(struct worker *w)
{
	w->vmpause.since_ns = vt_boottime_ns();
	int rc = 0;
	if (!w->vmpause.fd)
		rc = start_helper(w);
	if (rc == 0)
		rc = order(w, w->vmpause.since_ns + worker_libvirt_ms(w) * VT_NS_PER_MS);
	if (rc == 0)
		return;
	vt_log(VT_ERR, w->conf.name, VT_VMPAUSE_PATH " cannot pause domain %s: %s", w->conf.domain,
	       strerror(-rc));
	worker_event_type(w, CORE_EVENT_PAUSE_FAILED);
}

void worker_vm_resume(struct worker *w)
{
	char text[80];
	if (!w->vmpause.fd || order(w, 0) < 0) {
		/* Otherwise the VM would stay paused for ever. Pacemaker starts it again. */
		worker_vm_down(w);
		return;
	}
	w->vmpause.resumed_ns = vt_boottime_ns();
	uint64_t ms = (w->vmpause.resumed_ns - w->vmpause.since_ns) / VT_NS_PER_MS;
	w->vmpause.since_ns = 0;
	if (!worker_use(w).writers)
		return; /* the VM is off */
	w->figures.pause_ms = ms;
	w->figures.pause_time = (uint64_t)time(NULL) - ms / 1000;
	snprintf(text, sizeof text, "the VM goes on after a pause of %.1f s", (double)ms / 1000);
	worker_log(w, text);
}

bool worker_vm_is_resuming(const struct worker *w)
{
	return !w->core.paused && w->vmpause.fd &&
	       vt_boottime_ns() < w->vmpause.resumed_ns + RESUME_MS * VT_NS_PER_MS;
}

bool worker_vm_pause_end(struct worker *w)
{
	bool paused = w->vmpause.since_ns != 0;
	w->vmpause.since_ns = 0;
	hang_up(&w->vmpause);
	return paused;
}

void worker_vm_pause_follow(struct worker *w)
{
	struct worker_vmpause *p = &w->vmpause;
	char byte;
	if (p->pid && waitpid(p->pid, NULL, WNOHANG) != 0)
		p->pid = 0;
	if (!p->fd)
		return;
	ssize_t n = recv(p->fd, &byte, 1, MSG_DONTWAIT);
	bool hands_back = n > 0 && byte == VT_HAND_WRITES_BACK;
	if (hands_back && p->since_ns)
		path_hand_back(w->path);
	bool of_earlier_pause = n > 0 && p->since_ns;
	if ((n < 0 && errno == EAGAIN) || hands_back || of_earlier_pause)
		return;
	hang_up(p);
	if (p->since_ns)
		worker_event_type(w, CORE_EVENT_PAUSE_FAILED);
}
