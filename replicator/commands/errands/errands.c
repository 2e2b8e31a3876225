// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Implements the errands, and checks who may request each. An errand does only what root could type
 * on this host.
 */
#include "commands/errands/errands.h"

#include <errno.h>
#include <glib.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/os/dir.h"
#include "base/unit_paths.h"
#include "base/os/space.h"
#include "base/os/spawn.h"
#include "base/report/outcome.h"
#include "base/report/ready.h"
#include "base/report/unit_log_read.h"
#include "base/text/base64.h"
#include "base/conf/unitfile.h"
#include "base/os/read_file.h"
#include "base/paths.h"
#include "base/report/update.h"
#include "cluster/errand/ask.h"
#include "protocol/core/survivor.h"
#include "protocol/ipc/ask_worker.h"
#include "vm/trial/record.h"
#include "commands/command.h"
#include "vm/unit/dirs.h"
#include "base/job/report.h"
#include "commands/errands/jobs.h"
#include "commands/errands/site.h"
#include "vm/unit/former.h"
#include "vm/unit/history.h"
#include "vm/unit/tree.h"

#define NOT_OF_PAIR "only the unit's two hosts may ask for this"
#define VIRSH "/usr/bin/virsh", "--connect", VT_LIBVIRT_URI, "--quiet"
#define WORKER_MS 5000
#define LOG_LINES_MAX 10000
#define LOG_BYTES_MAX (ERRAND_TEXT_MAX - 128)

struct task {
	const struct errand_msg *request;
	struct errands_host *self;
	FILE *out;
	struct relay_request command;
	struct vt_unitconf conf;
	char file[VT_CONF_FILE_MAX]; /* the unit's on this host; "": there is none */
};

/* A text in a memory file, which other programs can open at `path` while `fd` is open. */
struct input {
	int fd;
	char path[64];
};

static bool input_open(struct input *in, const char *text)
{
	in->fd = memfd_create("input", MFD_CLOEXEC);
	snprintf(in->path, sizeof in->path, "/proc/%d/fd/%d", (int)getpid(), in->fd);
	return in->fd >= 0 && dprintf(in->fd, "%s", text) >= 0;
}

static void input_close(const struct input *in)
{
	if (in->fd >= 0)
		close(in->fd);
}

static enum exit_code answer(const struct task *t, enum exit_code code, const char *line)
{
	fprintf(t->out, "%s\n", line);
	return code;
}

static enum exit_code run(const struct task *t, const char *const argv[])
{
	int rc = vt_run_to(argv, ERRAND_LIMIT_MS, fileno(t->out), fileno(t->out));
	if (rc < 0)
		fprintf(t->out, "%s: %s\n", argv[0], strerror(-rc));
	return rc < 0 ? EX_FAILED : (enum exit_code)rc;
}

static enum exit_code show_file(struct task *t)
{
	vt_unitconf_make_plain(t->file, t->file);
	fputs(t->file, t->out);
	return EX_DONE;
}

/*
 * Returns true if an interrupted `vmtwin protect` has left this very unit here, without any data.
 */
static bool is_created(const struct task *t)
{
	char data[DIR_PATH_MAX];
	return strcmp(t->file, t->request->file) == 0 &&
	       dir_join(data, t->conf.store, "data") == 0 && dir_kind(data) == DIR_EMPTY;
}

/* Creates an empty copy of the unit, which the other host will fill. */
static enum exit_code run_create(const struct task *t, const char *option)
{
	struct input file = {.fd = -1};
	const char *other = vt_unitconf_peer(&t->conf, t->self->name);
	const char *const argv[] = {VMTWIN,    "create", t->conf.name,	"--from",
				    file.path, "--host", t->self->name, "--good-host",
				    other,     option,	 NULL};
	if (is_created(t))
		return EX_DONE;
	enum exit_code code;
	if (input_open(&file, t->request->file))
		code = run(t, argv);
	else
		code = answer(t, EX_FAILED, "out of memory");
	input_close(&file);
	return code;
}

static enum exit_code create(struct task *t)
{
	return run_create(t, NULL);
}

