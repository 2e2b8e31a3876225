// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Evaluates the facts about the host itself: programs, FUSE, io_uring, clock, services and security
 * modules. It also compares the two hosts' configuration files.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/conf/key.h"
#include "base/paths.h"
#include "base/report/progress.h"
#include "base/conf/timing.h"
#include "base/version.h"
#include "crm-config/site/host/parts.h"

#define CLOCK_APART_MS 5000

unsigned host_units(const struct config_facts *f)
{
	return f->named < VT_UNITS_MAX ? f->named : VT_UNITS_MAX;
}

static const struct need {
	enum host_program program;
	unsigned major, minor;
	const char *what; /* what to do if it is too old */
} needs[] = {
    {HOST_PACEMAKER, 2, 1, "install a newer one (Debian 12 has 2.1.5)"},
    {HOST_COROSYNC, 3, 1, "install a newer one (Debian 12 has 3.1.7)"},
    {HOST_LIBVIRT, 7, 0, "install a newer one (Debian 12 has 9.0)"},
    {HOST_QEMU, 5, 2, "install a newer one (Debian 12 has 7.2)"},
    {HOST_KERNEL, 5, 10, "older kernels lack functions of FUSE and io_uring; boot a newer one"},
};

static void check_own_versions(const struct host_audit *j)
{
	g_autoptr(GString) fine = g_string_new("");
	for (size_t i = 0; i < sizeof needs / sizeof needs[0]; i++) {
		const struct need *n = &needs[i];
		const char *version = j->host->own.version[n->program],
			   *name = host_program_name(n->program);
		if (!version[0] && n->program != HOST_LIBVIRT && n->program != HOST_QEMU)
			report_finding(j->out, FINDING_ERROR,
				       "version of %s: none was found; install it", name);
		if (!version[0])
			continue; /* an unreachable libvirt is reported with the VMs */
		if (!host_version_at_least(version, n->major, n->minor))
			report_finding(j->out, FINDING_ERROR,
				       "version of %s = %s, at least %u.%u is needed; %s", name,
				       version, n->major, n->minor, n->what);
		else
			g_string_append_printf(fine, "%s%s %s", fine->len ? ", " : "", name,
					       version);
	}
	if (fine->len > 0)
		report_finding(j->out, FINDING_OK, "versions: %s", fine->str);
}

static void check_vmtwind(const struct host_audit *j)
{
	const struct host_cluster *c = &j->host->cluster;
	const char *own = j->host->own.version[HOST_VMTWIN],
		   *running = j->host->own.version[HOST_VMTWIND];
	if (c->progress != HOST_FINISHED)
		return;
	if (c->vmtwind != TRISTATE_YES)
		report_finding(j->out, FINDING_ERROR,
			       "vmtwind on this host: %s; its log: `journalctl -u vmtwind`",
			       c->vmtwind_error);
	else if (!running[0])
		report_finding(j->out, FINDING_WARNING,
			       "the running vmtwind is older than this command (%s) and does not "
			       "report its version; restart it: `systemctl restart vmtwind` (VMs "
			       "continue)",
			       own);
	else if (strcmp(own, running) != 0)
		report_finding(j->out, FINDING_WARNING,
			       "the running vmtwind has version %s, but %s is installed; restart "
			       "it: `systemctl restart vmtwind` (VMs continue)",
			       running, own);
	else
		report_finding(j->out, FINDING_OK, "vmtwind is running in the installed version %s",
			       running);
}

