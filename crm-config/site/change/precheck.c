// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/change/precheck.h"

#include <errno.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/os/distribution.h"
#include "base/os/address.h"
#include "base/process/spawn.h"
#include "protocol/system/probe.h"

#define PING "/bin/ping"
#define PING_WAIT_S "3"
#define PING_LIMIT_MS 15000 /* a name server that is silent takes its time too */
#define WITNESS_ROUNDS 3
#define WITNESS_ANSWER_MS 900 /* what vmtwin-witness allows */

/* Handles a failed test: refuses a new setting, and only warns of one that is in force. */
static int failed(bool in_force, FILE *warnings, const struct vt_fail *why, struct vt_fail *fail)
{
	if (!in_force)
		return vt_fail(fail, -EPERM, "%s", why->text);
	fprintf(warnings, "warning  %s\n", why->text);
	return 0;
}

/* ---- addresses of the two hosts -------------------------------------------------------------- */

static bool is_at(const struct sockaddr *at, const char *address)
{
	char text[NI_MAXHOST];
	socklen_t size =
	    at->sa_family == AF_INET ? sizeof(struct sockaddr_in) : sizeof(struct sockaddr_in6);
	if (getnameinfo(at, size, text, sizeof text, NULL, 0, NI_NUMERICHOST) != 0)
		return false;
	text[strcspn(text, "%")] = '\0';
	return vt_address_same(text, address);
}

/* Returns true if host, a name or a numeric address, resolves to address. */
static bool leads_to(const char *host, const char *address)
{
	const struct addrinfo hints = {.ai_socktype = SOCK_DGRAM};
	struct addrinfo *all;
	bool found = false;
	if (!host[0] || getaddrinfo(host, NULL, &hints, &all) != 0)
		return false;
	for (const struct addrinfo *a = all; a; a = a->ai_next)
		found |= is_at(a->ai_addr, address);
	freeaddrinfo(all);
	return found;
}

static bool is_in_a_network_here(const char *address)
{
	struct ifaddrs *all;
	bool found = false;
	if (getifaddrs(&all) != 0)
		return false;
	for (const struct ifaddrs *a = all; a; a = a->ifa_next)
		found |=
		    a->ifa_addr && !(a->ifa_flags & IFF_LOOPBACK) && is_at(a->ifa_addr, address);
	freeifaddrs(all);
	return found;
}

static bool is_of_a_host(const struct config_site *site, const struct config_corosync *corosync,
			 const char *address)
{
	bool found = is_in_a_network_here(address) || leads_to("localhost", address);
	for (int h = 0; h < CONFIG_HOSTS && !found; h++) {
		const struct config_node *node = config_corosync_node(corosync, site->host[h]);
		found = leads_to(site->host[h], address);
		for (unsigned i = 0; i < site->rings; i++)
			found |= vt_address_same(site->ring[i][h], address);
		for (unsigned i = 0; node && i < CONFIG_LINKS_MAX; i++)
			found |= leads_to(node->addr[i], address);
	}
	return found;
}

/* ---- require_ping ---------------------------------------------------------------------------- */

/*
 * Pings with the program that Pacemaker's agent runs, so that a name means the same. The address is
 * taken from its output, which begins with "PING NAME (ADDRESS)".
 */
static bool answers(const char *word, char address[CONFIG_ADDRESS_MAX])
{
	const char *const argv[] = {PING, "-n", "-q", "-c", "1", "-w", PING_WAIT_S, word, NULL};
	char output[512] = "";
	int rc = vt_run(argv, PING_LIMIT_MS, output, sizeof output);
	if (sscanf(output, "PING %*[^(](%63[^)%]", address) != 1)
		snprintf(address, CONFIG_ADDRESS_MAX, "%s", word);
	return rc == 0;
}

/* Returns why word is of no use, or NULL if its answer shows that the network works. */
static const char *try_word(const struct config_site *site, const struct config_corosync *corosync,
			    const char *word)
{
	char address[CONFIG_ADDRESS_MAX];
	if (config_ping_fault(word))
		return config_ping_fault(word);
	if (!answers(word, address))
		return "does not answer a ping from this host";
	return is_of_a_host(site, corosync, address)
		   ? "is one of the two hosts, so it says nothing about the network, and is lost "
		     "with that host"
		   : NULL;
}

static int try_list(const struct config_site *site, const struct config_corosync *corosync,
		    const struct config_unit *u, FILE *warnings, struct vt_fail *why)
{
	char word[CONFIG_ADDRESS_MAX];
	unsigned good = 0;
	if (access(PING, X_OK) != 0)
		return vt_fail(why, -ENOENT,
			       "unit %s: require_ping needs " PING
			       ", without which the VM would be stopped; on both hosts: %s",
			       u->conf.name, VT_INSTALL("iputils-ping"));
	for (const char *at = u->ping; config_ping_next(&at, word);) {
		const char *fault = try_word(site, corosync, word);
		good += !fault;
		if (fault)
			fprintf(warnings, "warning  unit %s: require_ping: %s %s\n", u->conf.name,
				word, fault);
	}
	if (good > 0)
		return 0;
	return vt_fail(why, -EHOSTUNREACH,
		       "unit %s: require_ping = %.100s: no third machine answers, so the VM would "
		       "be stopped; in %s.conf, give an address that both hosts reach, such as the "
		       "router's, or none",
		       u->conf.name, u->ping, u->conf.name);
}

int config_try_ping(const struct config_site *site, const struct config_corosync *corosync,
		    const struct config_unit *u, bool in_force, FILE *warnings,
		    struct vt_fail *fail)
{
	struct vt_fail why = {};
	char word[CONFIG_ADDRESS_MAX];
	const char *mistake = in_force ? NULL : config_ping_mistake(u->ping, word);
	if (mistake)
		vt_fail(&why, -EINVAL, "unit %s: require_ping: '%s' %s; correct %s.conf",
			u->conf.name, word, mistake, u->conf.name);
	else if (!u->ping[0] || try_list(site, corosync, u, warnings, &why) == 0)
		return 0;
	return failed(in_force, warnings, &why, fail);
}

/* ---- witnesses ------------------------------------------------------------------------------- */

int config_try_witnesses(const struct vt_witness_conf *conf, const char *path, bool in_force,
			 FILE *warnings, struct vt_fail *fail)
{
	struct vt_fail why = {};
	uint32_t answered = 0;
	unsigned silent = 0;
	if (conf->count == 0)
		return 0;
	for (int i = 0; i < WITNESS_ROUNDS && !vt_witness_reached(conf, answered); i++)
		answered |= vt_probe(conf->witness, conf->count, WITNESS_ANSWER_MS);
	if (vt_witness_reached(conf, answered))
		return 0;
	while (answered & (1u << silent))
		silent++;
	vt_fail(&why, -EHOSTUNREACH,
		"witness %s does not answer this host, which would therefore end its VMs when the "
		"other host is lost; correct the network, or the witness in %s on both hosts",
		conf->witness[silent].text, path);
	return failed(in_force, warnings, &why, fail);
}
