// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The needs of a running VM travel as XML of this form:
 *
 *	<needs type='kvm' emulator='/usr/bin/qemu-system-x86_64' features='fpu vme ...'
 *	       unchecked='yes' ht='unlisted'>
 *	  <disk path='/srv/install.iso' bytes='1048576' domain='vm1' target='sda' drive='yes'/>
 *	  <link name='br0'/>
 *	  <network name='default'/>
 *	</needs>
 */
#include "vm/running/arrival.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <net/if.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/text/domain.h"
#include "base/text/shell.h"
#include "base/text/text.h"
#include "base/text/xml.h"
#include "vm/files/auto.h"
#include "vm/running/features.h"
#include "vm/files/image.h"
#include "vm/running/live.h"
#include "vm/disks/volume.h"

/* ---- on the VM's host ------------------------------------------------------------------------ */

static xmlNode *add(xmlNode *needs, const char *kind)
{
	return xmlNewChild(needs, NULL, (const xmlChar *)kind, NULL);
}

static void add_disk(xmlNode *needs, virConnectPtr conn, const struct def_vm *def,
		     const struct def_disk *disk, const char *directory)
{
	struct stat st;
	char volume[VT_PATH_MAX];
	const struct def_image *image = &disk->image;
	const char *path = image->file[0] ? image->file : image->device;
	if (image->pool[0] && vt_volume_path(conn, image->pool, image->name, volume))
		path = volume;
	/* With these policies, libvirt itself continues without the disk. */
	if (!path[0] || vt_path_inside(path, directory) || strcmp(disk->policy, "optional") == 0 ||
	    strcmp(disk->policy, "requisite") == 0)
		return;
	xmlNode *n = vt_xml_set(add(needs, "disk"), "path", path);
	vt_xml_set(n, "domain", def->name);
	vt_xml_set(n, "uuid", def->uuid);
	vt_xml_set(n, "target", disk->target);
	if (!disk->drive)
		return;
	vt_xml_set(n, "drive", "yes");
	if (stat(path, &st) == 0 && S_ISREG(st.st_mode))
		vt_xml_set(n, "bytes", VT_WORD("%lld", (long long)st.st_size));
}

static void add_all(xmlNode *needs, virConnectPtr conn, const struct def_vm *def,
		    const char *directory)
{
	const struct vm_hypervisor h = {.conn = conn, .type = def->type, .emulator = def->emulator};
	g_autofree char *features = vm_features_used(&h, def->cpu.node);
	vt_xml_set(vt_xml_set(needs, "type", h.type), "emulator", h.emulator);
	vt_xml_set(needs, "features", features ? features : "");
	/* libvirt checks a named model again when QEMU starts, and knows features only on x86. */
	if (vm_cpu_is_hosts(def->cpu.mode) && strcmp(def->arch, "x86_64") == 0)
		vt_xml_set(needs, "unchecked", "yes");
	if (vt_word_in("x86_64 i686", def->arch))
		vt_xml_set(needs, "ht", vm_features_ht(def->cpu.node));
	for (const struct def_disk *disk = def->disks; disk; disk = disk->next)
		add_disk(needs, conn, def, disk, directory);
	for (const struct def_need *n = def->needs; n; n = n->next)
		if (n->kind == DEF_NETWORK)
			vt_xml_set(add(needs, "network"), "name", n->name);
		else if (n->kind == DEF_BRIDGE || n->kind == DEF_LINK)
			vt_xml_set(add(needs, "link"), "name", n->name);
}

/* Returns the XML as text, which the caller frees, or NULL if it is too long. */
static char *text_of(xmlNode *needs)
{
	g_autoptr(xmlBuffer) xml = xmlBufferCreate();
	if (!xml || xmlNodeDump(xml, needs->doc, needs, 0, 0) <= 0 ||
	    xmlBufferLength(xml) >= VM_NEEDS_MAX)
		return NULL;
	return g_strdup((const char *)xmlBufferContent(xml));
}

