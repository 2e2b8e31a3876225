// SPDX-License-Identifier: GPL-2.0-or-later
/* The errands that do what a person would do at a machine. */
#include <glib.h>

#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/marks/moving.h"
#include "base/marks/stopping.h"
#include "base/logs/unit_log.h"
#include "base/unit_paths.h"
#include "cluster/errand/ask.h"
#include "commands/errands/internal.h"
#include "protocol/ipc/ask_daemon.h"
#include "vm/running/qemu_proc.h"

#define ANSWER_MS 5000
#define OFFER_MS 10000
#define LIBVIRT_MS "12000" /* libvirt lets QEMU flush for 10 s, and then kills it */

/*
 * Ends the VM's QEMU, and prints "ended" if there was one. A live move would count that as its
 * failure, so its QEMU is left to the next request.
 */
enum exit_code errand_switch_off(struct errand_task *t)
{
	const char *const program = VT_VMDOWN_PATH;
	const char *unit = t->conf.name;
	struct vt_kv reply;
	bool moves_live = vt_moving_is_locked(unit, NULL) && vt_stop_left_s(unit) < 0;
	if (moves_live || qemu_proc_find(t->conf.domain) == 0)
		return EX_DONE;
	vt_unit_log_add(VT_UNIT_LOG(unit), "the VM is switched off at once, as a person has asked");
	/* QEMU cannot end while its writes are held, and libvirt would hang for all VMs. */
	daemon_ask("fail-held", unit, NULL, 0, ANSWER_MS, &reply, NULL);
	if (vt_run(ARGV(program, unit, t->conf.domain, LIBVIRT_MS), ERRAND_STOP_MS, NULL, 0) != 0)
		return errand_answer(t, EX_FAILED, "its QEMU does not end; a disk may hang");
	return errand_answer(t, EX_DONE, "ended");
}

/* The text has the command's last arguments, one on each line: a subject, and perhaps a tunnel. */
static enum exit_code offer(struct errand_task *t, const char *command)
{
	g_auto(GStrv) word = g_strsplit(t->request->text, "\n", -1);
	unsigned words = g_strv_length(word);
	if (words != 1 && words != 3)
		return errand_answer(t, EX_FAILED, ERRAND_NOT_KNOWN);
	int status = vt_run_to(ARGV(VMTWIN, command, "--", t->conf.name, word[0], word[1],
				    word[1] ? word[2] : NULL),
			       OFFER_MS, fileno(t->out), VT_INHERIT);
	if (status < 0)
		return errand_answer(t, EX_FAILED, "libvirt or a disk does not answer in time");
	return (enum exit_code)status;
}

enum exit_code errand_open_screen(struct errand_task *t)
{
	return offer(t, "screen-here");
}

enum exit_code errand_send_file(struct errand_task *t)
{
	return offer(t, "send-file");
}
