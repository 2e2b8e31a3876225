// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Reports what this host lacks for a VM that is not a unit yet. The disks that will be mirrored
 * here are not checked.
 */
#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "base/text/xml.h"
#include "base/unit_paths.h"
#include "cluster/errand/lack.h"
#include "crm-config/site/host/parts.h"
#include "crm-config/site/ready/lacks.h"
#include "vm/disks/lacks.h"
#include "vm/disks/volume.h"
#include "vm/trial/start.h"
#include "vm/trial/unit.h"

struct work {
	struct vt_unitconf unit;
	struct host_inventory host;
	struct host_domain domain;
	struct findings findings;
	bool untried; /* the VM runs here, or a network of its is not active yet */
	bool lacks_disk;
	char text[VT_XML_MAX];
};

/*
 * Reports a VM of the same name in this host's libvirt. On the VM's own host that is expected. On
 * the other host it may be the newer of the two, and have another UUID.
 */
static void print_twin(struct host_libvirt *libvirt, struct work *w)
{
	g_autofree char *persistent = NULL;
	g_autofree char *live = NULL;
	host_libvirt_domain(libvirt, w->unit.domain, &w->domain, &persistent, &live);
	DEF_AUTO struct def_vm twin = def_read(persistent);
	char image[VT_PATH_MAX] = "";
	struct vt_walk walk =
	    vt_layers_of(&twin, vt_disks_with_volumes(host_libvirt_connection(libvirt), "", ""));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (!image[0] && vt_layer_is_top(l) && l->disk->written && l->error == 0)
			memcpy(image, l->path, sizeof l->path);
	struct stat st;
	struct tm tm;
	char when[32];
	const char *give_up =
	    VT_WORD("to give it up there: `%s`",
		    VT_SHELL("virsh", "undefine", vt_domain(w->domain.libvirt_uuid, w->unit.domain),
			     "--keep-nvram", "--keep-tpm"));
	if (live)
		lack_print(LACK_TWIN, VT_WORD("a VM of this name runs there; %s", give_up));
	else if (image[0] && stat(image, &st) == 0 &&
		 strftime(when, sizeof when, "%F %T UTC", gmtime_r(&st.st_mtime, &tm)))
		lack_print(LACK_TWIN,
			   VT_WORD("a VM of this name is off there; %s was last written %s; %s",
				   image, when, give_up));
	w->domain.autostart = TRISTATE_UNKNOWN; /* adopt switches it off */
	w->untried = w->domain.running;
	w->domain.running = false;
}

/* A shared or read-only disk stays outside of the unit, so each host needs it. */
static void print_missing_disk(struct work *w, const struct vm_missing_file *l)
{
	if (l->place == VT_IN_UNIT || l->error != ENOENT || !l->disk || l->disk->drive)
		return;
	printf("disk %s is not mirrored, and %s is not there; put it there, or remove the disk "
	       "(`%s`)\n",
	       l->disk->target, l->name,
	       VT_SHELL("virsh", "edit", vt_domain(w->domain.uuid, w->unit.domain)));
	w->lacks_disk = true;
}

static int gather(struct work *w, struct vt_fail *fail)
{
	char problem[200] = "there is no memory";
	struct host_libvirt *libvirt = host_libvirt_open(problem, sizeof problem);
	DEF_AUTO struct def_vm def = def_read_wrapped(w->text);
	int rc;
	if (libvirt && !problem[0])
		rc = host_domain_parse(&w->domain, w->text, fail);
	else
		rc = vt_fail(fail, -1, "libvirt does not answer: %s", problem);
	if (rc == 0) {
		w->domain.source = HOST_S_FILE;
		host_libvirt_needs(libvirt, &w->unit, &def, &w->domain);
		print_twin(libvirt, w);
		host_inspect_needs(&w->unit, &w->domain);
		host_inspect_memory(&w->host.vms.memory);
		w->domain.disks = 0;
		const struct vt_disks where =
		    vt_disks_with_volumes(host_libvirt_connection(libvirt), w->unit.directory,
					  w->unit.directory);
		for (const struct vm_missing_file *l = vm_find_missing_files(&def, where, NULL); l;
		     l = l->next)
			print_missing_disk(w, l);
	}
	if (libvirt)
		host_libvirt_close(libvirt);
	return rc;
}

