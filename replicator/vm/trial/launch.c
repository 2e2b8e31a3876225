// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/trial/launch.h"

#include <fcntl.h>
#include <grp.h>
#include <poll.h>
#include <pwd.h>
#include <stdlib.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "base/paths.h"
#include "vm/disks/disks.h"
#include "vm/files/auto.h"
#include "vm/running/connect.h"

#define FILE_BYTES_MAX (1 << 30)
#define GONE_MS 5000
#define POLL_MS 100

/*
 * An earlier copy may be stuck in a hook. To start another one of its name, libvirt would wait for
 * it with its list of domains locked, and keep all VMs from starting. Listing the domains waits
 * without that lock.
 */
static bool last_copy_is_gone(const struct trial_launch *t)
{
	for (uint64_t end_ns = vt_boottime_in_ms(GONE_MS);; poll(NULL, 0, POLL_MS)) {
		virDomainPtr *all = NULL;
		int count = virConnectListAllDomains(t->conn, &all, 0);
		bool there = count < 0;
		for (int i = 0; i < count; i++) {
			there |= strcmp(virDomainGetName(all[i]), t->how.name) == 0;
			virDomainFree(all[i]);
		}
		free(all);
		if (!there || vt_boottime_ns() >= end_ns)
			return !there;
	}
}

bool trial_connect(struct trial_launch *t)
{
	t->conn = vm_libvirt_open(VT_LIBVIRT_URI);
	return t->conn && last_copy_is_gone(t);
}

void trial_disconnect(struct trial_launch *t)
{
	if (t->conn)
		virConnectClose(t->conn); /* or libvirt logs an error */
}

static xmlDoc *take_xml(char *text)
{
	xmlDoc *doc = NULL;
	if (text)
		doc = vt_xml_read(text);
	free(text);
	return doc;
}

static bool has_devices(void *ctx, const char *name)
{
	g_autoptr(virNetwork) network = virNetworkLookupByName(ctx, name);
	g_autoptr(xmlDoc) doc = NULL;
	if (network)
		doc = take_xml(virNetworkGetXMLDesc(network, 0));
	const char *mode =
	    vt_xml_attr(vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "forward"), "mode");
	return strcmp(mode, "hostdev") == 0 || strcmp(mode, "passthrough") == 0;
}

/* A label is "+64055:+64055", or has names. */
static void take_user(struct trial_launch *t, const char *label)
{
	char user[128];
	const char *group = label + strcspn(label, ":");
	snprintf(user, sizeof user, "%.*s", (int)(group - label), label);
	if (!*group++)
		return;
	const struct passwd *pw = getpwnam(user);
	const struct group *gr = getgrnam(group);
	t->user = pw ? pw->pw_uid : (uid_t)strtoul(user, NULL, 10);
	t->group = gr ? gr->gr_gid : (gid_t)strtoul(group, NULL, 10);
}

static void ask_security(struct trial_launch *t)
{
	g_autoptr(xmlDoc) doc = take_xml(virConnectGetCapabilities(t->conn));
	const xmlNode *host = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "host");
	for (const xmlNode *n = host ? host->children : NULL; n; n = n->next) {
		const char *model = vt_xml_text(vt_xml_child(n, "model"));
		t->how.selinux |= strcmp(model, "selinux") == 0;
		if (strcmp(model, "dac") == 0)
			take_user(t, vt_xml_text(vt_xml_child(n, "baselabel")));
	}
}

bool trial_build_definition(struct trial_launch *t, const struct def_vm *real)
{
	xmlDoc *doc = xmlCopyDoc(real->doc, 1);
	if (!doc)
		return false;
	t->copy = xmlDocGetRootElement(doc);
	t->how.has_devices = has_devices;
	t->how.ctx = t->conn;
	trial_make_copy(t->copy, &t->how);
	ask_security(t);
	take_user(t, real->user);
	return true;
}

virDomainPtr trial_create(const struct trial_launch *t)
{
	g_autofree char *xml = vm_disks_format_xml(t->copy->doc);
	return virDomainCreateXML(t->conn, xml,
				  VIR_DOMAIN_START_PAUSED | VIR_DOMAIN_START_AUTODESTROY);
}

bool trial_copy_file(const char *from, const char *to)
{
	int in = open(from, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	if (in < 0)
		return false;
	int out = open(to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	struct stat st;
	bool whole = out >= 0 && fstat(in, &st) == 0 && st.st_size > 0 &&
		     sendfile(out, in, NULL, FILE_BYTES_MAX) == st.st_size;
	close(in);
	if (out >= 0)
		close(out);
	if (out >= 0 && !whole)
		unlink(to);
	return whole;
}
