// SPDX-License-Identifier: GPL-2.0-or-later
/* The steps of vmtwin setup that concern both hosts. */
#include <glib.h>
#include <stdlib.h>

#include "base/conf/unitfile.h"
#include "base/files/read_file.h"
#include "crm-config/site/change/apply.h"
#include "crm-config/site/setup/setup.h"
#include "cluster/pacemaker/ask.h"
#include "cluster/pacemaker/tools.h"

#define SAVED_INPUTS(...) \
	ARGV(CRM_ATTRIBUTE, "--type", "crm_config", "--name", "pe-input-series-max", __VA_ARGS__)
#define PERSON_MS (15 * 60 * 1000) /* until somebody has typed the command on the other host */
#define START_MS (5 * 60 * 1000)
#define ADDR_WORD_MAX (HOST_ADDR_MAX + 8)

static int wait_for_person(struct setup *s, int (*done)(struct setup *s))
{
	int rc = done(s);
	if (rc != -EAGAIN)
		return rc;
	printf("If you have not done so yet, run this on %s now:\n", s->peer);
	setup_print_command(s);
	return setup_wait(s, PERSON_MS, done);
}

static int peer_has_password(struct setup *s)
{
	/* On a host whose pcs still has its logins, vmtwin setup sets no password. */
	if (s->running)
		setup_errand(s, "setup-open");
	if (setup_inspect_peer(s) < 0)
		return -EINVAL;
	if (s->there == SETUP_UNKNOWN)
		return vt_fail(&s->fail, -EAGAIN,
			       "%s does not accept this host's login: vmtwin setup has not run "
			       "there, or was given another password",
			       s->peer);
	if (s->there == SETUP_DEBIAN)
		return vt_fail(&s->fail, -EAGAIN, "vmtwin setup has not run on %s", s->peer);
	return 0;
}

int setup_authorise(struct setup *s)
{
	/* A setup on the other host may have locked this host's password meanwhile. */
	if (wait_for_person(s, peer_has_password) < 0 || setup_set_password(s) < 0)
		return -EINVAL;
	return setup_run(s, s->password,
			 PCS("host", "auth", s->host[0], s->host[1], "-u", "hacluster"));
}

/* --force is never given, so that pcs too refuses a host that has a cluster. */
static int run_cluster_setup(struct setup *s)
{
	char addr[CONFIG_HOSTS][CONFIG_RINGS_MAX][ADDR_WORD_MAX], token[32];
	const char *argv[CONFIG_HOSTS * (CONFIG_RINGS_MAX + 1) + 8] = {PCS_PATH, "cluster", "setup",
								       s->cluster};
	const char **word = argv + 4;
	for (int i = 0; i < CONFIG_HOSTS; i++) {
		*word++ = s->host[i];
		for (unsigned ring = 0; ring < s->rings; ring++) {
			snprintf(addr[i][ring], ADDR_WORD_MAX, "addr=%s", s->ring[ring][i]);
			*word++ = addr[i][ring];
		}
	}
	snprintf(token, sizeof token, "token=%u", s->model.site.token_ms);
	word[0] = "totem";
	word[1] = token;
	return setup_run(s, NULL, argv);
}

/*
 * pcs gives the hosts their keys first, and corosync.conf last. If it is killed then, one host may
 * lack that file: this step and the next one bring it there.
 */
int setup_create_cluster(struct setup *s)
{
	if (setup_joins(s))
		return setup_fail(s,
				  "%s has the cluster already, which this host must join instead",
				  s->peer);
	int rc;
	if (s->there == SETUP_PAIR)
		rc = setup_write(s, VT_COROSYNC_CONF, s->peer_corosync, 0644);
	else
		rc = run_cluster_setup(s);
	s->here = SETUP_PAIR;
	if (rc < 0)
		return rc;
	return setup_read_corosync(s);
}

int setup_start_cluster(struct setup *s)
{
	bool has_run = setup_exists(CIB_FILE);
	if (setup_try(s, NULL, PCS("cluster", "corosync", s->peer)) != 0) {
		if (has_run)
			return setup_fail(s,
					  "%s has no cluster; to let it join this one, run `vmtwin "
					  "setup %s %s` there",
					  s->peer, s->host[0], s->host[1]);
		if (setup_run(s, NULL, PCS("cluster", "sync")) < 0)
			return -EIO;
	}
	if (!has_run && setup_run(s, NULL, PCS("cluster", "enable", s->host[0], s->host[1])) < 0)
		return -EIO;
	if (setup_run(s, NULL, PCS("cluster", "start", s->host[0], s->host[1])) < 0)
		return -EIO;
	if (setup_wait(s, START_MS, setup_both_are_online) == 0)
		return 0;
	return setup_fail(s, "the hosts do not find each other; a firewall must let UDP ports 5405 "
			     "to 5412 through, and `corosync-cfgtool -s` shows the rings");
}

int setup_install_draft(struct setup *s)
{
	char text[VT_CONF_FILE_MAX];
	if (vt_read_file(SETUP_DRAFT, text, sizeof text, &s->fail) < 0 ||
	    setup_write(s, VT_COROSYNC_CONF, text, 0644) < 0 ||
	    setup_run(s, NULL, PCS("cluster", "sync")) < 0)
		return -EIO;
	return setup_run(s, NULL, PCS("cluster", "reload", "corosync"));
}

