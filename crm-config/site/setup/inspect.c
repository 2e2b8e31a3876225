// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds out who the two hosts are, how they reach each other, and which cluster they have. */
#include <glib.h>
#include <strings.h>

#include "base/os/address.h"
#include "base/conf/digest.h"
#include "base/files/read_file.h"
#include "crm-config/plan/cib/read.h"
#include "crm-config/site/host/parts.h"
#include "crm-config/site/setup/setup.h"
#include "cluster/pacemaker/ask.h"
#include "protocol/system/names.h"

#define FIRST_MIRROR_PORT 7790
#define PCSD_START_MS 60000

int setup_read_corosync(struct setup *s)
{
	char text[VT_CONF_FILE_MAX];
	memset(&s->corosync, 0, sizeof s->corosync);
	int rc = vt_read_file(VT_COROSYNC_CONF, text, sizeof text, &s->fail);
	if (rc == -ENOENT)
		return vt_fail(&s->fail, rc, VT_COROSYNC_CONF " does not exist");
	if (rc < 0)
		return rc;
	return config_corosync_parse(&s->corosync, text, VT_COROSYNC_CONF, &s->fail);
}

/* A cluster that is stopped has its resources on the disk. */
int setup_read_cib(struct setup *s)
{
	struct vt_fail why = {};
	g_autofree char *text = pacemaker_ask_cib(PACEMAKER_JOB_TIMEOUT_MS, &why);
	if (why.code == PACEMAKER_LATE)
		return setup_fail(s, "%s", why.text);
	s->running = text;
	int rc = 0;
	if (!s->running) {
		text = g_malloc(CONFIG_CIB_BYTES_MAX);
		rc = vt_read_file(CIB_FILE, text, CONFIG_CIB_BYTES_MAX, &s->fail);
	}
	if (rc == 0)
		rc = config_cib_parse(&s->cib, text, CIB_FILE, &s->fail);
	return rc == -ENOENT ? 0 : rc;
}

static int name_hosts(struct setup *s)
{
	const char **host = s->options.host;
	bool known = config_model_load(&s->model, VT_SITE_CONF, VT_UNIT_DIR, NULL) == 0;
	for (int i = 0; i < CONFIG_HOSTS; i++) {
		const struct config_node *node = &s->corosync.node[i];
		if (!host[i] && known)
			host[i] = s->model.site.host[i];
		if (!host[i] && s->corosync.node_count == CONFIG_HOSTS)
			host[i] = node->name[0] ? node->name : node->addr[0];
		if (!host[i] && setup_may_ask(s))
			host[i] = setup_ask("Name of %s host:", i ? "the other" : "this");
		if (!host[i] || !vt_host_name_ok(host[i], strlen(host[i])) ||
		    vt_address_parse(&(struct in6_addr){}, NULL, host[i]))
			return setup_fail(s, "give the names of the two hosts, as in: vmtwin setup "
					     "host1 host2");
	}
	int first = strcasecmp(host[0], host[1]) > 0;
	for (int i = 0; i < CONFIG_HOSTS; i++)
		snprintf(s->host[i], sizeof s->host[i], "%s", host[i ^ first]);
	s->me = !setup_is_local(s->host[0]);
	if (!setup_is_local(s->host[s->me]))
		return setup_fail(s,
				  "neither %s nor %s is a name of this host; correct the names, or "
				  "put both into /etc/hosts",
				  s->host[0], s->host[1]);
	s->self = s->host[s->me];
	s->peer = s->host[!s->me];
	return 0;
}

static int add_ring(struct setup *s, const char *given)
{
	char text[SETUP_LINE_MAX], *second = text;
	snprintf(text, sizeof text, "%s", given);
	const char *first = strsep(&second, ",");
	struct in6_addr number;
	bool four[CONFIG_HOSTS];
	if (!second || !vt_address_parse(&number, &four[0], first) ||
	    !vt_address_parse(&number, &four[1], second) || four[0] != four[1] ||
	    vt_address_fault(first) || vt_address_fault(second) ||
	    setup_is_local(first) == setup_is_local(second) || s->rings == CONFIG_RINGS_MAX)
		return setup_fail(s,
				  "--ring %s: give an address of this host and one of %s in the "
				  "same network, as in 10.1.0.1,10.1.0.2, for up to %d networks",
				  given, s->peer, CONFIG_RINGS_MAX);
	int owner = setup_is_local(first) ? s->me : !s->me;
	snprintf(s->ring[s->rings][owner], HOST_ADDR_MAX, "%.*s", HOST_ADDR_MAX - 1, first);
	snprintf(s->ring[s->rings++][!owner], HOST_ADDR_MAX, "%s", second);
	return 0;
}

/* The network of the hosts' names is always a ring: the last one, unless it was given. */
int setup_find_rings(struct setup *s)
{
	bool given = false;
	int rc = 0;
	s->rings = 0;
	for (unsigned i = 0; i < s->options.ring.count && rc == 0; i++) {
		rc = add_ring(s, s->options.ring.item[i]);
		given |= rc == 0 && vt_address_same(s->ring[i][!s->me], s->address[!s->me]);
	}
	if (!given && s->rings < CONFIG_RINGS_MAX)
		memcpy(s->ring[s->rings++], s->address, sizeof s->address);
	for (unsigned i = 0; i < s->rings && rc == 0; i++)
		rc = setup_need_port(s, s->ring[i][!s->me], FIRST_MIRROR_PORT, NULL);
	return rc;
}

