// SPDX-License-Identifier: GPL-2.0-or-later
/* Evaluates the facts about host names, rings and ports. */
#include <netdb.h>
#include <stdio.h>
#include <string.h>

#include "crm-config/site/host/parts.h"

#define LATENCY_MAX_US 2000
#define SPEED_MIN_MBIT 1000
#define ANSWERS_MIN (HOST_PINGS - 1) /* one may be lost during address resolution */

static void check_name(const struct host_audit *j, const struct host_name *n)
{
	if (n->error == EAI_MEMORY || n->error == EAI_SYSTEM)
		report_finding(j->out, FINDING_ERROR, "name %s: the lookup failed", n->host);
	else if (n->error)
		report_finding(j->out, FINDING_ERROR,
			       "name %s does not resolve (%s); put it into /etc/hosts on both "
			       "hosts, with its address in the first ring",
			       n->host, gai_strerror(n->error));
	else if (n->loopback)
		report_finding(j->out, FINDING_ERROR,
			       "name %s resolves to %s, a loopback address, which other hosts "
			       "can't reach; correct the line in /etc/hosts (Debian's installer "
			       "writes 127.0.1.1) to the host's address in the first ring",
			       n->host, n->addr);
	else if (!n->listed)
		report_finding(j->out, FINDING_WARNING,
			       "name %s resolves to %s, which is not one of its addresses in "
			       "corosync.conf; write the same address into /etc/hosts, unless that "
			       "is intended",
			       n->host, n->addr);
	else
		report_finding(j->out, FINDING_OK, "name %s resolves to %s, as in corosync.conf",
			       n->host, n->addr);
}

static void check_own_name(const struct host_audit *j)
{
	const char *own = j->host->own.host;
	if (!own[0] && j->f->corosync->node_count > 0)
		report_finding(j->out, FINDING_ERROR,
			       "this host is not one of corosync.conf's nodes: none of their "
			       "addresses is configured here; correct its address, or the "
			       "nodelist");
	for (unsigned i = 0; own[0] && i < host_units(j->f); i++)
		if (vt_unitconf_slot(&j->f->unit[i], own) < 0)
			report_finding(j->out, FINDING_ERROR,
				       "hosts of unit %s = %s %s: this host, %s, is neither of "
				       "them; copy the file only to its two hosts, or correct it",
				       j->f->unit[i].name, j->f->unit[i].hosts[0],
				       j->f->unit[i].hosts[1], own);
}

void host_check_names(const struct host_audit *j)
{
	const struct host_names *names = &j->host->names;
	check_own_name(j);
	if (names->progress == HOST_TIMED_OUT)
		report_finding(j->out, FINDING_ERROR,
			       "names can't be resolved in time, because the name server does not "
			       "answer; add both hosts to /etc/hosts");
	for (unsigned i = 0; names->progress == HOST_FINISHED && i < names->count; i++)
		check_name(j, &names->name[i]);
}

/* ---- rings ----------------------------------------------------------------------------------- */

/* "ring0 to host2 (10.0.0.1 to 10.0.0.2, eth1)" */
static const char *path_text(const struct host_path_facts *p, char out[400])
{
	snprintf(out, 400, "ring%u to %s (%s to %s%s%s)", p->ring, p->peer, p->own, p->other,
		 p->device[0] ? ", " : "", p->device);
	return out;
}

