// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Queries libvirt on this host. Objects are found in lists, which are fetched once: readiness asks
 * every minute, and each lookup that fails leaves an error in libvirtd's log.
 */
#include <glob.h>
#include <libvirt/virterror.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "vm/disks/same_vm.h"
#include "vm/disks/volume.h"
#include "vm/running/connect.h"
#include "vm/running/domain.h"
#include "vm/running/secrets.h"
#include "base/paths.h"
#include "base/text/xml.h"
#include "crm-config/site/host/parts.h"

#define UNASKED (-2)	       /* as a count: not listed yet; -1: the listing failed */
#define SEALS_SECRETS 12001000 /* the first version of libvirt that encrypts secrets */
#define MACHINES_MAX 16 /* kinds of machine that are remembered; others are asked for again */

/* QEMU's answer for one emulator, architecture, machine type and accelerator. */
struct machine {
	char key[VT_PATH_MAX];
	char refusal[300]; /* "": it has such a machine */
	bool efi;
};

struct host_libvirt {
	virConnectPtr conn;
	bool may_ask_qemu; /* that takes a connection that may write */
	int domains, networks, secrets, filters;
	virDomainPtr *domain;
	virNetworkPtr *network;
	virSecretPtr *secret;
	virNWFilterPtr *filter;
	unsigned machines;
	struct machine machine[MACHINES_MAX];
};

struct host_libvirt *host_libvirt_open(char *problem, size_t cap)
{
	struct host_libvirt *l = g_new0(struct host_libvirt, 1);
	l->may_ask_qemu = geteuid() == 0;
	if (l->may_ask_qemu)
		l->conn = vm_libvirt_open(VT_LIBVIRT_URI);
	else
		l->conn = vm_libvirt_open_read_only(VT_LIBVIRT_URI);
	l->domains = -1;
	if (l->conn)
		l->domains = virConnectListAllDomains(l->conn, &l->domain, 0);
	l->networks = l->secrets = l->filters = l->conn ? UNASKED : -1;
	vt_xml_copy(problem, cap, l->domains < 0 ? virGetLastErrorMessage() : "");
	return l;
}

void host_libvirt_close(struct host_libvirt *l)
{
	for (int i = 0; i < l->domains; i++)
		virDomainFree(l->domain[i]);
	for (int i = 0; i < l->networks; i++)
		virNetworkFree(l->network[i]);
	for (int i = 0; i < l->secrets; i++)
		virSecretFree(l->secret[i]);
	for (int i = 0; i < l->filters; i++)
		virNWFilterFree(l->filter[i]);
	free(l->domain);
	free(l->network);
	free(l->secret);
	free(l->filter);
	if (l->conn)
		virConnectClose(l->conn);
	g_free(l);
}

bool host_libvirt_lives(const struct host_libvirt *l)
{
	return l->conn && virConnectNumOfDomains(l->conn) >= 0;
}

void *host_libvirt_connection(const struct host_libvirt *l)
{
	return l->conn;
}

static enum tristate tristate_of(int answer)
{
	if (answer < 0)
		return TRISTATE_UNKNOWN;
	if (answer)
		return TRISTATE_YES;
	return TRISTATE_NO;
}

void host_libvirt_domain(struct host_libvirt *l, const char *name, struct host_domain *d,
			 char **persistent, char **live)
{
	int autostart = 0;
	*persistent = *live = NULL;
	for (int i = 0; i < l->domains; i++) {
		virDomainPtr dom = l->domain[i];
		if (strcmp(virDomainGetName(dom), name) != 0)
			continue;
		vm_uuid(dom, d->libvirt_uuid);
		if (!d->uuid[0])
			vt_xml_copy(d->uuid, sizeof d->uuid, d->libvirt_uuid);
		bool lasting = virDomainIsPersistent(dom) == 1;
		if (lasting && virDomainGetAutostart(dom, &autostart) == 0)
			d->autostart = tristate_of(autostart);
		if (lasting)
			*persistent =
			    virDomainGetXMLDesc(dom,
						VIR_DOMAIN_XML_INACTIVE |
						    (l->may_ask_qemu ? VIR_DOMAIN_XML_SECURE : 0));
		d->running = virDomainIsActive(dom) == 1;
		if (d->running)
			*live = virDomainGetXMLDesc(dom, 0);
	}
}

/* ---- objects that a domain names ------------------------------------------------------------- */

