// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The resource agent ocf:vmtwin:vm, which runs a unit's libvirt domain on the host of its promoted
 * mirror. This file has its parameters and its table of actions.
 */
#include "ra/vm/vm.h"

#include <errno.h>
#include <glib.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "base/paths.h"
#include "base/report/move_time.h"
#include "base/marks/moving.h"
#include "vm/files/file.h"
#include "vm/running/qemu_proc.h"
#include "ra/vm/move/forget.h"
#include "ra/vm/move/moves.h"
#include "ra/vm/start/order.h"
#include "ra/vm/params.h"

/* Pacemaker keeps the first 128 characters of a reason, the unit's log has all of it. */
static enum ocf_code start(struct ocf_run *run, struct guard_note *note, void *arg)
{
	struct vm *vm = arg;
	vm_keep_unit(vm);
	enum ocf_code code = vm_start(run, note, vm);
	if (code != OCF_SUCCESS && !vm->failure_logged)
		vm_unit_log(vm, "the VM does not start: %s", ocf_reason());
	return vm_disconnect(vm, code);
}

/* Runs the actions start and migrate_from. A VM that has not arrived running is started. */
static enum ocf_code run_start(struct ocf_run *run)
{
	struct vm vm;
	bool arrives = strcmp(run->action, "migrate_from") == 0;
	enum ocf_code code = vm_init(&vm, run, TO_START);
	if (code == OCF_SUCCESS)
		code = vm_init_numbers(&vm);
	if (code == OCF_SUCCESS) {
		struct vt_fail fail = {.code = 0};
		vm_expect_recorded_moves(&vm);
		enum vm_role_place role = vm_fetch_role(&vm, arrives, &fail);
		if (role == VM_ROLE_ELSEWHERE)
			return OCF_SUCCESS;
		if (role == VM_ROLE_FAILED)
			code = ocf_fail(OCF_ERR_GENERIC, "can't start domain %s: %s", vm.domain,
					fail.text);
	}
	if (code == OCF_SUCCESS && ocf_param(run, "start_after") && qemu_proc_find(vm.domain) <= 0)
		vm_order_wait(&vm, ocf_param(run, "start_after"), vm.start_delay);
	if (code == OCF_SUCCESS)
		code = guard_run(run, VM_GUARD_SHARE, start, &vm);
	if (code != OCF_SUCCESS && ocf_reason()[0]) /* start() logs its own refusals */
		vm_unit_log(&vm, "the VM does not start: %s", ocf_reason());
	return code;
}

static enum ocf_code run_stop(struct ocf_run *run)
{
	struct vm vm;
	enum ocf_code code = vm_init(&vm, run, TO_STOP);
	if (code != OCF_SUCCESS)
		return code == OCF_NOT_RUNNING ? OCF_SUCCESS : code;
	vt_moving_take_restart_request(vm.unit);
	if (vt_moving_age_s(vm.unit) >= 0)
		vm_end_move(&vm);
	const struct vt_conditions none = {};
	vt_conditions_save(&none, vm.unit);
	return vm_stop(&vm);
}

static enum ocf_code run_monitor(struct ocf_run *run)
{
	struct vm vm;
	enum ocf_code code = vm_init(&vm, run, TO_INSPECT);
	if (code != OCF_SUCCESS)
		return code;
	code = vm_monitor(&vm);
	if (!run->probe && (code == OCF_SUCCESS || code == OCF_DEGRADED))
		vm_forget_recorded_moves(&vm);
	return code;
}

static enum ocf_code run_validate(struct ocf_run *run)
{
	struct vm vm;
	enum ocf_code code = vm_init(&vm, run, TO_CHECK);
	if (code == OCF_SUCCESS)
		code = vm_init_numbers(&vm);
	if (code != OCF_SUCCESS)
		return code;
	if (!vm.config[0])
		return ocf_fail(vm.unit ? OCF_ERR_INSTALLED : OCF_ERR_CONFIGURED,
				"the XML of domain %s is unknown: %s", vm.domain, vm.conf_problem);
	const char *level = getenv("OCF_CHECK_LEVEL");
	if (level && atoi(level) >= 10) { /* only where the directory is mounted */
		struct vt_fail doubt, fail = {.code = 0};
		g_autofree char *xml = vm_read_file(vm.config, &doubt, &fail);
		if (!xml)
			return ocf_fail(OCF_ERR_INSTALLED, "can't read %s: %s", vm.config,
					fail.text);
		if (doubt.code != 0)
			return ocf_fail(OCF_ERR_CONFIGURED, "%s", doubt.text);
	}
	return OCF_SUCCESS;
}