/* Reports an error if the path cannot carry any packet. Returns true if it has done so. */
static bool check_line(const struct host_audit *j, const struct host_path_facts *p,
		       const char *text)
{
	if (p->unresolved)
		report_finding(j->out, FINDING_ERROR,
			       "%s: an address can't be resolved, or one is IPv4 and the other "
			       "IPv6: no data is mirrored there; add the names to /etc/hosts on "
			       "both hosts, with their addresses in this network",
			       text);
	else if (!p->own_here)
		report_finding(j->out, FINDING_ERROR,
			       "%s: %s is not configured on any interface of this host; `ip addr` "
			       "shows the configured ones",
			       text, p->own);
	else if (p->carrier == TRISTATE_NO)
		report_finding(j->out, FINDING_ERROR,
			       "%s: %s has no link; plug the cable in, or `ip link set %s up`",
			       text, p->device, p->device);
	else if (p->route_error)
		report_finding(j->out, FINDING_ERROR,
			       "%s: there is no route to that address: %s; see `ip route get %s`",
			       text, strerror(p->route_error), p->other);
	else
		return false;
	return true;
}

static bool check_answers(const struct host_audit *j, const struct host_path_facts *p,
			  const char *text)
{
	if (p->ping_error)
		report_finding(j->out, FINDING_WARNING,
			       "%s: no ping could be sent: %s; try `ping -I %s %s`", text,
			       strerror(p->ping_error), p->own, p->other);
	else if (p->answered == 0)
		report_finding(j->out, FINDING_ERROR,
			       "%s: none of %u pings was answered: check the cable, the switch and "
			       "the other host's firewall; see `ip neigh show dev %s`",
			       text, p->sent, p->device);
	else if (p->answered < ANSWERS_MIN && p->answered < p->sent)
		report_finding(j->out, FINDING_WARNING,
			       "%s: only %u of %u pings were answered; check the cable and `ip -s "
			       "link show %s`",
			       text, p->answered, p->sent, p->device);
	return !p->ping_error && p->answered > 0;
}

static void check_quality(const struct host_audit *j, const struct host_path_facts *p,
			  const char *text)
{
	if (p->median_us > LATENCY_MAX_US)
		report_finding(j->out, FINDING_WARNING,
			       "%s: an answer takes %u.%u ms (median), and each write in mode sync "
			       "takes as long; more than 2 ms is slow for most VMs; use a shorter "
			       "or less busy line",
			       text, p->median_us / 1000, p->median_us / 100 % 10);
	else
		report_finding(j->out, FINDING_OK, "%s: %u of %u pings answered, median %u.%02u ms",
			       text, p->answered, p->sent, p->median_us / 1000,
			       p->median_us / 10 % 100);
	if (p->mtu > 0 && p->mtu_passed < p->mtu)
		report_finding(j->out, FINDING_WARNING,
			       "%s: packets with %s's MTU of %d bytes do not get through, only "
			       "those of %d bytes; set the same MTU on both hosts and the switch "
			       "(`ip link set %s mtu %d`)",
			       text, p->device, p->mtu, p->mtu_passed, p->device,
			       p->mtu_passed > 0 ? p->mtu_passed : 1500);
	else if (p->mtu > 0)
		report_finding(j->out, FINDING_OK, "%s: MTU of %d bytes gets through", text,
			       p->mtu);
	if (p->speed_mbit > 0 && p->speed_mbit < SPEED_MIN_MBIT)
		report_finding(j->out, FINDING_WARNING,
			       "%s: %s runs at %ld Mbit/s; all writes of the VMs use it; use 1 "
			       "Gbit/s or more, and check the cable (4 pairs) and `ethtool %s`",
			       text, p->device, p->speed_mbit, p->device);
	if (p->via[0])
		report_finding(j->out, FINDING_WARNING,
			       "%s: packets leave with the address %s of another network; give "
			       "each ring a network of its own",
			       text, p->via);
}