/* Half of the token leaves room for a day that is worse than those observed. */
static void check_delays(const struct host_audit *j)
{
	const struct host_cluster *c = &j->host->cluster;
	const long limit_ms = VT_FAST_TOKEN_MS / 2;
	char within[VT_DURATION_TEXT], lost[128] = "";
	bool fast = false;
	if (c->progress != HOST_FINISHED || c->delays_within_s <= 0)
		return;
	for (unsigned i = 0; i < host_units(j->f); i++)
		fast |= j->f->unit[i].fast;
	if (c->nodes_lost > 0)
		snprintf(lost, sizeof lost,
			 ", not counting %ld %s of the other host (see corosync's log)",
			 c->nodes_lost, c->nodes_lost == 1 ? "loss" : "losses");
	const char *fault = NULL;
	if (c->host_delay_ms >= limit_ms)
		fault = "this host is too busy";
	else if (c->ring_delay_ms >= limit_ms)
		fault = "the network is too slow, or the other host too busy,";
	report_finding(j->out, fast && fault ? FINDING_WARNING : FINDING_OK,
		       "delays within %s: vmtwind was late by up to %ld ms, a message through "
		       "corosync took up to %ld ms%s; %s for timing = fast (below %ld ms)%s",
		       vt_duration_text(c->delays_within_s, within), c->host_delay_ms,
		       c->ring_delay_ms, lost, fault ? fault : "that is enough", limit_ms,
		       fast && fault
			   ? ", so a healthy host may be fenced; remove the cause, or "
			     "return to timing = normal (" VT_SECTION("The timing",
								      "guide/INSTALL.md") ")"
			   : "");
}

/* A worker keeps the lease with which it was started. */
static void check_workers(const struct host_audit *j)
{
	const struct host_cluster *c = &j->host->cluster;
	for (unsigned i = 0; c->progress == HOST_FINISHED && i < host_units(j->f); i++) {
		if (c->lease_ms[i] && c->lease_ms[i] != j->f->unit[i].lease_ms)
			report_finding(j->out, FINDING_WARNING,
				       "unit %s still runs with a lease of %u ms, and its file "
				       "makes that %u ms; run `vmtwin standby`, then `vmtwin "
				       "unstandby`, on one host after the other",
				       j->f->unit[i].name, c->lease_ms[i], j->f->unit[i].lease_ms);
	}
}

static void check_corosync(const struct host_audit *j)
{
	const struct host_cluster *c = &j->host->cluster;
	if (c->progress != HOST_FINISHED || c->corosync != TRISTATE_NO)
		return;
	report_finding(j->out, FINDING_ERROR,
		       "corosync on this host does not run; `pcs cluster start`; its log: "
		       "`journalctl -u corosync`");
}

static void check_package(const struct host_audit *j)
{
	const struct host_cluster *c = &j->host->cluster;
	if (c->progress == HOST_FINISHED && c->foreign_package[0])
		report_finding(j->out, FINDING_WARNING,
			       "the package vmtwin %s was built for another release of the system, "
			       "so it runs on libraries that get no updates and may not fit this "
			       "Pacemaker; install the one for this release as " VT_UPGRADE_GUIDE
			       " says",
			       c->foreign_package);
}

/* Compares what the hosts have exchanged on their own. Returns true if it has warned. */
static bool compare_releases(const struct host_audit *j)
{
	const struct host_cluster *c = &j->host->cluster;
	const struct vt_host_versions own = {.name = c->node[0] ? c->node : "this host",
					     .versions = c->versions};
	/* Without corosync, vmtwind does not know which of a unit's hosts is the other one. */
	const struct vt_host_versions peer = {.name = c->node[0] && c->peer[0] ? c->peer
									       : "the other host",
					      .versions = c->peer_versions};
	char text[VT_VERSIONS_TEXT];
	if (c->progress != HOST_FINISHED || !vt_versions_compare(&own, &peer, text))
		return false;
	report_finding(j->out, FINDING_WARNING, "%s", text);
	return true;
}

