// SPDX-License-Identifier: GPL-2.0-or-later
/* ocf:vmtwin:vm: the libvirt domain of a unit, colocated with its promoted mirror. */
#include "ra/vm/vm.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/paths.h"
#include "base/site_down.h"
#include "base/spawn.h"
#include "domain/qemu_proc.h"
#include "domain/file.h"
#include "ra/vm/follow.h"
#include "ra/vm/guest_check.h"
#include "ra/vm/order.h"
#include "ra/vm/shutdown.h"
#include "ra/vm/unit.h"

/* percent of the time limit at which monitor leaves the definition for the next time */
#define FOLLOW_SHARE 50
#define DISABLE_SHARE 80 /* ... at which it gives up disabling the resource */
#define CRM_RESOURCE "/usr/sbin/crm_resource"
#define STAY_OFF "stay_off"
#define GUARD_SHARE 97 /* percent of the time limit after which a hung libvirt is given up */

static void set_paths(struct vm *vm, const char *directory)
{
	const char *config = ocf_param(vm->run, "config");
	if (config)
		snprintf(vm->config, sizeof vm->config, "%s", config);
	else if (directory)
		snprintf(vm->config, sizeof vm->config, "%s/%s.xml", directory, vm->domain);
	if (directory) {
		snprintf(vm->directory, sizeof vm->directory, "%s", directory);
		snprintf(vm->history_dir, sizeof vm->history_dir, "%s", directory);
	} else if (vm->config[0]) {
		const char *slash = strrchr(vm->config, '/');
		snprintf(vm->history_dir, sizeof vm->history_dir, "%.*s",
			 slash ? (int)(slash - vm->config) : 0, vm->config);
	}
}

/* What the parameters are read for. */
enum purpose {
	TO_CHECK, /* the unit's file has to be right */
	TO_START,
	TO_LOOK, /* the VM may run: it is the one that was started, whatever the file says now */
	TO_STOP,
};

static bool is_same(const struct vm_unit *a, const struct vm_unit *b)
{
	return strcmp(a->domain, b->domain) == 0 && strcmp(a->directory, b->directory) == 0;
}

static enum ocf_code read_unit(const struct vm *vm, enum purpose purpose, struct vm_unit *u,
			       struct vt_fail *fail)
{
	struct vm_unit kept;
	const char *domain = ocf_param(vm->run, "domain");
	enum ocf_code code = vm_unit_read(vm->unit, u, fail);
	if (domain)
		snprintf(u->domain, sizeof u->domain, "%s", domain);
	if (code == OCF_SUCCESS && u->fault[0] && purpose == TO_CHECK)
		return OCF_ERR_ARGS;
	if (purpose < TO_LOOK || !vm_unit_recall(vm->unit, &kept))
		return code;
	if (code == OCF_SUCCESS && !u->fault[0]) {
		if (is_same(&kept, u) || !vm_is_local_qemu(vm) || qemu_proc_find(kept.domain) == 0)
			return code;
		vt_fail(fail, -ESTALE,
			"%s/%s.conf names another domain or directory than the VM was started "
			"with; that counts from its next start",
			VT_UNIT_DIR, vm->unit);
	}
	*u = kept;
	snprintf(u->fault, sizeof u->fault, "%s", fail->text);
	return OCF_SUCCESS;
}

static enum ocf_code set_domain(struct vm *vm, const char *domain, struct vt_fail *fail)
{
	if (strlen(domain) >= sizeof vm->domain || strchr(domain, '/')) {
		vt_fail(fail, -EINVAL, "\"%s\" can't be a domain's name", domain);
		return OCF_ERR_CONFIGURED;
	}
	snprintf(vm->domain, sizeof vm->domain, "%s", domain);
	return OCF_SUCCESS;
}

/*
 * What stop and monitor need is little: the domain's name. Files may be unreadable.
 * OCF_ERR_CONFIGURED: with these parameters no VM can have been started.
 */
