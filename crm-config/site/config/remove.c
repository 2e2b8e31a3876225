// SPDX-License-Identifier: GPL-2.0-or-later
/* The command vmtwin-config remove. */
#include "base/conf/unitconf.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "crm-config/site/change/remove.h"
#include "crm-config/site/config/cmd.h"

/* clang-format off */
static const char help[] =
    "Usage: vmtwin-config remove [--dry-run] UNIT\n\n"
    "Removes a unit from the running cluster: shuts its VM down, stops its mirror on\n"
    "both hosts, and deletes their resources and constraints. The data, the unit file\n"
    "and the libvirt domain stay. If the VM does not stop within 10 minutes, nothing\n"
    "is deleted. Fence devices stay, because they belong to the hosts. Your other\n"
    "resources stay too; the unit leaves their groups, sets and tags.\n\n"
    "  --dry-run   show what would be deleted, but change nothing\n\n"
    "Exit codes: 0 done; 1 refused: the VM does not stop, or the cluster does not\n"
    "accept the change; 2 wrong usage, no such unit.\n";
/* clang-format on */

static void print_way_back(const struct config_remove *r)
{
	const char *unit = r->unit, *last = r->last[0] ? r->last : "the host that stopped last";
	if (r->drbd)
		printf("unit %s has been removed from the cluster, and DRBD is down. To use its VM "
		       "without the cluster: on both hosts: drbdadm up %s; then on %s: drbdadm "
		       "primary %s, %s, virsh start with the UUID in that file\n",
		       unit, unit, last, unit,
		       VT_SHELL("virsh", "define", VT_WORD(VT_DOMAIN_DIR "/%s.xml", unit)));
	else
		printf("unit %s has been removed from the cluster. To give its files and its "
		       "definition back to libvirt, run on %s: vmtwin release %s\n",
		       unit, last, unit);
}

static enum exit_code run_remove(const struct vt_call *call)
{
	struct config_remove r = {.out = stdout, .errors = stderr};
	struct vt_fail fail = {};
	r.dry_run = vt_given(call, "dry-run");
	r.unit = call->argument[0];
	if (!vt_unit_name_ok(r.unit))
		return vt_error(EX_BAD_INPUT, "'%.80s' can't be a unit's name", r.unit);
	enum exit_code code = config_remove(&r, &fail);
	if (code != EX_DONE)
		return vt_error(code, "%s%s", fail.text, r.changed ? "" : "; nothing was changed");
	if (r.dry_run)
		puts("Nothing was changed (--dry-run).");
	else
		print_way_back(&r);
	return code;
}

const struct vt_command config_cmd_remove = {
    .name = "remove",
    .summary = "removes a unit from the running cluster; its data stays",
    .arguments = "ANY_UNIT",
    .options = "dry-run",
    .miscount = "exactly one unit must be given; see vmtwin-config remove --help",
    .help = help,
    .function = run_remove,
};
