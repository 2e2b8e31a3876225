// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The plan of vmtwin setup: its steps, when each is due, and the steps that change only this host.
 */
#include <glib.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/conf/unitfile.h"
#include "base/files/read_file.h"
#include "crm-config/site/setup/setup.h"

#define HOSTS_FILE "/etc/hosts"
#define VERIFY_TIMER "vmtwin-verify.timer"

/*
 * Returns the corrected /etc/hosts, which the caller frees, or NULL if there is nothing to correct.
 */
static char *corrected_hosts(const struct setup *s)
{
	char before[VT_CONF_FILE_MAX], *after = NULL;
	size_t len;
	if (vt_read_file(HOSTS_FILE, before, sizeof before, NULL) != 0)
		return NULL;
	FILE *out = open_memstream(&after, &len);
	if (!out)
		return NULL;
	bool found = setup_correct_hosts(out, before, s->self, s->address[s->me]);
	if (fclose(out) == 0 && found)
		return after;
	free(after);
	return NULL;
}

static bool name_is_due(struct setup *s)
{
	g_autofree char *text = corrected_hosts(s);
	return text != NULL;
}

static int correct_name(struct setup *s)
{
	g_autofree char *text = corrected_hosts(s);
	if (!text)
		return 0;
	return setup_write(s, HOSTS_FILE, text, 0644);
}

static bool witness_is_due(struct setup *s)
{
	char has[CONFIG_VALUE_MAX];
	vt_unitfile_value(VT_CONF_DIR, "vmtwind", "witness", has, sizeof has);
	/* The site's file is written later, so it also shows that vmtwind was restarted. */
	return s->model.site.witness[0] &&
	       (strcmp(has, s->model.site.witness) != 0 ||
		(s->options.witness && !setup_file_is(VT_SITE_CONF, s->site)));
}

int setup_write_host_conf(struct setup *s, const char *path)
{
	char text[VT_CONF_FILE_MAX] = "";
	const char *witness = s->model.site.witness;
	int rc = vt_read_file(VT_HOST_CONF, text, sizeof text, &s->fail);
	if ((rc < 0 && rc != -ENOENT) ||
	    (witness[0] && vt_unitfile_put(text, "witness", witness, &s->fail) < 0))
		return -EIO;
	return setup_write(s, path, text, 0644);
}

static int write_witness(struct setup *s)
{
	if (setup_write_host_conf(s, VT_HOST_CONF) < 0)
		return -EIO;
	return setup_run(s, NULL, SYSTEMCTL("restart", "vmtwind"));
}

static bool site_is_due(struct setup *s)
{
	return !setup_file_is(VT_SITE_CONF, s->site);
}

static int write_site(struct setup *s)
{
	return setup_write(s, VT_SITE_CONF, s->site, 0644);
}

/* The timer is not enabled if the administrator has masked it. */
static bool timer_is_due(struct setup *)
{
	return access("/etc/systemd/system/timers.target.wants/" VERIFY_TIMER, F_OK) < 0 &&
	       access("/etc/systemd/system/" VERIFY_TIMER, F_OK) < 0;
}

static int enable_timer(struct setup *s)
{
	return setup_run(s, NULL, SYSTEMCTL("enable", "--now", VERIFY_TIMER));
}

static bool has_debians(struct setup *s)
{
	return s->here == SETUP_DEBIAN;
}

/* The questions may have been on the screen for a long time, so the host is inspected again. */
static int remove_debians(struct setup *s)
{
	if (setup_inspect_local(s) < 0)
		return -EINVAL;
	if (has_debians(s))
		return setup_run(s, NULL, PCS("cluster", "destroy"));
	return 0;
}

static bool is_unauthorised(struct setup *s)
{
	return !s->authorised;
}

static bool has_no_cluster(struct setup *s)
{
	return s->here != SETUP_PAIR;
}

static bool start_is_due(struct setup *s)
{
	return !s->running || setup_both_are_online(s) < 0;
}

static bool has_device(struct setup *s)
{
	return s->model.site.device_host[0];
}

/*
 * The roles in which a host takes a step. The other host takes an accepted password as the sign
 * that this one is prepared.
 */
enum { PREPARES = 1, LEADS = 2, JOINS = 4 };

