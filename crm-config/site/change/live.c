// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/change/live.h"

#include "crm-config/plan/cib/cib.h"
#include "crm-config/plan/cib/normal.h"
#include "crm-config/plan/cib/nvset.h"
#include "cluster/pacemaker/ask.h"
#include "cluster/pacemaker/patch.h"
#include "vm/files/auto.h"

#define SCHEMA "pacemaker-"
#define SCHEMA_MAJOR 3 /* the first that has Promoted as a role */
#define SCHEMA_MINOR 7

xmlDoc *config_live_read(struct vt_fail *fail)
{
	struct vt_fail why = {};
	g_autofree char *text = pacemaker_ask_cib(PACEMAKER_JOB_TIMEOUT_MS, &why);
	if (!text) {
		vt_fail(fail, why.code, "the cluster's configuration can't be read: %s", why.text);
		return NULL;
	}
	return config_tree_parse(text, "the output of cibadmin", fail);
}

int config_live_check_schema(const xmlDoc *doc, struct vt_fail *fail)
{
	const xmlNode *root = xmlDocGetRootElement((xmlDoc *)doc);
	const char *schema = vt_xml_attr(root, "validate-with");
	unsigned major = 0, minor = 0;
	/* Schemas such as "pacemaker-next" and "none" are left to crm_verify. */
	if (sscanf(schema, SCHEMA "%u.%u", &major, &minor) != 2)
		return 0;
	if (major > SCHEMA_MAJOR || (major == SCHEMA_MAJOR && minor >= SCHEMA_MINOR))
		return 0;
	return vt_fail(fail, -EPROTO,
		       "the cluster's configuration uses the old schema %s, which does not support "
		       "promoted resources as vmtwin-config writes them (" SCHEMA
		       "%d.%d or newer is needed, and an upgrade of Pacemaker does not change it): "
		       "run cibadmin --upgrade --force on one host, check the result (crm_verify "
		       "-L), and run this command again",
		       schema, SCHEMA_MAJOR, SCHEMA_MINOR);
}

unsigned config_live_show(FILE *out, const xmlDoc *before, const xmlDoc *after)
{
	struct config_lines from = config_normal(before), to = config_normal(after);
	unsigned changes = config_lines_diff(out, &from, &to);
	config_lines_free(&from);
	config_lines_free(&to);
	fflush(out);
	return changes;
}

/*
 * Replaces the status with one in which each host is online and nothing runs. A present problem of
 * the cluster (a host that waits for its fencing, a failed stop) is no error of the configuration,
 * and a correct configuration may be the way out of it.
 */
static bool assume_healthy_hosts(xmlDoc *doc)
{
	static const char *const state[][2] = {{"in_ccm", "true"},
					       {"crmd", "online"},
					       {"join", "member"},
					       {"expected", "member"}};
	xmlNode *root = xmlDocGetRootElement(doc);
	const xmlNode *nodes = config_section(doc, "nodes");
	vt_xml_drop(vt_xml_child(root, "status"));
	xmlNode *status = xmlNewChild(root, NULL, (const xmlChar *)"status", NULL);
	bool ok = status && xmlSetProp(root, (const xmlChar *)"have-quorum", (const xmlChar *)"1");
	for (const xmlNode *n = nodes ? nodes->children : NULL; n && ok; n = n->next) {
		if (!vt_xml_is(n, "node") || strcmp(vt_xml_attr(n, "type"), "remote") == 0)
			continue;
		xmlNode *s = xmlNewChild(status, NULL, (const xmlChar *)"node_state", NULL);
		ok = s &&
		     xmlSetProp(s, (const xmlChar *)"id", (const xmlChar *)vt_xml_attr(n, "id")) &&
		     xmlSetProp(s, (const xmlChar *)"uname",
				(const xmlChar *)vt_xml_attr(n, "uname"));
		for (size_t i = 0; i < sizeof state / sizeof state[0] && ok; i++)
			ok = xmlSetProp(s, (const xmlChar *)state[i][0],
					(const xmlChar *)state[i][1]);
	}
	return ok;
}

static bool is_set_anywhere(const xmlNode *config, const char *name)
{
	for (const xmlNode *set = config ? config->children : NULL; set; set = set->next)
		if (vt_xml_is(set, "cluster_property_set") && config_nvpair(set, name))
			return true;
	return false;
}

/*
 * Adds the property under its newer name, with the same value, to each set that has the older one.
 */
