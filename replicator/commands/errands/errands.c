// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Lists the errands, and checks who may request each. An errand does only what root could type on
 * this host.
 */
#include "commands/errands/errands.h"

#include <errno.h>
#include <string.h>

#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/unit_paths.h"
#include "cluster/errand/ask.h"
#include "commands/errands/internal.h"

#define NOT_OF_PAIR "only the unit's two hosts may ask for this"

/* Only shows that this host knows the errand. Release 0.5.0 asks about moves and pauses. */
static enum exit_code affirm(struct errand_task *)
{
	return EX_DONE;
}

static enum exit_code for_setup(struct errand_task *t)
{
	const char *const program = VT_SETUP_PATH;
	return errand_execute(t, ARGV(program, "--errand", t->request->what));
}

static enum exit_code begin(struct errand_task *t)
{
	return relay_begin(&t->self->relays, &t->command, t->out);
}

static enum exit_code follow(struct errand_task *t)
{
	return relay_follow(&t->self->relays, t->request->text, t->out);
}

static enum exit_code interrupt(struct errand_task *t)
{
	return relay_interrupt(&t->self->relays, t->request->text);
}

enum subject {
	UNIT,
	NEW_UNIT, /* the request has its file */
	HOST,
	WORDS, /* a relayed command; its row in commands/table.h gives the subject */
	SITE,  /* the site's file names who may ask */
};

static const struct errand_row {
	const char *what;
	errand_fn *run;
	enum subject subject;
	bool logged; /* it changes something */
} errands[] = {
    {"file", errand_show_file, UNIT, false},
    {"log", errand_show_log, HOST, false},
    {"picture", errand_show_picture, UNIT, false},
    {"lacks", errand_lacks, NEW_UNIT, false},
    {"arrival", errand_judge_arrival, UNIT, false},
    {"may-stop", errand_may_stop, HOST, false},
    {"may-start", errand_may_start, UNIT, false},
    {"spare-memory", errand_show_spare_memory, UNIT, false},
    {"trial", errand_make_trial, UNIT, false},
    {"move-failed", errand_note_failed_move, UNIT, false},
    {"net-start", errand_start_network, NEW_UNIT, true},
    {"net-autostart", errand_keep_network, NEW_UNIT, true},
    {"try-create", errand_try_create, NEW_UNIT, false},
    {"create", errand_create, NEW_UNIT, true},
    {"set", errand_set, UNIT, true},
    {"renew-genid", errand_renew_genid, UNIT, true},
    {"copy", errand_show_copy, UNIT, false},
    {"history", errand_show_history, HOST, false},
    {"users", errand_check_users, UNIT, false},
    {"record", errand_show_record, HOST, false},
    {"keep-record", errand_keep_record, HOST, true},
    {"drop-record", errand_drop_record, HOST, true},
    {"stay-off", errand_stay_off, HOST, false},
    {"can-switch-off", affirm, UNIT, false},
    {"switch-off", errand_switch_off, UNIT, true},
    {"screen", errand_open_screen, UNIT, true},
    {"send-file", errand_send_file, UNIT, true},
    {"last-job", errand_show_last_job, HOST, false},
    {"try-release", errand_try_release, UNIT, false},
    {"release", errand_release, UNIT, true},
    {"destroy", errand_destroy, UNIT, true},
    {"leave-copy", errand_leave_old_copy, UNIT, true},
    {"settings", errand_exchange_settings, HOST, false},
    {"secrets", errand_define_secrets, HOST, true},
    {"show-secrets", errand_show_secrets, UNIT, false},
    {"hash", errand_show_hash, UNIT, false},
    {"roll", errand_exchange_rolls, HOST, false},
    {"room", errand_show_room, HOST, false},
    {"installing", errand_show_installing, HOST, false},
    {"can-move", affirm, HOST, false},
    {"can-pause", affirm, HOST, false},
    {"setup-meet", for_setup, SITE, false},
    {"setup-boot", for_setup, SITE, false},
    {"setup-idle", for_setup, SITE, false},
    {"setup-off", for_setup, SITE, true},
    {"setup-fast", for_setup, SITE, true},
    {"setup-normal", for_setup, SITE, true},
    {"setup-vote", for_setup, SITE, true},
    {"setup-open", for_setup, SITE, true},
    {"setup-lock", for_setup, SITE, true},
    {"setup-uuids", for_setup, SITE, false},
    {"setup-ups", for_setup, HOST, true},
    {"begin", begin, WORDS, true},
    {"follow", follow, HOST, false},
    {"interrupt", interrupt, HOST, false},
};

