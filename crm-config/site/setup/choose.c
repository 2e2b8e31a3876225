// SPDX-License-Identifier: GPL-2.0-or-later
/* Builds the site file from the existing configuration, the options and the user's answers. */
#include <strings.h>

#include "base/os/address.h"
#include "base/conf/unitfile.h"
#include "base/files/read_file.h"
#include "base/version.h"
#include "crm-config/site/setup/setup.h"
#include "protocol/system/probe.h"

static int put(struct setup *s, const char *key, const char *value)
{
	return vt_unitfile_put(s->site, key, value, &s->fail);
}

static int load(struct setup *s)
{
	return config_model_load_with(&s->model, s->site, VT_SITE_CONF, VT_UNIT_DIR, &s->fail);
}

static bool device_is_slow(const struct config_corosync *c)
{
	return c->device &&
	       (c->device_timeout_ms > VT_FAST_DEVICE_MS || c->device_sync_ms > VT_FAST_DEVICE_MS);
}

/* A cluster that exists keeps its times. */
static int begin_file(struct setup *s)
{
	char hosts[sizeof s->host];
	bool fast = s->corosync.token_ms <= VT_FAST_TOKEN_MS && !device_is_slow(&s->corosync);
	int rc = vt_read_file(VT_SITE_CONF, s->site, sizeof s->site, &s->fail);
	if (rc < 0 && rc != -ENOENT)
		return rc;
	snprintf(hosts, sizeof hosts, "%s %s", s->host[0], s->host[1]);
	if (rc == -ENOENT)
		snprintf(s->site, sizeof s->site,
			 "# The same on both hosts. vmtwin setup writes it; the keys: "
			 "vmtwin-site.conf(5)\nhosts = %s\ntiming = %s\n",
			 hosts, fast ? "fast" : "normal");
	if ((s->options.timing && put(s, "timing", s->options.timing) < 0) || load(s) < 0)
		return -EINVAL;
	const struct config_site *site = &s->model.site;
	int first = strcmp(site->host[0], s->host[0]) != 0;
	if (strcmp(site->host[first], s->host[0]) != 0 ||
	    strcmp(site->host[!first], s->host[1]) != 0)
		return setup_fail(s,
				  VT_SITE_CONF " is that of the hosts %s and %s; give these names, "
					       "or remove the file",
				  site->host[0], site->host[1]);
	return 0;
}

static bool has_power(const struct setup *s, const char *host)
{
	for (const struct config_device *d = s->cib.device; d < s->cib.device + s->cib.devices; d++)
		if (!d->vmtwin && !d->disabled && config_device_covers(d, host))
			return true;
	return setup_bmc_of(s, host)->agent[0] || setup_for_host(&s->options.bmc, host);
}

/* ---- questions ------------------------------------------------------------------------------- */

static void ask_for_bmcs(struct setup *s)
{
	static char given[CONFIG_HOSTS][VT_HOST_NAME_MAX + 1 + SETUP_LINE_MAX];
	puts("\nA BMC (IPMI, iDRAC, iLO) lets one host switch the other off when that hangs.");
	for (int i = 0; i < CONFIG_HOSTS; i++) {
		const char *address = setup_ask("Address of %s's BMC (Enter: none):", s->host[i]);
		if (!address)
			continue;
		snprintf(given[i], sizeof given[i], "%s=%s", s->host[i], address);
		s->options.bmc.item[s->options.bmc.count++] = given[i];
	}
}

static void ask_for_vote(struct setup *s)
{
	struct setup_cli_options *w = &s->options;
	puts("\nA quorum device or witness lets one host go on when the other has lost power. A\n"
	     "quorum device is the best: any third machine with ssh and the package\n"
	     "corosync-qnetd, but no VM of these hosts.");
	w->device = setup_ask("Name or address of that machine (Enter: none):");
	if (w->device && !w->ssh_user)
		w->ssh_user = setup_ask("Account there that may use sudo (Enter: root):");
	if (!w->device)
		w->witness = setup_ask(
		    "An address that answers a ping, such as the router's (Enter: none):");
	w->bmc_alone = !w->device && !w->witness;
}

static int ask_for_cable(struct setup *s)
{
	puts("\nWith one network, the VMs stand still whenever its switch is away. A direct cable "
	     "between\nthe hosts prevents that. Both of its ends need an address first.");
	const char *ends =
	    setup_ask("Addresses on such a cable, as in 10.1.0.1,10.1.0.2 (Enter: none):");
	if (!ends)
		return 0;
	s->options.ring = (struct setup_list){1, {ends}};
	return setup_find_rings(s);
}

/* Nothing is asked if the options or the site file already decide on a quorum device or witness. */
static int ask(struct setup *s)
{
	const struct setup_cli_options *w = &s->options;
	const struct config_site *site = &s->model.site;
	if (!setup_may_ask(s) || w->device || w->witness || w->bmc_alone || site->device_host[0] ||
	    site->witness[0])
		return 0;
	if (s->here != SETUP_PAIR && w->ring.count == 0 && ask_for_cable(s) < 0)
		return -EINVAL;
	if (w->bmc.count == 0 && !has_power(s, s->self) && !has_power(s, s->peer))
		ask_for_bmcs(s);
	ask_for_vote(s);
	return 0;
}

/* ---- the quorum device or witness ------------------------------------------------------------ */

