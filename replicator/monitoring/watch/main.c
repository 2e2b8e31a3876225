// SPDX-License-Identifier: GPL-2.0-or-later
/* The main loop of vmtwin-watch: once a second it polls the site, judges, sends and publishes. */
#include "monitoring/watch/watch.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/marks/site_down.h"
#include "base/process/spawn.h"

#define START_GRACE_MS 10000
#define TICK_MS 1000
#define DELIVERY_POLL_MS 10
/*
 * If a tick hangs this long, in a call of corosync or on a disk, the process ends and systemd
 * starts it again.
 */
#define STUCK_S 90

/* The lock is kept until the process ends. */
static bool is_only_one(void)
{
	umask(022);
	mkdir(VT_STATE_DIR, 0755);
	mkdir(VT_EVENTS_DIR, 0755);
	int fd = open(VT_STATE_DIR "/lock", O_RDONLY | O_CREAT | O_CLOEXEC, 0600);
	if (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) == 0)
		return true;
	vt_log(VT_ERR, NULL, "cannot lock " VT_STATE_DIR "/lock: %s",
	       errno == EWOULDBLOCK ? "another vmtwin-watch runs" : strerror(errno));
	return false;
}

static void tick(struct watch *w)
{
	watch_post_configure(w);
	watch_observe(w);
	watch_peer_follow(w);
	watch_follow_backups(w);
	watch_follow_jobs(w);
	watch_follow_drives(w);
	watch_follow_settings(w);
	w->site.judges = w->peer.speaks &&
			 alarm_should_judge(w->site.report[0], w->site.report[1]) &&
			 !vt_site_goes_down();
	w->site.judges_new = w->peer.speaks && watch_peer_lacks_new_causes(w);
	alarm_judge(&w->judge, &w->site, &w->history);
	watch_post(w);
	watch_peer_send_updates(w);
	watch_publish(w);
}

/*
 * Waits for the next tick. A finished delivery is reported to the other host at once, because it
 * would be repeated if this host died first.
 */
static void rest(struct watch *w)
{
	uint64_t end_ns = vt_boottime_in_ms(TICK_MS);
	w->measured = false;
	for (bool sending = w->report[0].busy; sending && vt_ms_until(end_ns) > 0;) {
		watch_peer_listen(w, vt_boottime_in_ms(DELIVERY_POLL_MS));
		sending = watch_post_follow(w);
		watch_peer_send_updates(w);
	}
	watch_peer_listen(w, end_ns);
}

int main(int argc, [[maybe_unused]] char **argv)
{
	static struct watch w = {.post.conf.patience_s = VT_PATIENCE_S};
	if (argc != 1) {
		fputs("vmtwin-watch has no options, and is started by systemd: vmtwin-watch(8)\n",
		      stderr);
		return 2;
	}
	vt_log_setup("vmtwin-watch", VT_INFO);
	if (!is_only_one())
		return 1;
	signal(SIGPIPE, SIG_IGN);
	vt_reset_sigchld();
	w.site = (struct alarm_site){.report[0] = &w.report[0],
				     .host = {w.observer.host[0], w.observer.host[1]},
				     .list = &w.observer.sample.list,
				     .random = vt_random_u64()};
	w.observer.sample.is_shown = true;
	w.observer.sample.start_grace_ms = START_GRACE_MS;
	w.report[0].started = time(NULL);
	watch_history_load(&w);
	for (;;) {
		alarm(STUCK_S);
		tick(&w);
		rest(&w);
	}
}