/*
 * Prints the virsh commands that the VM's networks need, for `vmtwin protect` to run, and the
 * warnings that it is to show.
 */
static void pass_networks(struct work *w)
{
	struct host_domain *d = &w->domain;
	for (struct host_need *n = d->need; n < d->need + d->needs; n++) {
		char caveat[VT_ADVICE_MAX];
		if (host_network_caveat(&w->domain, n, w->unit.domain, caveat))
			lack_print(LACK_WARNING, caveat);
		if (n->kind != DEF_NETWORK || n->here != TRISTATE_YES)
			continue;
		w->untried |= n->active == TRISTATE_NO;
		if (n->active == TRISTATE_NO)
			lack_print(LACK_NET_START, n->name);
		if (n->at_boot == TRISTATE_NO)
			lack_print(LACK_NET_AUTOSTART, n->name);
		n->active = n->at_boot = TRISTATE_YES;
	}
}

/* Makes a trial start, so that the VM is not shut down for nothing. Returns true if it fails. */
static bool trial_fails(const struct work *w)
{
	struct trial_result result;
	if (w->untried || !trial_is_allowed(VT_HOST_CONF))
		return false;
	int turn = trial_lock(TRIAL_TURN_MS);
	if (turn < 0)
		return false;
	trial_start(&w->unit, w->text, &result);
	close(turn);
	if (result.outcome == TRIAL_FAILED)
		printf("a trial start has failed: %s; correct that there\n", result.reason);
	return result.outcome == TRIAL_FAILED;
}

/*
 * The worker listens on the unit's port at each ring's address. Its own socket is no obstacle,
 * because a restore may replace the VM of a unit that runs.
 */
static void check_port(struct work *w)
{
	if (access(VT_UNIT_FILE(VT_UNIT_DIR, w->unit.name), F_OK) == 0)
		return;
	const char *port = VT_WORD("%u", w->unit.port);
	if (host_can_listen("0.0.0.0", port) == TRISTATE_NO ||
	    host_can_listen("::", port) == TRISTATE_NO)
		report_finding(&w->findings, FINDING_ERROR,
			       "port %u, which the mirror needs, is in use (`ss -ltnp` shows by "
			       "what); give the unit another one with --port",
			       w->unit.port);
}

static int judge(struct work *w)
{
	struct vt_ready ready = {.state = VT_READY_UNREPORTED}; /* then findings name the host */
	const struct config_facts facts = {.unit = &w->unit, .units = 1, .named = 1};
	const struct host_peer peer = {.facts = NULL};
	const struct host_audit j = {.f = &facts,
				     .host = &w->host,
				     .peer = &peer,
				     .out = &w->findings,
				     .ready = &ready};
	char doubt[VT_READY_TEXT];
	pass_networks(w);
	for (unsigned i = 0; i < w->domain.needs; i++)
		if (host_doubt_text(&w->domain, &w->domain.need[i], w->unit.domain, doubt))
			lack_print(LACK_WARNING, doubt);
	host_inspect_worker_needs(&w->host.system);
	host_check_worker_needs(&w->host.system, &w->findings);
	check_port(w);
	host_check_domain(&j, 0, &w->domain);
	for (unsigned i = 0; i < w->findings.count; i++)
		if (w->findings.list[i].severity == FINDING_ERROR)
			puts(w->findings.list[i].text);
	return w->findings.errors > 0 || w->lacks_disk || trial_fails(w);
}

int ready_print_lacks(const char *host, const char *unit, const char *file, const char *definition)
{
	struct vt_fail fail = {.text = "a file is missing"};
	g_autofree struct work *w = g_new0(struct work, 1);
	bool known = vt_read_file(file, w->text, sizeof w->text, &fail) == 0 &&
		     vt_unitconf_parse(&w->unit, unit, w->text, file, &fail) == 0 &&
		     vt_read_file(definition, w->text, sizeof w->text, &fail) == 0 &&
		     gather(w, &fail) == 0;
	if (!known) {
		puts(fail.text);
		return 1;
	}
	snprintf(w->host.own.host, sizeof w->host.own.host, "%s", host);
	return judge(w);
}
