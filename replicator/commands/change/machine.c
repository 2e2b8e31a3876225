// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/change/machine.h"

#include <libvirt/virterror.h>
#include <poll.h>

#include "commands/change/carry.h"
#include "commands/change/cd.h"
#include "commands/run/disks/definition.h"
#include "vm/definition/resize.h"
#include "vm/disks/disks.h"

#define MEMORY_MIN_MIB 16
#define MEMORY_MAX_MIB (64u << 20)
#define PROCESSORS_MAX 4096
#define BALLOON_MS 5000 /* without progress, after which the guest counts as not following */
#define BALLOON_POLL_MS 100
#define BALLOON_NEAR_KIB 1024

struct machine {
	struct disks d;
	/* What is 0 or NULL stays as it is. */
	uint64_t memory_mib, processors;
	char *cd; /* an absolute path, or "" */
};

/* ---- the words ------------------------------------------------------------------------------- */

static enum exit_code read_memory(struct machine *m, const char *value)
{
	if (vt_size_parse(value, 0, &m->memory_mib) && m->memory_mib >= MEMORY_MIN_MIB &&
	    m->memory_mib <= MEMORY_MAX_MIB)
		return EX_DONE;
	return vt_error(EX_BAD_USAGE,
			"memory: '%s' is no size from 16M to 64T; give a number with M, G or T, as "
			"in memory=4G",
			value);
}

static enum exit_code read_processors(struct machine *m, const char *value)
{
	if (g_ascii_string_to_unsigned(value, 10, 1, PROCESSORS_MAX, &m->processors, NULL))
		return EX_DONE;
	return vt_error(EX_BAD_USAGE, "processors: '%s' is no number from 1 to %d", value,
			PROCESSORS_MAX);
}

static enum exit_code read_cd(struct machine *m, const char *value)
{
	g_free(m->cd);
	if (value[0])
		m->cd = g_canonicalize_filename(value, NULL);
	else
		m->cd = g_strdup("");
	return EX_DONE;
}

static const struct key {
	const char *name;
	enum exit_code (*read)(struct machine *m, const char *value);
} keys[] = {
    {"memory", read_memory},
    {"processors", read_processors},
    {"vcpus", read_processors}, /* as virsh and virt-install call them */
    {"cd", read_cd},
};

static const struct key *key_of(const char *line)
{
	size_t len = strcspn(line, " =");
	for (const struct key *key = keys; key < keys + G_N_ELEMENTS(keys); key++)
		if (strlen(key->name) == len && g_ascii_strncasecmp(key->name, line, len) == 0)
			return key;
	return NULL;
}

bool machine_is_meant(const char *settings)
{
	g_auto(GStrv) lines = g_strsplit(settings, "\n", -1);
	for (char **line = lines; *line; line++)
		if (key_of(*line))
			return true;
	return false;
}

static enum exit_code read_line(struct machine *m, char *line)
{
	const struct key *key = key_of(line);
	char *sign = strchr(line, '=');
	if (!sign)
		return vt_error(EX_BAD_USAGE, "'%s' is not KEY=VALUE", line);
	if (!key)
		return vt_error(EX_BAD_USAGE,
				"memory, processors and cd change the VM itself; give '%s' in a "
				"command of its own",
				line);
	return key->read(m, g_strstrip(sign + 1));
}

/* ---- the running guest ----------------------------------------------------------------------- */

static void wait_for_restart(const struct job *job, const char *what, const char *why)
{
	job_print(job, "gets %s after `%s`, because %s", what,
		  VT_SHELL("vmtwin", "restart", job->unit), why);
}

/* Returns true when the guest has that size. A guest without a driver never changes it. */
static bool await_balloon(virDomainPtr dom, uint64_t kib)
{
	virDomainInfo info;
	uint64_t last_kib = 0, end_ns = 0;
	while (virDomainGetInfo(dom, &info) == 0) {
		if (MAX(info.memory, kib) - MIN(info.memory, kib) < BALLOON_NEAR_KIB)
			return true;
		if (info.memory != last_kib)
			end_ns = vt_boottime_in_ms(BALLOON_MS);
		if (vt_boottime_ns() > end_ns)
			break;
		last_kib = info.memory;
		poll(NULL, 0, BALLOON_POLL_MS);
	}
	return false;
}

