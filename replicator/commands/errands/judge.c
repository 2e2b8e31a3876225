// SPDX-License-Identifier: GPL-2.0-or-later
/* The errands that ask vmtwin-ready whether this host can run, receive or stop a VM. */
#include <stdlib.h>
#include <string.h>

#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/ready/ready.h"
#include "cluster/errand/ask.h"
#include "commands/errands/internal.h"
#include "vm/trial/record.h"

/* Prints what this host lacks to run the definition in the request's text. */
enum exit_code errand_lacks(struct errand_task *t)
{
	struct errand_input file = {.fd = -1}, xml = {.fd = -1};
	const char *const judge = VT_READY_PATH;
	const char *const argv[] = {judge,     "--lacks", t->self->name, t->conf.name,
				    file.path, xml.path,  NULL};
	enum exit_code code;
	if (errand_input_open(&file, t->request->file) && errand_input_open(&xml, t->request->text))
		code = errand_execute(t, argv);
	else
		code = errand_answer(t, EX_FAILED, "out of memory");
	errand_input_close(&file);
	errand_input_close(&xml);
	return code;
}

/*
 * Prints what keeps the VM from moving here live. The VM's host asks every minute, so a libvirt
 * that hangs must not keep other errands waiting.
 */
enum exit_code errand_judge_arrival(struct errand_task *t)
{
	struct errand_input needs = {.fd = -1};
	const char *const judge = VT_READY_PATH;
	const char *const argv[] = {judge, "--arrival", t->self->name, needs.path, NULL};
	bool judged = errand_input_open(&needs, t->request->text) &&
		      vt_run_to(argv, ERRAND_ARRIVAL_MS, fileno(t->out), VT_INHERIT) == 0;
	errand_input_close(&needs);
	return judged ? EX_DONE : EX_FAILED;
}

static enum exit_code answer_unknown(const struct errand_task *t, const char *why)
{
	return errand_answer(t, (enum exit_code)VT_READY_EXIT_UNKNOWN, why);
}

static enum exit_code ask_judge(struct errand_task *t, int limit_ms, const char *option,
				const char *file)
{
	const char *const judge = VT_READY_PATH;
	int status = vt_run_to(ARGV(judge, option, t->self->name, t->request->unit, file), limit_ms,
			       fileno(t->out), VT_INHERIT);
	if (status < 0)
		return answer_unknown(t, "libvirt or a disk does not answer in time");
	return (enum exit_code)status;
}

/* crm-config/site/ready/stop.h describes these two. */
enum exit_code errand_may_stop(struct errand_task *t)
{
	return ask_judge(t, t->request->unit[0] ? ERRAND_STOP_MS : ERRAND_STOP_ALL_MS, "--may-stop",
			 NULL);
}

enum exit_code errand_may_start(struct errand_task *t)
{
	struct errand_input xml = {.fd = -1};
	enum exit_code code;
	if (errand_input_open(&xml, t->request->text))
		code = ask_judge(t, ERRAND_LIMIT_MS, "--may-start", xml.path);
	else
		code = answer_unknown(t, "out of memory");
	errand_input_close(&xml);
	return code;
}

enum exit_code errand_show_spare_memory(struct errand_task *t)
{
	return ask_judge(t, ERRAND_LIMIT_MS, "--spare-memory", NULL);
}

enum exit_code errand_make_trial(struct errand_task *t)
{
	const char *const judge = VT_READY_PATH;
	struct trial_record record;
	trial_load(&record, t->conf.name);
	if (strcmp(t->request->text, TRIAL_IF_CHANGED) == 0 &&
	    trial_is_proven(&record, trial_host_basis()))
		return EX_DONE;
	return errand_execute(t, ARGV(judge, "--try", t->conf.name));
}

/* The request's text is "CODE MESSAGE" of libvirt. */
enum exit_code errand_note_failed_move(struct errand_task *t)
{
	char *message;
	long code = strtol(t->request->text, &message, 10);
	trial_note_failure(t->conf.name, TRIAL_MOVE_FAILED, (int)code, message + (*message == ' '));
	return EX_DONE;
}
