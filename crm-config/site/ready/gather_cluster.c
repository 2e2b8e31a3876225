// SPDX-License-Identifier: GPL-2.0-or-later
/* Asks corosync, Pacemaker and vmtwind for what the verdict on the cluster needs. */
#include <corosync/votequorum.h>
#include <errno.h>
#include <stdlib.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/os/clock.h"
#include "base/files/read_file.h"
#include "base/ready/pause.h"
#include "base/ready/versions.h"
#include "base/text/xml.h"
#include "crm-config/plan/cib/bind.h"
#include "crm-config/plan/cib/outage.h"
#include "crm-config/plan/cib/read.h"
#include "crm-config/plan/cluster/parts.h"
#include "crm-config/site/ready/cluster.h"
#include "crm-config/site/ready/judge.h"
#include "protocol/ipc/ask_daemon.h"
#include "cluster/pacemaker/forecast.h"
#include "cluster/pacemaker/allowance.h"
#include "cluster/pacemaker/ask.h"
#include "vm/files/auto.h"

#define ANSWER_MS 5000
#define CONF_MAX (256u << 10)

struct work {
	struct config_corosync corosync;
	struct config_cib cib;
	struct vt_hostconf host;
	struct config_facts facts;
	struct pacemaker_state *now;
	char *cib_text;
	struct vt_kv status;
	struct vt_fail twin;
	uint32_t twin_ms;
	char conf[CONF_MAX];
};

/* ---- the VMs' resources ---------------------------------------------------------------------- */

static const char *parameter(const xmlNode *primitive, const char *name)
{
	for (const xmlNode *set = primitive->children; set; set = set->next)
		for (const xmlNode *n = set->children; n; n = n->next)
			if (vt_xml_is(set, "instance_attributes") &&
			    strcmp(vt_xml_attr(n, "name"), name) == 0)
				return vt_xml_attr(n, "value");
	return "";
}

static void take_moves(const xmlNode *primitive, struct ready_resource *r)
{
	const struct pacemaker_allowance a =
	    pacemaker_allowance_of(primitive->doc, vt_xml_attr(primitive, "id"), "");
	r->migrates = config_may_migrate(primitive);
	r->move_s = pacemaker_share_out(&a, 0).live_s;
	r->shutdown_s = pacemaker_live_in_shutdown_s(&a);
}

/* libxml2 limits how deep elements lie. */
static void take_configs(const xmlNode *parent, struct ready_site *site)
{
	for (const xmlNode *n = parent ? parent->children : NULL; n; n = n->next) {
		if (!vt_xml_is(n, "primitive")) {
			take_configs(n, site);
			continue;
		}
		bool vm = strcmp(vt_xml_attr(n, "provider"), "vmtwin") == 0 &&
			  strcmp(vt_xml_attr(n, "type"), "vm") == 0;
		for (unsigned i = 0; vm && i < site->units; i++)
			if (strcmp(parameter(n, "unit"), site->unit[i].name) == 0) {
				vt_xml_copy(site->resource[i].config, VT_PATH_MAX,
					    parameter(n, "config"));
				take_moves(n, &site->resource[i]);
			}
	}
}

static void find_resources(const struct work *w, struct ready_site *site)
{
	g_autoptr(xmlDoc) doc = vt_xml_read(w->cib_text);
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	take_configs(vt_xml_child(vt_xml_child(root, "configuration"), "resources"), site);
	for (unsigned i = 0; i < site->units; i++) {
		const struct pacemaker_resource *vm =
		    vm_find(w->now, site->unit[i].name, site->unit[i].domain);
		site->resource[i].disabled = vm && vm->disabled;
		vt_pause_note(site->unit[i].name,
			      config_pause_obstacle(&w->cib, &w->host, site->unit[i].name));
	}
}

/* ---- the cluster ----------------------------------------------------------------------------- */

/* With auto_tie_breaker one half of the cluster continues. Which one is not worked out. */
static void count_votes(const struct config_corosync *conf, struct ready_cluster *c)
{
	const struct config_node *peer = config_corosync_node(conf, c->peer);
	struct votequorum_info info;
	votequorum_handle_t handle;
	if (!peer || conf->auto_tie_breaker || votequorum_initialize(&handle, NULL) != CS_OK)
		return;
	if (votequorum_getinfo(handle, 0, &info) == CS_OK && info.total_votes > peer->votes) {
		c->votes_left = info.total_votes - peer->votes;
		c->quorum = info.quorum;
	}
	votequorum_finalize(handle);
}

/* Gives up before this process would be killed, so that no tool is left waiting. */
static int ask_pacemaker(const struct ready_site *site, struct work *w, struct vt_fail *fail)
{
	struct vt_fail why = {.code = 0};
	uint64_t end_ns = vt_boottime_in_ms(READY_LIMIT_MS - ANSWER_MS);
	w->cib_text = pacemaker_ask_cib(vt_ms_until(end_ns), &why);
	w->now = NULL;
	if (w->cib_text)
		w->now = pacemaker_ask(vt_ms_until(end_ns) + 1, &why);
	if (!w->now && why.code == PACEMAKER_LATE)
		return vt_fail(fail, -ETIMEDOUT,
			       "Pacemaker on %s runs, but does not answer in time", site->self);
	if (!w->now || !w->now->coordinator)
		return vt_fail(fail, -EHOSTDOWN, "Pacemaker on %s does not answer, or is starting",
			       site->self);
	pacemaker_parse_dependencies(w->now, w->cib_text);
	return config_cib_parse(&w->cib, w->cib_text, "the live CIB", fail);
}