static enum ocf_code read_params(struct vm *vm, enum purpose purpose, struct vt_fail *fail)
{
	struct vm_unit u = {.domain = ""};
	struct vt_fail why = {.code = 0};
	const char *domain = ocf_param(vm->run, "domain");
	enum ocf_code code = OCF_ERR_CONFIGURED;
	vt_fail(&why, -EINVAL, "neither parameter config nor parameter unit is set");
	if (vm->unit)
		code = read_unit(vm, purpose, &u, &why);
	if (!domain && !vm->unit)
		vt_fail(fail, -EINVAL,
			"parameter domain is missing: name the libvirt domain "
			"(or, with parameter unit, it is the one of the unit's file)");
	else if (vm->unit && code == OCF_ERR_CONFIGURED && (!domain || purpose < TO_LOOK))
		*fail = why;
	else if (!domain && code != OCF_SUCCESS)
		vt_fail(fail, why.code,
			"parameter domain is not set, and the unit's file does not give it: %s",
			why.text);
	if (fail->code != 0)
		return code;
	if (code == OCF_ERR_CONFIGURED)
		vm->unit = NULL; /* there is none of that name */
	snprintf(vm->conf_problem, sizeof vm->conf_problem, "%s",
		 code == OCF_SUCCESS ? u.fault : why.text);
	enum ocf_code named = set_domain(vm, domain ? domain : u.domain, fail);
	if (named == OCF_SUCCESS)
		set_paths(vm, code == OCF_SUCCESS ? u.directory : NULL);
	if (u.store[0])
		snprintf(vm->files, sizeof vm->files, "%s/data", u.store);
	return named;
}

static enum ocf_code vm_init(struct vm *vm, struct ocf_run *run, enum purpose purpose)
{
	struct vt_fail fail = {.code = 0};
	*vm = (struct vm){.run = run, .unit = ocf_param(run, "unit"), .uri = ocf_param(run, "uri")};
	enum ocf_code code = read_params(vm, purpose, &fail);
	if (code == OCF_ERR_CONFIGURED && purpose == TO_STOP) {
		ocf_log(run, "warning", "nothing to stop, since this can't have been started: %s",
			fail.text);
		return OCF_NOT_RUNNING;
	}
	if (code != OCF_SUCCESS)
		return ocf_fail(code, "%s", fail.text);
	if (vm->config[0] && vm->config[0] != '/' && purpose <= TO_START)
		return ocf_fail(OCF_ERR_CONFIGURED,
				"parameter config must be an absolute path, not %s", vm->config);
	return OCF_SUCCESS;
}

/* Notes what the next monitor and stop need. An error in the unit's file is logged once. */
static void keep_unit(const struct vm *vm)
{
	struct vm_unit u = {.domain = ""}, kept;
	if (!vm->unit || !vm->directory[0])
		return;
	snprintf(u.domain, sizeof u.domain, "%s", vm->domain);
	snprintf(u.directory, sizeof u.directory, "%.*s", VT_PATH_MAX - 1, vm->directory);
	snprintf(u.fault, sizeof u.fault, "%s", vm->conf_problem);
	bool known = vm_unit_recall(vm->unit, &kept), told = strcmp(kept.fault, u.fault) == 0;
	if (u.fault[0] && !told) {
		vm_story(vm, "the VM does not depend on it, but correct the unit's file: %s",
			 u.fault);
		ocf_log(vm->run, "warning", "domain %s does not depend on it, but: %s", vm->domain,
			u.fault);
	}
	int rc = known && told && is_same(&kept, &u) ? 0 : vm_unit_keep(vm->unit, &u);
	if (rc != 0)
		ocf_log(vm->run, "warning",
			"can't write " VT_RUN_DIR "/%s.vm: %s; without the unit's file the VM "
			"could not be stopped",
			vm->unit, strerror(-rc));
}

