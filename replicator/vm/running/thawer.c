// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/thawer.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <libvirt/virterror.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/paths.h"
#include "base/logs/unit_log.h"
#include "base/text/shell.h"
#include "base/unit_paths.h"
#include "vm/definition/definition.h"
#include "vm/files/auto.h"
#include "vm/running/connect.h"
#include "vm/running/domain.h"
#include "vm/running/guest_agent.h"

#define USUAL_MS 2000 /* for a thaw by an agent that is well */
#define AGAIN_MS 2000
#define TRY_S 180 /* one try takes longer only if libvirt hangs */

struct guest {
	const char *unit;
	char uuid[VT_UUID_TEXT];
	unsigned id; /* changes when the VM is started again */
	const char *mark;
	int handle; /* of the mark */
};

/* libvirt would log an error for each request to an agent that has closed its channel. */
static int thaw(const struct guest *g, virDomainPtr dom, struct vt_fail *fail)
{
	if (virDomainGetID(dom) != g->id)
		return 0;
	DEF_AUTO struct def_vm live = def_query(dom, 0);
	if (!live.agent_connected)
		return vt_fail(fail, -ENOTCONN, "its agent does not run");
	return vm_agent_thaw(dom, fail);
}

/* Returns how many file systems were still frozen. libvirt may be restarted between two tries. */
static int try_once(const struct guest *g, struct vt_fail *fail)
{
	g_autoptr(virConnect) conn = vm_libvirt_open(VT_LIBVIRT_URI);
	g_autoptr(virDomain) dom = NULL;
	if (conn)
		dom = virDomainLookupByUUIDString(conn, g->uuid);
	if (dom)
		return thaw(g, dom, fail);
	if (virGetLastErrorCode() != VIR_ERR_NO_DOMAIN)
		return vt_fail(fail, -EIO, "%s", virGetLastErrorMessage());
	return 0;
}

/* The cluster removes the mark when it stops the VM. A new file of that name is another's. */
static bool is_marked(const struct guest *g)
{
	struct stat st;
	return fstat(g->handle, &st) == 0 && st.st_nlink > 0;
}

static void log_delay(const struct guest *g, const char *why)
{
	vt_unit_log_add_unless_repeated(
	    VT_UNIT_LOG(g->unit),
	    VT_WORD("the guest may be frozen, or freeze later: %s. It is thawed as soon as its "
		    "agent answers; until then it cannot move live. In the guest, end the freeze "
		    "hook of qemu-guest-agent, or restart that service",
		    why));
}

static void thaw_until_done(const struct guest *g)
{
	for (bool delayed = false; is_marked(g); delayed = true) {
		struct vt_fail fail = {};
		alarm(TRY_S);
		int thawed = try_once(g, &fail);
		if (thawed > 0 || (thawed == 0 && delayed))
			vt_unit_log_add_unless_repeated(VT_UNIT_LOG(g->unit),
							"the guest's freeze has ended");
		if (thawed >= 0 && is_marked(g))
			unlink(g->mark);
		if (thawed >= 0)
			return;
		if (!delayed)
			log_delay(g, fail.text);
		poll(NULL, 0, AGAIN_MS);
	}
}

/*
 * Pacemaker waits for the caller's output, and other jobs for its locks. The numbers stay taken,
 * because libvirt's event loop would write to whatever gets them next.
 */
static bool drop_files_but(int kept)
{
	int null = open("/dev/null", O_RDWR | O_CLOEXEC);
	DIR *all = opendir("/proc/self/fd");
	if (null < 0 || !all)
		return false;
	for (const struct dirent *e; (e = readdir(all));) {
		int fd = (int)strtol(e->d_name, NULL, 10);
		if (e->d_name[0] != '.' && fd != kept && fd != dirfd(all))
			dup2(null, fd);
	}
	closedir(all);
	return true;
}

static bool detach(int handle)
{
	sigset_t none;
	signal(SIGTERM, SIG_DFL);
	signal(SIGALRM, SIG_DFL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	prctl(PR_SET_NAME, "vmtwin-thaw");
	return setsid() >= 0 && chdir("/") == 0 && drop_files_but(handle);
}

void vm_thawer_start(const char *unit, virDomainPtr dom, int handle, const char *mark)
{
	struct guest g = {.unit = unit, .id = virDomainGetID(dom), .mark = mark, .handle = handle};
	vm_uuid(dom, g.uuid);
	vt_reset_sigchld();
	fflush(NULL);
	pid_t pid = fork();
	if (pid == 0) {
		if (detach(handle))
			thaw_until_done(&g);
		_exit(0);
	}
	if (pid > 0 && vt_child_wait_for_exit(pid, USUAL_MS))
		waitpid(pid, NULL, 0);
}
