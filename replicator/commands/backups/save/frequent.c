// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Starts the frequent backups that are due, each as a process of its own. They follow each other,
 * but one that takes long is not waited for. A timer starts this every minute, unless it still
 * runs.
 */
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/files/dir.h"
#include "base/marks/task.h"
#include "base/unit_paths.h"
#include "commands/backups/save/save.h"

#define HEAD_START_MS 15000 /* for so long a backup has this host to itself */
#define LOOK_MS 1000

struct scheduler {
	struct backup_conf *conf;
	GHashTable *running; /* the pid of each unit's process, by its name */
	pid_t youngest;
	uint64_t next_ns; /* when another one may begin beside that */
	bool has_failed;
};

static gboolean has_ended(void *, void *value, void *ctx)
{
	struct scheduler *s = ctx;
	pid_t pid = GPOINTER_TO_INT(value);
	int status = -1;
	if (waitpid(pid, &status, WNOHANG) == 0)
		return false;
	s->has_failed |= status != 0;
	if (pid == s->youngest)
		s->next_ns = 0;
	return true;
}

/* Each interval of the clock gets one attempt, so a late backup does not delay the later ones. */
static bool is_due(const struct scheduler *s, const char *unit, time_t last)
{
	time_t every_s = backup_conf_every_s(s->conf, unit);
	return every_s > 0 && last / every_s != time(NULL) / every_s &&
	       !g_hash_table_contains(s->running, unit) &&
	       !vt_task_runs(unit, VT_TASK_BACKUP, NULL);
}

/* Returns the unit that has been due for longest, for g_free(), or NULL. */
static char *next_due(const struct scheduler *s)
{
	char **units = NULL;
	const char *next = NULL;
	time_t oldest = 0;
	int count = vt_unit_files(VT_UNIT_DIR, &units);
	for (int i = 0; i < count; i++) {
		time_t last = backup_last_attempt(units[i]);
		if (is_due(s, units[i], last) && (!next || last < oldest)) {
			next = units[i];
			oldest = last;
		}
	}
	char *name = g_strdup(next);
	if (count >= 0)
		vt_unit_files_free(units, count);
	return name;
}

static void start(struct scheduler *s, const char *unit, const sigset_t *mask)
{
	backup_note_attempt(unit);
	pid_t pid = vt_child_fork();
	if (pid == 0) {
		sigprocmask(SIG_SETMASK, mask, NULL);
		execl(VMTWIN, "vmtwin", "backup", "--frequent", unit, NULL);
		_exit(127);
	}
	s->has_failed |= pid < 0;
	if (pid < 0)
		return;
	g_hash_table_insert(s->running, g_strdup(unit), GINT_TO_POINTER(pid));
	s->youngest = pid;
	s->next_ns = vt_boottime_in_ms(HEAD_START_MS);
}

/* Starts the next one, if it may begin. Returns false if none is due or running. */
static bool step(struct scheduler *s, const sigset_t *mask)
{
	char holder[CLAIM_NAME_MAX];
	g_autofree char *unit = NULL;
	g_hash_table_foreach_remove(s->running, has_ended, s);
	if (backup_conf_load(s->conf, VT_BACKUP_CONF, NULL) == 0)
		unit = next_due(s);
	/* A check, pruning, and any backup with borg keep all others away. */
	if (unit && vt_boottime_ns() >= s->next_ns &&
	    claim_find(CLAIM_OF_WAITER, "", holder) != 1 &&
	    claim_find(CLAIM_OF_FREQUENT, CLAIM_NO_UNIT, holder) != 1)
		start(s, unit, mask);
	return unit || g_hash_table_size(s->running) > 0;
}

static void interrupt(void *, void *pid, void *)
{
	kill(GPOINTER_TO_INT(pid), SIGTERM);
}

enum exit_code backup_run_frequent(struct backup *b)
{
	g_autoptr(GHashTable) running =
	    g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
	struct scheduler s = {.conf = &b->repository.conf, .running = running};
	const struct timespec pause = {.tv_sec = LOOK_MS / 1000};
	sigset_t awaited, mask;
	vt_reset_sigchld();
	sigemptyset(&awaited);
	sigaddset(&awaited, SIGTERM);
	sigaddset(&awaited, SIGCHLD);
	sigprocmask(SIG_BLOCK, &awaited, &mask);
	while (step(&s, &mask) && sigtimedwait(&awaited, NULL, &pause) != SIGTERM)
		;
	g_hash_table_foreach(running, interrupt, NULL);
	while (wait(NULL) > 0)
		;
	return s.has_failed ? EX_FAILED : EX_DONE;
}
