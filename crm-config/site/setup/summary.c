// SPDX-License-Identifier: GPL-2.0-or-later
/* Prints the summary of the planned site, its risks, and what is left to do. */
#include "crm-config/site/setup/setup.h"

static void print_risk(const struct setup *s)
{
	if (!config_model_uses_fence_vmtwin(&s->model))
		puts("\nRISK: a BMC loses power together with its host. When either host loses "
		     "power, all VMs\n"
		     "stand still until a person runs `vmtwin lost HOST`. A quorum device prevents "
		     "that,\n"
		     "unless a unit is on DRBD.");
	else if (!s->model.site.device_host[0])
		puts("\nRISK: a witness cannot choose between the hosts. If both reach it, but "
		     "neither the other\n"
		     "host nor its BMC, both run the VMs, and you must discard what one of them "
		     "has written.\n"
		     "A quorum device prevents that.");
}

void setup_print_site(const struct setup *s)
{
	const struct config_site *site = &s->model.site;
	printf("\nThe cluster %s:\n", s->cluster);
	for (int i = 0; i < CONFIG_HOSTS; i++) {
		const char *bmc = config_power_option(setup_bmc_of(s, s->host[i]), "ip");
		printf("  %-14s", s->host[i]);
		for (unsigned ring = 0; ring < s->rings; ring++)
			printf(" %s", s->ring[ring][i]);
		printf("%s%s%s%s\n", s->rings ? "" : " ", s->rings ? "" : s->address[i],
		       bmc ? ", BMC " : "", bmc ? bmc : "");
	}
	if (site->device_host[0])
		printf("  quorum device  %s\n", site->device_host);
	if (site->witness[0])
		printf("  witness        %s\n", site->witness);
	printf("  timing         %s\n",
	       site->fast ? "fast: a host that is silent for about 12 s is taken over"
			  : "normal: a takeover can take more than a minute; see --timing");
	print_risk(s);
}

void setup_print_next_steps(const struct setup *s)
{
	const struct config_model *m = &s->model;
	printf("\nCluster and fencing are set up.%s\n",
	       m->units ? "" : " `vmtwin protect VM` gives it a VM.");
	/* Not before both hosts have the device's vote, so no step of this host can do it. */
	if (m->site.device_host[0] && s->host_conf.witness.count > 0)
		puts("A takeover still needs the witness too. Remove its line from " VT_HOST_CONF
		     ",\nand run `systemctl restart vmtwind`, on one host after the other.");
	for (const struct config_unit *u = m->unit; m->site.fast && u < m->unit + m->units; u++)
		if (!u->conf.fast && !u->conf.drbd)
			printf("%s still has the long times: `vmtwin setup --timing fast`\n",
			       u->conf.name);
}
