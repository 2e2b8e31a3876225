/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The errands, and what they share. errands.c has their table. */
#ifndef VMTWIN_COMMANDS_ERRANDS_INTERNAL_H
#define VMTWIN_COMMANDS_ERRANDS_INTERNAL_H

#include "base/command.h"
#include "base/conf/unitconf.h"
#include "commands/errands/errands.h"

struct errand_task {
	const struct errand_msg *request;
	struct errands_host *self;
	FILE *out; /* for the answer, or the error */
	struct relay_request command;
	struct vt_unitconf conf;
	char file[VT_CONF_FILE_MAX]; /* the unit's on this host; "": there is none */
};

/* Prints the line, and returns the code. */
enum exit_code errand_answer(const struct errand_task *t, enum exit_code code, const char *line);
/* Runs a program, whose output and exit code are the answer. */
enum exit_code errand_execute(const struct errand_task *t, const char *const argv[]);

/* A text in a memory file, which other programs can open at `path` while `fd` is open. */
struct errand_input {
	int fd;
	char path[64];
};

bool errand_input_open(struct errand_input *in, const char *text);
void errand_input_close(const struct errand_input *in);

typedef enum exit_code errand_fn(struct errand_task *t);

/* unit.c */
errand_fn errand_show_file, errand_create, errand_try_create, errand_set, errand_try_release,
    errand_release, errand_show_copy, errand_show_history, errand_check_users, errand_destroy,
    errand_leave_old_copy, errand_start_network, errand_keep_network;
/* judge.c */
errand_fn errand_lacks, errand_judge_arrival, errand_may_stop, errand_may_start, errand_make_trial,
    errand_note_failed_move, errand_show_spare_memory;
/* show.c */
errand_fn errand_show_log, errand_show_room, errand_show_picture, errand_show_installing;
/* jobs.c */
errand_fn errand_show_record, errand_keep_record, errand_drop_record, errand_stay_off,
    errand_show_last_job;
/* machine.c */
errand_fn errand_switch_off, errand_open_screen, errand_send_file;
/* site.c */
errand_fn errand_exchange_settings, errand_define_secrets, errand_show_secrets, errand_show_hash,
    errand_exchange_rolls, errand_renew_genid;

#endif