static int put_device(struct setup *s, const char *address)
{
	char value[CONFIG_VALUE_MAX];
	snprintf(value, sizeof value, "qdevice:%s", address);
	return put(s, "witness", value);
}

/* Takes over the quorum device or witness of a cluster that was made by hand. */
static int take_present_vote(struct setup *s)
{
	char witness[CONFIG_VALUE_MAX];
	if (s->model.site.device_host[0] || s->model.site.witness[0])
		return 0;
	vt_unitfile_value(VT_CONF_DIR, "vmtwind", "witness", witness, sizeof witness);
	int rc;
	if (s->corosync.device)
		rc = put_device(s, s->corosync.device_host);
	else
		rc = put(s, "witness", witness);
	if (rc < 0)
		return rc;
	return load(s);
}

/* The device is stored by its address, because the name server may be one of the VMs. */
static int choose_device(struct setup *s)
{
	char address[HOST_ADDR_MAX], present[HOST_ADDR_MAX];
	if (strchr(s->options.device, '@'))
		return setup_fail(s, "give the quorum device's machine alone, and its account with "
				     "--ssh-user");
	if (setup_resolve(s, s->options.device, address) < 0)
		return -EINVAL;
	if (vt_address_same(address, s->address[!s->me]))
		return setup_fail(s,
				  "a quorum device on %s would be lost together with that host; "
				  "use a third machine",
				  s->peer);
	if (!s->corosync.device)
		return put_device(s, address);
	if (setup_resolve(s, s->corosync.device_host, present) == 0 &&
	    vt_address_same(address, present))
		return 0;
	return setup_fail(s,
			  "the cluster has the quorum device %s; to replace it, first run `pcs "
			  "quorum device remove`",
			  s->corosync.device_host);
}

static int choose_witness(struct setup *s)
{
	char value[CONFIG_VALUE_MAX];
	struct vt_witness w;
	struct in6_addr address;
	bool bare = vt_address_parse(&address, NULL, s->options.witness);
	snprintf(value, sizeof value, "%s%s", bare ? "ping:" : "", s->options.witness);
	if (s->corosync.device)
		return setup_fail(s, "the cluster has a quorum device, and needs no witness");
	if (vt_witness_parse(&w, value, &s->fail) < 0)
		return -EINVAL;
	if (vt_probe_own(&w, 1) || vt_witness_has_text(&w, s->address[!s->me]))
		return setup_fail(s,
				  "the witness %s is one of the two hosts; use a third machine, "
				  "such as the router",
				  value);
	if (!vt_probe(&w, 1, SETUP_WITNESS_MS))
		return setup_fail(s,
				  "the witness %s does not answer; give an address that both hosts "
				  "reach",
				  value);
	return put(s, "witness", value);
}

static int choose_vote(struct setup *s)
{
	if (s->options.device)
		return choose_device(s);
	if (s->options.witness)
		return choose_witness(s);
	if (!s->options.bmc_alone || (!s->model.site.device_host[0] && !s->model.site.witness[0]))
		return 0;
	if (s->here == SETUP_PAIR || s->model.site.witness[0])
		return setup_fail(s, "the site has a quorum device or witness, and this command "
				     "removes nothing; see " VT_SECTION("Change the fencing",
									"guide/INSTALL.md"));
	return put(s, "witness", "");
}

/* ---- is that enough? ------------------------------------------------------------------------- */

static int check_fencing(struct setup *s)
{
	const struct config_site *site = &s->model.site;
	bool power = has_power(s, s->self) && has_power(s, s->peer);
	if (vt_hostconf_load(&s->host_conf, VT_HOST_CONF, &s->fail) < 0)
		return -EINVAL;
	if (config_model_uses_fence_vmtwin(&s->model) && s->cib.others > 0 &&
	    !s->host_conf.self_fence && !s->host_conf.watchdog[0])
		return setup_fail(s,
				  "the cluster also runs %s, which a host that is cut off would "
				  "not stop in time; first write `self_fence = yes` "
				  "into " VT_HOST_CONF " and restart vmtwind, on both hosts",
				  s->cib.other);
	if (site->device_host[0] || site->witness[0] ||
	    (power && (s->options.bmc_alone || setup_exists(VT_SITE_CONF))))
		return 0;
	if (power)
		return setup_fail(s, "a BMC loses power together with its host, and the VMs then "
				     "wait for a person; add --quorum-device MACHINE (the best) or "
				     "--witness ADDRESS, or accept that with --bmc-alone");
	return setup_fail(s,
			  "a host that fails could not be fenced; give --quorum-device MACHINE "
			  "(the best), --witness ADDRESS, or a --bmc for each host%s",
			  s->here != SETUP_PAIR && s->there == SETUP_UNKNOWN
			      ? ". If this host replaces a lost one, it must be able to log in to "
				"the "
				"other host by ssh; on a terminal, leave --yes out"
			      : "");
}

int setup_choose(struct setup *s)
{
	if (begin_file(s) < 0 || take_present_vote(s) < 0 || ask(s) < 0)
		return -EINVAL;
	if (choose_vote(s) < 0 || setup_bmc_choose(s) < 0 || load(s) < 0 || check_fencing(s) < 0 ||
	    setup_bmc_check(s) < 0)
		return -EINVAL;
	if (setup_device_is_due(s))
		return setup_device_check(s);
	return 0;
}
