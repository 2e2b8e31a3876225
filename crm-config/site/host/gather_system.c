// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Inspects this host's clock, services, security modules and packet filters, and gathers versions
 * and the digests of its configuration.
 */
#include <errno.h>
#include <fcntl.h>
#include <shadow.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/timex.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "backup/repository/conf.h"
#include "base/conf/alertconf.h"
#include "base/files/dir.h"
#include "base/paths.h"
#include "base/report/state.h"
#include "base/conf/conffile.h"
#include "base/files/read_file.h"
#include "base/os/senders.h"
#include "base/process/spawn.h"
#include "crm-config/site/host/parts.h"
#include "cluster/pacemaker/tools.h"

#define PROGRAM_LIMIT_MS 1500
#define RULES_MAX (4u << 20) /* bytes of `nft list ruleset` that are read */

static bool read_text(const char *path, char *out, size_t cap)
{
	return vt_read_file(path, out, cap, NULL) == 0;
}

/* ---- kernel ---------------------------------------------------------------------------------- */

static void inspect_clock(struct host_system *s)
{
	struct timex t = {.modes = 0}; /* reads only */
	int state = adjtimex(&t);
	if (state >= 0)
		s->synchronised =
		    state == TIME_ERROR || (t.status & STA_UNSYNC) ? TRISTATE_NO : TRISTATE_YES;
}

/* The watchdog is not opened, because that would arm it. */
static void inspect_watchdog(const struct host_ask *a)
{
	struct stat st;
	const char *path = a->f->host->watchdog;
	if (!path[0])
		return;
	if (stat(path, &st) != 0)
		a->host->system.watchdog_error = errno;
	else if (!S_ISCHR(st.st_mode))
		a->host->system.watchdog_error = ENODEV;
}

static void inspect_account(struct host_system *s)
{
	const struct spwd *entry = getspnam("hacluster");
	s->account_is_open = entry && entry->sp_pwdp[0] != '!' && entry->sp_pwdp[0] != '*';
}

static void inspect_alerts(struct host_system *s)
{
	struct vt_alertconf conf;
	struct vt_fail fail = {};
	s->watched = vt_state_is_kept() ? TRISTATE_YES : TRISTATE_NO;
	if (vt_alertconf_load(&conf, VT_ALERT_CONF, &fail) < 0) {
		if (fail.code != -EACCES)
			snprintf(s->alert_error, sizeof s->alert_error, "%s", fail.text);
		return;
	}
	s->alerts = conf.targets > 0 ? TRISTATE_YES : TRISTATE_NO;
	uint64_t end_ns = vt_boottime_in_ms(3 * PROGRAM_LIMIT_MS);
	for (const struct vt_target *t = conf.target;
	     t < conf.target + conf.targets && vt_ms_until(end_ns) > 0; t++) {
		int rc = vt_sender_check(t->kind, t->text, vt_ms_until(end_ns), &fail);
		if (rc == -ENOENT && t->kind == VT_TARGET_MAIL)
			s->sendmail = TRISTATE_NO;
		else if (rc < 0)
			snprintf(s->alert_error, sizeof s->alert_error, "cannot send to %s: %.300s",
				 t->shown, fail.text);
	}
}

static void inspect_backups(struct host_system *s, char digest[VT_HASH_MAX])
{
	struct backup_conf c;
	struct vt_fail fail = {};
	char program[VT_PATH_MAX];
	int rc = backup_conf_load(&c, VT_BACKUP_CONF, &fail);
	if (rc == -ENOENT)
		strcpy(digest, HOST_NO_BACKUP);
	if (rc == 0) {
		backup_conf_digest(&c, digest);
		rc = backup_conf_check_host(&c, program, &fail);
	}
	if (rc < 0 && rc != -ENOENT && rc != -EACCES)
		snprintf(s->backup_error, sizeof s->backup_error, "%s", fail.text);
}

/* ---- services at boot: judged by their links, since systemd may not answer ------------------- */

static bool installed(const char *name)
{
	static const char *const dirs[] = {"/etc/systemd/system", "/lib/systemd/system",
					   "/usr/lib/systemd/system"};
	char path[256];
	for (size_t i = 0; i < sizeof dirs / sizeof dirs[0]; i++) {
		snprintf(path, sizeof path, "%s/%s.service", dirs[i], name);
		if (access(path, F_OK) == 0)
			return true;
	}
	return false;
}

static bool ends_with(const char *s, const char *end)
{
	size_t n = strlen(s), m = strlen(end);
	return n > m && strcmp(s + n - m, end) == 0;
}

bool host_wanted_at_boot(const char *name)
{
	char path[512];
	bool found = false;
	struct stat st;
	VT_DIR_EACH (e, "/etc/systemd/system") {
		if (!ends_with(e.name, ".wants") && !ends_with(e.name, ".requires"))
			continue;
		snprintf(path, sizeof path, "/etc/systemd/system/%s/%s", e.name, name);
		found |= lstat(path, &st) == 0;
	}
	return found;
}

/* The script of libvirt-guests sets the defaults, and then reads the administrator's file. */
static bool guests_have(const char *variable, const char *value)
{
	static const char *const files[] = {"/usr/lib/libvirt/libvirt-guests.sh",
					    "/usr/libexec/libvirt-guests.sh",
					    "/etc/default/libvirt-guests",
					    "/etc/sysconfig/libvirt-guests"};
	static char text[VT_CONF_FILE_MAX];
	bool has = false;
	for (size_t i = 0; i < sizeof files / sizeof files[0]; i++)
		if (read_text(files[i], text, sizeof text))
			has = host_script_sets(text, variable, value, has);
	return has;
}

