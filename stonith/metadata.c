// SPDX-License-Identifier: GPL-2.0-or-later
/* The XML of the fence-agents project: its metadata.rng, which pcs's ocf-1.0.rng includes. */
#include "stonith/metadata.h"

#include <stdio.h>
#include <string.h>

#include "stonith/options.h"

#define STRING(x) STRING_(x)
#define STRING_(x) #x

static const struct param {
	const char *name, *getopt, *type, *fallback, *text;
	const char *attributes; /* of deprecated names and what takes their place */
} params[] = {
    {"action", "-o, --action=[action]", "string", "reboot",
     "What to do: reboot (default), off, on, status, monitor, list, list-status, validate-all or "
     "metadata",
     ""},
    {"plug", "-n, --plug=[host]", "string", NULL,
     "Name of the host to act on, as the cluster knows it", " obsoletes=\"port\""},
    {"port", "-n, --plug=[host]", "string", NULL,
     "Name of the host to act on, as the cluster knows it", " deprecated=\"1\""},
    {"quiet", "-q, --quiet", "boolean", "0",
     "Print nothing on standard error; the exit code shows the result", ""},
    {"verbose", "-v, --verbose", "boolean", "0", "Print more on standard error", ""},
    {"debug_file", "-D, --debug-file=[file]", "string", NULL,
     "Append all messages to a file, with times", ""},
    {"version", "-V, --version", "boolean", NULL, "Display version information and exit", ""},
    {"help", "-h, --help", "boolean", NULL, "Display help and exit", ""},
    {"delay", "--delay=[seconds]", "second", "0",
     "Wait this many seconds before off and reboot start", ""},
    {"before", "--before=[device]", "string", NULL,
     "Fence nothing, but keep this power device from being used against a host that returns at "
     "once. vmtwin setup configures that",
     ""},
    {"wait_timeout", "--wait-timeout=[seconds]", "second", STRING(FENCE_WAIT_TIMEOUT_S),
     "Give up off and reboot after this many seconds; 0: only when vmtwind refuses. "
     "pcmk_reboot_timeout and pcmk_off_timeout also limit the time, and are shorter by default",
     ""},
};
#define PARAMS (sizeof params / sizeof params[0])

static const char longdesc[] =
    "fence_vmtwin is the fence agent of vmtwin for clusters without power fencing. It does not "
    "switch anything off: it reports success when the other host has certainly stopped its virtual "
    "machines by itself. A host that does not answer may use vmtwin's data only until its lease "
    "ends. The agent asks vmtwind until that time and a margin have passed. During all this time, "
    "this host must have had quorum, and must have reached its witnesses if it has any. A host "
    "that is still a member of the cluster is ordered to stop its virtual machines and to reset "
    "itself, and confirms this. The agent refuses if quorum does not show which side is cut off "
    "(two_node without a witness). Fencing takes as long as the longest lease of the units and the "
    "cluster's own times together: pcmk_reboot_timeout and pcmk_off_timeout of the device must be "
    "longer than that, see fence_vmtwin(8). Resources that do not belong to vmtwin have no lease: "
    "on a cluster with such resources, hosts must reset themselves (self_fence or watchdog in "
    "vmtwind.conf(5)).";

static void put_param(const struct param *p)
{
	printf("<parameter name=\"%s\" unique=\"0\" required=\"0\"%s>\n"
	       "<getopt mixed=\"%s\"/>\n"
	       "<content type=\"%s\"",
	       p->name, p->attributes, p->getopt, p->type);
	if (p->fallback)
		printf(" default=\"%s\"", p->fallback);
	printf("/>\n"
	       "<shortdesc lang=\"en\">%s</shortdesc>\n"
	       "</parameter>\n",
	       p->text);
}

void fence_print_metadata(void)
{
	printf("<?xml version=\"1.0\"?>\n"
	       "<resource-agent name=\"fence_vmtwin\" shortdesc=\"Fencing of vmtwin: confirms that "
	       "a silent host has stopped its VMs\">\n"
	       "<longdesc>%s</longdesc>\n"
	       "<vendor-url/>\n"
	       "<parameters>\n",
	       longdesc);
	for (size_t i = 0; i < PARAMS; i++)
		put_param(&params[i]);
	printf("</parameters>\n<actions>\n");
	/* "on" is not automatic: nothing is to be switched on when a host joins. */
	for (int i = 0; i < FENCE_ACTIONS; i++)
		printf("<action name=\"%s\"%s/>\n", fence_action_name((enum fence_action)i),
		       i == FENCE_ON ? " automatic=\"0\"" : "");
	printf("</actions>\n</resource-agent>\n");
}

void fence_print_help(void)
{
	printf("fence_vmtwin: confirms that a host of vmtwin has stopped its virtual machines\n\n"
	       "usage: fence_vmtwin -o ACTION [-n HOST] [OPTION...]\n"
	       "       fence_vmtwin <FILE      options as lines of name=value, as the cluster's "
	       "fencer sends them\n\n");
	for (size_t i = 0; i < PARAMS; i++)
		if (!strstr(params[i].attributes, "deprecated"))
			printf("  %-26s %s\n", params[i].getopt, params[i].text);
	printf("\nExit code: 0 done; 1 failed; of status: 0 on, 2 off, 1 unknown. See "
	       "fence_vmtwin(8).\n");
}