static enum exit_code try_create(struct task *t)
{
	return run_create(t, "--dry-run");
}

/* Prints what this host lacks to run the definition in the request's text. */
static enum exit_code lacks(struct task *t)
{
	struct input file = {.fd = -1}, xml = {.fd = -1};
	const char *const judge = VT_READY_PATH;
	const char *const argv[] = {judge,     "--lacks", t->self->name, t->conf.name,
				    file.path, xml.path,  NULL};
	enum exit_code code;
	if (input_open(&file, t->request->file) && input_open(&xml, t->request->text))
		code = run(t, argv);
	else
		code = answer(t, EX_FAILED, "out of memory");
	input_close(&file);
	input_close(&xml);
	return code;
}

/*
 * Prints what keeps the VM from moving here live. The VM's host asks every minute, so a libvirt
 * that hangs must not keep other errands waiting.
 */
static enum exit_code judge_arrival(struct task *t)
{
	struct input needs = {.fd = -1};
	const char *const judge = VT_READY_PATH;
	const char *const argv[] = {judge, "--arrival", t->self->name, needs.path, NULL};
	bool judged = input_open(&needs, t->request->text) &&
		      vt_run_to(argv, ERRAND_ARRIVAL_MS, fileno(t->out), VT_INHERIT) == 0;
	input_close(&needs);
	return judged ? EX_DONE : EX_FAILED;
}

static enum exit_code answer_unknown(const struct task *t, const char *why)
{
	return answer(t, (enum exit_code)VT_READY_EXIT_UNKNOWN, why);
}

static enum exit_code ask_judge(struct task *t, int limit_ms, const char *option, const char *file)
{
	const char *const judge = VT_READY_PATH;
	int status = vt_run_to(ARGV(judge, option, t->self->name, t->request->unit, file), limit_ms,
			       fileno(t->out), VT_INHERIT);
	if (status < 0)
		return answer_unknown(t, "libvirt or a disk does not answer in time");
	return (enum exit_code)status;
}

/* crm-config/site/ready/stop.h describes these two. */
static enum exit_code may_stop(struct task *t)
{
	return ask_judge(t, t->request->unit[0] ? ERRAND_STOP_MS : ERRAND_STOP_ALL_MS, "--may-stop",
			 NULL);
}

static enum exit_code may_start(struct task *t)
{
	struct input xml = {.fd = -1};
	enum exit_code code;
	if (input_open(&xml, t->request->text))
		code = ask_judge(t, ERRAND_LIMIT_MS, "--may-start", xml.path);
	else
		code = answer_unknown(t, "out of memory");
	input_close(&xml);
	return code;
}

static enum exit_code make_trial(struct task *t)
{
	const char *const judge = VT_READY_PATH;
	struct trial_record record;
	trial_load(&record, t->conf.name);
	if (strcmp(t->request->text, TRIAL_IF_CHANGED) == 0 &&
	    trial_is_proven(&record, trial_host_basis()))
		return EX_DONE;
	return run(t, ARGV(judge, "--try", t->conf.name));
}

/* The request's text is "CODE MESSAGE" of libvirt. */
static enum exit_code note_failed_move(struct task *t)
{
	char *message;
	long code = strtol(t->request->text, &message, 10);
	trial_note_failure(t->conf.name, TRIAL_MOVE_FAILED, (int)code, message + (*message == ' '));
	return EX_DONE;
}

/* The request's text has lines of key=value. A worker reads its mode only if it is asked to. */
static enum exit_code set(struct task *t)
{
	struct vt_fail fail = {0};
	struct vt_kv reply;
	if (vt_unitfile_check_changes(t->request->text, &fail) < 0 ||
	    vt_unitfile_set(t->self->unit_dir, t->conf.name, t->request->text, &fail) < 0)
		return answer(t, EX_FAILED, fail.text);
	int rc = worker_ask(t->conf.name, "mode", WORKER_MS, &reply, &fail);
	if (rc == 0 || rc == -ECONNREFUSED)
		return EX_DONE;
	return answer(t, EX_FAILED, fail.text);
}

