// SPDX-License-Identifier: GPL-2.0-or-later
#include "pacemaker/ask.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/spawn.h"
#include "base/text/xml.h"
#include "domain/qemu_proc.h"

#define CRM_MON "/usr/sbin/crm_mon"
#define CIBADMIN "/usr/sbin/cibadmin"
#define ANSWER_MS 3000
#define ANSWER_MAX (2u << 20)
#define CIB_MAX (8u << 20)

/* They can only be the reason why a VM is off, and cost a second question. */
static void add_ties(struct pacemaker_view *v)
{
	bool off = false;
	for (const struct pacemaker_resource *r = v->resource; r < v->resource + v->resources; r++)
		off = off || (r->kind == PACEMAKER_VM && !r->node[0] && !r->disabled);
	char *cib = off ? pacemaker_ask_cib() : NULL;
	if (cib)
		pacemaker_parse_ties(v, cib);
	free(cib);
}

struct pacemaker_view *pacemaker_ask(void)
{
	char *const argv[] = {(char *)CRM_MON, (char *)"-1", (char *)"--inactive",
			      (char *)"--output-as=xml", NULL};
	char *text = malloc(ANSWER_MAX);
	struct pacemaker_view *v = calloc(1, sizeof *v);
	bool known = text && v && vt_run(argv, ANSWER_MS, text, ANSWER_MAX) == 0 &&
		     pacemaker_parse(v, text) == 0;
	free(text);
	if (!known) {
		free(v);
		return NULL;
	}
	add_ties(v);
	return v;
}

char *pacemaker_ask_cib(void)
{
	char *const argv[] = {(char *)CIBADMIN, (char *)"--query", NULL};
	char *text = malloc(CIB_MAX);
	if (text && vt_run(argv, ANSWER_MS, text, CIB_MAX) == 0)
		return text;
	free(text);
	return NULL;
}

bool pacemaker_ask_tied(const char *rsc, char host[PACEMAKER_NAME_MAX])
{
	char id[PACEMAKER_NAME_MAX + 16], *cib = pacemaker_ask_cib();
	xmlDoc *doc = cib ? vt_xml_read(cib) : NULL;
	const xmlNode *all =
	    vt_xml_child(vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "configuration"),
			 "constraints");
	snprintf(id, sizeof id, "cli-prefer-%s", rsc);
	host[0] = '\0';
	/* That of `vmtwin move` has a rule in the place of a node, and ends. */
	for (const xmlNode *n = all ? all->children : NULL; n; n = n->next)
		if (strcmp(vt_xml_attr(n, "id"), id) == 0)
			vt_xml_copy(host, PACEMAKER_NAME_MAX, vt_xml_attr(n, "node"));
	xmlFreeDoc(doc);
	free(cib);
	return host[0] != '\0';
}

bool vm_judge_alone(const char *state, const char *domain, struct vm_verdict *out)
{
	*out = (struct vm_verdict){.word = "running", .colour = VT_GREEN};
	if (!domain[0] || (strcmp(state, "PRIM") != 0 && strcmp(state, "ALONE") != 0))
		return false;
	pid_t pid = qemu_proc_find(domain);
	if (pid != 0)
		return pid > 0;
	/* It may only have been slow to answer, and is starting the VM. */
	struct pacemaker_view *late = pacemaker_ask();
	if (late) {
		free(late);
		return false;
	}
	out->word = "off";
	out->colour = VT_RED;
	snprintf(out->cause.text, sizeof out->cause.text,
		 "Pacemaker does not answer on this host, and nothing else starts the VM");
	snprintf(out->cause.command, sizeof out->cause.command, "pcs cluster start");
	return true;
}