/* Returns true if both this host and the sender are among the unit's two hosts. */
static bool is_of_pair(struct errands_host *self, uint32_t sender, const struct vt_unitconf *conf)
{
	if (vt_unitconf_slot(conf, self->name) < 0)
		return false;
	const char *other = vt_unitconf_peer(conf, self->name);
	const struct vt_node *peer =
	    vt_nodes_assign_names(&self->nodes, self->node, self->name, other);
	return sender == self->node || (peer && peer->id == sender);
}

/*
 * Returns true if the sender shares a unit with this host. A host without units accepts the
 * other node of a cluster of two; or any sender if `first` is set, so that its first unit can be
 * made.
 */
static bool is_of_any_pair(struct errand_task *t, uint32_t sender, bool first)
{
	struct vt_unitconf conf;
	char **names = NULL;
	int count = vt_unit_files(t->self->unit_dir, &names);
	bool found =
	    (count == 0 && (first || t->self->nodes.count == 2)) || sender == t->self->node;
	for (int i = 0; i < count && !found; i++)
		found = vt_unitconf_load(&conf, t->self->unit_dir, names[i], NULL) == 0 &&
			is_of_pair(t->self, sender, &conf);
	if (count >= 0)
		vt_unit_files_free(names, count);
	return found;
}

static enum exit_code read_unit(struct errand_task *t, bool new_unit)
{
	struct vt_fail fail = {};
	const char *unit = t->request->unit;
	const char *path = VT_UNIT_FILE(t->self->unit_dir, unit);
	int rc = vt_read_file(path, t->file, sizeof t->file, &fail);
	if (!unit[0] || (rc == -ENOENT && !new_unit))
		return errand_answer(t, EX_NO_ANSWER, "there is no such unit");
	if (rc == -ENOENT)
		t->file[0] = '\0';
	if (rc == 0 || rc == -ENOENT)
		rc = vt_unitconf_parse(&t->conf, unit, new_unit ? t->request->file : t->file, path,
				       &fail);
	if (rc < 0)
		return errand_answer(t, EX_FAILED, fail.text);
	return EX_DONE;
}

static enum exit_code run_for_site(struct errand_task *t, const struct errand_row *e,
				   uint32_t sender)
{
	struct vt_fail fail = {.text = "vmtwin setup has not run there"};
	if (vt_unitconf_load_site(&t->conf, t->self->site_conf, &fail) < 0)
		return errand_answer(t, EX_FAILED, fail.text);
	if (!is_of_pair(t->self, sender, &t->conf))
		return errand_answer(t, EX_FAILED, "only the site's two hosts may ask for this");
	return e->run(t);
}

/* If the unit has no valid file here, the command itself reports that, or creates one. */
static enum exit_code run_for_words(struct errand_task *t, const struct errand_row *e,
				    uint32_t sender)
{
	bool allowed = relay_read(&t->command, t->request->text);
	const char *unit = allowed ? t->command.unit : NULL;
	bool known = unit && vt_unitconf_load(&t->conf, t->self->unit_dir, unit, NULL) == 0;
	bool of_pair;
	if (known)
		of_pair = is_of_pair(t->self, sender, &t->conf);
	else
		of_pair = is_of_any_pair(t, sender, t->command.makes_unit);
	if (!of_pair)
		return errand_answer(t, EX_FAILED, NOT_OF_PAIR);
	if (!allowed)
		return errand_answer(t, EX_FAILED, ERRAND_NOT_KNOWN);
	return e->run(t);
}

static enum exit_code run_row(struct errand_task *t, const struct errand_row *e, uint32_t sender)
{
	if (e->subject == SITE)
		return run_for_site(t, e, sender);
	if (e->subject == WORDS)
		return run_for_words(t, e, sender);
	enum exit_code code = EX_DONE;
	if (e->subject != HOST)
		code = read_unit(t, e->subject == NEW_UNIT);
	if (code != EX_DONE)
		return code;
	if ((e->subject != HOST && !is_of_pair(t->self, sender, &t->conf)) ||
	    (e->subject != UNIT && !is_of_any_pair(t, sender, true)))
		return errand_answer(t, EX_FAILED, NOT_OF_PAIR);
	return e->run(t);
}

enum exit_code errands_run(struct errands_host *self, uint32_t sender,
			   const struct errand_msg *request, FILE *out)
{
	struct errand_task t = {.request = request, .self = self, .out = out};
	for (const struct errand_row *e = errands; e < errands + sizeof errands / sizeof *e; e++) {
		if (strcmp(e->what, request->what) != 0)
			continue;
		enum exit_code code = run_row(&t, e, sender);
		if (e->logged)
			vt_log(VT_INFO, request->unit[0] ? request->unit : NULL,
			       "errand '%s' for node %u: exit code %d", e->what, sender, code);
		return code;
	}
	return errand_answer(&t, EX_FAILED, ERRAND_NOT_KNOWN);
}
