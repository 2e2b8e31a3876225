// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * follow DIRECTORY: follows the unit vm1 on one host of a test, so that the test need not start
 * programs to learn that nothing has happened (tests/lab/lib/follow.sh).
 *
 * DIRECTORY/HOST has one line, "TIME green|other". It is written anew when vmtwind's view of either
 * host changes, or when Pacemaker or the unit logs something.
 * DIRECTORY/writers gets a line "HOST ASKED ANSWERED SINCE" each time the worker says that it may
 * acknowledge writes, and one with the SINCE "-" when that ends.
 * Times are milliseconds since the machine's boot, which is the same for all hosts.
 */
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/unit_paths.h"
#include "protocol/ipc/ask_daemon.h"
#include "monitoring/status/sample.h"

#define UNIT "vm1"
#define PACE_MS 250
#define SELDOM_MS 10000 /* if DIRECTORY/seldom exists */
#define ANSWER_MS 5000

static char host[64];

static long long now_ms(void)
{
	struct timespec now;
	clock_gettime(CLOCK_BOOTTIME, &now);
	return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

static long long size_of(const char *path)
{
	struct stat st;
	if (stat(path, &st) == 0)
		return st.st_size;
	return 0;
}

/* The worker's own answer, not what vmtwind heard from it last. */
static void follow_writer(int writers)
{
	static struct vt_kv reply;
	static bool could;
	long long asked_ms = now_ms();
	const char *text = "";
	if (daemon_ask("explain", UNIT, NULL, 0, ANSWER_MS, &reply, NULL) == 0)
		text = daemon_word(&reply, "text");
	bool may = strstr(text, "state: PRIM green") || strstr(text, "state: ALONE green") ||
		   strstr(text, "state: ALONE orange");
	if (may || could)
		dprintf(writers, "%s %lld %lld %s\n", host, asked_ms, now_ms(),
			may ? daemon_word(&reply, "since") : "-");
	could = may;
}

static void follow_state(void)
{
	static struct status_overview glance;
	static char before[1024];
	char seen[sizeof before], draft[sizeof host + 8];
	const struct status_unit *unit = status_overview(&glance, UNIT, ANSWER_MS, NULL);
	bool green = unit != NULL;
	int len = sprintf(seen, "%lld %lld", size_of("/var/log/pacemaker/pacemaker.log"),
			  size_of(VT_UNIT_LOG(UNIT)));
	for (int i = 0; unit && i < 2; i++) {
		const struct status_host *h = &unit->host[i];
		green &= h->colour == VT_GREEN && h->ready.state <= VT_READY_YES &&
			 (h->state == VT_MIRROR_PRIM || h->state == VT_MIRROR_SECOND);
		len += sprintf(seen + len, " %d %d %d %.200s %.200s", h->state, h->colour,
			       h->ready.state, h->text, h->ready.text);
	}
	if (strcmp(seen, before) == 0)
		return;
	snprintf(draft, sizeof draft, "%s.new", host);
	FILE *out = fopen(draft, "w");
	if (!out)
		return;
	fprintf(out, "%lld %s\n", now_ms(), green ? "green" : "other");
	if (fclose(out) == 0 && rename(draft, host) == 0)
		strcpy(before, seen);
}

int main(int argc, char **argv)
{
	if (argc != 2 || chdir(argv[1]) < 0 || gethostname(host, sizeof host) < 0) {
		fputs("usage: follow DIRECTORY\n", stderr);
		return 2;
	}
	int writers = open("writers", O_WRONLY | O_CREAT | O_APPEND, 0644);
	if (writers < 0) {
		perror("follow: writers");
		return 1;
	}
	for (;;) {
		follow_writer(writers);
		follow_state();
		poll(NULL, 0, access("seldom", F_OK) == 0 ? SELDOM_MS : PACE_MS);
	}
}