static enum ocf_code vm_init_numbers(struct vm *vm)
{
	enum ocf_code code = ocf_param_int(vm->run, "start_tries", 1, 1000, &vm->start_tries);
	if (code == OCF_SUCCESS)
		code = ocf_param_int(vm->run, "start_interval", 1, 600, &vm->start_interval);
	if (code == OCF_SUCCESS)
		code = ocf_param_int(vm->run, "start_delay", 0, 600, &vm->start_delay);
	vm->stop_tries = 0;
	if (code == OCF_SUCCESS && ocf_param(vm->run, "stop_tries"))
		code = ocf_param_int(vm->run, "stop_tries", 1, 1000, &vm->stop_tries);
	if (code == OCF_SUCCESS)
		code = ocf_param_int(vm->run, "stop_interval", 1, 600, &vm->stop_interval);
	const char *shutdown = ocf_param(vm->run, "on_guest_shutdown");
	if (code == OCF_SUCCESS && strcmp(shutdown, "restart") != 0 &&
	    strcmp(shutdown, STAY_OFF) != 0)
		return ocf_fail(OCF_ERR_CONFIGURED,
				"parameter on_guest_shutdown is \"%s\", it must be restart "
				"or " STAY_OFF,
				shutdown);
	return code == OCF_SUCCESS ? vm_guest_check_valid(vm->run) : code;
}

/* A stop must not fail for a number that can't be read: the host would be fenced for a typing
 * error. */
static void default_numbers(struct vm *vm)
{
	ocf_log(vm->run, "warning",
		"asking the guest to shut down every 5 s, as long as the operation's timeout "
		"allows");
	vm->start_tries = vm->start_interval = vm->stop_interval = 5;
	vm->stop_tries = 0;
}

/* libvirt does not run, or has just ended: what can be told from the process alone. */
static enum ocf_code monitor_process(const struct vm *vm, const struct vt_fail *why)
{
	pid_t pid = vm_is_local_qemu(vm) ? qemu_proc_find(vm->domain) : -ENOTSUP;
	if (pid == 0)
		return OCF_NOT_RUNNING;
	if (pid < 0)
		return ocf_fail(OCF_ERR_GENERIC, "can't find out whether domain %s is running: %s",
				vm->domain, why->text);
	ocf_log(vm->run, "warning",
		"domain %s is running (process %d), but its state is unknown: %s", vm->domain,
		(int)pid, why->text);
	return OCF_SUCCESS;
}

/* As `pcs resource disable` does it: whoever wants the VM back enables it, on any host and after
 * any restart. */
static bool disable(const struct vm *vm)
{
	char said[512] = "";
	const char *argv[] =
	    {CRM_RESOURCE,  "--resource",	 vm->run->instance, "--meta", "--set-parameter",
	     "target-role", "--parameter-value", "Stopped",	    NULL};
	guard_doing(vm->note, "disabling the resource %s", vm->run->instance);
	int rc =
	    vt_run((char *const *)argv, ocf_ms_left(vm->run, DISABLE_SHARE), said, sizeof said);
	if (rc == 0)
		vm_story(vm,
			 "the guest has shut down, and the VM stays off (on_guest_shutdown); to "
			 "start it: vmtwin start %s",
			 vm->unit);
	else
		ocf_log(vm->run, "warning",
			"domain %s was shut down by its guest and should stay off, but "
			"crm_resource can't disable %s (%d, see above): it is started again",
			vm->domain, vm->run->instance, rc);
	return rc == 0;
}

/* Nothing is restarted for a disk that is not mirrored, but Pacemaker and `vmtwin status` show
 * it. */
static enum ocf_code monitor_running(struct vm *vm, virDomainPtr dom)
{
	vm_follow(vm, dom, ocf_ms_left(vm->run, FOLLOW_SHARE));
	if (!vm->unmirrored[0])
		return OCF_SUCCESS;
	return ocf_fail(OCF_DEGRADED,
			"disk %s is not mirrored; the command that helps is in: vmtwin log %s",
			vm->unmirrored, vm->unit);
}

