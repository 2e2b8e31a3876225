// SPDX-License-Identifier: GPL-2.0-or-later
/*
 *	<needs type='kvm' emulator='/usr/bin/qemu-system-x86_64' features='fpu vme ...'
 *unchecked='yes'> <disk path='/srv/install.iso' bytes='1048576' domain='vm1' target='sda'
 *drive='yes'/> <link name='br0'/> <network name='default'/>
 *	</needs>
 */
#include "domain/arrival.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <net/if.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/text/shell.h"
#include "base/text/xml.h"
#include "domain/features.h"
#include "domain/image.h"
#include "domain/live.h"
#include "domain/volume.h"

static bool is(const xmlNode *n, const char *attribute, const char *value)
{
	return strcmp(vt_xml_attr(n, attribute), value) == 0;
}

/* ---- on the VM's host ------------------------------------------------------------------------ */

static xmlNode *set(xmlNode *n, const char *attribute, const char *value)
{
	xmlSetProp(n, (const xmlChar *)attribute, (const xmlChar *)value);
	return n;
}

static xmlNode *add(xmlNode *needs, const char *kind)
{
	return xmlNewChild(needs, NULL, (const xmlChar *)kind, NULL);
}

static void add_disk(xmlNode *needs, virConnectPtr conn, const xmlNode *domain, const xmlNode *disk,
		     const char *directory)
{
	struct stat st;
	char volume[VT_PATH_MAX];
	const xmlNode *source = vt_xml_child(disk, "source");
	const char *path = vt_xml_attr(source, is(disk, "type", "block") ? "dev" : "file");
	if (is(disk, "type", "volume") && vt_volume_path(conn, vt_xml_attr(source, "pool"),
							 vt_xml_attr(source, "volume"), volume))
		path = volume;
	/* With these policies libvirt itself goes on without it. */
	if (!path[0] || vt_path_inside(path, directory) ||
	    is(source, "startupPolicy", "optional") || is(source, "startupPolicy", "requisite"))
		return;
	xmlNode *n = set(add(needs, "disk"), "path", path);
	set(n, "domain", vt_xml_text(vt_xml_child(domain, "name")));
	set(n, "target", vt_xml_attr(vt_xml_child(disk, "target"), "dev"));
	if (!is(disk, "device", "cdrom") && !is(disk, "device", "floppy"))
		return;
	set(n, "drive", "yes");
	if (stat(path, &st) == 0 && S_ISREG(st.st_mode))
		set(n, "bytes", VT_WORD("%lld", (long long)st.st_size));
}

static void add_interface(xmlNode *needs, const xmlNode *interface)
{
	const xmlNode *source = vt_xml_child(interface, "source");
	if (is(interface, "type", "network"))
		set(add(needs, "network"), "name", vt_xml_attr(source, "network"));
	else if (is(interface, "type", "bridge"))
		set(add(needs, "link"), "name", vt_xml_attr(source, "bridge"));
	else if (is(interface, "type", "direct"))
		set(add(needs, "link"), "name", vt_xml_attr(source, "dev"));
}

static void add_all(xmlNode *needs, virConnectPtr conn, const xmlNode *domain,
		    const char *directory)
{
	const xmlNode *devices = vt_xml_child(domain, "devices");
	const struct vm_hypervisor h = {.conn = conn,
					.type = vt_xml_attr(domain, "type"),
					.emulator = vt_xml_text(vt_xml_child(devices, "emulator"))};
	char *features = vm_features_used(&h, vt_xml_child(domain, "cpu"));
	set(set(set(needs, "type", h.type), "emulator", h.emulator), "features",
	    features ? features : "");
	free(features);
	/* libvirt checks a named model again when QEMU starts, and knows features only on x86. */
	if (vm_cpu_is_hosts(vt_xml_child(domain, "cpu")) &&
	    is(vt_xml_child(vt_xml_child(domain, "os"), "type"), "arch", "x86_64"))
		set(needs, "unchecked", "yes");
	for (const xmlNode *d = devices ? devices->children : NULL; d; d = d->next) {
		if (vt_xml_is(d, "disk"))
			add_disk(needs, conn, domain, d, directory);
		else if (vt_xml_is(d, "interface"))
			add_interface(needs, d);
	}
}

/* NULL: too long. */
static char *text_of(xmlNode *needs)
{
	xmlBuffer *xml = xmlBufferCreate();
	bool fits = xml && xmlNodeDump(xml, needs->doc, needs, 0, 0) > 0 &&
		    xmlBufferLength(xml) < VM_NEEDS_MAX;
	char *text = fits ? strdup((const char *)xmlBufferContent(xml)) : NULL;
	xmlBufferFree(xml);
	return text;
}

