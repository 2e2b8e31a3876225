// SPDX-License-Identifier: GPL-2.0-or-later
/* Checks corosync's addresses, times, votes and quorum device, and the witnesses. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/os/address.h"
#include "crm-config/plan/cluster/parts.h"

#define TOKEN_SHORT_MS 1000
#define TOKEN_LONG_MS 10000

static const char *name_of(const struct config_node *n)
{
	return n->name[0] ? n->name : n->addr[0];
}

static void check_totem(const struct config_corosync *c, struct findings *out)
{
	char token[CONFIG_SECONDS_TEXT], consensus[CONFIG_SECONDS_TEXT], need[CONFIG_SECONDS_TEXT],
	    how[96] = "";
	uint64_t need_ms = (uint64_t)c->real_token_ms * 6 / 5;
	config_seconds(c->real_token_ms, token);
	config_seconds(c->consensus_ms, consensus);
	config_seconds(need_ms, need);
	if (c->node_count > 2) {
		char base[CONFIG_SECONDS_TEXT], more[CONFIG_SECONDS_TEXT];
		snprintf(how, sizeof how,
			 "%s + %u x token_coefficient %s = ", config_seconds(c->token_ms, base),
			 c->node_count - 2, config_seconds(c->token_coefficient_ms, more));
	}
	if (c->real_token_ms < TOKEN_SHORT_MS)
		report_finding(out, FINDING_WARNING,
			       "token = %s%s s < 1 s: a busy host or switch is mistaken for a "
			       "failed one; set totem.token: 3000",
			       how, token);
	else if (c->real_token_ms > TOKEN_LONG_MS)
		report_finding(out, FINDING_WARNING,
			       "token = %s%s s > 10 s: a failed host is noticed only after this "
			       "time, and every wait grows by token and consensus %s; set "
			       "totem.token: 3000",
			       how, token, consensus);
	else
		report_finding(out, FINDING_OK, "token = %s%s s, from 1 to 10 s", how, token);
	if (c->consensus_ms < need_ms)
		report_finding(out, FINDING_ERROR,
			       "consensus = %s s < 1.2 x token %s = %s s, the least that "
			       "corosync.conf(5) allows: memberships may not be agreed on; remove "
			       "totem.consensus, or set it to %llu",
			       consensus, token, need, (unsigned long long)need_ms);
	else
		report_finding(out, FINDING_OK, "consensus = %s s >= 1.2 x token %s = %s s",
			       consensus, token, need);
}

/* Checks the votes. Above all, no node may have quorum alone unless two_node is set. */
static void check_votes(const struct config_corosync *c, struct findings *out)
{
	uint32_t expected = c->expected_votes + (c->device ? c->device_votes : 0);
	if (strcmp(c->provider, "corosync_votequorum") != 0) {
		report_finding(out, FINDING_ERROR,
			       "quorum.provider is '%s': without corosync_votequorum both sides of "
			       "a split continue; set provider: corosync_votequorum",
			       c->provider);
		return;
	}
	if (c->node_count < 2) {
		report_finding(out, FINDING_ERROR,
			       "corosync.conf has %u nodes in its nodelist: the quorum of two "
			       "hosts can't be calculated from that; add both hosts",
			       c->node_count);
		return;
	}
	if (c->two_node && c->node_count <= 2)
		return;
	for (unsigned i = 0; i < c->node_count; i++) {
		const struct config_node *n = &c->node[i];
		if (config_corosync_alone(c, n))
			report_finding(out, FINDING_ERROR,
				       "votes of %s = %u >= quorum, expected_votes %u / 2 + 1 = "
				       "%u: it has quorum alone, as with two_node, although "
				       "two_node is not set; set quorum_votes: 1 and remove "
				       "expected_votes",
				       name_of(n), n->votes, expected, expected / 2 + 1);
	}
	if (c->node_count == 2 && !c->device && !c->auto_tie_breaker &&
	    !config_corosync_alone(c, &c->node[0]))
		report_finding(out, FINDING_WARNING,
			       "quorum = expected_votes %u / 2 + 1 = %u, and nobody but the two "
			       "hosts has a vote: when one host fails, the other one stops too; "
			       "add a quorum device, or two_node: 1 with fencing",
			       expected, expected / 2 + 1);
}

