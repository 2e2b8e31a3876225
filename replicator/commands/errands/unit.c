// SPDX-License-Identifier: GPL-2.0-or-later
/* The errands that make, change and remove this host's part of a unit. */
#include <errno.h>
#include <glib.h>
#include <string.h>

#include "base/conf/unitfile.h"
#include "base/files/dir.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "commands/command.h"
#include "commands/errands/internal.h"
#include "protocol/core/survivor.h"
#include "protocol/ipc/ask_worker.h"
#include "vm/unit/dirs.h"
#include "vm/unit/former.h"
#include "vm/unit/history.h"
#include "vm/unit/tree.h"

#define VIRSH "/usr/bin/virsh", "--connect", VT_LIBVIRT_URI, "--quiet"
#define WORKER_MS 5000

enum exit_code errand_show_file(struct errand_task *t)
{
	vt_unitconf_make_plain(t->file, t->file);
	fputs(t->file, t->out);
	return EX_DONE;
}

/*
 * Returns true if an interrupted `vmtwin protect` has left this very unit here, without any data.
 */
static bool is_created(const struct errand_task *t)
{
	char data[DIR_PATH_MAX];
	return strcmp(t->file, t->request->file) == 0 &&
	       dir_join(data, t->conf.store, "data") == 0 && dir_kind(data) == DIR_EMPTY;
}

/* Creates an empty copy of the unit, which the other host will fill. */
static enum exit_code run_create(const struct errand_task *t, const char *option)
{
	struct errand_input file = {.fd = -1};
	const char *other = vt_unitconf_peer(&t->conf, t->self->name);
	const char *const argv[] = {VMTWIN,    "create", t->conf.name,	"--from",
				    file.path, "--host", t->self->name, "--good-host",
				    other,     option,	 NULL};
	if (is_created(t))
		return EX_DONE;
	enum exit_code code;
	if (errand_input_open(&file, t->request->file))
		code = errand_execute(t, argv);
	else
		code = errand_answer(t, EX_FAILED, "out of memory");
	errand_input_close(&file);
	return code;
}

enum exit_code errand_create(struct errand_task *t)
{
	return run_create(t, NULL);
}

enum exit_code errand_try_create(struct errand_task *t)
{
	return run_create(t, "--dry-run");
}

/* The request's text has lines of key=value. A worker reads its mode only if it is asked to. */
enum exit_code errand_set(struct errand_task *t)
{
	struct vt_fail fail = {};
	struct vt_kv reply;
	if (vt_unitfile_check_changes(t->request->text, &fail) < 0 ||
	    vt_unitfile_set(t->self->unit_dir, t->conf.name, t->request->text, &fail) < 0)
		return errand_answer(t, EX_FAILED, fail.text);
	int rc = worker_ask(t->conf.name, "mode", WORKER_MS, &reply, &fail);
	if (rc == 0 || rc == -ECONNREFUSED)
		return EX_DONE;
	return errand_answer(t, EX_FAILED, fail.text);
}

enum exit_code errand_try_release(struct errand_task *t)
{
	return errand_execute(t, ARGV(VMTWIN, "release", t->conf.name, "--dry-run"));
}

enum exit_code errand_release(struct errand_task *t)
{
	return errand_execute(t, ARGV(VMTWIN, "release", t->conf.name));
}

/* The `vmtwin unprotect` of release 0.5.0 would keep an old copy without this answer. */
enum exit_code errand_show_copy(struct errand_task *t)
{
	const struct unit_history history = unit_history_read(t->conf.directory, t->conf.store);
	return errand_answer(t, EX_DONE, core_is_newest(&history.durable) ? "ahead" : "newest");
}

/* The request's text has the unit's directory and its store, each on a line. */
enum exit_code errand_show_history(struct errand_task *t)
{
	g_auto(GStrv) paths = g_strsplit(t->request->text, "\n", -1);
	if (g_strv_length(paths) != 2)
		return errand_answer(t, EX_FAILED, "the request is not understood");
	const struct unit_history history = unit_history_read(paths[0], paths[1]);
	g_autofree char *text = unit_history_encode(&history);
	return errand_answer(t, EX_DONE, text);
}

enum exit_code errand_check_users(struct errand_task *t)
{
	struct vt_fail fail = {};
	if (tree_check_unused_by_others(t->conf.directory, t->conf.domain, &fail) < 0)
		return errand_answer(t, EX_FAILED, fail.text);
	return EX_DONE;
}

/* Removes the unit, but keeps its files. This is refused while the unit runs here. */
enum exit_code errand_destroy(struct errand_task *t)
{
	return errand_execute(t, ARGV(VMTWIN, "destroy", t->conf.name, "--keep-data", "--force"));
}

enum exit_code errand_leave_old_copy(struct errand_task *t)
{
	enum exit_code code = errand_destroy(t);
	if (code == EX_DONE)
		former_record(&t->conf, true);
	return code;
}

/* The request's text is the name of one of libvirt's networks. */
enum exit_code errand_start_network(struct errand_task *t)
{
	const char *name = t->request->text;
	return errand_execute(t, ARGV(VIRSH, "net-start", "--network", name));
}

enum exit_code errand_keep_network(struct errand_task *t)
{
	const char *name = t->request->text;
	return errand_execute(t, ARGV(VIRSH, "net-autostart", "--network", name));
}
