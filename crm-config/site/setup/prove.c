// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Records which BMC belongs to which host. A wrong BMC passes every monitor, so a host is not green
 * until that is known. A BMC that tells its machine's UUID proves it without a reboot.
 */
#include <glib.h>

#include "base/text/xml.h"
#include "cluster/pacemaker/change.h"
#include "crm-config/plan/cluster/parts.h"
#include "crm-config/site/setup/setup.h"

static const struct config_device *device_of(struct setup *s, const char *host)
{
	return config_bmc_against(&(struct config_facts){.cib = &s->cib}, host);
}

static int use_device(struct setup *s, const char *of, const char *against)
{
	return pacemaker_set_parameter(VT_WORD("power-%s", of), "pcmk_host_list", against,
				       &s->fail);
}

void setup_disarm_bmc(struct setup *s, const char *host)
{
	setup_forget_proof(s, host);
	int rc = use_device(s, host, CONFIG_WRONG_BMC);
	printf("%s: the fence device of %s %s\n", s->self, host,
	       rc == 0 ? "is not used until it is corrected" : "is STILL in use");
}

int setup_arm_bmc(struct setup *s, const char *host)
{
	return use_device(s, host, host);
}

int setup_refuse_swapped_bmcs(struct setup *s, const char *first_step)
{
	const char *own = config_power_option(setup_bmc_of(s, s->self), "ip");
	const char *other = config_power_option(setup_bmc_of(s, s->peer), "ip");
	setup_disarm_bmc(s, s->self);
	setup_disarm_bmc(s, s->peer);
	return setup_fail(s,
			  "the BMCs are swapped: the one at %s belongs to %s, so a fencing would "
			  "switch off the wrong host. %s run on both hosts: `vmtwin setup --bmc "
			  "%s=%s --bmc %s=%s`",
			  own, s->peer, first_step, s->self, other, s->peer, own);
}

int setup_record_proof(struct setup *s, const char *host)
{
	if (setup_read_cib(s) < 0)
		return -EIO;
	const struct config_device *d = device_of(s, host);
	if (!d)
		return 0;
	return pacemaker_set_attribute(host, CONFIG_BMC_PROOF, d->address, &s->fail);
}

int setup_forget_proof(struct setup *s, const char *host)
{
	return pacemaker_set_attribute(host, CONFIG_BMC_PROOF, NULL, &s->fail);
}

/* ---- by UUIDs -------------------------------------------------------------------------------- */

/* libvirt has it from the firmware, unless that gives a known placeholder. */
static void read_own_uuid(struct setup *s, char out[SETUP_LINE_MAX])
{
	out[0] = '\0';
	if (setup_try(s, NULL, ARGV("/usr/bin/virsh", "--connect", VT_LIBVIRT_URI, "capabilities")))
		return;
	xmlDoc *doc = vt_xml_read(strchrnul(s->output, '<'));
	const xmlNode *host = doc ? vt_xml_child(xmlDocGetRootElement(doc), "host") : NULL;
	xmlChar *uuid = xmlNodeGetContent(host ? vt_xml_child(host, "uuid") : NULL);
	g_strlcpy(out, uuid ? (const char *)uuid : "", SETUP_LINE_MAX);
	xmlFree(uuid);
	xmlFreeDoc(doc);
}

/* A host often cannot reach its own BMC, so each one asks the other's. */
static void read_uuids(struct setup *s, char own[SETUP_LINE_MAX], char of_peers_bmc[SETUP_LINE_MAX])
{
	read_own_uuid(s, own);
	setup_bmc_uuid(s, s->peer, of_peers_bmc);
}

int setup_answer_uuids(struct setup *s)
{
	char own[SETUP_LINE_MAX], of_peers_bmc[SETUP_LINE_MAX];
	if (setup_inspect_local(s) < 0)
		return -EINVAL;
	read_uuids(s, own, of_peers_bmc);
	printf("%s,%s", own, of_peers_bmc);
	return 0;
}

static bool is_unproven(struct setup *s, const char *host)
{
	return config_unproven_bmc(&(struct config_facts){.cib = &s->cib}, host);
}

static int settle(struct setup *s, const char *host, enum setup_wiring wiring)
{
	if (!is_unproven(s, host))
		return 0;
	if (wiring == SETUP_RIGHT) {
		printf("The BMC of %s has that host's UUID, so it is the right one.\n", host);
		return setup_record_proof(s, host);
	}
	printf("Nothing shows yet that the BMC at %s belongs to %s. The site is orange until\n"
	       "`vmtwin setup --test-fencing` has passed on the other host.\n",
	       device_of(s, host)->address, host);
	return 0;
}

int setup_prove_bmcs(struct setup *s)
{
	char own[SETUP_LINE_MAX], peers_bmc[SETUP_LINE_MAX];
	if (setup_read_cib(s) < 0)
		return -EIO;
	if (!is_unproven(s, s->self) && !is_unproven(s, s->peer))
		return 0;
	read_uuids(s, own, peers_bmc);
	bool has_answered = setup_errand(s, "setup-uuids") == 0 && strchr(s->output, ',');
	g_auto(GStrv) theirs = g_strsplit(has_answered ? s->output : ",", ",", 2);
	enum setup_wiring here = setup_judge_uuid(theirs[1], own, theirs[0]);
	enum setup_wiring there = setup_judge_uuid(peers_bmc, theirs[0], own);
	if (here == SETUP_SWAPPED && there == SETUP_SWAPPED)
		return setup_refuse_swapped_bmcs(s, "To correct that,");
	if (settle(s, s->self, here) < 0)
		return -EIO;
	return settle(s, s->peer, there);
}
