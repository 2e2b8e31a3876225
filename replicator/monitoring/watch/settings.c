// SPDX-License-Identifier: GPL-2.0-or-later
/* Has the hosts share their settings when a file has changed, or the other host has come. */
#include "monitoring/watch/watch.h"

#include <sys/wait.h>

#include "base/process/spawn.h"
#include "base/marks/settings.h"

#define AT_REST_S 3 /* a file may still be being written */
#define AGAIN_S 20

static bool can_share(const struct watch *w)
{
	return w->peer.member && w->site.report[1] && !watch_peer_lacks_new_causes(w);
}

static uint64_t sign_files(const struct watch *w)
{
	uint64_t signature = can_share(w);
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++)
		signature = watch_file_signature(settings_paths[f], signature);
	return signature;
}

static void follow_conflicts(struct watch *w)
{
	uint64_t signature = watch_file_signature(SETTINGS_DIR "/" SETTINGS_RECORD, 0);
	if (signature == w->settings.record)
		return;
	w->settings.record = signature;
	w->report[0].conflicts = settings_conflicts();
}

/* A command does the work, because this process must not wait for the other host. */
void watch_follow_settings(struct watch *w)
{
	struct watch_settings *s = &w->settings;
	int status = 1;
	follow_conflicts(w);
	if (s->child > 0 && waitpid(s->child, &status, WNOHANG) == 0)
		return;
	if (s->child > 0 && status == 0)
		s->due_s = 0;
	s->child = 0;
	uint64_t files = sign_files(w);
	if (files != s->files)
		s->due_s = w->site.clock_s + AT_REST_S;
	s->files = files;
	if (!s->due_s || w->site.clock_s < s->due_s)
		return;
	s->child =
	    vt_spawn(ARGV(VMTWIN, "share", can_share(w) ? "now" : "record"), -1, VT_SPAWN_SILENT);
	s->due_s = w->site.clock_s + AGAIN_S;
}