static enum exit_code try_release(struct task *t)
{
	return run(t, ARGV(VMTWIN, "release", t->conf.name, "--dry-run"));
}

static enum exit_code release(struct task *t)
{
	return run(t, ARGV(VMTWIN, "release", t->conf.name));
}

/* The `vmtwin unprotect` of release 0.5.0 would keep an old copy without this answer. */
static enum exit_code show_copy(struct task *t)
{
	const struct unit_history history = unit_history_read(t->conf.directory, t->conf.store);
	return answer(t, EX_DONE, core_is_newest(&history.durable) ? "ahead" : "newest");
}

/* The request's text has the unit's directory and its store, each on a line. */
static enum exit_code show_history(struct task *t)
{
	g_auto(GStrv) paths = g_strsplit(t->request->text, "\n", -1);
	if (g_strv_length(paths) != 2)
		return answer(t, EX_FAILED, "the request is not understood");
	const struct unit_history history = unit_history_read(paths[0], paths[1]);
	g_autofree char *text = unit_history_encode(&history);
	return answer(t, EX_DONE, text);
}

static enum exit_code check_users(struct task *t)
{
	struct vt_fail fail = {0};
	if (tree_check_unused_by_others(t->conf.directory, t->conf.domain, &fail) < 0)
		return answer(t, EX_FAILED, fail.text);
	return EX_DONE;
}

/* Removes the unit, but keeps its files. This is refused while the unit runs here. */
static enum exit_code destroy(struct task *t)
{
	return run(t, ARGV(VMTWIN, "destroy", t->conf.name, "--keep-data", "--force"));
}

static enum exit_code leave_old_copy(struct task *t)
{
	enum exit_code code = destroy(t);
	if (code == EX_DONE)
		former_record(&t->conf, true);
	return code;
}

/* The request's text is the name of one of libvirt's networks. */
static enum exit_code start_network(struct task *t)
{
	const char *name = t->request->text;
	return run(t, ARGV(VIRSH, "net-start", "--network", name));
}

static enum exit_code keep_network(struct task *t)
{
	const char *name = t->request->text;
	return run(t, ARGV(VIRSH, "net-autostart", "--network", name));
}

/* The request's text is "LINES INODE OFFSET". Prints "INODE OFFSET CUT", then the lines. */
static enum exit_code show_log(struct task *t)
{
	struct vt_unit_log_position mark;
	unsigned long lines;
	char *text = NULL;
	size_t len = 0;
	if (sscanf(t->request->text, "%lu %llu %llu", &lines, &mark.inode, &mark.offset) != 3)
		return answer(t, EX_FAILED, "the request is not understood");
	FILE *all = open_memstream(&text, &len);
	int rc = -ENOMEM;
	if (all)
		rc = vt_unit_log_print(t->request->unit[0] ? t->request->unit : VT_JOBS_LOG,
				       lines < LOG_LINES_MAX ? lines : LOG_LINES_MAX, &mark, all);
	if (all && fclose(all) != 0)
		rc = -ENOMEM;
	if (rc == 0 || rc == -ENOENT) {
		/* LOG_LINES_MAX lines are longer than a reply, so this detects both limits. */
		bool cut = len > LOG_BYTES_MAX;
		const char *from =
		    cut ? memchr(text + len - LOG_BYTES_MAX, '\n', LOG_BYTES_MAX) : NULL;
		fprintf(t->out, "%llu %llu %d\n%s", mark.inode, mark.offset, cut,
			from ? from + 1 : text);
	}
	free(text);
	if (rc == 0 || rc == -ENOENT)
		return EX_DONE;
	return answer(t, EX_FAILED, strerror(-rc));
}

/* Prints the free and the spare bytes for the unit's store. If there is no such unit here, the
 * request's text says where its store would be. */