static bool add_newer_name(xmlNode *config, const struct config_names *names)
{
	bool ok = true;
	unsigned number = 0;
	for (xmlNode *set = config->children; set; set = set->next) {
		const xmlNode *old = vt_xml_is(set, "cluster_property_set")
					 ? config_nvpair(set, names->before)
					 : NULL;
		if (!old)
			continue;
		xmlNode *again = xmlNewChild(set, NULL, (const xmlChar *)"nvpair", NULL);
		char id[96];
		snprintf(id, sizeof id, "vmtwin-config-%s-%u", names->now, number++);
		ok = ok && again && xmlSetProp(again, (const xmlChar *)"id", (const xmlChar *)id) &&
		     xmlSetProp(again, (const xmlChar *)"name", (const xmlChar *)names->now) &&
		     xmlSetProp(again, (const xmlChar *)"value",
				(const xmlChar *)vt_xml_attr(old, "value"));
	}
	return ok;
}

/*
 * A newer crm_verify fails on the older name of a property, although that is valid. Given both
 * names, it uses the newer one.
 */
static bool add_newer_names(xmlDoc *doc)
{
	xmlNode *config = config_section(doc, "crm_config");
	bool ok = true;
	for (int i = 0; i < CONFIG_RENAMED && config; i++)
		if (!is_set_anywhere(config, config_renamed[i].now))
			ok = ok && add_newer_name(config, &config_renamed[i]);
	return ok;
}

int config_live_verify(const xmlDoc *doc, FILE *remarks, struct vt_fail *fail)
{
	g_autoptr(xmlDoc) alone = xmlCopyDoc((xmlDoc *)doc, 1);
	if (!alone || !assume_healthy_hosts(alone) || !add_newer_names(alone))
		return vt_fail(fail, -ENOMEM, "out of memory");
	int rc = pacemaker_verify(alone, remarks, fail);
	if (rc != PACEMAKER_REFUSED)
		return rc;
	return vt_fail(fail, -EINVAL,
		       "Pacemaker finds errors in the new configuration (see crm_verify's output "
		       "above)");
}

static bool same_configuration(const xmlDoc *a, const xmlDoc *b)
{
	xmlBuffer *text[2] = {xmlBufferCreate(), xmlBufferCreate()};
	const xmlDoc *doc[2] = {a, b};
	bool ok = text[0] && text[1];
	for (int i = 0; i < 2 && ok; i++) {
		xmlNode *in = vt_xml_child(xmlDocGetRootElement((xmlDoc *)doc[i]), "configuration");
		ok = in && xmlNodeDump(text[i], (xmlDoc *)doc[i], in, 0, 0) > 0;
	}
	ok = ok && xmlStrEqual(xmlBufferContent(text[0]), xmlBufferContent(text[1]));
	xmlBufferFree(text[0]);
	xmlBufferFree(text[1]);
	return ok;
}

/* Checks that the live configuration still equals `before`. */
static int still(const xmlDoc *before, struct vt_fail *fail)
{
	g_autoptr(xmlDoc) now = config_live_read(fail);
	if (!now)
		return -EIO;
	if (!same_configuration(before, now))
		return vt_fail(fail, -EAGAIN,
			       "somebody else has changed the cluster's configuration in the "
			       "meantime; run this command again");
	return 0;
}

/* Checks that the live configuration now has the same normal form as `after`. */
static int is_in_force(const xmlDoc *after, struct vt_fail *fail)
{
	g_autoptr(xmlDoc) now = config_live_read(fail);
	if (!now)
		return -EIO;
	struct config_lines want = config_normal(after), has = config_normal(now);
	bool same = config_lines_same(&want, &has);
	config_lines_free(&want);
	config_lines_free(&has);
	if (!same)
		return vt_fail(fail, -EIO,
			       "the cluster's configuration is now different from what was "
			       "intended; somebody else may have changed it at the same moment: "
			       "run this command again at once");
	return 0;
}

static int send_patch(const xmlDoc *patch, bool *changed, struct vt_fail *fail)
{
	struct vt_fail why = {};
	int rc = pacemaker_patch(patch, &why);
	*changed |= rc == 0 || rc == PACEMAKER_LATE;
	if (rc == PACEMAKER_LATE)
		return vt_fail(fail, rc,
			       "%s, so it is unknown whether the change was made; run this command "
			       "again",
			       why.text);
	if (rc != 0)
		return vt_fail(fail, rc, "the cluster does not accept the change: %s", why.text);
	return 0;
}

int config_live_change(const xmlDoc *before, const xmlDoc *after, bool *changed,
		       struct vt_fail *fail)
{
	g_autoptr(xmlDoc) patch = pacemaker_make_patch(before, after, fail);
	if (!patch)
		return -EIO;
	int rc = still(before, fail);
	if (rc == 0)
		rc = send_patch(patch, changed, fail);
	if (rc != 0)
		return rc;
	return is_in_force(after, fail);
}
