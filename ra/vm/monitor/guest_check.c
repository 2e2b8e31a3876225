// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/monitor/guest_check.h"

#include <errno.h>
#include <libvirt/libvirt-qemu.h>
#include <libvirt/virterror.h>
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/text/xml.h"
#include "vm/disks/disks.h"
#include "vm/running/quiesce.h"
#include "monitoring/status/sample.h"
#include "ra/vm/monitor/lasting.h"

#define PING_S 5
/* After this time, libvirt must be waiting for another command, such as a backup's freeze. */
#define PING_LIMIT_MS 8000
#define DAEMON_MS 2000
#define POLL_MS 20

static bool checks_by(const struct ocf_run *run, const char *means)
{
	return strcmp(ocf_param(run, "guest_check"), means) == 0;
}

static enum ocf_code read_timeout(const struct ocf_run *run, long *seconds)
{
	return ocf_param_int(run, "guest_timeout", 1, 3600, seconds);
}

enum ocf_code vm_guest_check_valid(const struct ocf_run *run)
{
	long seconds;
	if (!checks_by(run, "off") && !checks_by(run, "agent") && !checks_by(run, "watchdog"))
		return ocf_fail(OCF_ERR_CONFIGURED,
				"parameter guest_check is \"%s\", it must be off, agent or "
				"watchdog",
				ocf_param(run, "guest_check"));
	return read_timeout(run, &seconds);
}

/* ---- the watchdog ---------------------------------------------------------------------------- */

/* The watchdog pauses the VM, so that monitor sees it, and the restart is counted and logged. */
static void add_watchdog(xmlNode *devices)
{
	bool found = false;
	for (const xmlNode *n = devices->children; n; n = n->next)
		found |= vt_xml_is(n, "watchdog") && !vt_xml_has(n, "model", "itco");
	/* q35 always has an itco, for which few guests have a driver. */
	if (!found)
		xmlSetProp(xmlNewChild(devices, NULL, (const xmlChar *)"watchdog", NULL),
			   (const xmlChar *)"model", (const xmlChar *)"i6300esb");
	for (xmlNode *n = devices->children; n; n = n->next)
		if (vt_xml_is(n, "watchdog"))
			vt_xml_set(n, "action", "pause");
}

char *vm_guest_check_prepare(const struct vm *vm, const char *xml)
{
	DEF_AUTO struct def_vm def = def_read(xml);
	vm_guest_detect_hang(vm, NULL, NULL);
	if (checks_by(vm->run, "agent") && !def.has_agent)
		vm_log_to_both(vm, "warning",
			       "guest_check = agent has no effect: domain %s has no "
			       "channel " DEF_AGENT_CHANNEL
			       "; add one in virt-manager, or with virsh edit",
			       vm->domain);
	if (!checks_by(vm->run, "watchdog") || !def.devices)
		return NULL;
	add_watchdog(def.devices);
	return vm_disks_format_xml(def.doc);
}

/* ---- the guest's agent ----------------------------------------------------------------------- */

/* A guest that boots, reboots or installs updates has closed the channel; one that hangs has not.
 */
static bool is_connected(virDomainPtr dom)
{
	DEF_AUTO struct def_vm def = def_query(dom, 0);
	return def.agent_connected;
}

static _Atomic enum {
	ASKING,
	ANSWERED,
	SILENT
} ping_result; /* its thread may outlast the caller */

static void *ping(void *dom)
{
	uint64_t earliest_timeout_ns = vt_boottime_in_ms((PING_S - 1) * 1000);
	char *answer = virDomainQemuAgentCommand(dom, "{\"execute\":\"guest-ping\"}", PING_S, 0);
	/* libvirt gives the same error at once if it has dropped its connection to the agent. */
	bool silent = !answer && virGetLastErrorCode() == VIR_ERR_AGENT_UNRESPONSIVE &&
		      vt_boottime_ns() >= earliest_timeout_ns;
	free(answer);
	virDomainFree(dom);
	ping_result = silent ? SILENT : ANSWERED;
	return NULL;
}

static bool is_silent(virDomainPtr dom)
{
	pthread_t thread;
	uint64_t end_ns = vt_boottime_in_ms(PING_LIMIT_MS);
	virDomainRef(dom);
	if (pthread_create(&thread, NULL, ping, dom) != 0) {
		virDomainFree(dom);
		return false;
	}
	pthread_detach(thread);
	while (ping_result == ASKING && vt_boottime_ns() < end_ns)
		poll(NULL, 0, POLL_MS);
	return ping_result == SILENT;
}

/* While the mirror holds writes, a silent agent is not the guest's fault. */
static bool writes_are_held(const struct vm *vm)
{
	struct status_overview overview;
	if (!vm->unit)
		return false;
	const struct status_unit *unit = status_overview(&overview, vm->unit, DAEMON_MS, NULL);
	return unit && unit->host[0].held > 0;
}

bool vm_guest_detect_hang(const struct vm *vm, virDomainPtr dom, struct vt_fail *fail)
{
	long timeout_s = 0;
	bool checked =
	    dom && checks_by(vm->run, "agent") && read_timeout(vm->run, &timeout_s) == OCF_SUCCESS;
	if (checked)
		guard_doing(vm->note, "asking the guest agent of domain %s", vm->domain);
	/* An agent does one thing at a time, so a freeze that hangs in a hook makes it silent. */
	bool silent = checked && !vm_quiesce_is_marked(vm->unit) && is_connected(dom) &&
		      is_silent(dom) && !writes_are_held(vm);
	uint64_t silent_s = vm_track_duration_ms(vm, "silent", silent) / 1000;
	bool hangs = silent && silent_s >= (uint64_t)timeout_s;
	vm_track_duration_ms(vm, "hung", hangs);
	if (hangs)
		vt_fail(fail, -ETIMEDOUT,
			"its guest agent has not answered for %llu s (guest_check)",
			(unsigned long long)silent_s);
	return hangs;
}

bool vm_guest_has_hung(const struct vm *vm)
{
	return vm_is_marked(vm, "hung");
}