int setup_both_are_online(struct setup *s)
{
	g_autofree struct pacemaker_state *crm = pacemaker_ask(PACEMAKER_JOB_TIMEOUT_MS, NULL);
	int online = 0;
	for (unsigned i = 0; crm && crm->coordinator && i < crm->nodes; i++) {
		const struct pacemaker_node *n = &crm->node[i];
		online +=
		    n->online && (strcmp(n->name, s->self) == 0 || strcmp(n->name, s->peer) == 0);
	}
	if (online != CONFIG_HOSTS)
		return vt_fail(&s->fail, -EAGAIN, "Pacemaker does not have both hosts yet");
	return 0;
}

static int peer_is_prepared(struct setup *s)
{
	char key[VT_UNITFILE_KEY_MAX];
	if (setup_errand(s, "setup-meet") != 0)
		return vt_fail(&s->fail, -EAGAIN, "%s is not prepared: %s", s->peer, s->output);
	if (vt_unitfile_differ(s->site, s->output, key))
		return vt_fail(&s->fail, -EAGAIN,
			       "'%s' is different in " VT_SITE_CONF
			       " of %s; vmtwin setup needs the same options on both hosts",
			       key, s->peer);
	return 0;
}

int setup_meet_peer(struct setup *s)
{
	return wait_for_person(s, peer_is_prepared);
}

int setup_answer_meeting(struct setup *s)
{
	s->here = SETUP_PAIR;
	if (vt_read_file(VT_SITE_CONF, s->site, sizeof s->site, &s->fail) < 0 ||
	    config_model_load_with(&s->model, s->site, VT_SITE_CONF, VT_UNIT_DIR, &s->fail) < 0 ||
	    setup_read_corosync(s) < 0)
		return -EINVAL;
	vt_unitconf_make_plain(s->site, s->site);
	memcpy(s->cluster, s->corosync.name, sizeof s->cluster);
	if (setup_certificate_install(s) < 0)
		return -EINVAL;
	fputs(s->site, stdout);
	return 0;
}

/* Applies the site's fencing and properties. The messages go to s->output. */
static int apply_site(struct setup *s, struct config_apply job)
{
	job.site_only = true;
	job.out = job.errors = fmemopen(s->output, sizeof s->output, "w+");
	if (!job.out)
		return setup_fail(s, "out of memory");
	enum exit_code code = config_apply(&job, &s->fail);
	fclose(job.out);
	free(job.plan);
	s->output[sizeof s->output - 1] = '\0';
	vt_replace_control_chars(s->output);
	if (code == EX_DONE)
		return 0;
	fputs(s->output, stderr);
	return -EIO;
}

int setup_preview(struct setup *s)
{
	static const char corosync[] = SETUP_DRAFT, site[] = SETUP_SCRATCH "/site.conf",
			  host[] = SETUP_SCRATCH "/vmtwind.conf";
	const struct config_apply dry_run = {.dry_run = true,
					     .site_conf = site,
					     .host_conf = host,
					     .corosync_conf = corosync};
	if (!s->running || s->cib.devices + s->cib.resources + s->cib.others == 0)
		return 0;
	if (setup_write(s, site, s->site, 0600) < 0 || setup_write_host_conf(s, host) < 0 ||
	    setup_device_draft(s) < 0 || (setup_wants_fast_timing(s) && setup_draft_times(s) < 0) ||
	    apply_site(s, dry_run) < 0)
		return -EINVAL;
	printf("\nA trial on a copy of the cluster's configuration:\n%s", s->output);
	return 0;
}

static int devices_run(struct setup *s)
{
	g_autofree struct pacemaker_state *crm = pacemaker_ask(PACEMAKER_JOB_TIMEOUT_MS, &s->fail);
	int rc = crm ? 0 : -EAGAIN;
	bool serving = crm && !crm->maintenance;
	for (unsigned i = 0; serving && i < crm->nodes; i++)
		serving = !crm->node[i].standby && !crm->node[i].maintenance;
	for (unsigned i = 0; serving && i < crm->resources; i++) {
		const struct pacemaker_resource *r = &crm->resource[i];
		if (r->kind == PACEMAKER_DEVICE && !r->disabled &&
		    (!r->node[0] || r->failed || r->pending[0]))
			rc =
			    vt_fail(&s->fail, -EAGAIN,
				    "the fence device %s has not started; see `pcs status`", r->id);
	}
	return rc;
}

int setup_apply(struct setup *s)
{
	if (apply_site(s, (struct config_apply){}) < 0)
		return -EIO;
	return setup_wait(s, START_MS, devices_run);
}

/* While that write hangs Pacemaker restarts its daemons, and then the VMs. A person's choice stays.
 */
int setup_spare_system_disk(struct setup *s)
{
	if (setup_try(s, NULL, SAVED_INPUTS("--query")) == 0)
		return 0;
	return setup_run(s, NULL, SAVED_INPUTS("--update", "0"));
}
