// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin-vmguard FD RUN_DIR UNIT DOMAIN DIRECTORY: halts a guest whose lease is over, whatever else
 * on its host is stuck (S16). The unit's worker starts it, and sends a struct core_permit to FD
 * after each decision. core/permit.h has the rules. The guard ends when both worker and guest have
 * ended.
 *
 * It must not depend on a disk or on another process. So its memory is locked, it needs no library
 * but libc, and it uses signals instead of libvirt. Even a line for the log may block, so children
 * do such things, and nobody waits for them.
 */
#include "vm/vmguard/guard.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "base/conf/unitconf.h"

int main(int argc, char **argv)
{
	vt_log_setup("vmtwin-vmguard", VT_INFO);
	if (argc != 6 || !vt_unit_name_ok(argv[3])) {
		vt_log(VT_ERR, NULL, "usage: vmtwin-vmguard FD RUN_DIR UNIT DOMAIN DIRECTORY");
		return 2;
	}
	const struct guard_config config = {
	    .worker_fd = atoi(argv[1]),
	    .run_dir = argv[2],
	    .unit = argv[3],
	    .domain = argv[4],
	    .directory = argv[5],
	};
	/* A signal for all of a service's processes must not leave the guest without its guard. */
	signal(SIGTERM, SIG_IGN);
	signal(SIGINT, SIG_IGN);
	signal(SIGHUP, SIG_IGN);
	signal(SIGPIPE, SIG_IGN);
	if (mlockall(MCL_CURRENT | MCL_FUTURE) < 0)
		vt_log(VT_WARN, config.unit,
		       "the guard's memory cannot be locked: %s. If the system's disk hangs, the "
		       "VM may run beyond its lease. Start vmtwind with LimitMEMLOCK=infinity",
		       strerror(errno));
	if (guard_guest(&config) < 0)
		return 1;
	return 0;
}