static enum exit_code show_room(struct task *t)
{
	struct vt_space space;
	bool known = vt_unitconf_load(&t->conf, t->self->unit_dir, t->request->unit, NULL) == 0;
	if (!vt_space_at(known ? t->conf.store : t->request->text, &space))
		return answer(t, EX_FAILED, "the free space is not known");
	fprintf(t->out, "%" PRIu64 " %" PRIu64 "\n", space.free_bytes, space.spare_bytes);
	return EX_DONE;
}

/*
 * Prints a piece of the drill's picture in base64, or nothing after the last piece. The request's
 * text is the number of the piece.
 */
static enum exit_code show_picture(struct task *t)
{
	static char piece[VT_PICTURE_PIECE];
	int fd = vt_outcome_open_picture(t->conf.name);
	if (fd < 0)
		return answer(t, EX_FAILED, "the picture of the last drill is not there");
	off_t at = (off_t)(uint16_t)strtoul(t->request->text, NULL, 10) * VT_PICTURE_PIECE;
	ssize_t n = pread(fd, piece, sizeof piece, at);
	close(fd);
	FILE *in = NULL;
	if (n > 0)
		in = fmemopen(piece, (size_t)n, "r");
	bool printed = n == 0 || (in && vt_base64_encode(in, t->out));
	if (in)
		fclose(in);
	if (!printed)
		return answer(t, EX_FAILED, "the picture cannot be read");
	return EX_DONE;
}

static enum exit_code show_installing(struct task *t)
{
	(void)t;
	return vt_is_installing() ? (enum exit_code)VT_INSTALLING_EXIT : EX_DONE;
}

/* Only shows that this host answers. Release 0.5.0 asks before it configures moves or pauses. */
static enum exit_code affirm(struct task *t)
{
	(void)t;
	return EX_DONE;
}

static enum exit_code for_setup(struct task *t)
{
	const char *const program = VT_SETUP_PATH;
	return run(t, ARGV(program, "--errand", t->request->what));
}

static enum exit_code begin(struct task *t)
{
	return relay_begin(&t->self->relays, &t->command, t->out);
}

static enum exit_code follow(struct task *t)
{
	return relay_follow(&t->self->relays, t->request->text, t->out);
}

static enum exit_code interrupt(struct task *t)
{
	return relay_interrupt(&t->self->relays, t->request->text);
}

/* A job's record outlasts its unit. */
static enum exit_code for_job(struct task *t, enum exit_code (*errand)(const struct job_errand *e))
{
	const char *unit = t->request->unit;
	bool has_file = unit[0] && vt_unitconf_load(&t->conf, t->self->unit_dir, unit, NULL) == 0;
	return errand(
	    &(struct job_errand){unit, has_file ? &t->conf : NULL, t->request->text, t->out});
}

static enum exit_code show_record(struct task *t)
{
	return for_job(t, errand_show_record);
}

static enum exit_code keep_record(struct task *t)
{
	return for_job(t, errand_keep_record);
}

static enum exit_code drop_record(struct task *t)
{
	return for_job(t, errand_drop_record);
}

static enum exit_code stay_off(struct task *t)
{
	return for_job(t, errand_stay_off);
}

static enum exit_code show_last_job(struct task *t)
{
	return for_job(t, errand_show_last_job);
}

static enum exit_code exchange_settings(struct task *t)
{
	return errand_exchange_settings(t->request->text, t->out);
}

static enum exit_code define_secrets(struct task *t)
{
	return errand_define_secrets(t->request->text, t->out);
}

static enum exit_code show_secrets(struct task *t)
{
	return errand_show_secrets(&t->conf, t->out);
}

static enum exit_code exchange_rolls(struct task *t)
{
	return errand_exchange_rolls(t->request->text, t->out);
}

