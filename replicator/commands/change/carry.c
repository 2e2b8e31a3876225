// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/change/carry.h"

#include "base/files/read_file.h"
#include "base/unit_paths.h"
#include "cluster/errand/lack.h"
#include "vm/disks/disks.h"

struct change {
	struct job *job;
	const char *before, *after;
	char file[VT_CONF_FILE_MAX]; /* the unit's */
	uint64_t more_kib;	     /* of ordinary memory */
};

/* ---- its disks ------------------------------------------------------------------------------- */

static bool has_layer(const struct disks *d, const struct def_vm *def, const char *name)
{
	struct vt_walk walk = disks_walk(d, def);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (strcmp(l->name, name) == 0)
			return true;
	return false;
}

static enum exit_code check_disks(struct disks *d, const struct def_vm *before,
				  const struct def_vm *after)
{
	const struct job *job = &d->job;
	struct vt_fail fail = {};
	struct vt_walk walk = disks_walk(d, after);
	if (vm_disks_check_apart(before, walk.where, NULL) == 0 &&
	    vm_disks_check_apart(after, walk.where, &fail) < 0)
		return job_fail(job, "it could not start then: %s", fail.text);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (has_layer(d, before, l->name))
			continue;
		if (l->disk->drive && l->place == VT_LOCAL)
			return job_fail(job, "only one host would have the CD %s; run `%s`",
					l->name,
					VT_SHELL("vmtwin", "set", job->unit,
						 VT_WORD("cd=%s", l->name)));
		if (l->error != 0)
			return job_fail(job, "disk %s: %s: %s. `vmtwin add-disk` makes a new one",
					l->target, l->name, strerror(l->error));
		if (!vt_layer_is_top(l) && disks_is_set_aside(d, l->path))
			return job_fail(job,
					"disk %s needs %s, which is set aside; first move that "
					"into %s on %s",
					l->target, l->name, job->conf.directory, job->self);
		if (l->disk->lasting && l->place == VT_LOCAL)
			return job_fail(job,
					"disk %s would not be mirrored; first copy %s into %s on "
					"%s",
					l->target, l->name, job->conf.directory, job->self);
	}
	for (const struct def_disk *disk = after->disks; disk; disk = disk->next)
		if (!disk->drive)
			return EX_DONE;
	return job_fail(job, "it would have no disk");
}

/* ---- each host ------------------------------------------------------------------------------- */

/* Returns the lines of the host's answer, or NULL after printing an error. */
static GStrv ask_lacks(struct change *c, const char *host, const char *xml)
{
	if (job_try_errand(c->job, ERRAND(host, "lacks", c->job->unit, c->file, xml)) < 0)
		return NULL;
	vt_replace_control_chars(c->job->output);
	return g_strsplit(g_strchomp(c->job->output), "\n", -1);
}

/* Returns true if the line forbids the change. */
static bool report(const char *host, struct lack lack)
{
	if (lack.kind == LACK_WARNING) {
		printf("  on %s: warning: %s\n", host, lack.text);
		return false;
	}
	if (lack.kind == LACK_REASON)
		fprintf(stderr, "  on %s: %s\n", host, lack.text);
	else
		fprintf(stderr, "  on %s: first run `%s` there\n", host,
			VT_SHELL("virsh", lack_tags[lack.kind], lack.text));
	return true;
}

static enum exit_code check_needs(struct change *c, const char *host)
{
	bool lacks = false;
	g_auto(GStrv) lines = ask_lacks(c, host, c->after);
	g_auto(GStrv) known = NULL;
	if (!lines)
		return EX_FAILED;
	for (char **line = lines; *line; line++) {
		struct lack lack = lack_decode(*line);
		if (lack.kind == LACK_TWIN)
			continue;
		if (!known)
			known = ask_lacks(c, host, c->before);
		if (!known)
			return EX_FAILED;
		if (!g_strv_contains((const char *const *)known, *line))
			lacks |= report(host, lack);
	}
	if (lacks)
		return job_fail(c->job, "%s could not run it then, for the reasons above", host);
	return EX_DONE;
}

/* Release 0.5.0 does not know the errand, and is only asked whether the VM alone fits. */
static enum exit_code check_memory(struct change *c, const char *host)
{
	char more[VT_SIZE_TEXT], spare[VT_SIZE_TEXT];
	struct job *job = c->job;
	if (c->more_kib == 0 || errand_ask_into(ERRAND(host, "spare-memory", job->unit),
						job->output, JOB_OUTPUT_MAX) != 0)
		return EX_DONE;
	uint64_t spare_kib = g_ascii_strtoull(job->output, NULL, 10);
	if (c->more_kib <= spare_kib)
		return EX_DONE;
	return job_fail(job,
			"it would get %s more memory, but %s has only %s to spare when it runs all "
			"VMs. Free some there, or give another VM less",
			vt_size_text(c->more_kib << 10, more), host,
			vt_size_text(spare_kib << 10, spare));
}

static enum exit_code check_host(struct change *c, const char *host)
{
	if (!job_is_online(c->job, host)) {
		job_print(c->job,
			  "%s is away; `vmtwin status` shows whether it can run the VM when "
			  "it is back",
			  host);
		return EX_DONE;
	}
	if (check_memory(c, host) != EX_DONE)
		return EX_FAILED;
	return check_needs(c, host);
}

enum exit_code carry_check(struct disks *d, const char *before, const char *xml)
{
	struct vt_fail fail = {};
	struct job *job = &d->job;
	struct change c = {.job = job, .before = before, .after = xml};
	DEF_AUTO struct def_vm old = def_read(before);
	DEF_AUTO struct def_vm def = def_read(xml);
	if (!def.page_kib && def.memory_kib > old.memory_kib)
		c.more_kib = def.memory_kib - old.memory_kib;
	if (vt_read_file(VT_UNIT_FILE(VT_UNIT_DIR, job->unit), c.file, sizeof c.file, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	if (check_disks(d, &old, &def) != EX_DONE ||
	    check_host(&c, vt_unitconf_peer(&job->conf, job->self)) != EX_DONE)
		return EX_FAILED;
	return check_host(&c, job->self);
}