static void inspect_services(struct host_system *s)
{
	static const char *const names[HOST_SERVICES] = {"corosync", "pacemaker", "vmtwind",
							 "libvirt-guests", "drbd"};
	char name[32];
	for (int i = 0; i < HOST_SERVICES; i++) {
		snprintf(name, sizeof name, "%s.service", names[i]);
		if (!installed(names[i]))
			s->boot[i] = HOST_BOOT_ABSENT;
		else if (host_wanted_at_boot(name))
			s->boot[i] = HOST_BOOT_ON;
		else
			s->boot[i] = HOST_BOOT_OFF;
	}
	s->guests_only_stop =
	    guests_have("ON_BOOT", "ignore") && guests_have("ON_SHUTDOWN", "shutdown");
}

/* ---- security modules, packet filters -------------------------------------------------------- */

static void inspect_security(struct host_system *s)
{
	char text[64];
	bool enforcing = read_text("/sys/fs/selinux/enforce", text, sizeof text) && text[0] == '1';
	s->selinux = enforcing ? TRISTATE_YES : TRISTATE_NO;
	if (s->selinux == TRISTATE_YES &&
	    read_text("/sys/fs/selinux/booleans/virt_use_fusefs", text, sizeof text))
		s->selinux_fuse = text[0] == '1' ? TRISTATE_YES : TRISTATE_NO;
	bool confining = read_text("/sys/module/apparmor/parameters/enabled", text, sizeof text) &&
			 text[0] == 'Y';
	s->apparmor = confining ? TRISTATE_YES : TRISTATE_NO;
	if (!read_text("/etc/apparmor.d/local/usr.lib.libvirt.virt-aa-helper", s->apparmor_local,
		       sizeof s->apparmor_local))
		s->apparmor_local[0] = '\0';
}

int host_run(const char *program, const char *word1, const char *word2, char *out, size_t cap)
{
	const char *const argv[] = {program, word1, word2, NULL};
	if (access(program, X_OK) != 0)
		return -errno;
	return vt_run(argv, PROGRAM_LIMIT_MS, out, cap);
}

static void inspect_filters(struct host_system *s)
{
	char state[64] = "";
	char *rules = g_malloc(RULES_MAX);
	if (access("/usr/sbin/firewalld", X_OK) == 0) {
		int code =
		    host_run("/usr/bin/systemctl", "is-active", "firewalld", state, sizeof state);
		s->firewalld = code == 0 ? TRISTATE_YES : TRISTATE_NO;
	}
	/* -t leaves out the elements of sets, of which a list of blocked addresses has many. */
	if (host_run("/usr/sbin/nft", "-jt", "list ruleset", rules, RULES_MAX) == 0)
		s->nft_filters = host_nft_filters(rules);
	g_free(rules);
}

/* ---- versions and digests -------------------------------------------------------------------- */

static void inspect_versions(struct host_facts *own)
{
	char text[1024];
	struct utsname u;
	if (uname(&u) == 0)
		snprintf(own->version[HOST_KERNEL], HOST_VERSION_MAX, "%.*s", HOST_VERSION_MAX - 1,
			 u.release);
	if (host_run(PACEMAKERD, "--version", NULL, text, sizeof text) == 0)
		host_version_of(text, own->version[HOST_PACEMAKER]);
	if (host_run("/usr/sbin/corosync", "-v", NULL, text, sizeof text) == 0)
		host_version_of(text, own->version[HOST_COROSYNC]);
}

void host_ask_system(const struct host_ask *a, [[maybe_unused]] unsigned number)
{
	struct host_system *s = &a->host->system;
	host_inspect_worker_needs(s);
	inspect_clock(s);
	inspect_watchdog(a);
	inspect_alerts(&a->host->system);
	inspect_account(&a->host->system);
	inspect_backups(&a->host->system, a->host->own.backup_conf);
	inspect_services(s);
	inspect_security(s);
	inspect_versions(&a->host->own);
	inspect_filters(s);
}

static void digest_of(const char *path, char *text, size_t cap, char out[VT_DIGEST_MAX])
{
	if (!read_text(path, text, cap) || vt_digest_conf(text, path, out, NULL) < 0)
		out[0] = '\0';
}

void host_ask_digests(const struct host_ask *a)
{
	struct host_facts *own = &a->host->own;
	char path[VT_PATH_MAX + VT_UNIT_NAME_MAX + 8];
	g_autofree char *text = g_malloc(VT_CONF_FILE_MAX);
	if (read_text(a->corosync_path, text, VT_CONF_FILE_MAX))
		vt_digest_text(text, own->corosync_conf);
	digest_of(a->host_path, text, VT_CONF_FILE_MAX, own->vmtwind_conf);
	for (unsigned i = 0; i < host_units(a->f); i++) {
		struct host_unit_facts *u = host_facts_add_unit(own, a->f->unit[i].name);
		snprintf(path, sizeof path, "%s/%s.conf", a->unit_dir, a->f->unit[i].name);
		if (u)
			digest_of(path, text, VT_CONF_FILE_MAX, u->digest);
	}
}
