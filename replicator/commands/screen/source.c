// SPDX-License-Identifier: GPL-2.0-or-later
/* What the VM's host does for `vmtwin screen`, also when the other host asks (screen-here). */
#include <errno.h>
#include <libvirt/virterror.h>
#include <unistd.h>

#include "base/logs/unit_log.h"
#include "base/text/shell.h"
#include "base/unit_paths.h"
#include "commands/screen/screen.h"
#include "protocol/wire/errand.h"
#include "vm/definition/definition.h"
#include "vm/running/connect.h"
#include "vm/running/domain.h"

const char *const screen_kind_names[2] = {[SCREEN_GRAPHICS] = "screen", [SCREEN_SERIAL] = "serial"};

static int check(const struct def_vm *def, const char *unit, enum screen_kind kind,
		 struct vt_fail *fail)
{
	if (!def->valid)
		return vt_fail(fail, -EIO, "libvirt does not describe the VM: %s",
			       virGetLastErrorMessage());
	if (!def->live)
		return vt_fail(fail, -ESRCH, "the VM does not run; see `%s`",
			       VT_SHELL("vmtwin", "status", unit));
	if (kind == SCREEN_SERIAL && !def->has_console)
		return vt_fail(fail, -ENODEV,
			       "the VM has no serial console of the type pty, or it is not its "
			       "first");
	if (kind == SCREEN_GRAPHICS && !def->screen.type && def->has_console)
		return vt_fail(fail, -ENODEV, "the VM has no screen, but a serial console: `%s`",
			       VT_SHELL("vmtwin", "screen", unit, "--serial"));
	if (kind == SCREEN_GRAPHICS && !def->screen.type)
		return vt_fail(fail, -ENODEV, "the VM has no screen of the type VNC or SPICE");
	return 0;
}

/* libvirt hands QEMU a socket, so QEMU need not listen anywhere. Its password still applies. */
static int open_graphics(virDomainPtr dom, const struct def_vm *def, struct vt_fail *fail)
{
	int fd = virDomainOpenGraphicsFD(dom, def->screen.index, 0);
	if (fd < 0)
		return vt_fail(fail, -EIO, "libvirt does not open the screen: %s",
			       virGetLastErrorMessage());
	return fd;
}

/* With `detail` it describes the screen, and without that it connects to it. */
static int use_domain(virDomainPtr dom, const char *unit, enum screen_kind kind, char *detail,
		      struct vt_fail *fail)
{
	DEF_AUTO struct def_vm def = def_query(dom, 0);
	int rc = check(&def, unit, kind, fail);
	if (rc < 0)
		return rc;
	if (detail) {
		g_strlcpy(detail, kind == SCREEN_SERIAL ? def.uuid : def.screen.type,
			  SCREEN_DETAIL);
		return 0;
	}
	if (kind == SCREEN_SERIAL)
		return vm_libvirt_socket(fail);
	return open_graphics(dom, &def, fail);
}

static int use(const struct vt_unitconf *unit, enum screen_kind kind, char *detail,
	       struct vt_fail *fail)
{
	int rc = -EIO;
	virConnectPtr conn = vm_libvirt_open(VT_LIBVIRT_URI);
	virDomainPtr dom = vm_domain_of_unit(conn, unit, fail);
	if (dom) {
		rc = use_domain(dom, unit->name, kind, detail, fail);
		virDomainFree(dom);
	}
	if (conn)
		virConnectClose(conn);
	return rc;
}

int screen_describe(const struct vt_unitconf *unit, enum screen_kind kind,
		    char detail[SCREEN_DETAIL], struct vt_fail *fail)
{
	return use(unit, kind, detail, fail);
}

int screen_connect(const struct vt_unitconf *unit, enum screen_kind kind, struct vt_fail *fail)
{
	return use(unit, kind, NULL, fail);
}

/* ---- for the other host ---------------------------------------------------------------------- */

static int describe(const struct vt_unitconf *unit, enum screen_kind kind, struct vt_fail *fail)
{
	char detail[SCREEN_DETAIL];
	int rc = screen_describe(unit, kind, detail, fail);
	if (rc == 0)
		puts(detail);
	return rc;
}

/*
 * The errand ends with this host's address. A process of its own then carries one connection. That
 * one connects, because libvirt refuses a client whose process has ended.
 */
static int serve(const struct vt_unitconf *unit, enum screen_kind kind, const char *ticket,
		 const char *peer_address, struct vt_fail *fail)
{
	char detail[SCREEN_DETAIL];
	struct way way;
	struct link_tunnel tunnel;
	int rc = screen_describe(unit, kind, detail, fail);
	if (rc == 0)
		rc = way_find(&way, unit, fail);
	if (rc < 0)
		return rc;
	puts(way.address);
	fflush(stdout);
	if (daemon(0, 0) != 0)
		return vt_fail(fail, -EIO, "no process can be started: %s", strerror(errno));
	int fd = way_meet(&tunnel, &way, ticket, peer_address, fail);
	if (fd == 0)
		fd = screen_connect(unit, kind, fail);
	if (fd >= 0) {
		way_carry(&tunnel, fd);
		close(fd);
	} else {
		vt_unit_log_add(VT_UNIT_LOG(unit->name),
				VT_WORD("the other host does not get the VM's screen: %s",
					fail->text));
	}
	link_tunnel_close(&tunnel);
	return 0;
}

enum exit_code screen_here_command(const struct vt_call *call)
{
	struct vt_unitconf unit;
	struct vt_fail fail = {};
	bool is_serial = strcmp(call->argument[1], screen_kind_names[SCREEN_SERIAL]) == 0;
	enum screen_kind kind = is_serial ? SCREEN_SERIAL : SCREEN_GRAPHICS;
	int rc = vt_unitconf_load(&unit, VT_UNIT_DIR, call->unit, &fail);
	if (strcmp(call->argument[1], screen_kind_names[kind]) != 0 || call->arguments == 3)
		rc = vt_fail(&fail, -EINVAL, ERRAND_NOT_KNOWN);
	else if (rc == 0 && call->arguments == 2)
		rc = describe(&unit, kind, &fail);
	else if (rc == 0)
		rc = serve(&unit, kind, call->argument[2], call->argument[3], &fail);
	if (rc == 0)
		return EX_DONE;
	puts(fail.text);
	return EX_FAILED;
}

const char screen_here_help[] =
    "`vmtwin screen` has the VM's host run this: screen-here UNIT screen|serial [TICKET ADDRESS]\n";