/* The new numbers are read at the next start or stop. */
static enum ocf_code run_reload(struct ocf_run *run)
{
	struct vm vm;
	enum ocf_code code = vm_init(&vm, run, TO_INSPECT);
	if (code != OCF_SUCCESS)
		return code;
	return vm_init_numbers(&vm);
}

static const struct ocf_param params[] = {
    {.name = "domain",
     .type = "string",
     .unique = true,
     .shortdesc = "Name of the libvirt domain",
     .longdesc = "The VM's name in libvirt (virsh list --all). Default: the domain in the unit "
		 "file. The agent records the name on the host at each start, so that it can stop "
		 "the VM even if the unit file cannot be read."},
    {.name = "unit",
     .type = "string",
     .shortdesc = "Name of the unit that mirrors this VM's directory",
     .longdesc =
	 "The unit that mirrors this VM, as in ocf:vmtwin:mirror. The defaults of domain and "
	 "config come from its file. Before stop destroys the VM, it makes the mirror fail the "
	 "writes that it holds. Leave it out for a VM that vmtwin does not mirror."},
    {.name = "config",
     .type = "string",
     .shortdesc = "Path of the domain's XML",
     .longdesc =
	 "The XML file from which the domain is defined at each start. In the unit's directory it "
	 "is the same on both hosts, and the agent keeps it equal to libvirt's persistent "
	 "definition. Default: DIRECTORY/DOMAIN.xml, with the unit's directory."},
    {.name = "uri",
     .type = "string",
     .fallback = VT_LIBVIRT_URI,
     .shortdesc = "libvirt's connection URI",
     .longdesc = "The URI by which the agent connects to libvirt on its own host."},
    {.name = "start_after",
     .type = "string",
     .reloadable = true,
     .shortdesc = "Resources of VMs that must have booted first",
     .longdesc =
	 "Names of resources, separated by spaces. If one of them was started less than "
	 "start_delay seconds ago, on either host, this VM waits for the rest of that time. An "
	 "order constraint (kind=Optional) must make sure that they are started first."},
    {.name = "start_delay",
     .type = "integer",
     .fallback = "0",
     .reloadable = true,
     .shortdesc = "Seconds that the VMs of start_after have to boot",
     .longdesc = "Seconds that the VMs of start_after have to boot, 0 to 600. Add this time to the "
		 "timeout of the start operation."},
    {.name = "start_tries",
     .type = "integer",
     .fallback = "5",
     .reloadable = true,
     .shortdesc = "Tries to start the VM",
     .longdesc = "How many times the agent tries to start the VM, 1 to 1000. The timeout of the "
		 "start operation limits the tries too."},
    {.name = "start_interval",
     .type = "integer",
     .fallback = "5",
     .reloadable = true,
     .shortdesc = "Seconds between tries to start",
     .longdesc = "Seconds from one try to start the VM to the next, 1 to 600."},
    {.name = "stop_tries",
     .type = "integer",
     .reloadable = true,
     .shortdesc = "Requests to shut down before the VM is destroyed",
     .longdesc = "How many times the guest is asked to shut down before the VM is destroyed, 1 to "
		 "1000. By default the guest has the stop operation's timeout, minus up to 35 "
		 "seconds that are needed to destroy the VM."},
    {.name = "stop_interval",
     .type = "integer",
     .fallback = "5",
     .reloadable = true,
     .shortdesc = "Seconds between requests to shut down",
     .longdesc =
	 "Seconds from one request to shut down to the next, 1 to 600. With stop_tries the guest "
	 "has stop_tries times stop_interval, if the stop operation's timeout allows that."},
    {.name = "on_guest_shutdown",
     .type = "string",
     .fallback = "restart",
     .reloadable = true,
     .shortdesc = "What happens when the guest shuts itself down",
     .longdesc = "What happens when the guest shuts itself down. restart: the VM is started again, "
		 "which counts as a failure. stay_off: the resource is disabled, as by pcs "
		 "resource disable, and the VM stays off until the resource is enabled."},
    {.name = "guest_check",
     .type = "string",
     .fallback = "off",
     .reloadable = true,
     .shortdesc = "How a guest that hangs is found",
     .longdesc = "How a guest that hangs is found, so that it is restarted. off: not at all. "
		 "agent: each monitor pings QEMU's guest agent, while that is connected. watchdog: "
		 "the VM is started with a watchdog device, which the guest has to feed."},
    {.name = "guest_timeout",
     .type = "integer",
     .fallback = "120",
     .reloadable = true,
     .shortdesc = "Seconds that the guest agent may be silent",
     .longdesc = "With guest_check=agent: the guest hangs if its agent has not answered for so "
		 "many seconds, 1 to 3600."},
    {.name = NULL},
};

