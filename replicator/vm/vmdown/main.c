// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin-vmdown UNIT DOMAIN LIMIT_MS ends a libvirt domain at once, on a host that may no longer
 * run it (S6). It asks libvirt first, so that libvirt knows. If that has not worked within
 * LIMIT_MS, or LIMIT_MS is 0, it kills QEMU. The worker starts this program after it has failed its
 * held writes, because otherwise neither way would finish. The exit status is 0 if the domain does
 * not run now, 1 if it could not be ended, and 2 on a usage error.
 */
#include <errno.h>
#include <signal.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <libvirt/libvirt.h>
#include <libvirt/virterror.h>

#include "base/log.h"
#include "base/process/child.h"
#include "base/conf/unitconf.h"
#include "base/paths.h"
#include "vm/running/connect.h"
#include "vm/running/qemu_proc.h"

enum { LIMIT_MAX_MS = 60000, KILL_LIMIT_MS = 5000, NOT_RUNNING = 3 };

static const char *reason(void)
{
	virErrorPtr error = virGetLastError();
	return error && error->message ? error->message : "no reason given";
}

static bool is_no_domain(void)
{
	virErrorPtr error = virGetLastError();
	return error && error->code == VIR_ERR_NO_DOMAIN;
}

static int destroy(virConnectPtr conn, const char *unit, const char *name)
{
	virDomainPtr domain = virDomainLookupByName(conn, name);
	if (!domain) {
		if (is_no_domain())
			return NOT_RUNNING;
		vt_log(VT_ERR, unit, "libvirt can't look up domain %s: %s", name, reason());
		return 1;
	}
	int active = virDomainIsActive(domain);
	int rc = 0;
	if (active == 0)
		rc = NOT_RUNNING;
	if (active != 0 && virDomainDestroy(domain) < 0) {
		vt_log(VT_ERR, unit, "libvirt can't destroy domain %s: %s", name, reason());
		if (virDomainIsActive(domain) != 0)
			rc = 1;
	}
	virDomainFree(domain);
	return rc;
}

static int by_libvirt(const char *unit, const char *domain)
{
	virConnectPtr conn = vm_libvirt_open(VT_LIBVIRT_URI);
	if (!conn) {
		vt_log(VT_ERR, unit, "libvirt does not answer: %s", reason());
		return 1;
	}
	int rc = destroy(conn, unit, domain);
	virConnectClose(conn);
	return rc;
}

/*
 * libvirt may hang, so it is asked by a child that is killed after limit_ms. Returns 0 if libvirt
 * has ended the domain, NOT_RUNNING if it did not run, and another value on failure.
 */
static int by_libvirt_within(const char *unit, const char *domain, int limit_ms)
{
	pid_t pid = vt_child_fork();
	if (pid == 0)
		_exit(by_libvirt(unit, domain));
	int code = vt_child_finish(pid, limit_ms);
	if (pid < 0)
		vt_log(VT_ERR, unit, "libvirt can't be asked to end domain %s: %s", domain,
		       strerror(-pid));
	else if (code == -ETIMEDOUT)
		vt_log(VT_WARN, unit, "libvirt has not ended domain %s within %d ms", domain,
		       limit_ms);
	return code < 0 ? 1 : code;
}

int main(int argc, char **argv)
{
	struct vt_fail fail = {};
	vt_log_setup("vmtwin-vmdown", VT_INFO);
	int limit_ms =
	    argc == 4 && strspn(argv[3], "0123456789") == strlen(argv[3]) ? atoi(argv[3]) : -1;
	if (argc != 4 || !vt_unit_name_ok(argv[1]) || argv[2][0] == '\0' || limit_ms < 0 ||
	    limit_ms > LIMIT_MAX_MS) {
		vt_log(VT_ERR, NULL, "usage: vmtwin-vmdown UNIT DOMAIN LIMIT_MS");
		return 2;
	}
	const char *unit = argv[1], *domain = argv[2];
	vt_reset_sigchld();
	int asked = 1;
	if (limit_ms > 0)
		asked = by_libvirt_within(unit, domain, limit_ms);
	if (asked == 0)
		vt_log(VT_NOTICE, unit, "domain %s does not run here any more", domain);
	if (asked == 0 || (asked == NOT_RUNNING && qemu_proc_find(domain) == 0))
		return 0;
	if (qemu_proc_kill(domain, KILL_LIMIT_MS, &fail) < 0) {
		vt_log(VT_ERR, unit, "domain %s may still run: %s", domain, fail.text);
		return 1;
	}
	vt_log(VT_WARN, unit, "QEMU of domain %s is killed, or was not there", domain);
	return 0;
}
