// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/monitor/crash.h"

#include "ra/vm/domain_states.h"
#include "ra/vm/monitor/lasting.h"
#include "vm/definition/definition.h"

static bool is_being_dumped(virDomainPtr dom)
{
	virTypedParameterPtr stats = NULL;
	int type = VIR_DOMAIN_JOB_NONE, count = 0, operation = VIR_DOMAIN_JOB_OPERATION_UNKNOWN;
	if (virDomainGetJobStats(dom, &type, &stats, &count, 0) != 0)
		return false;
	virTypedParamsGetInt(stats, count, VIR_DOMAIN_JOB_OPERATION, &operation);
	virTypedParamsFree(stats, count);
	return type != VIR_DOMAIN_JOB_NONE && operation == VIR_DOMAIN_JOB_OPERATION_DUMP;
}

static bool is_preserved(virDomainPtr dom)
{
	DEF_AUTO struct def_vm def = def_query(dom, 0);
	return def.preserves_crash;
}

static const char *reason_to_keep(virDomainPtr dom)
{
	int state = 0, reason = 0;
	if (virDomainGetState(dom, &state, &reason, 0) != 0 ||
	    !vm_domain_state(state, reason)->may_dump)
		return NULL;
	if (is_being_dumped(dom))
		return "crashed, and libvirt writes its memory to a dump";
	bool by_watchdog = state == VIR_DOMAIN_PAUSED && reason == VIR_DOMAIN_PAUSED_WATCHDOG;
	if (!by_watchdog && is_preserved(dom))
		return "crashed, and is kept for a look at it (on_crash is preserve)";
	return NULL;
}

const char *vm_crash_is_kept(const struct vm *vm, virDomainPtr dom)
{
	const char *why = NULL;
	if (dom)
		why = reason_to_keep(dom);
	uint64_t kept_ms = vm_track_duration_ms(vm, "crashed", why != NULL);
	return kept_ms < VM_CRASH_KEPT_MIN * 60000ull ? why : NULL;
}