/* Never an error: hosts are upgraded one after the other, and work together meanwhile. */
static void compare_versions(const struct host_audit *j)
{
	const struct host_facts *own = &j->host->own, *other = j->peer->facts;
	bool warned = compare_releases(j);
	unsigned differ = warned ? 1 : 0;
	for (unsigned p = 0; other && p < HOST_PROGRAMS; p++) {
		if (p == HOST_PACEMAKER && warned)
			continue;
		if (!own->version[p][0] || !other->version[p][0] ||
		    strcmp(own->version[p], other->version[p]) == 0)
			continue;
		differ++;
		report_finding(j->out, FINDING_WARNING,
			       "version of %s: %s here, %s on %s; install the same on both hosts%s",
			       host_program_name(p), own->version[p], other->version[p],
			       other->host,
			       p == HOST_PACEMAKER
				   ? ": once the host with the older one has left the cluster, it "
				     "may be unable to rejoin (" VT_UPGRADE_GUIDE ")"
				   : "");
	}
	if (other && differ == 0)
		report_finding(j->out, FINDING_OK, "versions are the same on %s", other->host);
}

void host_check_programs(const struct host_audit *j)
{
	bool mirror = host_has_mirror(j->f);
	check_own_versions(j);
	check_package(j);
	if (mirror)
		check_vmtwind(j);
	check_corosync(j);
	check_delays(j);
	check_workers(j);
	compare_versions(j);
	if (mirror && j->host->system.progress == HOST_FINISHED)
		host_check_worker_needs(&j->host->system, j->out);
}

void host_check_clock(const struct host_audit *j)
{
	const struct host_facts *other = j->peer->facts;
	if (j->host->system.synchronised == TRISTATE_NO)
		report_finding(j->out, FINDING_WARNING,
			       "clock: not synchronised; leases don't need it, but logs and "
			       "certificates do: `%s`",
			       VT_INSTALL("chrony"));
	else if (j->host->system.synchronised == TRISTATE_YES)
		report_finding(j->out, FINDING_OK, "clock: synchronised");
	if (!other || !other->has_clock)
		return;
	long long apart = (long long)j->peer->here_ms - other->clock_ms;
	if (llabs(apart) > CLOCK_APART_MS)
		report_finding(j->out, FINDING_WARNING,
			       "clock: %s's is %lld s %s this host's (or its facts are that old); "
			       "logs can't be compared: let both follow the same NTP servers",
			       other->host, llabs(apart) / 1000, apart > 0 ? "behind" : "ahead of");
	else
		report_finding(j->out, FINDING_OK, "clock: as on %s", other->host);
}

/* ---- at boot --------------------------------------------------------------------------------- */

static void check_started(const struct host_audit *j)
{
	static const char *const names[] = {[HOST_S_COROSYNC] = "corosync",
					    [HOST_S_PACEMAKER] = "pacemaker",
					    [HOST_S_VMTWIND] = "vmtwind"};
	g_autoptr(GString) fine = g_string_new("");
	int last = host_has_mirror(j->f) ? HOST_S_VMTWIND : HOST_S_PACEMAKER;
	for (int i = HOST_S_COROSYNC; i <= last; i++) {
		switch (j->host->system.boot[i]) {
		case HOST_BOOT_ABSENT:
			report_finding(j->out, FINDING_ERROR,
				       "service %s is not installed on this host; install its "
				       "package",
				       names[i]);
			break;
		case HOST_BOOT_OFF:
			report_finding(j->out, FINDING_WARNING,
				       "service %s is not started at boot: after a power cut this "
				       "host stays out of the cluster; `systemctl enable %s`, "
				       "unless that is intended",
				       names[i], names[i]);
			break;
		case HOST_BOOT_ON:
			g_string_append_printf(fine, "%s%s", fine->len ? ", " : "", names[i]);
			break;
		case HOST_BOOT_UNKNOWN:
			break;
		}
	}
	if (fine->len > 0)
		report_finding(j->out, FINDING_OK, "started at boot: %s", fine->str);
}

