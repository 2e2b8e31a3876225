/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin-errands, a helper of vmtwind: does on this host what a command on either host of the pair
 * asks for. There is a fixed list of errands, and none of them overwrites or deletes a VM's data.
 */
#ifndef VMTWIN_COMMANDS_ERRANDS_ERRANDS_H
#define VMTWIN_COMMANDS_ERRANDS_ERRANDS_H

#include <stdio.h>

#include "commands/errands/relay.h"
#include "protocol/wire/errand.h"
#include "protocol/wire/nodelist.h"

struct errands_host {
	const char *name, *unit_dir, *site_conf;
	uint32_t node;
	struct vt_nodes nodes; /* of the cluster */
	struct relays relays;
};

/*
 * Runs the errand `request` from the corosync node `sender`, and prints its output to `out`, which
 * must be a file. Returns the errand's exit code, or EX_FAILED if it is unknown or the sender is
 * not allowed to ask for it.
 */
enum exit_code errands_run(struct errands_host *self, uint32_t sender,
			   const struct errand_msg *request, FILE *out);

#endif
