// SPDX-License-Identifier: GPL-2.0-or-later
/* What mdraid and SMART say of this host's drives. All count: the cluster needs the system's too.
 */
#include "monitoring/watch/watch.h"

#include <fcntl.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/conf/conffile.h"
#include "base/os/spawn.h"
#include "base/text/json_read.h"

#define SMARTCTL "/usr/sbin/smartctl"
#define SMART_MS 60000
#define SMART_AGAIN_S 1800
#define BLOCK_DIR "/sys/block/"

/* Its exit code has a bit for each kind of remark; the verdict is in the output. */
static struct json_object *smartctl(const char *const argv[])
{
	static char said[65536];
	int rc = vt_run(argv, SMART_MS, said, sizeof said);
	return rc < 0 ? NULL : vt_json_parse(said, strlen(said));
}

static void print_failed(void)
{
	struct json_object *scan = smartctl(ARGV(SMARTCTL, "--json", "--scan-open"));
	const struct json_object *all = vt_json_get(scan, "devices");
	for (size_t i = 0; i < vt_json_count(all); i++) {
		const struct json_object *drive = vt_json_at(all, i);
		struct json_object *health = smartctl(
		    ARGV(SMARTCTL, "--json", "--health", "--device",
			 vt_json_get_text(drive, "type"), vt_json_get_text(drive, "name")));
		const struct json_object *status = vt_json_get(health, "smart_status");
		if (vt_json_get(status, "passed") && !vt_json_get_bool(status, "passed"))
			dprintf(STDOUT_FILENO, " %s", vt_json_get_text(drive, "info_name"));
		json_object_put(health);
	}
	json_object_put(scan);
}

/* In a child, since a dying drive may take minutes. */
static void ask_smart(struct wa_drives *d)
{
	int ends[2];
	if (access(SMARTCTL, X_OK) < 0 || pipe2(ends, O_CLOEXEC | O_NONBLOCK) < 0) {
		d->failed[0] = '\0';
		return;
	}
	pid_t pid = fork();
	if (pid == 0) {
		dup2(ends[1], STDOUT_FILENO);
		closefrom(STDERR_FILENO + 1);
		print_failed();
		_exit(0);
	}
	close(ends[1]);
	if (pid < 0)
		close(ends[0]);
	d->child = pid < 0 ? 0 : pid;
	d->answer = ends[0];
}

static void follow_smart(struct wa_drives *d, int64_t clock_s)
{
	if (d->child && waitpid(d->child, NULL, WNOHANG) != 0) {
		ssize_t n = read(d->answer, d->failed, sizeof d->failed - 1);
		d->failed[n > 0 ? n : 0] = '\0';
		close(d->answer);
		d->child = 0;
		d->due_s = clock_s + SMART_AGAIN_S;
	}
	if (!d->child && clock_s >= d->due_s)
		ask_smart(d);
}

static void list_degraded(char *out, size_t cap)
{
	glob_t found = {0};
	glob(BLOCK_DIR "md*/md/degraded", 0, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		char missing[16];
		const char *name = found.gl_pathv[i] + strlen(BLOCK_DIR);
		size_t len = strlen(out);
		if (vt_conf_read(found.gl_pathv[i], missing, sizeof missing, NULL) == 0 &&
		    atoi(missing) > 0)
			snprintf(out + len, cap - len, " /dev/%.*s", (int)strcspn(name, "/"), name);
	}
	globfree(&found);
}

void wa_follow_drives(struct watch *w)
{
	char degraded[100] = "";
	const char *failed = w->drives.failed;
	if (!w->measured)
		return;
	follow_smart(&w->drives, w->site.clock_s);
	list_degraded(degraded, sizeof degraded);
	snprintf(w->news[0].drives, sizeof w->news[0].drives, "%s%s%s%s%s",
		 degraded[0] ? "a RAID is degraded:" : "", degraded,
		 degraded[0] && failed[0] ? "; " : "",
		 failed[0] ? "SMART expects the failure of" : "", failed);
}