void host_check_boot(const struct host_audit *j)
{
	const struct host_system *s = &j->host->system;
	if (s->progress != HOST_FINISHED)
		return;
	check_started(j);
	if (s->boot[HOST_S_GUESTS] == HOST_BOOT_ON && !s->guests_only_stop)
		report_finding(j->out, FINDING_WARNING,
			       "service libvirt-guests is started at boot: it suspends and starts "
			       "VMs without asking the cluster; `systemctl disable --now "
			       "libvirt-guests`");
	if (j->f->host->watchdog[0] && s->watchdog_error)
		report_finding(j->out, FINDING_ERROR,
			       "watchdog = %s of vmtwind.conf: %s; remove the line, or load its "
			       "driver; where there is no hardware: " HOST_LOAD_MODULE("softdog"),
			       j->f->host->watchdog,
			       s->watchdog_error == ENODEV ? "no watchdog device"
							   : strerror(s->watchdog_error));
	else if (j->f->host->watchdog[0])
		report_finding(j->out, FINDING_OK,
			       "watchdog = %s of vmtwind.conf: the device exists",
			       j->f->host->watchdog);
}

/* ---- security modules ------------------------------------------------------------------------ */

static void check_apparmor(const struct host_audit *j)
{
	static const char images[] = "/var/lib/libvirt/images/";
	char mark[VT_UNIT_NAME_MAX + 32];
	for (unsigned i = 0; i < host_units(j->f); i++) {
		const struct vt_unitconf *u = &j->f->unit[i];
		if (u->drbd || strncmp(u->directory, images, sizeof images - 1) == 0)
			continue;
		/* `vmtwin create` writes this mark. */
		snprintf(mark, sizeof mark, "# vmtwin: unit %s\n", u->name);
		if (strstr(j->host->system.apparmor_local, mark) ||
		    strstr(j->host->system.apparmor_local, u->directory))
			report_finding(j->out, FINDING_OK,
				       "AppArmor: the site's profile of virt-aa-helper names %s",
				       u->directory);
		else
			report_finding(j->out, FINDING_WARNING,
				       "AppArmor: directory of unit %s = %s is outside "
				       "/var/lib/libvirt/images, so virt-aa-helper may not read "
				       "disk images there; add the line `%s/** r,` to "
				       "/etc/apparmor.d/local/usr.lib.libvirt.virt-aa-helper, and "
				       "`systemctl reload apparmor`",
				       u->name, u->directory, u->directory);
	}
}

void host_check_security(const struct host_audit *j)
{
	const struct host_system *s = &j->host->system;
	bool fuse = s->selinux == TRISTATE_YES && host_has_mirror(j->f);
	if (fuse && s->selinux_fuse == TRISTATE_YES)
		report_finding(j->out, FINDING_OK, "SELinux: VMs may use FUSE (virt_use_fusefs)");
	else if (fuse)
		report_finding(j->out, FINDING_ERROR,
			       "SELinux: VMs may not use files on FUSE; `" HOST_ALLOW_FUSE "`");
	if (s->apparmor == TRISTATE_YES)
		check_apparmor(j);
}

/* ---- the same on both hosts ------------------------------------------------------------------ */

/*
 * The advice is never to copy the file. During an upgrade, the other host would refuse a key that
 * it does not know yet, and then stop a running VM.
 */
static void compare_keys(const struct host_audit *j, const char *unit, char *keys)
{
	const char *peer = j->peer->facts->host;
	g_autoptr(GString) wrong = g_string_new("");
	char *rest = NULL;
	for (char *name = strtok_r(keys, ",", &rest); name; name = strtok_r(NULL, ",", &rest)) {
		name += strspn(name, " ");
		const struct vt_key *key = vt_unit_key(name);
		if (key && key->may_differ)
			report_finding(j->out, FINDING_WARNING,
				       "unit file of %s: `%s` is different on %s. %s. Run `vmtwin "
				       "set %s %s=VALUE` with the value that you want",
				       unit, name, peer, key->may_differ, unit, name);
		else
			g_string_append_printf(wrong, "%s%s", wrong->len ? ", " : "", name);
	}
	if (wrong->len > 0)
		report_finding(j->out, FINDING_ERROR,
			       "unit file of %s: not the same on %s, in %s; give the right values "
			       "to `vmtwin set`, or edit the wrong file if that command cannot "
			       "change them",
			       unit, peer, wrong->str);
}