char *vm_arrival_needs(virConnectPtr conn, const char *status, const char *directory)
{
	char *text = NULL;
	xmlDoc *doc = vt_xml_read(status);
	const xmlNode *domain = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "domain");
	xmlNode *needs = domain ? xmlNewDocNode(doc, NULL, (const xmlChar *)"needs", NULL) : NULL;
	if (needs) {
		add_all(needs, conn, domain, directory);
		text = text_of(needs);
	}
	if (needs && !text) { /* libvirt misses a device by itself, but not a feature */
		xmlNodeSetContent(needs, NULL);
		text = text_of(needs);
	}
	xmlFreeNode(needs);
	xmlFreeDoc(doc);
	return text;
}

/* ---- on the other one ------------------------------------------------------------------------ */

static int check_features(virConnectPtr conn, const xmlNode *needs, const char *host,
			  struct vt_fail *fail)
{
	const struct vm_hypervisor h = {.conn = conn,
					.type = vt_xml_attr(needs, "type"),
					.emulator = vt_xml_attr(needs, "emulator")};
	char *offered = vm_features_offered(&h);
	char *lacking = vm_features_lacking(vt_xml_attr(needs, "features"), offered);
	int rc = 0;
	if (lacking && lacking[0])
		rc = vt_fail(fail, -ENOTSUP,
			     "its processor has features that %s lacks (%.120s%s); give it a CPU "
			     "model that both hosts have",
			     host, lacking, strlen(lacking) > 120 ? "..." : "");
	else if (is(needs, "unchecked", "yes") && (!lacking || is(needs, "features", "")))
		rc = vt_fail(
		    fail, -EIO,
		    "its processor cannot be compared with that of %s, because libvirt does "
		    "not list the features of both; see `virsh domcapabilities` on each host",
		    host);
	free(lacking);
	free(offered);
	return rc;
}

static int check_disk(const xmlNode *disk, const char *host, struct vt_fail *fail)
{
	struct stat st;
	const char *path = vt_xml_attr(disk, "path"), *target = vt_xml_attr(disk, "target");
	bool there = stat(path, &st) == 0;
	if (there && (is(disk, "bytes", "") || atoll(vt_xml_attr(disk, "bytes")) == st.st_size))
		return 0;
	if (!is(disk, "drive", "yes"))
		return vt_fail(fail, -ENOTSUP,
			       "its disk %s is %s, which %s lacks; provide it there", target, path,
			       host);
	return vt_fail(fail, -ENOTSUP,
		       "its drive %s holds %s, which %s %s; copy it there, or run `%s` on the VM's "
		       "host",
		       target, path, there ? "is another file on" : "is not on", host,
		       VT_SHELL("virsh", "change-media", vt_xml_attr(disk, "domain"), target,
				"--eject"));
}

static bool lacks_network(virConnectPtr conn, const char *name)
{
	virNetworkPtr net = conn ? virNetworkLookupByName(conn, name) : NULL;
	if (!net)
		return conn && virGetLastErrorCode() == VIR_ERR_NO_NETWORK;
	bool off = virNetworkIsActive(net) == 0;
	virNetworkFree(net);
	return off;
}

static int check_one(virConnectPtr conn, const xmlNode *n, const char *host, struct vt_fail *fail)
{
	const char *name = vt_xml_attr(n, "name");
	if (vt_xml_is(n, "disk"))
		return check_disk(n, host, fail);
	if (vt_xml_is(n, "link") && if_nametoindex(name) == 0)
		return vt_fail(fail, -ENOTSUP,
			       "it is connected to %s, which is not on %s; create it there", name,
			       host);
	if (vt_xml_is(n, "network") && lacks_network(conn, name))
		return vt_fail(fail, -ENOTSUP,
			       "it is connected to the network %s, which is not active on %s; "
			       "start it there",
			       name, host);
	return 0;
}

int vm_arrival_check(virConnectPtr conn, const char *needs, const char *host, struct vt_fail *fail)
{
	xmlDoc *doc = strlen(needs) < VM_NEEDS_MAX ? vt_xml_read(needs) : NULL;
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	int rc = root ? check_features(conn, root, host, fail) : 0;
	for (const xmlNode *n = root ? root->children : NULL; n && rc == 0; n = n->next)
		rc = check_one(conn, n, host, fail);
	xmlFreeDoc(doc);
	return rc;
}