static const struct ocf_action actions[] = {
    {.name = "start", .timeout_s = 90, .fn = run_start},
    {.name = "stop", .timeout_s = 900, .fn = run_stop},
    {.name = "monitor", .timeout_s = 30, .interval_s = 10, .fn = run_monitor},
    {.name = "migrate_to", .timeout_s = 900 + VT_MOVE_CLUSTER_S, .fn = vm_run_migrate_to},
    {.name = "migrate_from", .timeout_s = 180, .fn = run_start},
    {.name = "move", .timeout_s = VT_MOVE_OWN_S, .fn = vm_run_move, .own = true},
    {.name = "receive", .timeout_s = 3600, .fn = vm_run_receive, .own = true},
    {.name = "reload-agent", .timeout_s = 20, .fn = run_reload},
    {.name = "validate-all", .timeout_s = 20, .fn = run_validate},
    {.name = NULL},
};

static const struct ocf_agent agent = {
    .name = "vm",
    .shortdesc = "A virtual machine (libvirt domain) whose directory vmtwin mirrors",
    .longdesc =
	"Runs a libvirt domain whose files are in a vmtwin unit. vmtwin-config apply creates this "
	"resource; vmtwin-unit(5) describes how the VM's definition is kept.\n\n"
	"Start defines the domain from the XML in the mirrored directory, so both hosts use the "
	"same definition. The VM starts from the newest images of its disks, and not at all if it "
	"is unclear which ones these are. Start also restores the snapshots and backup checkpoints "
	"from snapshots/ and checkpoints/, and mounts tpm/, the state of an emulated TPM, where "
	"libvirt looks for it. It switches autostart off and resumes a managed save only if that "
	"fits the disks. While the VM runs, changes of its persistent definition, snapshots "
	"and checkpoints are saved in the directory.\n\n"
	"Stop repeatedly asks the guest to shut down, through its agent or ACPI, and destroys the "
	"VM if it still runs shortly before the operation's timeout. A Windows server that "
	"installs updates needs up to 15 minutes. Stop reports success only after checking that "
	"the VM is off.\n\n"
	"Monitor distinguishes a running VM from one that is off, crashed, or paused on an I/O "
	"error. A VM that is paused by a user, or because its disk is full, is not restarted: "
	"Pacemaker shows it as degraded, with the reason. So is a VM whose QEMU runs while libvirt "
	"does not answer.\n\n"
	"With allow-migrate, a VM that Pacemaker moves keeps running. If that is not possible, "
	"migrate_to shuts it down, and migrate_from starts it. This needs the constraints that "
	"vmtwin-config creates. Without allow-migrate, these are enough.\n\n"
	"Colocate the VM with the promoted instance of its mirror, and start it after the "
	"promotion:\n"
	"pcs resource create vm1 ocf:vmtwin:vm domain=vm1 unit=vm1\n"
	"pcs constraint colocation add vm1 with Promoted vm1-mirror-clone score=INFINITY\n"
	"pcs constraint order promote vm1-mirror-clone then start vm1",
    .params = params,
    .actions = actions,
};

int main(int argc, char **argv)
{
	signal(SIGPIPE, SIG_IGN); /* libvirtd or the other host may end between two requests */
	return ocf_main(&agent, argc, argv);
}