/* Either host may be the secondary tonight. */
void host_compare_backups(const char *own, const char *other, const char *peer,
			  struct findings *out)
{
	if (!own[0] || !other[0] || strcmp(own, other) == 0)
		return;
	bool here = strcmp(own, HOST_NO_BACKUP) == 0;
	if (here || strcmp(other, HOST_NO_BACKUP) == 0)
		report_finding(out, FINDING_WARNING,
			       "backups: %s lacks " VT_BACKUP_CONF
			       ", so it does not save the VMs whose secondary it is; `vmtwin "
			       "settings` on %s says why it is not shared",
			       here ? "this host" : peer, here ? peer : "this host");
	else
		report_finding(out, FINDING_WARNING,
			       "backups: %s has another repository, or other values of keep, skip "
			       "or hour; see `vmtwin settings`",
			       peer);
}

static void compare_unit(const struct host_audit *j, const struct host_unit_facts *own)
{
	const struct host_facts *facts = j->peer->facts;
	const struct host_unit_facts *other =
	    host_facts_unit((struct host_facts *)facts, own->name);
	char keys[300];
	if (!other || !other->digest[0])
		report_finding(j->out, FINDING_ERROR,
			       "unit file of %s: %s has none; copy /etc/vmtwin/units/%s.conf there",
			       own->name, facts->host, own->name);
	else if (vt_digest_differ(own->digest, other->digest, keys, sizeof keys) == 0)
		report_finding(j->out, FINDING_OK, "unit file of %s: the same on %s", own->name,
			       facts->host);
	else
		compare_keys(j, own->name, keys);
}

void host_check_same(const struct host_audit *j)
{
	const struct host_facts *own = &j->host->own, *other = j->peer->facts;
	char keys[300];
	if (!other)
		return;
	for (unsigned i = 0; i < own->units; i++)
		if (own->unit[i].digest[0])
			compare_unit(j, &own->unit[i]);
	if (own->corosync_conf[0] && other->corosync_conf[0] &&
	    strcmp(own->corosync_conf, other->corosync_conf) != 0)
		report_finding(j->out, FINDING_ERROR,
			       "corosync.conf: not the same on %s; `pcs cluster sync`, then `pcs "
			       "cluster reload corosync`",
			       other->host);
	if (vt_digest_differ(own->vmtwind_conf, other->vmtwind_conf, keys, sizeof keys) > 0)
		report_finding(j->out, FINDING_WARNING,
			       "vmtwind.conf: not the same on %s, in %s; both hosts should reset "
			       "themselves in the same cases and ask the same witnesses",
			       other->host, keys);
	host_compare_backups(own->backup_conf, other->backup_conf, other->host, j->out);
	if (own->host[0] && strcmp(own->host, other->host) == 0)
		report_finding(j->out, FINDING_ERROR,
			       "facts: these are the facts of this host, %s; create them on the "
			       "other host",
			       own->host);
}

void host_check_crypto(const struct host_audit *j)
{
	const struct config_corosync *c = j->f->corosync;
	if (c->node_count == 0)
		return;
	bool cipher = c->cipher[0] && strcmp(c->cipher, "none") != 0,
	     hash = c->hash[0] && strcmp(c->hash, "none") != 0;
	if (strcmp(c->secauth, "on") == 0 || (cipher && hash))
		report_finding(j->out, FINDING_OK, "corosync's messages are encrypted and signed");
	else
		report_finding(j->out, FINDING_WARNING,
			       "corosync's messages are not %s: anyone in its network can pretend "
			       "to be one of the hosts; `pcs cluster config update crypto "
			       "cipher=aes256 hash=sha256`",
			       hash ? "encrypted" : "signed");
}