/* Somebody wants it so: nothing is restarted, but Pacemaker and `vmtwin status` show it. */
static enum ocf_code monitor_paused(struct vm *vm, virDomainPtr dom, const char *what)
{
	if (vm->run->probe)
		return OCF_SUCCESS;
	vm_story(vm, "the VM is %s", what);
	vm_follow(vm, dom, ocf_ms_left(vm->run, FOLLOW_SHARE));
	return ocf_fail(OCF_DEGRADED, "domain %s is %s; to continue: virsh %s %s", vm->domain, what,
			vm_is_asleep(dom) ? "dompmwakeup" : "resume", vm->domain);
}

/* QEMU tries the write again when the VM goes on, and pauses it again if there is still no
 * space. */
static enum ocf_code monitor_full(struct vm *vm, virDomainPtr dom, const char *what)
{
	vm_story(vm, "the VM is %s", what);
	virDomainResume(dom);
	return ocf_fail(OCF_DEGRADED, "domain %s is %s; free some space for %s", vm->domain, what,
			vm->directory[0] ? vm->directory : "its disks");
}

static enum ocf_code look(struct vm *vm)
{
	const struct ocf_run *run = vm->run;
	struct vt_fail fail = {.code = 0};
	const char *what;
	virDomainPtr dom;
	/* libvirtd may take half a minute to end, and requests wait meanwhile. That says nothing
	 * against the VM, and a stop would need libvirtd too. */
	if (vm_is_local_qemu(vm) && qemu_proc_find(vm->domain) > 0)
		vm->note->if_stuck = run->probe ? OCF_SUCCESS : OCF_DEGRADED;
	int rc = vm_connect(vm, &fail);
	enum vm_seen seen = rc == 0 ? vm_look_closely(vm, &dom, &what, &fail) : VM_UNKNOWN;
	if (seen != VM_UNKNOWN && vm_is_active(seen))
		keep_unit(vm);
	if (vm_guest_hangs(vm, seen == VM_RUNNING && !run->probe ? dom : NULL, &fail)) {
		vm_story(vm, "the VM is hanging: %s; the cluster stops it and starts it again",
			 fail.text);
		return ocf_fail(OCF_ERR_GENERIC, "domain %s hangs: %s", vm->domain, fail.text);
	}
	switch (seen) {
	case VM_FULL:
		return run->probe ? OCF_SUCCESS : monitor_full(vm, dom, what);
	case VM_RUNNING:
	case VM_HELD:
		if (seen != VM_RUNNING)
			ocf_log(run, "notice", "domain %s is %s", vm->domain, what);
		return run->probe ? OCF_SUCCESS : monitor_running(vm, dom);
	case VM_PAUSED:
		return monitor_paused(vm, dom, what);
	case VM_NONE:
	case VM_OFF:
		if (run->probe)
			return OCF_NOT_RUNNING;
		if (seen == VM_OFF && vm_has_shut_down(dom) && !vt_site_goes_down() &&
		    strcmp(ocf_param(run, "on_guest_shutdown"), STAY_OFF) == 0 && disable(vm))
			return OCF_SUCCESS; /* no failure: Pacemaker stops it now */
		vm_story(vm,
			 "the VM is %s; the cluster starts it again, unless its resource is "
			 "disabled or not managed",
			 what);
		return ocf_fail(OCF_NOT_RUNNING, "domain %s is %s", vm->domain, what);
	case VM_BROKEN:
		vm_story(vm, "the VM is %s; the cluster stops it and starts it again", what);
		return ocf_fail(OCF_ERR_GENERIC, "domain %s is %s", vm->domain, what);
	case VM_UNKNOWN:
		break;
	}
	return monitor_process(vm, &fail);
}

static enum ocf_code monitor(struct ocf_run *run, struct guard_note *note, void *arg)
{
	struct vm *vm = arg;
	vm->run = run;
	vm->note = note;
	return vm_disconnect(vm, look(vm));
}

/* Pacemaker keeps the first 128 characters of a reason, the unit's log has all of it. */
static enum ocf_code start(struct ocf_run *run, struct guard_note *note, void *arg)
{
	keep_unit(arg);
	enum ocf_code code = vm_start(run, note, arg);
	bool told = strstr(ocf_reason(), " does not start: "); /* what libvirt said */
	if (code != OCF_SUCCESS && !told)
		vm_story(arg, "the VM does not start: %s", ocf_reason());
	return vm_disconnect(arg, code);
}

