// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/params.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/paths.h"
#include "vm/running/qemu_proc.h"
#include "ra/vm/monitor/guest_check.h"
#include "ra/vm/unit.h"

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

static bool is_same(const struct vm_unit *a, const struct vm_unit *b)
{
	return strcmp(a->domain, b->domain) == 0 && strcmp(a->directory, b->directory) == 0;
}

static enum ocf_code read_unit(const struct vm *vm, enum vm_purpose purpose, struct vm_unit *u,
			       struct vt_fail *fail)
{
	struct vm_unit kept;
	const char *domain = ocf_param(vm->run, "domain");
	enum ocf_code code = vm_unit_read(vm->unit, u, fail);
	if (domain)
		snprintf(u->domain, sizeof u->domain, "%s", domain);
	if (code == OCF_SUCCESS && u->fault[0] && purpose == TO_CHECK)
		return OCF_ERR_ARGS;
	if (purpose < TO_INSPECT || !vm_unit_recall(vm->unit, &kept))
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
 * Stop and monitor need only the domain's name, so files may be unreadable. Returns
 * OCF_ERR_CONFIGURED if no VM can have been started with these parameters.
 */
static enum ocf_code read_params(struct vm *vm, enum vm_purpose purpose, struct vt_fail *fail)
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
			"parameter domain is missing: name the libvirt domain (or, with parameter "
			"unit, it is the one of the unit's file)");
	else if (vm->unit && code == OCF_ERR_CONFIGURED && (!domain || purpose < TO_INSPECT))
		*fail = why;
	else if (!domain && code != OCF_SUCCESS)
		vt_fail(fail, why.code,
			"parameter domain is not set, and the unit's file does not give it: %s",
			why.text);
	if (fail->code != 0)
		return code;
	if (code == OCF_ERR_CONFIGURED)
		vm->unit = NULL; /* no unit can have that name */
	snprintf(vm->conf_problem, sizeof vm->conf_problem, "%s",
		 code == OCF_SUCCESS ? u.fault : why.text);
	enum ocf_code named = set_domain(vm, domain ? domain : u.domain, fail);
	if (named == OCF_SUCCESS)
		set_paths(vm, code == OCF_SUCCESS ? u.directory : NULL);
	if (u.store[0])
		snprintf(vm->files, sizeof vm->files, "%s/data", u.store);
	memcpy(vm->store, u.store, sizeof vm->store);
	return named;
}

enum ocf_code vm_init(struct vm *vm, struct ocf_run *run, enum vm_purpose purpose)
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

void vm_keep_unit(const struct vm *vm)
{
	struct vm_unit u = {.domain = ""}, kept;
	if (!vm->unit || !vm->directory[0])
		return;
	snprintf(u.domain, sizeof u.domain, "%s", vm->domain);
	snprintf(u.directory, sizeof u.directory, "%.*s", VT_PATH_MAX - 1, vm->directory);
	snprintf(u.fault, sizeof u.fault, "%s", vm->conf_problem);
	bool known = vm_unit_recall(vm->unit, &kept), logged = strcmp(kept.fault, u.fault) == 0;
	if (u.fault[0] && !logged) {
		vm_unit_log(vm, "the VM does not depend on it, but correct the unit's file: %s",
			    u.fault);
		ocf_log(vm->run, "warning", "domain %s does not depend on it, but: %s", vm->domain,
			u.fault);
	}
	if (known && logged && is_same(&kept, &u))
		return;
	int rc = vm_unit_keep(vm->unit, &u);
	if (rc != 0)
		ocf_log(vm->run, "warning",
			"can't write " VT_RUN_DIR
			"/%s.vm: %s; without the unit's file the VM could not be stopped",
			vm->unit, strerror(-rc));
}

enum ocf_code vm_init_numbers(struct vm *vm)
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
	    strcmp(shutdown, VM_STAY_OFF) != 0)
		return ocf_fail(OCF_ERR_CONFIGURED,
				"parameter on_guest_shutdown is \"%s\", it must be restart "
				"or " VM_STAY_OFF,
				shutdown);
	if (code != OCF_SUCCESS)
		return code;
	return vm_guest_check_valid(vm->run);
}

/* A stop must not fail for a number that can't be read: the host would be fenced for a typing
 * error. */
void vm_default_numbers(struct vm *vm)
{
	ocf_log(vm->run, "warning",
		"asking the guest to shut down every 5 s, as long as the operation's timeout "
		"allows");
	vm->start_tries = vm->start_interval = vm->stop_interval = 5;
	vm->stop_tries = 0;
}