static int find_out(const struct ready_site *site, struct work *w, struct vt_fail *fail)
{
	struct vt_kv reply;
	w->facts = (struct config_facts){.corosync = &w->corosync,
					 .cib = &w->cib,
					 .host = &w->host,
					 .unit = site->unit,
					 .units = site->units,
					 .named = site->units};
	int rc = ask_pacemaker(site, w, fail);
	if (rc == 0)
		rc = vt_read_file(VT_COROSYNC_CONF, w->conf, sizeof w->conf, fail);
	if (rc == 0)
		rc = config_corosync_parse(&w->corosync, w->conf, VT_COROSYNC_CONF, fail);
	if (rc == 0)
		rc = vt_hostconf_load(&w->host, site->host_conf, fail);
	if (rc == 0)
		rc = daemon_ask("status", site->unit[0].name, NULL, 0, ANSWER_MS, &w->status, fail);
	if (rc == 0 && config_uses_vmtwin(&w->facts) &&
	    daemon_ask("fence-ready", "", NULL, 0, ANSWER_MS, &reply, &w->twin) == 0) {
		w->twin.text[0] = '\0';
		w->twin_ms = (uint32_t)vt_kv_long(&reply, "need_ms", 0);
	}
	return rc;
}

static const char *peer_of(const struct ready_site *site, unsigned unit)
{
	return vt_unitconf_peer(&site->unit[unit], site->self);
}

/*
 * Returns the forecast of the state after the peer's death, or NULL if it is unknown. The last one
 * is reused for the same CIB, unless a rule in that depends on the time.
 */
static const struct pacemaker_state *without_peer(struct ready_site *site, const struct work *w,
						  const char *peer)
{
	uint64_t signature =
	    XXH3_64bits_withSeed(w->cib_text, strlen(w->cib_text), XXH3_64bits(peer, strlen(peer)));
	if (signature == site->then_signature && !strstr(w->cib_text, "<date_expression"))
		return &site->then;
	site->then_signature = 0;
	g_autofree struct forecast *plan =
	    forecast_make(w->cib_text, w->now,
			  &(struct forecast_event){.host = site->self, .failed = peer}, NULL);
	if (!plan)
		return NULL;
	site->then = plan->then;
	site->then_signature = signature;
	return &site->then;
}

static const char *witness_problem(const struct vt_kv *status)
{
	const char *witness = daemon_word(status, "witness");
	if (!witness[0] || strcmp(witness, "reached") == 0)
		return "";
	if (strcmp(witness, "not-reached") == 0)
		return "not reached";
	return daemon_word(status, "witness-text");
}

/*
 * Judges all units that have the same peer as the unit `first`. Returns false if
 * ready_check_place() does so for any of them.
 */
static bool judge_pair(struct ready_site *site, const struct work *w, unsigned first,
		       struct vt_ready *out)
{
	struct vt_ready survival = {.state = VT_READY_YES};
	struct ready_cluster c = {
	    .self = site->self,
	    .peer = peer_of(site, first),
	    .facts = &w->facts,
	    .now = w->now,
	    .witness_problem = witness_problem(&w->status),
	    .twin_problem = w->twin.text,
	    .too_old = vt_host_is_too_old(true),
	    .twin_ms = w->twin_ms,
	};
	bool needed = false, explained = true;
	for (unsigned i = first; i < site->units; i++)
		needed = needed || ready_would_start_here(&c, &site->unit[i]);
	if (needed)
		c.then = without_peer(site, w, c.peer);
	count_votes(&w->corosync, &c);
	ready_check_survival(&c, &survival);
	for (unsigned i = first; i < site->units; i++) {
		if (strcmp(peer_of(site, i), c.peer) != 0)
			continue;
		out[i] = survival;
		explained &= ready_check_place(&c, &site->unit[i], &out[i]);
	}
	return explained;
}

static bool judge(struct ready_site *site, struct vt_ready *out, bool *explained,
		  struct vt_fail *fail)
{
	g_autofree struct work *w = g_new0(struct work, 1);
	int rc = find_out(site, w, fail);
	if (rc == 0)
		find_resources(w, site);
	for (unsigned i = 0; rc == 0 && i < site->units; i++)
		if (out[i].state == VT_READY_UNREPORTED)
			*explained &= judge_pair(site, w, i, out);
	free(w->now);
	free(w->cib_text);
	return rc == 0;
}

/*
 * The CIB is read a moment before the state. If a standby or a ban ends in between, the forecast
 * has a refusal whose cause is gone. So such a refusal counts only if a second check finds it too.
 */
bool ready_judge_cluster(struct ready_site *site, struct vt_ready *out, struct vt_fail *fail)
{
	uint64_t late_ns = vt_boottime_in_ms(ANSWER_MS);
	bool explained = true, judged = judge(site, out, &explained, fail);
	if (explained || vt_boottime_ns() > late_ns)
		return judged;
	for (unsigned i = 0; i < site->units; i++)
		out[i].state = VT_READY_UNREPORTED;
	return judge(site, out, &explained, fail);
}