static void check_two_node(const struct config_corosync *c, struct findings *out)
{
	if (!c->two_node)
		return;
	if (!c->wait_for_all)
		report_finding(out, FINDING_WARNING,
			       "wait_for_all = 0 with two_node = 1: a host that boots while it is "
			       "cut off has quorum at once and fences the other one, which does "
			       "the same when it is back; remove wait_for_all: 0");
	if (c->device)
		report_finding(out, FINDING_ERROR,
			       "two_node = 1 together with a quorum device: corosync refuses this, "
			       "or each host keeps quorum alone (quorum 1), whatever the device "
			       "decides; remove two_node");
}

static const struct config_node *node_at(const struct config_corosync *c, const char *host)
{
	for (unsigned i = 0; i < c->node_count; i++) {
		if (host[0] && strcasecmp(c->node[i].name, host) == 0)
			return &c->node[i];
		for (unsigned k = 0; k < CONFIG_LINKS_MAX; k++)
			if (vt_address_same(c->node[i].addr[k], host))
				return &c->node[i];
	}
	return NULL;
}

static void check_device_host(const struct config_corosync *c, struct findings *out)
{
	const struct config_node *n = node_at(c, c->device_host);
	if (!c->device_host[0])
		report_finding(out, FINDING_ERROR,
			       "quorum.device.net.host is not set: the device has no server and "
			       "never votes; set it");
	else if (n || vt_address_is_own(c->device_host))
		report_finding(out, FINDING_ERROR,
			       "quorum.device.net.host = %s is %s itself: its vote is lost "
			       "together with that host; run qnetd on a third machine",
			       c->device_host, n ? name_of(n) : "this host");
}

static void check_algorithm(const struct config_corosync *c, struct findings *out)
{
	if (strcmp(c->algorithm, "ffsplit") == 0) {
		for (unsigned i = 0; i < c->node_count; i++)
			if (c->node[i].votes != 1)
				report_finding(out, FINDING_ERROR,
					       "quorum_votes of %s = %u: ffsplit needs 1 vote for "
					       "each node (corosync-qdevice(8)); remove it",
					       c->node[i].name, c->node[i].votes);
		if (c->device_votes > 1)
			report_finding(out, FINDING_ERROR,
				       "quorum.device.votes = %u%s: ffsplit needs 1 "
				       "(corosync-qdevice(8)); set quorum.device.votes: 1",
				       c->device_votes,
				       c->device_votes_set ? "" : " (one less than the nodes')");
		return;
	}
	report_finding(out, FINDING_ERROR,
		       "quorum.device.net.algorithm = %s: it answers each host according to what "
		       "that host sees. Unlike ffsplit, it does not take the vote from one side "
		       "before it gives it to the other: both hosts of a split may have 1 + 1 = 2 "
		       "votes of 3 for some time; set algorithm: ffsplit",
		       c->algorithm);
}

static void check_device(const struct config_corosync *c, struct findings *out)
{
	char timeout[CONFIG_SECONDS_TEXT], sync[CONFIG_SECONDS_TEXT];
	if (!c->device)
		return;
	if (strcmp(c->device_model, "net") != 0)
		report_finding(out, FINDING_ERROR,
			       "quorum.device.model is '%s': only net is supported; set model: net",
			       c->device_model);
	check_algorithm(c, out);
	check_device_host(c, out);
	if (c->device_votes == 0)
		report_finding(out, FINDING_ERROR,
			       "quorum.device.votes = 0: the device decides nothing; set "
			       "quorum.device.votes: 1");
	if (c->last_man_standing || c->auto_tie_breaker)
		report_finding(out, FINDING_ERROR,
			       "%s = 1 together with a quorum device: votequorum(5) then disables "
			       "the device; remove it",
			       c->last_man_standing ? "last_man_standing" : "auto_tie_breaker");
	config_seconds(c->device_timeout_ms, timeout);
	config_seconds(c->device_sync_ms, sync);
	if (c->device_timeout_ms > c->device_sync_ms)
		report_finding(out, FINDING_ERROR,
			       "quorum.device.timeout = %s s > sync_timeout = %s s: while a "
			       "membership forms, corosync stops waiting for the device before "
			       "qnetd can have noticed (1.2 x timeout) that the other host is "
			       "lost, and the side that should continue stops; remove both (10 and "
			       "30 s)",
			       timeout, sync);
	else
		report_finding(out, FINDING_OK,
			       "quorum.device.timeout = %s s <= sync_timeout = %s s, algorithm %s, "
			       "%u vote",
			       timeout, sync, c->algorithm, c->device_votes);
}

