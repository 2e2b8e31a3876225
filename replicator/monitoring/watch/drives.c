// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Collects the faults that mdraid and SMART report for this host. All drives count, because the
 * cluster needs the system's drive too.
 */
#include "monitoring/watch/watch.h"

#include <glob.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "monitoring/watch/smart.h"

#define SMARTCTL "/usr/sbin/smartctl"
#define SMART_MS 60000
#define SMART_AGAIN_S 1800
#define SMART_SOON_S 300 /* while a drive is in trouble */
#define MEMORY_FILE "drives.json"
#define MEMORY_PATH VT_STATE_DIR "/" MEMORY_FILE
#define BLOCK_DIR "/sys/block/"

/* The exit code of smartctl has a bit for each kind of remark; the verdict is in its output. */
static struct json_object *smartctl(const char *const argv[])
{
	static char output[65536];
	int rc = vt_run(argv, SMART_MS, output, sizeof output);
	if (rc < 0)
		return NULL;
	return vt_json_parse(output, strlen(output));
}

/* device is a path such as "/dev/sdb". */
static bool is_on_usb(const char *device)
{
	char real[PATH_MAX];
	const char *slash = strrchr(device, '/');
	return slash && realpath(VT_WORD(BLOCK_DIR "%.64s", slash + 1), real) &&
	       strstr(real, "/usb");
}

/*
 * Queries all drives, and stores their verdicts until the host boots. A hanging drive may keep the
 * scan from ending; all drives then count as silent.
 */
static void ask_drives(void)
{
	struct json_object *scan = smartctl(ARGV(SMARTCTL, "--json", "--scan-open"));
	const struct json_object *all = vt_json_get(scan, "devices");
	struct json_object *before = vt_json_load(MEMORY_PATH);
	struct json_object *memory = smart_begin(before);
	for (size_t i = 0; i < vt_json_count(all); i++) {
		const struct json_object *drive = vt_json_at(all, i);
		const char *device = vt_json_get_text(drive, "name");
		struct json_object *health =
		    smartctl(ARGV(SMARTCTL, "--json", "--health", "--device",
				  vt_json_get_text(drive, "type"), device));
		smart_take(memory, vt_json_get_text(drive, "info_name"), health, is_on_usb(device));
		json_object_put(health);
	}
	vt_publish_file(VT_STATE_DIR, MEMORY_FILE, vt_json_line(memory));
	json_object_put(memory);
	json_object_put(before);
	json_object_put(scan);
}

/* The drives are queried in a child process, because a dying drive may take minutes. */
static void follow_smart(struct watch_drives *d, int64_t clock_s, bool troubled)
{
	if (d->child && waitpid(d->child, NULL, WNOHANG) != 0) {
		d->child = 0;
		d->asked_s = clock_s;
	}
	int64_t pause_s = troubled ? SMART_SOON_S : SMART_AGAIN_S;
	if (d->child || (d->asked_s && clock_s - d->asked_s < pause_s))
		return;
	pid_t pid = fork();
	if (pid == 0) {
		closefrom(STDERR_FILENO + 1);
		ask_drives();
		_exit(0);
	}
	d->child = pid < 0 ? 0 : pid;
}

static void list_degraded(char *out, size_t cap)
{
	glob_t found = {};
	glob(BLOCK_DIR "md*/md/degraded", 0, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		char missing[16];
		const char *name = found.gl_pathv[i] + strlen(BLOCK_DIR);
		size_t len = strlen(out);
		if (vt_read_file(found.gl_pathv[i], missing, sizeof missing, NULL) == 0 &&
		    atoi(missing) > 0)
			snprintf(out + len, cap - len, " /dev/%.*s", (int)strcspn(name, "/"), name);
	}
	globfree(&found);
}

void watch_follow_drives(struct watch *w)
{
	char degraded[100] = "", *text = w->report[0].drives;
	if (!w->measured)
		return;
	list_degraded(degraded, sizeof degraded);
	snprintf(text, sizeof w->report[0].drives, "%s%s", degraded[0] ? "a RAID is degraded:" : "",
		 degraded);
	if (access(SMARTCTL, X_OK) < 0)
		return;
	struct json_object *memory = vt_json_load(MEMORY_PATH);
	smart_describe(memory, text, sizeof w->report[0].drives);
	json_object_put(memory);
	follow_smart(&w->drives, w->site.clock_s, text[0] != '\0');
}