/*
 * Adds the bridge or interface that the network forwards to. It is active even if that is missing.
 */
static void take_forwarding(virNetworkPtr net, const struct def_vm *def, struct host_domain *d,
			    struct host_need *n)
{
	g_autofree char *xml = virNetworkGetXMLDesc(net, 0);
	xmlDoc *doc = xml ? vt_xml_read(xml) : NULL;
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL,
		      *forward = vt_xml_child(root, "forward");
	const char *mode = vt_xml_attr(forward, "mode");
	n->own_network = root && (!mode[0] || host_word_in("nat route open", mode));
	if (strcmp(mode, "bridge") == 0)
		host_need_add(d, vt_xml_child(root, "virtualport") ? DEF_LINK : DEF_BRIDGE, "",
			      vt_xml_attr(vt_xml_child(root, "bridge"), "name"));
	const xmlNode *physical = vt_xml_child(forward, "pf");
	if (!n->own_network)
		host_need_add(d, DEF_LINK, "",
			      vt_xml_attr(physical ? physical : vt_xml_child(forward, "interface"),
					  "dev"));
	if (vt_xml_child(forward, "address") && !physical)
		host_doubt_add(d, def, "network/forward/address",
			       "hands out the host's PCI devices");
	xmlFreeDoc(doc);
}

static void ask_network(struct host_libvirt *l, const struct def_vm *def, struct host_domain *d,
			struct host_need *n)
{
	int at_boot = 0;
	if (l->networks == UNASKED)
		l->networks = virConnectListAllNetworks(l->conn, &l->network, 0);
	n->here = l->networks < 0 ? TRISTATE_UNKNOWN : TRISTATE_NO;
	for (int i = 0; i < l->networks; i++) {
		virNetworkPtr net = l->network[i];
		if (strcmp(virNetworkGetName(net), n->name) != 0)
			continue;
		n->here = TRISTATE_YES;
		n->active = tristate_of(virNetworkIsActive(net));
		if (virNetworkIsPersistent(net) == 1 && virNetworkGetAutostart(net, &at_boot) == 0)
			n->at_boot = tristate_of(at_boot);
		take_forwarding(net, def, d, n);
	}
}

/*
 * libvirt has no call that shows whether a secret has a value, so its files are inspected. A secret
 * without files is ephemeral, or the caller is not root.
 */
static enum tristate has_value(const char *uuid)
{
	char pattern[sizeof DEF_SECRET_DIR + HOST_UUID_MAX + 4];
	struct stat st;
	glob_t files = {.gl_pathc = 0};
	snprintf(pattern, sizeof pattern, DEF_SECRET_DIR "/%s.*", uuid);
	size_t count = 0, filled = 0;
	if (glob(pattern, GLOB_NOSORT, NULL, &files) == 0)
		count = files.gl_pathc;
	for (size_t i = 0; i < count; i++)
		filled += stat(files.gl_pathv[i], &st) == 0 && st.st_size > 0;
	globfree(&files);
	return count == 0 ? TRISTATE_UNKNOWN : tristate_of(filled > 1); /* beside its XML */
}

static void ask_secret(struct host_libvirt *l, struct host_need *n)
{
	char uuid[VIR_UUID_STRING_BUFLEN];
	if (l->secrets == UNASKED)
		l->secrets = virConnectListAllSecrets(l->conn, &l->secret, 0);
	n->here = l->secrets < 0 ? TRISTATE_UNKNOWN : TRISTATE_NO;
	for (int i = 0; i < l->secrets; i++) {
		const char *usage = virSecretGetUsageID(l->secret[i]);
		if (virSecretGetUUIDString(l->secret[i], uuid) != 0 ||
		    (strcasecmp(uuid, n->name) != 0 && (!usage || strcmp(usage, n->name) != 0)))
			continue;
		vt_xml_copy(n->uuid, sizeof n->uuid, uuid);
		n->here = TRISTATE_YES;
		n->active = has_value(uuid);
		g_autofree char *xml = NULL;
		if (n->active == TRISTATE_NO)
			xml = virSecretGetXMLDesc(l->secret[i], 0);
		n->is_private = xml && strstr(xml, "private='yes'");
	}
}