/*
 * Returns the node that has the address of ring k of node n earlier in the nodelist, and sets *ring
 * to its ring. Returns NULL if there is none.
 */
static const struct config_node *other_of(const struct config_corosync *c, unsigned n, unsigned k,
					  unsigned *ring)
{
	for (unsigned i = 0; i <= n; i++)
		for (unsigned r = 0; r < CONFIG_LINKS_MAX && (i < n || r < k); r++)
			if (vt_address_same(c->node[i].addr[r], c->node[n].addr[k])) {
				*ring = r;
				return &c->node[i];
			}
	return NULL;
}

/* Each address must belong to one host and one ring, and be reachable from the other host. */
static void check_addresses(const struct config_corosync *c, struct findings *out)
{
	for (unsigned n = 0; n < c->node_count; n++)
		for (unsigned k = 0; k < CONFIG_LINKS_MAX; k++) {
			const struct config_node *node = &c->node[n];
			const char *fault = vt_address_fault(node->addr[k]);
			unsigned ring = 0;
			const struct config_node *other = other_of(c, n, k, &ring);
			if (fault)
				report_finding(out, FINDING_ERROR,
					       "ring%u_addr of %s: %s %s: the other host can't "
					       "reach it there; set the interface's address",
					       k, name_of(node), node->addr[k], fault);
			if (other)
				report_finding(out, FINDING_ERROR,
					       "ring%u_addr of %s: %s is ring%u_addr of %s too, "
					       "%s: each ring needs an interface of its own; "
					       "correct one of them",
					       k, name_of(node), node->addr[k], ring,
					       name_of(other), other->addr[ring]);
		}
}

void config_check_quorum(const struct config_facts *f, struct findings *out)
{
	check_addresses(f->corosync, out);
	check_totem(f->corosync, out);
	check_votes(f->corosync, out);
	check_two_node(f->corosync, out);
	check_device(f->corosync, out);
}

void config_check_witness(const struct config_facts *f, struct findings *out)
{
	const struct vt_witness_conf *w = &f->host->witness;
	for (unsigned i = 0; i < w->count; i++)
		for (unsigned n = 0; n < f->corosync->node_count; n++)
			for (unsigned k = 0; k < CONFIG_LINKS_MAX; k++) {
				const struct config_node *node = &f->corosync->node[n];
				if (node->addr[k][0] &&
				    vt_witness_has_text(&w->witness[i], node->addr[k]))
					report_finding(out, FINDING_ERROR,
						       "witness %s is ring%u_addr of %s: it always "
						       "answers its own host, so both sides of a "
						       "split continue; use an address that "
						       "belongs to neither host",
						       w->witness[i].text, k, name_of(node));
			}
	if (w->count > 1 && !w->all && config_corosync_both_quorate(f->corosync))
		report_finding(out, FINDING_WARNING,
			       "witness_need = any of %u witnesses: in a split each side may reach "
			       "a different witness, and both continue; set witness_need = all, or "
			       "use only one witness",
			       w->count);
	if (w->count == 1 && config_corosync_both_quorate(f->corosync) && config_uses_vmtwin(f))
		report_finding(out, FINDING_OK,
			       "witness %s: 1 of 1 must answer; if both hosts reach it but not "
			       "each other, both continue, and one copy must be discarded "
			       "afterwards (a quorum device prevents this)",
			       w->witness[0].text);
	if (w->count > 1 && w->all)
		report_finding(out, FINDING_OK,
			       "witness_need = all of %u: if any of them is down, no host can "
			       "continue without the other one",
			       w->count);
}