static const struct step {
	unsigned roles;
	const char *text;
	bool (*is_due)(struct setup *s); /* NULL: always */
	int (*take)(struct setup *s);
} steps[] = {
    {PREPARES | JOINS, "give this host's name its real address in " HOSTS_FILE, name_is_due,
     correct_name},
    {PREPARES, "store the BMCs' passwords, for root only", setup_bmc_is_due, setup_bmc_store},
    {PREPARES, "get a certificate from the quorum device", setup_certificate_is_due,
     setup_certificate_fetch},
    {PREPARES, "write the witness into " VT_HOST_CONF, witness_is_due, write_witness},
    {PREPARES, "write " VT_SITE_CONF, site_is_due, write_site},
    {PREPARES | JOINS, "have both copies of each VM compared once a month", timer_is_due,
     enable_timer},
    {PREPARES | JOINS, "remove Debian's empty cluster of one host", has_debians, remove_debians},
    {PREPARES | JOINS, "set the password of hacluster", is_unauthorised, setup_set_password},

    {JOINS, "make an empty copy of each unit", NULL, setup_join_units},
    {JOINS, "copy the cluster's keys and settings", NULL, setup_join_files},
    {JOINS, "let pcs use both hosts", is_unauthorised, setup_join_authorise},
    {JOINS, "lock the password of hacluster on both hosts", NULL, setup_join_lock},
    {JOINS, "join the cluster", NULL, setup_join_start},

    {LEADS, "let pcs use both hosts", is_unauthorised, setup_authorise},
    {LEADS, "make the cluster", has_no_cluster, setup_create_cluster},
    {LEADS, "start the cluster on both hosts", start_is_due, setup_start_cluster},
    {LEADS, "tell the other host the timing", setup_wants_new_timing, setup_share_timing},
    {LEADS, "compare the settings with the other host's", NULL, setup_meet_peer},
    {LEADS, "lock the password of hacluster on both hosts", NULL, setup_lock_passwords},
    {LEADS, "add the quorum device", setup_device_is_due, setup_device_add},
    {LEADS, "make sure that both hosts have its vote", has_device, setup_device_start},
    {LEADS, "configure the fence devices and their levels", setup_applies_first, setup_apply},
    {LEADS, "keep Pacemaker from waiting for the system disk", NULL, setup_spare_system_disk},
    {LEADS, "shorten corosync's times", setup_wants_fast_timing, setup_time_corosync},
    {LEADS, "give each unit the timing", setup_wants_new_timing, setup_time_units},
    {LEADS, "renew the workers that need it: the VMs move live, and back",
     setup_worker_restart_is_due, setup_restart_workers},
    {LEADS, "lengthen corosync's times", setup_wants_normal_timing, setup_time_corosync},
    {LEADS, "accept the quorum device's vote only over TLS", setup_device_tls_is_due,
     setup_device_require_tls},
};
#define STEPS (sizeof steps / sizeof steps[0])

/* Returns a mask with a bit for each step that is due in this role. */
static unsigned plan(struct setup *s, unsigned role)
{
	unsigned due = 0;
	for (size_t i = 0; i < STEPS; i++)
		if ((steps[i].roles & role) && (!steps[i].is_due || steps[i].is_due(s)))
			due |= 1u << i;
	return due;
}

static int take(struct setup *s, unsigned due)
{
	printf("\nOn %s, this command will:\n%s", s->self, due ? "" : "  change nothing\n");
	for (size_t i = 0; i < STEPS; i++)
		if (due & 1u << i)
			printf("  - %s\n", steps[i].text);
	if (s->options.dry_run) {
		puts("nothing was changed (--dry-run)");
		return 0;
	}
	if (due && !s->options.yes && !(setup_may_ask(s) && setup_agrees("Go on?")))
		return setup_fail(s, "not confirmed; answer y on a terminal, or add --yes");
	s->changed = true;
	for (size_t i = 0; i < STEPS; i++) {
		if (!(due & 1u << i))
			continue;
		printf("%s: %s\n", s->self, steps[i].text);
		if (steps[i].take(s) < 0)
			return -EIO;
	}
	return setup_flush(s);
}

static int join(struct setup *s)
{
	if (setup_join_check(s) < 0 || take(s, plan(s, JOINS)) < 0)
		return -EINVAL;
	if (s->options.dry_run)
		return 0;
	s->finished = true;
	printf("%s is in the cluster. `vmtwin status` shows how far the copies are, and what the "
	       "VMs\nlack here.\n",
	       s->self);
	if (setup_inspect_local(s) < 0)
		return -EINVAL;
	return setup_prove_bmcs(s);
}

static bool only_timing_changes(struct setup *s)
{
	char text[VT_CONF_FILE_MAX];
	return setup_wants_new_timing(s) &&
	       vt_read_file(VT_SITE_CONF, text, sizeof text, NULL) == 0 &&
	       vt_unitfile_put(text, "timing", s->options.timing, NULL) == 0 &&
	       strcmp(text, s->site) == 0;
}

int setup_take_steps(struct setup *s)
{
	if (setup_joins(s))
		return join(s);
	if (setup_choose(s) < 0)
		return -EINVAL;
	unsigned due = plan(s, PREPARES);
	/*
	 * Either host may lead on a finished site, so that each can test the other one's fencing.
	 */
	bool leads = s->me == 0 || ((due == 0 || only_timing_changes(s)) && s->running &&
				    s->cib.devices > 0 && !setup_device_is_due(s));
	setup_print_site(s);
	if (setup_preview(s) < 0)
		return -EINVAL;
	if (leads)
		due |= plan(s, LEADS);
	int rc = take(s, due);
	if (rc < 0 || s->options.dry_run)
		return rc;
	if (!leads) {
		printf("%s is prepared. The same command on %s does the rest%s:\n", s->self,
		       s->peer, s->options.test ? ", and reboots this host" : "");
		setup_print_command(s);
		if (s->has_made_code)
			printf("It asks for this code: %s\n", s->password);
		return 0;
	}
	s->finished = true;
	if (setup_prove_bmcs(s) < 0)
		return -EINVAL;
	setup_errand(s, "setup-boot"); /* it flushes what pcs has written there */
	setup_print_next_steps(s);
	return setup_offer_test(s);
}