/* A filter may be made of others. */
static void take_filters(virNWFilterPtr filter, struct host_domain *d)
{
	g_autofree char *xml = virNWFilterGetXMLDesc(filter, 0);
	xmlDoc *doc = xml ? vt_xml_read(xml) : NULL;
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	for (const xmlNode *n = root ? root->children : NULL; n; n = n->next)
		if (vt_xml_is(n, "filterref"))
			host_need_add(d, DEF_FILTER, "", vt_xml_attr(n, "filter"));
	xmlFreeDoc(doc);
}

static void ask_filter(struct host_libvirt *l, struct host_domain *d, struct host_need *n)
{
	if (l->filters == UNASKED)
		l->filters = virConnectListAllNWFilters(l->conn, &l->filter, 0);
	n->here = l->filters < 0 ? TRISTATE_UNKNOWN : TRISTATE_NO;
	for (int i = 0; i < l->filters; i++) {
		if (strcmp(virNWFilterGetName(l->filter[i]), n->name) != 0)
			continue;
		n->here = TRISTATE_YES;
		take_filters(l->filter[i], d);
	}
}

static void ask_pool(const struct host_libvirt *l, struct host_need *n)
{
	bool known;
	int at_boot = 0;
	virStoragePoolPtr pool = vt_pool_find(l->conn, n->name, &known);
	n->here = known ? tristate_of(pool != NULL) : TRISTATE_UNKNOWN;
	if (!pool)
		return;
	n->active = tristate_of(virStoragePoolIsActive(pool));
	if (virStoragePoolGetAutostart(pool, &at_boot) == 0)
		n->at_boot = tristate_of(at_boot);
	g_autofree char *xml = virStoragePoolGetXMLDesc(pool, 0);
	n->directory = xml && strncmp(xml, "<pool type='dir'", 16) == 0;
	virStoragePoolFree(pool);
}

/* ---- the machine ----------------------------------------------------------------------------- */

/* In a question to libvirt, NULL means its default. */
static const char *or_null(const char *text)
{
	return text[0] ? text : NULL;
}

static bool has_efi(const xmlNode *capabilities)
{
	const xmlNode *firmware = vt_xml_child(vt_xml_child(capabilities, "os"), "enum");
	for (const xmlNode *n = firmware ? firmware->children : NULL; n; n = n->next)
		if (strcmp(vt_xml_text(n), "efi") == 0)
			return true;
	return false;
}

/* A connection that breaks says nothing about the machine. */
static const char *refusal(void)
{
	int code = virGetLastErrorCode();
	return code == VIR_ERR_INVALID_ARG || code == VIR_ERR_CONFIG_UNSUPPORTED ||
		       code == VIR_ERR_CPU_INCOMPATIBLE
		   ? virGetLastErrorMessage()
		   : "";
}

static const struct machine *ask_machine(struct host_libvirt *l, const struct def_vm *m)
{
	struct machine new = {.efi = true};
	snprintf(new.key, sizeof new.key, "%s %s %s %s", m->emulator, m->arch, m->machine, m->type);
	for (unsigned i = 0; i < l->machines; i++)
		if (strcmp(l->machine[i].key, new.key) == 0)
			return &l->machine[i];
	g_autofree char *xml =
	    virConnectGetDomainCapabilities(l->conn, or_null(m->emulator), or_null(m->arch),
					    or_null(m->machine), or_null(m->type), 0);
	xmlDoc *doc = xml ? vt_xml_read(xml) : NULL;
	if (doc)
		new.efi = has_efi(xmlDocGetRootElement(doc));
	else
		vt_xml_copy(new.refusal, sizeof new.refusal, refusal());
	xmlFreeDoc(doc);
	l->machines += l->machines < MACHINES_MAX;
	return memcpy(&l->machine[l->machines - 1], &new, sizeof new);
}

/* Compares the CPU with the host's as libvirt does at a start, unless the definition forbids it. */
static void ask_cpu(const struct host_libvirt *l, const struct def_vm *m, struct host_domain *d)
{
	if (!m->cpu.checked)
		return;
	xmlBuffer *xml = xmlBufferCreate();
	if (xml && xmlNodeDump(xml, m->doc, (xmlNode *)m->cpu.node, 0, 0) > 0 &&
	    virConnectCompareHypervisorCPU(l->conn, or_null(m->emulator), or_null(m->arch),
					   or_null(m->machine), or_null(m->type),
					   (const char *)xmlBufferContent(xml),
					   VIR_CONNECT_COMPARE_CPU_FAIL_INCOMPATIBLE) < 0)
		vt_xml_copy(d->unfit, sizeof d->unfit, refusal());
	xmlBufferFree(xml);
}