static void check_access(const struct host_audit *j)
{
	const struct config_corosync *c = j->f->corosync;
	if (j->host->system.account_is_open)
		report_finding(j->out, FINDING_WARNING,
			       "hacluster has a password, and whoever knows or guesses it is root "
			       "from the network; pcs needs it no longer: `passwd --lock "
			       "hacluster`");
	if (c->device && !config_corosync_requires_tls(c))
		report_finding(j->out, FINDING_WARNING,
			       "the quorum device's vote is accepted without TLS, so anybody in "
			       "its "
			       "network could give it; run `vmtwin setup` on both hosts");
}

static void check_alerts(const struct host_audit *j)
{
	const struct host_system *s = &j->host->system;
	if (s->alert_error[0])
		report_finding(j->out, FINDING_WARNING,
			       "alerts: %s; until that is corrected, this host may tell nobody",
			       s->alert_error);
	else if (s->alerts == TRISTATE_NO)
		report_finding(j->out, FINDING_WARNING,
			       "alerts: this host would tell nobody of a failover or a lost copy; "
			       "run `vmtwin alert --add ADDRESS`");
	else if (s->sendmail == TRISTATE_NO)
		report_finding(j->out, FINDING_WARNING, "alerts: this host has no sendmail; `%s`",
			       VT_INSTALL("msmtp-mta"));
	else if (s->watched == TRISTATE_NO)
		report_finding(j->out, FINDING_WARNING,
			       "alerts: none is sent, because vmtwin-watch does not run; "
			       "`systemctl restart vmtwin-watch`");
	else if (s->alerts == TRISTATE_YES)
		report_finding(j->out, FINDING_OK,
			       "alerts: this host has a target; to try it, run `vmtwin alert "
			       "--test`");
}

static void check_parts(const struct host_audit *j)
{
	const struct host_inventory *h = j->host;
	if (h->system.progress == HOST_TIMED_OUT)
		report_finding(j->out, FINDING_ERROR,
			       "this host: services, FUSE and packet filters could not be checked "
			       "in time; something hangs: `ps axo pid,stat,wchan,args | grep ' "
			       "D'`");
	if (h->system.progress == HOST_FINISHED && !h->system.root)
		report_finding(j->out, FINDING_WARNING,
			       "this host: much of it can be checked only by root; run this "
			       "command as root, or with --no-host");
	if (h->cluster.progress == HOST_TIMED_OUT)
		report_finding(j->out, FINDING_ERROR,
			       "corosync or vmtwind on this host does not answer in time: one of "
			       "them hangs; see `systemctl status corosync vmtwind`");
	if (h->more_units)
		report_finding(j->out, FINDING_WARNING,
			       "more than %d units: the rest was not checked; give single units",
			       VT_UNITS_MAX);
	if (h->more_paths)
		report_finding(j->out, FINDING_WARNING,
			       "more than %d paths to other hosts: the rest was not checked; use "
			       "--peer HOST",
			       HOST_PATHS_MAX);
}

void host_check(const struct config_facts *f, const struct host_inventory *host,
		const struct host_peer *peer, struct findings *out)
{
	struct host_audit j = {.f = f, .host = host, .peer = peer, .out = out};
	check_parts(&j);
	host_check_programs(&j);
	host_check_clock(&j);
	host_check_boot(&j);
	host_check_updates(&j.host->updates, j.out);
	check_alerts(&j);
	if (j.host->system.backup_error[0])
		report_finding(j.out, FINDING_WARNING,
			       "backups: %s. Until then this host makes none",
			       j.host->system.backup_error);
	host_check_security(&j);
	host_check_names(&j);
	host_check_paths(&j);
	host_check_ports(&j);
	host_check_crypto(&j);
	check_access(&j);
	host_check_disks(&j);
	host_check_drbd(&j);
	host_check_domains(&j);
	host_check_same(&j);
}
