// SPDX-License-Identifier: GPL-2.0-or-later
/* The errands. Each is what root could type on this host. */
#include "daemon/errands/errands.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/spawn.h"
#include "base/unitfile.h"
#include "errand/ask.h"
#include "ipc/ask_worker.h"
#include "unit/command.h"
#include "unit/dirs.h"

#define VMTWIN "/usr/sbin/vmtwin"
#define WORKER_MS 5000

struct task {
	const struct errand_msg *request;
	const char *host;
	FILE *out;
	struct vt_unitconf conf;
	char file[VT_CONF_FILE_MAX]; /* the unit's on this host; "": there is none */
};

/* A text as a file, for as long as fd is open. */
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

static int refuse(const struct task *t, int code, const char *why)
{
	fprintf(t->out, "%s\n", why);
	return code;
}

static int run(const struct task *t, const char *const argv[])
{
	int rc = vt_run_to((char *const *)argv, ERRAND_LIMIT_MS, fileno(t->out), fileno(t->out));
	if (rc < 0)
		fprintf(t->out, "%s: %s\n", argv[0], strerror(-rc));
	return rc < 0 ? EX_FAILED : rc;
}

static int show_file(struct task *t)
{
	fputs(t->file, t->out);
	return EX_DONE;
}

/* What an interrupted `vmtwin protect` has left here: that unit, without any data. */
static bool is_created(const struct task *t)
{
	char data[DIR_PATH_MAX];
	return strcmp(t->file, t->request->file) == 0 &&
	       dir_join(data, t->conf.store, "data") == 0 && dir_kind(data) == DIR_EMPTY;
}

/* An empty copy, which the other host will fill. */
static int run_create(const struct task *t, const char *option)
{
	struct input file = {.fd = -1};
	const char *other = vt_unitconf_peer(&t->conf, t->host);
	const char *const argv[] = {VMTWIN,    "create", t->conf.name, "--from",
				    file.path, "--host", t->host,      "--good-host",
				    other,     option,	 NULL};
	if (is_created(t))
		return EX_DONE;
	int code = input_open(&file, t->request->file) ? run(t, argv)
						       : refuse(t, EX_FAILED, "out of memory");
	input_close(&file);
	return code;
}

static int create(struct task *t)
{
	return run_create(t, NULL);
}

static int try_create(struct task *t)
{
	return run_create(t, "--dry-run");
}

/* What this host lacks for the definition in the request's text. */
static int lacks(struct task *t)
{
	struct input file = {.fd = -1}, xml = {.fd = -1};
	const char *const judge = VT_READY_PATH;
	const char *const argv[] = {judge,     "--lacks", t->host, t->conf.name,
				    file.path, xml.path,  NULL};
	int code = input_open(&file, t->request->file) && input_open(&xml, t->request->text)
		       ? run(t, argv)
		       : refuse(t, EX_FAILED, "out of memory");
	input_close(&file);
	input_close(&xml);
	return code;
}

/* The request's text has lines of key=value. A worker reads its mode only if it is asked to. */
static int set(struct task *t)
{
	struct vt_fail fail = {0};
	struct vt_kv reply;
	if (vt_unitfile_check_changes(t->request->text, &fail) < 0 ||
	    vt_unitfile_set(VT_UNIT_DIR, t->conf.name, t->request->text, &fail) < 0)
		return refuse(t, EX_FAILED, fail.text);
	int rc = worker_ask(t->conf.name, "mode", WORKER_MS, &reply, &fail);
	return rc == 0 || rc == -ECONNREFUSED ? EX_DONE : refuse(t, EX_FAILED, fail.text);
}

static int try_release(struct task *t)
{
	return run(t, (const char *const[]){VMTWIN, "release", t->conf.name, "--dry-run", NULL});
}

static int release(struct task *t)
{
	return run(t, (const char *const[]){VMTWIN, "release", t->conf.name, NULL});
}

/* Refused while the unit runs here. The files stay. */
static int destroy(struct task *t)
{
	return run(t, (const char *const[]){VMTWIN, "destroy", t->conf.name, "--keep-data",
					    "--force", NULL});
}

static const struct errand_row {
	const char *what;
	int (*run)(struct task *t);
	bool new_unit; /* the request has the unit's file */
} errands[] = {
    {"file", show_file, false},	 {"lacks", lacks, true},      {"try-create", try_create, true},
    {"create", create, true},	 {"set", set, false},	      {"try-release", try_release, false},
    {"release", release, false}, {"destroy", destroy, false},
};

/* This host is one of the unit's two, and so is the sender. */
static bool is_of_pair(struct errands_host *self, uint32_t sender, const struct vt_unitconf *conf)
{
	if (vt_unitconf_slot(conf, self->name) < 0)
		return false;
	const char *other = vt_unitconf_peer(conf, self->name);
	const struct vt_node *peer = vt_nodes_call(&self->nodes, self->node, self->name, other);
	return sender == self->node || (peer && peer->id == sender);
}

/* An exit code, or -1: go on. */
static int read_unit(struct task *t, bool new_unit)
{
	char path[sizeof VT_UNIT_DIR + VT_UNIT_NAME_MAX + 8];
	struct vt_fail fail = {0};
	const char *unit = t->request->unit;
	snprintf(path, sizeof path, VT_UNIT_DIR "/%s.conf", unit);
	int rc = vt_conf_read(path, t->file, sizeof t->file, &fail);
	if (rc == -ENOENT && !new_unit)
		return refuse(t, EX_NO_ANSWER, "there is no such unit");
	if (rc == -ENOENT)
		t->file[0] = '\0';
	if (rc == 0 || rc == -ENOENT)
		rc = vt_unitconf_parse(&t->conf, unit, new_unit ? t->request->file : t->file, path,
				       &fail);
	return rc < 0 ? refuse(t, EX_FAILED, fail.text) : -1;
}

int errands_run(struct errands_host *self, uint32_t sender, const struct errand_msg *request,
		FILE *out)
{
	struct task t = {.request = request, .host = self->name, .out = out};
	for (const struct errand_row *e = errands; e < errands + sizeof errands / sizeof *e; e++) {
		if (strcmp(e->what, request->what) != 0)
			continue;
		int code = read_unit(&t, e->new_unit);
		if (code >= 0)
			return code;
		if (!is_of_pair(self, sender, &t.conf))
			return refuse(&t, EX_FAILED, "only the unit's two hosts may ask for this");
		return e->run(&t);
	}
	return refuse(&t, EX_FAILED, "its release cannot do this; upgrade vmtwin there");
}
