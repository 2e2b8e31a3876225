// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/move/barred.h"

#include <errno.h>
#include <glib.h>

#include "cluster/pacemaker/ask.h"

#define ASK_MS 3000

int vm_check_barred(const struct vm *vm, const char *host, struct vt_fail *fail)
{
	struct vm_cause cause;
	g_autofree struct pacemaker_state *crm = pacemaker_ask(ASK_MS, NULL);
	if (crm && vm_is_barred(crm, vm->unit, vm_find(crm, vm->unit, vm->domain), host, &cause))
		return vt_fail(fail, -ECANCELED, "%s", cause.text);
	return 0;
}
