// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/trial/record.h"

#include <glib.h>
#include <glob.h>
#include <libvirt/virterror.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>

#include "base/os/clock.h"
#include "base/files/stamp.h"
#include "base/marks/run_file.h"
#include "base/text/advice.h"
#include "base/text/text.h"

/* docs/reference/READINESS.md states these. */
#define SOON_MS 10000L
#define HOUR_MS 3600000L
#define DAY_MS (24 * HOUR_MS)

#define HEAD_BYTES 160 /* of a reason that is too long */

static bool has_changed(const struct trial_record *r, struct trial_basis basis)
{
	return (r->basis.host && basis.host != r->basis.host) ||
	       (r->basis.definition && basis.definition != r->basis.definition);
}

bool trial_is_proven(const struct trial_record *r, long host_basis)
{
	return !r->failure && !r->since_ms && r->basis.host == host_basis;
}

bool trial_is_due(const struct trial_record *r, struct trial_basis basis, long now_ms)
{
	return now_ms >= r->due_ms || has_changed(r, basis);
}

/*
 * A failure may be fixed by something that the basis does not show. So the trial is repeated, at
 * growing intervals.
 */
void trial_conclude(struct trial_record *r, const struct trial_result *result,
		    struct trial_basis basis, long now_ms)
{
	enum trial_outcome outcome = result->outcome;
	bool changed = has_changed(r, basis);
	if (outcome == TRIAL_PASSED)
		r->since_ms = 0;
	else if (changed || !r->since_ms)
		r->since_ms = now_ms;
	r->due_ms =
	    now_ms + (r->since_ms ? MIN(MAX(now_ms - r->since_ms, SOON_MS), HOUR_MS) : HOUR_MS);
	r->basis = basis;
	if (outcome == TRIAL_UNSURE) /* the trial itself may have ended libvirt's daemon */
		r->basis.host = 0;
	/* The disk that was left out may be what the VM itself has failed for. */
	if (outcome == TRIAL_UNSURE || (outcome == TRIAL_PARTLY && r->failure > TRIAL_COPY_FAILED))
		return;
	r->failure = outcome == TRIAL_FAILED ? TRIAL_COPY_FAILED : TRIAL_NO_FAILURE;
	snprintf(r->reason, sizeof r->reason, "%s", r->failure ? result->reason : "");
}

/*
 * QEMU begins each line with the time and its name. They would crowd out the reason, and make each
 * repetition look like news. Returns the length of such a prefix, or 0.
 */
static int prefix_at(const char *text)
{
	int len = 0;
	if (*text >= '0' && *text <= '9')
		sscanf(text, "%*4[0-9]-%*2[0-9]-%*2[0-9]T%*15[0-9:.]Z %*64[^: \n]:%*1[ ]%n", &len);
	return len;
}

void trial_reason(char out[TRIAL_REASON], const char *message)
{
	g_autoptr(GString) plain = g_string_new("");
	for (const char *from = message; *(from += prefix_at(from)); from++)
		g_string_append_c(plain, *from);
	vt_abridge(out, TRIAL_REASON, HEAD_BYTES, plain->str);
}

long trial_now_ms(void)
{
	return (long)(vt_boottime_ns() / VT_NS_PER_MS);
}

static long as_basis(uint64_t stamp)
{
	return (long)(stamp >> 1 | 1);
}

/* A hook may keep a log beside itself, which each trial changes. */
static bool is_program(const char *path)
{
	struct stat st;
	return stat(path, &st) == 0 && S_ISREG(st.st_mode) && (st.st_mode & S_IXUSR);
}

long trial_host_basis(void)
{
	enum { HOOK_PATTERNS = 2 };
	static const char *const patterns[] = {"/etc/libvirt/hooks/*",
					       "/etc/libvirt/hooks/*.d/*",
					       "/run/libvirt/qemu/driver.pid",
					       "/etc/libvirt/qemu/networks",
					       "/etc/libvirt/nwfilter",
					       "/etc/apparmor.d/abstractions/libvirt-qemu",
					       "/etc/apparmor.d/local/abstractions/libvirt-qemu",
					       "/etc/apparmor.d/libvirt/TEMPLATE.qemu",
					       "/var/lib/selinux/*/active",
					       "/var/lib/dpkg/status",
					       "/var/lib/rpm/rpmdb.sqlite"};
	uint64_t stamp = 0;
	for (size_t i = 0; i < sizeof patterns / sizeof patterns[0]; i++) {
		glob_t found = {.gl_pathc = 0};
		size_t count = 0;
		if (glob(patterns[i], 0, NULL, &found) == 0)
			count = found.gl_pathc;
		for (size_t k = 0; k < count; k++)
			if (i >= HOOK_PATTERNS || is_program(found.gl_pathv[k]))
				stamp = vt_stamp_file(stamp, found.gl_pathv[k]);
		globfree(&found);
	}
	return as_basis(stamp);
}

long trial_file_basis(const char *path)
{
	return as_basis(vt_stamp_file(0, path));
}

void trial_load(struct trial_record *r, const char *unit)
{
	struct vt_kv kv;
	vt_run_file_load(&kv, unit, TRIAL_SUFFIX);
	long failure = vt_kv_long(&kv, "failure", 0);
	const char *reason = vt_kv_get(&kv, "reason");
	*r = (struct trial_record){.failure = failure < 0 || failure > TRIAL_MOVE_FAILED
						  ? TRIAL_NO_FAILURE
						  : failure,
				   .basis = {vt_kv_long(&kv, "host", 0),
					     vt_kv_long(&kv, "definition", 0)},
				   .since_ms = vt_kv_long(&kv, "since", 0),
				   .due_ms = vt_kv_long(&kv, "due", 0)};
	trial_reason(r->reason, reason ? reason : "");
}

void trial_save(const struct trial_record *r, const char *unit)
{
	struct vt_kv kv;
	vt_kv_init(&kv);
	vt_kv_add(&kv, "failure", "%d", (int)r->failure);
	vt_kv_add(&kv, "reason", "%s", r->reason);
	vt_kv_add(&kv, "host", "%ld", r->basis.host);
	vt_kv_add(&kv, "definition", "%ld", r->basis.definition);
	vt_kv_add(&kv, "since", "%ld", r->since_ms);
	vt_kv_add(&kv, "due", "%ld", r->due_ms);
	vt_run_file_save(&kv, unit, TRIAL_SUFFIX);
}

void trial_note_failure(const char *unit, enum trial_failure failure, int code, const char *message)
{
	/* Many hooks act only for certain VMs. They would let the copy pass at once. */
	long wait_ms = code == VIR_ERR_HOOK_SCRIPT_FAILED ? DAY_MS : 0;
	struct trial_record r = {.failure = failure,
				 .basis.host = trial_host_basis(),
				 .due_ms = trial_now_ms() + wait_ms};
	trial_reason(r.reason, message);
	trial_save(&r, unit);
}

void trial_note_success(const char *unit)
{
	struct trial_record r;
	long host_basis = trial_host_basis();
	trial_load(&r, unit);
	/* The next trial stays due. But `vmtwin unstandby` need not wait for it. */
	if (!trial_is_proven(&r, host_basis))
		trial_save(&(struct trial_record){.basis.host = host_basis}, unit);
}
