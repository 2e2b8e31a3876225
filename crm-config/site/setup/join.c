// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Lets a new host take the place of a lost one (docs/guide/FAILURES.md). The living
 * host's copy of each unit is the good one.
 */
#include <unistd.h>

#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/text/shell.h"
#include "base/version.h"
#include "crm-config/site/setup/setup.h"

#define TAR "/bin/tar"
#define JOIN_MS (5 * 60 * 1000)

static const char archive[] = SETUP_SCRATCH "/etc.tar", fetched[] = SETUP_SCRATCH;

bool setup_joins(const struct setup *s)
{
	/* A host that has both files is not new: pcs was killed while it made the cluster. */
	bool is_new = !setup_exists(VT_AUTHKEY) || !setup_exists(VT_SITE_CONF);
	return setup_exists(SETUP_JOINING) ||
	       (s->here != SETUP_PAIR && s->there == SETUP_PAIR && is_new);
}

/* An older unit of that name here may hold data, or claim to be the good copy. */
static int has_no_units(struct setup *s)
{
	char **names;
	int count = vt_unit_files(VT_UNIT_DIR, &names), rc = 0;
	if (count > 0 && !setup_exists(SETUP_JOINING))
		rc = setup_fail(s,
				"this host is not blank: it has the unit %s. If `vmtwin status` on "
				"%s shows that VM running there, `vmtwin destroy %s --keep-data "
				"--force` removes it here",
				names[0], s->peer, names[0]);
	if (count >= 0)
		vt_unit_files_free(names, count);
	return rc;
}

static int fits_place(struct setup *s)
{
	static struct config_corosync conf; /* large */
	const char *path = SETUP_SCRATCH VT_COROSYNC_CONF;
	if (vt_read_file(path, s->peer_corosync, sizeof s->peer_corosync, NULL) < 0)
		return setup_fail(s,
				  "%s has no cluster any more; remove " SETUP_JOINING
				  " to make a new one",
				  s->peer);
	if (config_corosync_parse(&conf, s->peer_corosync, path, &s->fail) < 0)
		return -EINVAL;
	const struct config_node *node = config_corosync_node(&conf, s->self);
	for (int i = 0; node && i < CONFIG_LINKS_MAX; i++)
		if (node->addr[i][0] && !setup_is_local(node->addr[i]))
			return setup_fail(s,
					  "the cluster knows %s at %s; give this host that address",
					  s->self, node->addr[i]);
	if (conf.device)
		return setup_need_program(s, "/usr/sbin/corosync-qdevice", "corosync-qdevice");
	return 0;
}

static int create_units(struct setup *s, const char *option)
{
	char here[VT_PATH_MAX], from[2 * VT_PATH_MAX];
	for (const struct config_unit *u = s->model.unit; u < s->model.unit + s->model.units; u++) {
		if (u->conf.drbd)
			return setup_fail(s,
					  "the unit %s is on DRBD, whose disk this command cannot "
					  "prepare; follow " VT_SECTION("A new host",
									"reference/BY-HAND.md"),
					  u->conf.name);
		snprintf(here, sizeof here, VT_UNIT_DIR "/%.*s.conf", VT_UNIT_NAME_MAX,
			 u->conf.name);
		snprintf(from, sizeof from, "%s%s", fetched, here);
		if (!setup_exists(here) &&
		    setup_run(s, NULL,
			      ARGV("/usr/sbin/vmtwin", "create", u->conf.name, "--from", from,
				   "--host", s->self, "--good-host", s->peer, option)) < 0)
			return -EIO;
	}
	return 0;
}

void setup_ask_for_peers_account(struct setup *s)
{
	if (s->options.ssh_user || !setup_may_ask(s))
		return;
	const char *account =
	    setup_ask("Account for ssh to %s that may use sudo (Enter: root):", s->peer);
	s->options.ssh_user = account ? account : "root";
}

int setup_join_check(struct setup *s)
{
	printf("%s has the cluster already. This host joins it, and takes all settings from "
	       "there.\n",
	       s->peer);
	setup_ask_for_peers_account(s);
	if (has_no_units(s) < 0 ||
	    setup_ssh(s, s->peer,
		      "tar -c -C / --ignore-failed-read etc/corosync etc/vmtwin etc/pacemaker",
		      NULL, archive) < 0 ||
	    setup_run(s, NULL, ARGV(TAR, "-x", "-f", archive, "-C", fetched)) < 0 ||
	    fits_place(s) < 0 || setup_derive_password(s, SETUP_SCRATCH VT_AUTHKEY) < 0)
		return -EINVAL;
	int rc = config_model_load(&s->model, SETUP_SCRATCH VT_SITE_CONF, SETUP_SCRATCH VT_UNIT_DIR,
				   &s->fail);
	if (rc < 0 && rc != -ENOENT)
		return rc;
	return create_units(s, "--dry-run");
}

/* The units are made before the host joins, because Pacemaker counts a missing one as a failure. */
int setup_join_units(struct setup *s)
{
	if (setup_write(s, SETUP_JOINING, "", 0600) < 0)
		return -EIO;
	return create_units(s, NULL);
}

int setup_join_files(struct setup *s)
{
	unlink(VT_SITE_CONF);
	if (setup_run(s, NULL,
		      ARGV(TAR, "-x", "-f", archive, "-C", "/", "--exclude=etc/vmtwin/units",
			   "--exclude=etc/corosync/corosync.conf")) < 0 ||
	    setup_flush(s) < 0 || setup_write(s, VT_COROSYNC_CONF, s->peer_corosync, 0644) < 0)
		return -EIO;
	return setup_run(s, NULL, SYSTEMCTL("restart", "vmtwind", "vmtwin-watch"));
}

/* This host cannot send errands before it is in the cluster. */
static int run_errand_by_ssh(struct setup *s, const char *errand)
{
	return setup_ssh(s, s->peer, VT_WORD(VT_SETUP_PATH " --errand %s >&2", errand), NULL,
			 "/dev/null");
}

int setup_join_authorise(struct setup *s)
{
	if (run_errand_by_ssh(s, "setup-open") < 0)
		return -EIO;
	return setup_authorise(s);
}

int setup_join_lock(struct setup *s)
{
	if (setup_answer_lock(s) < 0)
		return -EIO;
	return run_errand_by_ssh(s, "setup-lock");
}

int setup_join_start(struct setup *s)
{
	if (setup_run(s, NULL, PCS("cluster", "enable")) < 0 ||
	    setup_run(s, NULL, PCS("cluster", "start")) < 0 ||
	    setup_wait(s, JOIN_MS, setup_both_are_online) < 0 ||
	    setup_forget_proof(s, s->self) < 0) /* it was that of the lost machine */
		return -EIO;
	unlink(SETUP_JOINING);
	return 0;
}