static void give_memory(const struct machine *m)
{
	char size[VT_SIZE_TEXT], most[VT_SIZE_TEXT];
	const struct disks *d = &m->d;
	uint64_t kib = m->memory_mib << 10;
	const char *what = VT_WORD("%s of memory", vt_size_text(kib << 10, size));
	vt_size_text(d->live.memory_kib << 10, most);
	if (d->live.valid && kib > d->live.memory_kib) {
		wait_for_restart(&d->job, what, VT_WORD("it was started with at most %s", most));
		return;
	}
	if (d->live.valid)
		virDomainSetMemoryFlags(d->dom, kib, VIR_DOMAIN_AFFECT_LIVE);
	if (!d->live.valid || await_balloon(d->dom, kib))
		job_print(&d->job, "has %s", what);
	else
		wait_for_restart(&d->job, what, "no balloon driver in its guest has followed");
}

static void give_processors(const struct machine *m)
{
	const struct disks *d = &m->d;
	int count = (int)m->processors;
	const char *what = VT_WORD("%d processor%s", count, count == 1 ? "" : "s");
	int most = count;
	if (d->live.valid)
		most = virDomainGetVcpusFlags(d->dom,
					      VIR_DOMAIN_AFFECT_LIVE | VIR_DOMAIN_VCPU_MAXIMUM);
	if (count > most)
		wait_for_restart(&d->job, what, VT_WORD("it was started with at most %d", most));
	else if (d->live.valid &&
		 virDomainSetVcpusFlags(d->dom, (unsigned)count, VIR_DOMAIN_AFFECT_LIVE) < 0)
		wait_for_restart(&d->job, what,
				 VT_WORD("libvirt cannot change that now: %s",
					 virGetLastErrorMessage()));
	else
		job_print(&d->job, "has %s", what);
}

/* ---- the job --------------------------------------------------------------------------------- */

/* Returns the definition with the new sizes, or NULL after printing why it cannot have them. */
static char *resize(struct machine *m)
{
	struct disks *d = &m->d;
	g_autofree char *before = vm_disks_format_xml(d->defined.doc);
	DEF_AUTO struct def_vm def = def_read(before);
	if ((m->memory_mib && !vm_resize_memory(&def, m->memory_mib << 10)) ||
	    (m->processors && !vm_resize_processors(&def, (unsigned)m->processors))) {
		job_fail(&d->job, "its size is that of its NUMA cells or memory modules; change "
				  "those with `vmtwin edit`");
		return NULL;
	}
	g_autofree char *xml = vm_disks_format_xml(def.doc);
	if (carry_check(d, before, xml) != EX_DONE)
		return NULL;
	return g_steal_pointer(&xml);
}

static enum exit_code set(struct disks *d)
{
	struct machine *m = (struct machine *)d;
	struct fetch cd = {.path = m->cd};
	g_autofree char *xml = NULL;
	if (definition_open(d) != EX_DONE || (m->cd && cd_check(d, &cd) != EX_DONE))
		return EX_FAILED;
	if (m->memory_mib || m->processors) {
		xml = resize(m);
		if (!xml)
			return EX_FAILED;
	}
	if (d->job.dry_run) {
		puts("nothing was changed (--dry-run)");
		return EX_DONE;
	}
	if (xml && (disks_define_as(d, xml) != EX_DONE || definition_save(d) != EX_DONE))
		return EX_FAILED;
	if (m->memory_mib)
		give_memory(m);
	if (m->processors)
		give_processors(m);
	if (m->cd)
		return cd_change(d, &cd);
	return EX_DONE;
}

/* The other host has another working directory, so it gets the words as they were understood. */
static enum exit_code run(struct machine *m, const struct vt_call *typed)
{
	const char *words[5] = {typed->unit};
	const char *memory = VT_WORD("memory=%lluM", (unsigned long long)m->memory_mib);
	const char *processors = VT_WORD("processors=%u", (unsigned)m->processors);
	g_autofree char *cd = g_strconcat("cd=", m->cd, NULL);
	struct vt_call call = *typed;
	call.argument = words;
	call.arguments = 1;
	if (m->memory_mib)
		words[call.arguments++] = memory;
	if (m->processors)
		words[call.arguments++] = processors;
	if (m->cd)
		words[call.arguments++] = cd;
	return disks_run(&call, VT_JOB_SET_MACHINE, &m->d);
}

enum exit_code machine_set(const struct vt_call *call, const char *settings)
{
	struct machine m = {.d = {.change = set, .dry_run = vt_given(call, "dry-run")}};
	enum exit_code code = EX_DONE;
	if (vt_given(call, "restart"))
		return vt_error(EX_BAD_USAGE,
				"--restart is not for memory, processors and cd; the command says "
				"if `vmtwin restart` is needed");
	g_auto(GStrv) lines = g_strsplit(settings, "\n", -1);
	for (char **line = lines; *line && **line && code == EX_DONE; line++)
		code = read_line(&m, *line);
	if (code == EX_DONE)
		code = run(&m, call);
	g_free(m.cd);
	return code;
}