char *vm_arrival_needs(virConnectPtr conn, const char *status, const char *directory)
{
	DEF_AUTO struct def_vm def = def_read_wrapped(status);
	if (!def.wrapped)
		return NULL;
	xmlNode *needs = xmlNewDocNode(def.doc, NULL, (const xmlChar *)"needs", NULL);
	if (!needs)
		return NULL;
	add_all(needs, conn, &def, directory);
	char *text = text_of(needs);
	if (!text) { /* libvirt itself notices a missing device, but not a missing feature */
		xmlNodeSetContent(needs, NULL);
		text = text_of(needs);
	}
	xmlFreeNode(needs);
	return text;
}

/* ---- on the other one ------------------------------------------------------------------------ */

static bool refuses_ht(virConnectPtr conn, const xmlNode *needs, const char *offered)
{
	unsigned long qemu, libvirt;
	const char *ht = vt_xml_attr(needs, "ht");
	return ht[0] && conn && virConnectGetVersion(conn, &qemu) == 0 &&
	       virConnectGetLibVersion(conn, &libvirt) == 0 &&
	       vm_features_ht_is_refused(ht, qemu, libvirt, offered);
}

static int check_features(virConnectPtr conn, const xmlNode *needs, const char *host,
			  struct vt_fail *fail)
{
	const struct vm_hypervisor h = {.conn = conn,
					.type = vt_xml_attr(needs, "type"),
					.emulator = vt_xml_attr(needs, "emulator")};
	g_autofree char *offered = vm_features_offered(&h);
	g_autofree char *lacking = vm_features_lacking(vt_xml_attr(needs, "features"), offered);
	if (refuses_ht(conn, needs, offered))
		return vt_fail(fail, -ENOTSUP,
			       "the QEMU of %s reports its processor's feature ht in another way, "
			       "so libvirt refuses it; move it by a restart while the hosts' "
			       "QEMUs differ",
			       host);
	if (lacking && lacking[0])
		return vt_fail(fail, -ENOTSUP,
			       "its processor has features that %s lacks (%.120s%s); give it a CPU "
			       "model that both hosts have",
			       host, lacking, strlen(lacking) > 120 ? "..." : "");
	if (vt_xml_has(needs, "unchecked", "yes") &&
	    (!lacking || vt_xml_has(needs, "features", "")))
		return vt_fail(
		    fail, -EIO,
		    "its processor cannot be compared with that of %s, because libvirt does "
		    "not list the features of both; see `virsh domcapabilities` on each host",
		    host);
	return 0;
}

static int check_disk(const xmlNode *disk, const char *host, struct vt_fail *fail)
{
	struct stat st;
	const char *path = vt_xml_attr(disk, "path"), *target = vt_xml_attr(disk, "target");
	bool there = stat(path, &st) == 0;
	if (there &&
	    (vt_xml_has(disk, "bytes", "") || atoll(vt_xml_attr(disk, "bytes")) == st.st_size))
		return 0;
	if (!vt_xml_has(disk, "drive", "yes"))
		return vt_fail(fail, -ENOTSUP,
			       "its disk %s is %s, which %s lacks; provide it there", target, path,
			       host);
	return vt_fail(fail, -ENOTSUP,
		       "its drive %s holds %s, which %s %s; copy it there, or run `%s` on the VM's "
		       "host",
		       target, path, there ? "is another file on" : "is not on", host,
		       VT_SHELL("virsh", "change-media",
				vt_domain(vt_xml_attr(disk, "uuid"), vt_xml_attr(disk, "domain")),
				target, "--eject"));
}

static bool lacks_network(virConnectPtr conn, const char *name)
{
	if (!conn)
		return false;
	g_autoptr(virNetwork) net = virNetworkLookupByName(conn, name);
	if (!net)
		return virGetLastErrorCode() == VIR_ERR_NO_NETWORK;
	return virNetworkIsActive(net) == 0;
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
	g_autoptr(xmlDoc) doc = NULL;
	if (strlen(needs) < VM_NEEDS_MAX)
		doc = vt_xml_read(needs);
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	int rc = 0;
	if (root)
		rc = check_features(conn, root, host, fail);
	for (const xmlNode *n = root ? root->children : NULL; n && rc == 0; n = n->next)
		rc = check_one(conn, n, host, fail);
	return rc;
}