void host_check_paths(const struct host_audit *j)
{
	for (unsigned i = 0; i < j->host->paths; i++) {
		const struct host_path_facts *p = &j->host->path[i];
		char text[400];
		path_text(p, text);
		if (p->progress == HOST_TIMED_OUT)
			report_finding(j->out, FINDING_ERROR, "%s: it could not be checked in time",
				       text);
		if (p->progress != HOST_FINISHED || check_line(j, p, text))
			continue;
		bool answers = check_answers(j, p, text);
		if (answers)
			check_quality(j, p, text);
		if (answers && p->link == TRISTATE_NO)
			report_finding(j->out, FINDING_ERROR,
				       "%s: corosync does not get through, although pings do; open "
				       "its port on both hosts: `firewall-cmd --permanent "
				       "--add-service=high-availability && firewall-cmd --reload`, "
				       "or `nft insert rule inet filter input udp dport 5405-5412 "
				       "accept`",
				       text);
		else if (p->link == TRISTATE_YES)
			report_finding(j->out, FINDING_OK, "%s: corosync gets through", text);
	}
}

/* ---- ports ----------------------------------------------------------------------------------- */

/* Returns the best result of trying the unit's port on any ring. */
static enum host_port best_port(const struct host_inventory *h, unsigned unit)
{
	enum host_port best = HOST_PORT_UNASKED;
	for (unsigned i = 0; i < h->paths; i++) {
		enum host_port got = h->path[i].progress == HOST_FINISHED ? h->path[i].port[unit]
									  : HOST_PORT_UNASKED;
		if (got != HOST_PORT_UNASKED && (best == HOST_PORT_UNASKED || got < best))
			best = got;
	}
	return best;
}

static void check_port(const struct host_audit *j, unsigned i, bool filtered)
{
	const struct vt_unitconf *u = &j->f->unit[i];
	if (j->host->cluster.link_up[i] == TRISTATE_YES) {
		report_finding(j->out, FINDING_OK, "port %u of unit %s: its data link is up",
			       u->port, u->name);
		return;
	}
	switch (best_port(j->host, i)) {
	case HOST_PORT_SILENT:
		report_finding(j->out, FINDING_ERROR,
			       "port %u of unit %s: packets to this port of the other host are "
			       "dropped; open it on both hosts: `firewall-cmd --permanent "
			       "--add-port=%u/tcp && firewall-cmd --reload`, or `nft insert rule "
			       "inet filter input tcp dport %u accept`",
			       u->port, u->name, u->port, u->port);
		break;
	case HOST_PORT_OPEN:
		report_finding(j->out, FINDING_OK, "port %u of unit %s: open on the other host",
			       u->port, u->name);
		break;
	case HOST_PORT_REFUSED:
		if (!filtered)
			report_finding(j->out, FINDING_OK,
				       "port %u of unit %s: no program uses it on the other host "
				       "now, but packets are not dropped either",
				       u->port, u->name);
		break;
	case HOST_PORT_UNASKED:
		break;
	}
}

void host_check_ports(const struct host_audit *j)
{
	const struct host_system *s = &j->host->system;
	bool filtered = s->firewalld == TRISTATE_YES || s->nft_filters, doubt = false;
	g_autoptr(GString) ports = g_string_new("");
	g_autoptr(GString) nft = g_string_new("");
	for (unsigned i = 0; i < host_units(j->f); i++) {
		check_port(j, i, filtered);
		g_string_append_printf(ports, " --add-port=%u/tcp", j->f->unit[i].port);
		g_string_append_printf(nft, ", %u", j->f->unit[i].port);
		doubt = doubt || j->host->cluster.link_up[i] != TRISTATE_YES;
	}
	if (!filtered || !doubt)
		return;
	if (s->firewalld == TRISTATE_YES)
		report_finding(j->out, FINDING_WARNING,
			       "firewalld is running on this host; if this is not done yet: "
			       "`firewall-cmd --permanent --add-service=high-availability%s && "
			       "firewall-cmd --reload`",
			       ports->str);
	else
		report_finding(j->out, FINDING_WARNING,
			       "nftables drops some incoming packets on this host; if this is not "
			       "done yet: `nft insert rule inet filter input udp dport 5405-5412 "
			       "accept`, `nft insert rule inet filter input tcp dport { 2224, "
			       "3121, 5403%s } accept`, and in /etc/nftables.conf",
			       nft->str);
}