/* One quorum device can serve many sites, and tells them apart by this name only. */
static void name_cluster(struct setup *s)
{
	char text[sizeof s->host + sizeof s->address], hash[VT_HASH_MAX];
	snprintf(text, sizeof text, "%s %s %s %s", s->host[0], s->host[1], s->address[0],
		 s->address[1]);
	vt_digest_text(text, hash);
	if (s->here == SETUP_PAIR || s->options.cluster)
		snprintf(s->cluster, sizeof s->cluster, "%s",
			 s->here == SETUP_PAIR ? s->corosync.name : s->options.cluster);
	else
		snprintf(s->cluster, sizeof s->cluster, "twin-%.8s", hash);
}

static bool has_ring(const struct setup *s, unsigned ring)
{
	const struct config_node *node = config_corosync_node(&s->corosync, s->self);
	for (int i = 0; node && i < CONFIG_LINKS_MAX; i++)
		if (vt_address_same(node->addr[i], s->ring[ring][s->me]))
			return true;
	return false;
}

/* Refuses options that would change the name or the rings of an existing cluster. */
static int fits_cluster(struct setup *s)
{
	if (s->options.cluster && strcmp(s->options.cluster, s->cluster) != 0)
		return setup_fail(s, "the cluster exists, and is called %s; leave --cluster out",
				  s->cluster);
	for (unsigned i = 0; i < s->options.ring.count; i++) {
		if (add_ring(s, s->options.ring.item[i]) < 0)
			return -EINVAL;
		if (!has_ring(s, i))
			return setup_fail(s,
					  "the cluster exists; to give it another ring, run `pcs "
					  "cluster link add %s=%s %s=%s`",
					  s->host[0], s->ring[i][0], s->host[1], s->ring[i][1]);
	}
	return 0;
}

int setup_inspect_local(struct setup *s)
{
	int rc = setup_read_corosync(s);
	if ((rc < 0 && rc != -ENOENT) || setup_read_cib(s) < 0 || (!s->self && name_hosts(s) < 0))
		return -EINVAL;
	unsigned resources = s->cib.devices + s->cib.resources + s->cib.others;
	s->here = setup_judge_cluster(rc == 0 ? &s->corosync : NULL, resources, s->self, s->peer);
	if (s->here == SETUP_FOREIGN && s->corosync.node_count > 1)
		return setup_fail(s,
				  "this host's cluster does not have both %s and %s; give the "
				  "names that `crm_node -l` lists, or none",
				  s->host[0], s->host[1]);
	if (s->here == SETUP_FOREIGN)
		return setup_fail(s,
				  "this host has a cluster of its own, with %u resources; see `pcs "
				  "config`. If nothing needs it, remove it yourself: `pcs cluster "
				  "destroy`",
				  resources);
	if (s->here != SETUP_PAIR) {
		memset(&s->corosync, 0, sizeof s->corosync);
		s->running = false;
	}
	return 0;
}

/* The hosts' own names for each other count, also where a host has several addresses. */
static int find_addresses(struct setup *s)
{
	char *own = s->address[s->me], *other = s->address[!s->me];
	if (setup_resolve(s, s->peer, other) < 0)
		return -EINVAL;
	enum vt_family family = strchr(other, ':') ? VT_SIX : VT_FOUR;
	if (vt_names_getaddrinfo(s->self, family, own, HOST_ADDR_MAX) == 0 &&
	    !vt_address_fault(own))
		return 0;
	return setup_own_address(s, other, own);
}

/* A wrong file name is not printed, because somebody may have given the password in its place. */
static int find_files(struct setup *s)
{
	const struct setup_list *files = &s->options.bmc_password_file;
	if (s->options.password_file && !setup_exists(s->options.password_file))
		return setup_fail(s, "--password-file names no file; write the password into one");
	for (unsigned i = 0; i < files->count; i++) {
		const struct setup_list one = {1, {files->item[i]}};
		const char *file = setup_for_host(&one, s->self);
		if (!file)
			file = setup_for_host(&one, s->peer);
		if (!file)
			file = files->item[i];
		if (!setup_exists(file))
			return setup_fail(s,
					  "--bmc-password-file names no file; write the password "
					  "into one, and give FILE, %s=FILE or %s=FILE",
					  s->host[0], s->host[1]);
	}
	return 0;
}

static int both_have_pcsd(struct setup *s)
{
	for (int i = 0; i < CONFIG_HOSTS; i++)
		if (setup_need_port(s, s->address[i], PCSD_PORT,
				    "pcs must be installed there, and its service must run: "
				    "`systemctl enable --now pcsd`") < 0)
			return -EAGAIN;
	return 0;
}

/* This only warns, because units on DRBD need no worker. */
static void warn_of_kernel(void)
{
	static struct findings findings; /* large */
	struct host_system system = {.progress = HOST_FINISHED};
	host_inspect_worker_needs(&system);
	host_check_worker_needs(&system, &findings);
	for (unsigned i = 0; i < findings.count; i++)
		if (findings.list[i].severity == FINDING_ERROR)
			printf("RISK: no VM can be mirrored on this host yet. %s.\n",
			       findings.list[i].text);
}

int setup_inspect_hosts(struct setup *s)
{
	if (setup_need_program(s, PCS_PATH, "pcs") < 0 || setup_inspect_local(s) < 0 ||
	    find_files(s) < 0 || find_addresses(s) < 0)
		return -EINVAL;
	warn_of_kernel();
	/* On a host that has just booted, pcsd is the last to start. */
	if (setup_wait(s, s->here == SETUP_PAIR ? PCSD_START_MS : 0, both_have_pcsd) < 0)
		return -EINVAL;
	name_cluster(s);
	int rc;
	if (s->here == SETUP_PAIR)
		rc = fits_cluster(s);
	else
		rc = setup_find_rings(s);
	if (rc < 0)
		return -EINVAL;
	s->authorised = s->here == SETUP_PAIR &&
			setup_try(s, NULL, PCS("status", "pcsd", s->host[0], s->host[1])) == 0;
	return setup_find_password(s);
}