static void ask_qemu(struct host_libvirt *l, const struct def_vm *def, struct host_domain *d)
{
	if (def->emulator[0] && access(def->emulator, F_OK) != 0)
		return; /* that is reported as a need */
	const struct machine *known = ask_machine(l, def);
	if (known->refusal[0])
		vt_xml_copy(d->unfit, sizeof d->unfit, known->refusal);
	else if (!known->efi && def->efi)
		vt_xml_copy(d->unfit, sizeof d->unfit,
			    "it has no UEFI firmware (Debian: ovmf; RHEL: edk2-ovmf)");
	else
		ask_cpu(l, def, d);
}

/* The agent replaces an older definition of the VM, but never another VM's. */
static void find_namesake(const struct host_libvirt *l, const struct vt_unitconf *u,
			  const struct def_vm *def, struct host_domain *d)
{
	char at[VT_PATH_MAX + 8];
	snprintf(at, sizeof at, "%s/data", u->store);
	for (int i = 0; i < l->domains; i++) {
		char theirs[VIR_UUID_STRING_BUFLEN] = "";
		const char *name = virDomainGetName(l->domain[i]);
		virDomainGetUUIDString(l->domain[i], theirs);
		bool same_name = strcmp(name, u->domain) == 0,
		     same_uuid = strcasecmp(theirs, def->uuid) == 0;
		if (same_name == same_uuid || vm_is_same(l->domain[i], def, u->directory, at))
			continue;
		vt_xml_copy(d->namesake, sizeof d->namesake, name);
		vt_xml_copy(d->namesake_uuid, sizeof d->namesake_uuid, theirs);
	}
}

void host_libvirt_needs(struct host_libvirt *l, const struct vt_unitconf *u,
			const struct def_vm *def, struct host_domain *d)
{
	if (!l->conn)
		return;
	unsigned long version = 0;
	if (def->secrets && virConnectGetLibVersion(l->conn, &version) == 0)
		d->sealed_secrets = version >= SEALS_SECRETS;
	vm_secrets_fingerprint(def, d->keys, sizeof d->keys);
	find_namesake(l, u, def, d);
	for (struct host_need *n = d->need; n < d->need + d->needs; n++) {
		if (n->kind == DEF_NETWORK)
			ask_network(l, def, d, n);
		else if (n->kind == DEF_SECRET)
			ask_secret(l, n);
		else if (n->kind == DEF_FILTER)
			ask_filter(l, d, n);
		else if (n->kind == DEF_POOL)
			ask_pool(l, n);
		else
			continue;
		d->unanswered = d->unanswered || n->here == TRISTATE_UNKNOWN;
	}
	if (l->may_ask_qemu)
		ask_qemu(l, def, d);
}

/* ---- what the other host compares ------------------------------------------------------------ */

static void version_text(unsigned long version, char out[HOST_VERSION_MAX])
{
	snprintf(out, HOST_VERSION_MAX, "%lu.%lu.%lu", version / 1000000, version / 1000 % 1000,
		 version % 1000);
}

/* Writes the names of libvirt's active networks to out, or "none". */
static void list_networks(virConnectPtr conn, char *out, size_t cap)
{
	g_autofree virNetworkPtr *all = NULL;
	int count = virConnectListAllNetworks(conn, &all, VIR_CONNECT_LIST_NETWORKS_ACTIVE);
	for (int i = 0; i < count; i++) {
		host_word_add(out, cap, virNetworkGetName(all[i]));
		virNetworkFree(all[i]);
	}
	if (count >= 0 && !out[0])
		snprintf(out, cap, "none");
}

void host_libvirt_facts(struct host_libvirt *l, struct host_facts *own)
{
	virConnectPtr conn = l->conn;
	unsigned long version = 0;
	struct utsname u;
	if (!conn)
		return;
	if (virConnectGetLibVersion(conn, &version) == 0)
		version_text(version, own->version[HOST_LIBVIRT]);
	version = 0;
	if (virConnectGetVersion(conn, &version) == 0 && version > 0)
		version_text(version, own->version[HOST_QEMU]);
	g_autofree char *xml = virConnectGetCapabilities(conn);
	if (xml && uname(&u) == 0)
		host_capabilities_parse(own, xml, u.machine);
	list_networks(conn, own->networks, sizeof own->networks);
}