static enum exit_code renew_genid(struct task *t)
{
	return errand_renew_genid(&t->conf, t->out);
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
	enum exit_code (*run)(struct task *t);
	enum subject subject;
	bool logged; /* it changes something */
} errands[] = {
    {"file", show_file, UNIT, false},
    {"log", show_log, HOST, false},
    {"picture", show_picture, UNIT, false},
    {"lacks", lacks, NEW_UNIT, false},
    {"arrival", judge_arrival, UNIT, false},
    {"may-stop", may_stop, HOST, false},
    {"may-start", may_start, UNIT, false},
    {"trial", make_trial, UNIT, false},
    {"move-failed", note_failed_move, UNIT, false},
    {"net-start", start_network, NEW_UNIT, true},
    {"net-autostart", keep_network, NEW_UNIT, true},
    {"try-create", try_create, NEW_UNIT, false},
    {"create", create, NEW_UNIT, true},
    {"set", set, UNIT, true},
    {"renew-genid", renew_genid, UNIT, true},
    {"copy", show_copy, UNIT, false},
    {"history", show_history, HOST, false},
    {"users", check_users, UNIT, false},
    {"record", show_record, HOST, false},
    {"keep-record", keep_record, HOST, true},
    {"drop-record", drop_record, HOST, true},
    {"stay-off", stay_off, HOST, false},
    {"last-job", show_last_job, HOST, false},
    {"try-release", try_release, UNIT, false},
    {"release", release, UNIT, true},
    {"destroy", destroy, UNIT, true},
    {"leave-copy", leave_old_copy, UNIT, true},
    {"settings", exchange_settings, HOST, false},
    {"secrets", define_secrets, HOST, true},
    {"show-secrets", show_secrets, UNIT, false},
    {"roll", exchange_rolls, HOST, false},
    {"room", show_room, HOST, false},
    {"installing", show_installing, HOST, false},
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
    {"setup-ups", for_setup, SITE, true},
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
static bool is_of_any_pair(struct task *t, uint32_t sender, bool first)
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

static enum exit_code read_unit(struct task *t, bool new_unit)
{
	struct vt_fail fail = {0};
	const char *unit = t->request->unit;
	const char *path = VT_UNIT_FILE(t->self->unit_dir, unit);
	int rc = vt_read_file(path, t->file, sizeof t->file, &fail);
	if (!unit[0] || (rc == -ENOENT && !new_unit))
		return answer(t, EX_NO_ANSWER, "there is no such unit");
	if (rc == -ENOENT)
		t->file[0] = '\0';
	if (rc == 0 || rc == -ENOENT)
		rc = vt_unitconf_parse(&t->conf, unit, new_unit ? t->request->file : t->file, path,
				       &fail);
	if (rc < 0)
		return answer(t, EX_FAILED, fail.text);
	return EX_DONE;
}

static enum exit_code run_for_site(struct task *t, const struct errand_row *e, uint32_t sender)
{
	struct vt_fail fail = {.text = "vmtwin setup has not run there"};
	if (vt_unitconf_load_site(&t->conf, t->self->site_conf, &fail) < 0)
		return answer(t, EX_FAILED, fail.text);
	if (!is_of_pair(t->self, sender, &t->conf))
		return answer(t, EX_FAILED, "only the site's two hosts may ask for this");
	return e->run(t);
}

/* If the unit has no valid file here, the command itself reports that, or creates one. */
static enum exit_code run_for_words(struct task *t, const struct errand_row *e, uint32_t sender)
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
		return answer(t, EX_FAILED, NOT_OF_PAIR);
	if (!allowed)
		return answer(t, EX_FAILED, ERRAND_NOT_KNOWN);
	return e->run(t);
}

static enum exit_code run_row(struct task *t, const struct errand_row *e, uint32_t sender)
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
		return answer(t, EX_FAILED, NOT_OF_PAIR);
	return e->run(t);
}

enum exit_code errands_run(struct errands_host *self, uint32_t sender,
			   const struct errand_msg *request, FILE *out)
{
	struct task t = {.request = request, .self = self, .out = out};
	for (const struct errand_row *e = errands; e < errands + sizeof errands / sizeof *e; e++) {
		if (strcmp(e->what, request->what) != 0)
			continue;
		enum exit_code code = run_row(&t, e, sender);
		if (e->logged)
			vt_log(VT_INFO, request->unit[0] ? request->unit : NULL,
			       "errand '%s' for node %u: exit code %d", e->what, sender, code);
		return code;
	}
	return answer(&t, EX_FAILED, ERRAND_NOT_KNOWN);
}
