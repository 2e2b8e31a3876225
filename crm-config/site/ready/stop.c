// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/ready/stop.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/paths.h"
#include "crm-config/site/host/parts.h"
#include "vm/trial/start.h"
#include "vm/trial/unit.h"

#define TURN_MS 20000
#define NO_STORE "/dev/null" /* then the unit's files are neither judged nor opened */

struct work {
	struct host_libvirt *libvirt;
	struct vt_unitconf unit;
	struct host_inventory host;
	struct host_domain domain;
	struct findings findings;
	char backup[VT_XML_MAX];
};

/* Connects to libvirt for the life of this process. Returns NULL after printing the reason. */
static struct host_libvirt *open_libvirt(void)
{
	char problem[200] = "there is no memory";
	struct host_libvirt *libvirt = host_libvirt_open(problem, sizeof problem);
	if (libvirt && !problem[0])
		return libvirt;
	printf("libvirt does not answer: %s\n", problem);
	return NULL;
}

static int refuse(const char *text, const char *command, const char *host)
{
	puts(VT_ADVICE(.text = text, .command = command, .host = host));
	return VT_READY_EXIT_NO;
}

int ready_may_stop(const char *host, const char *unit)
{
	struct vt_unitconf conf;
	struct vm_only_copy only;
	char **names = NULL;
	struct host_libvirt *libvirt = open_libvirt();
	if (!libvirt)
		return VT_READY_EXIT_UNKNOWN;
	int code = 0, count = vt_unit_files(VT_UNIT_DIR, &names);
	if (count < 0)
		return VT_READY_EXIT_UNKNOWN;
	virConnectPtr conn = host_libvirt_connection(libvirt);
	for (int i = 0; i < count; i++) {
		bool is_meant = !unit[0] || strcmp(unit, names[i]) == 0;
		if (!is_meant || vt_unitconf_load(&conf, VT_UNIT_DIR, names[i], NULL) != 0)
			continue;
		if (vm_only_copy_query(conn, &conf, &only) ||
		    vm_overlay_is_given_up(conn, &conf, &only))
			code = refuse(only.text, only.command, host);
	}
	vt_unit_files_free(names, count);
	return code;
}

static void inspect_backup(struct work *w)
{
	struct vt_fail ignored;
	struct host_domain *d = &w->domain;
	DEF_AUTO struct def_vm def = def_read(w->backup);
	strcpy(w->unit.store, NO_STORE);
	if (host_domain_parse(d, w->backup, &ignored) != 0)
		return;
	d->source = HOST_S_FILE;
	d->running = true; /* so its ports and its memory will be free */
	host_inspect_disks(&w->unit, host_libvirt_connection(w->libvirt), &def, false, d);
	host_libvirt_needs(w->libvirt, &w->unit, &def, d);
	host_inspect_needs(&w->unit, d);
	d->namesake[0] = '\0'; /* that is the VM which it replaces */
}

/*
 * A trial start finds what no rule knows, such as a device that QEMU refuses. It runs without the
 * unit's files, because the VM has locked its images.
 */
static int try_beside(struct work *w)
{
	struct trial_result result = {.outcome = TRIAL_UNSURE};
	g_autofree char *next = NULL;
	g_autofree char *live = NULL;
	host_libvirt_domain(w->libvirt, w->unit.domain, &w->domain, &next, &live);
	strcpy(w->unit.store, NO_STORE);
	if (next && live && !w->unit.drbd && trial_is_allowed(VT_HOST_CONF) &&
	    trial_lock(TURN_MS) >= 0)
		trial_start(&w->unit, next, &result);
	if (result.outcome == TRIAL_FAILED)
		return refuse(VT_WORD("a trial start has failed: %s; correct that on the host, or "
				      "in the definition (`%s`)",
				      result.reason,
				      VT_SHELL("virsh", "edit",
					       vt_domain(w->domain.uuid, w->unit.domain))),
			      NULL, NULL);
	return 0;
}

int ready_may_start(const char *host, const char *unit, const char *file)
{
	static struct work w; /* large */
	struct vt_ready ready = {.state = VT_READY_UNREPORTED}, start = ready;
	const struct config_facts facts = {.unit = &w.unit, .units = 1, .named = 1};
	const struct host_peer peer = {.facts = NULL};
	const struct host_audit j = {.f = &facts,
				     .host = &w.host,
				     .peer = &peer,
				     .out = &w.findings,
				     .ready = &ready,
				     .start = &start};
	if (vt_unitconf_load(&w.unit, VT_UNIT_DIR, unit, NULL) < 0 ||
	    vt_read_file(file, w.backup, sizeof w.backup, NULL) < 0)
		return VT_READY_EXIT_UNKNOWN;
	w.libvirt = open_libvirt();
	if (!w.libvirt)
		return VT_READY_EXIT_UNKNOWN;
	snprintf(w.host.own.host, sizeof w.host.own.host, "%s", host);
	host_inspect_memory(&w.host.vms.memory);
	if (w.backup[0])
		inspect_backup(&w);
	else
		host_inspect_domain(w.libvirt, &w.unit, "", &w.domain);
	/* The agent saves the definition of a running VM, perhaps under another name. */
	if (w.domain.running && !w.domain.spoilt)
		w.domain.problem[0] = '\0';
	host_check_domain(&j, 0, &w.domain);
	if (start.state == VT_READY_NO)
		return refuse(start.text, start.command, host);
	if (w.backup[0])
		return 0;
	return try_beside(&w);
}