static enum ocf_code stop(struct ocf_run *run, struct guard_note *note, void *arg)
{
	return vm_disconnect(arg, vm_stop(run, note, arg));
}

static enum ocf_code run_start(struct ocf_run *run)
{
	struct vm vm;
	enum ocf_code code = vm_init(&vm, run, TO_START);
	if (code == OCF_SUCCESS)
		code = vm_init_numbers(&vm);
	if (code == OCF_SUCCESS && ocf_param(run, "start_after"))
		vm_order_wait(&vm, ocf_param(run, "start_after"), vm.start_delay);
	if (code == OCF_SUCCESS)
		code = guard_run(run, GUARD_SHARE, start, &vm);
	if (code != OCF_SUCCESS && ocf_reason()[0]) /* start() tells what it refuses itself */
		vm_story(&vm, "the VM does not start: %s", ocf_reason());
	return code;
}

static enum ocf_code run_stop(struct ocf_run *run)
{
	struct vm vm;
	enum ocf_code code = vm_init(&vm, run, TO_STOP);
	if (code != OCF_SUCCESS)
		return code == OCF_NOT_RUNNING ? OCF_SUCCESS : code;
	if (vm.unit && vm.conf_problem[0])
		ocf_log(run, "warning", "domain %s is stopped all the same, but: %s", vm.domain,
			vm.conf_problem);
	if (vm_init_numbers(&vm) != OCF_SUCCESS)
		default_numbers(&vm);
	return guard_run(run, GUARD_SHARE, stop, &vm);
}

static enum ocf_code run_monitor(struct ocf_run *run)
{
	struct vm vm;
	enum ocf_code code = vm_init(&vm, run, TO_LOOK);
	return code == OCF_SUCCESS ? guard_run(run, GUARD_SHARE, monitor, &vm) : code;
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
		char *xml = vm_read_file(vm.config, &doubt, &fail);
		free(xml);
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
	enum ocf_code code = vm_init(&vm, run, TO_LOOK);
	return code == OCF_SUCCESS ? vm_init_numbers(&vm) : code;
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
     .fallback = "qemu:///system",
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
     .longdesc =
	 "How a guest that hangs is found, so that it is restarted. off: not at all. agent: "
	 "each monitor pings QEMU's guest agent, while that is connected. watchdog: the VM "
	 "is started with a watchdog device, which the guest has to feed."},
    {.name = "guest_timeout",
     .type = "integer",
     .fallback = "120",
     .reloadable = true,
     .shortdesc = "Seconds that the guest agent may be silent",
     .longdesc =
	 "With guest_check=agent: the guest hangs if its agent has not answered for so many "
	 "seconds, 1 to 3600."},
    {.name = NULL},
};

static const struct ocf_action actions[] = {
    {.name = "start", .timeout_s = 90, .fn = run_start},
    {.name = "stop", .timeout_s = 900, .fn = run_stop},
    {.name = "monitor", .timeout_s = 30, .interval_s = 10, .fn = run_monitor},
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
	"libvirt looks for it. It switches autostart off and deletes a managed save, which would "
	"not match the disks. While the VM runs, changes of its persistent definition, snapshots "
	"and checkpoints are saved in the directory.\n\n"
	"Stop repeatedly asks the guest to shut down, through its agent or ACPI, and destroys the "
	"VM if it still runs shortly before the operation's timeout. A Windows server that "
	"installs updates needs up to 15 minutes. Stop reports success only after checking that "
	"the VM is off.\n\n"
	"Monitor distinguishes a running VM from one that is off, crashed, or paused on an I/O "
	"error. A VM that is paused by a user, or because its disk is full, is not restarted: "
	"Pacemaker shows it as degraded, with the reason. So is a VM whose QEMU runs while libvirt "
	"does not answer.\n\n"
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
	return ocf_main(&agent, argc, argv);
}
