// SPDX-License-Identifier: GPL-2.0-or-later
/* Starts the guest of a drill, watches its boot, and determines the result. */
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <libvirt/libvirt-qemu.h>
#include <libvirt/virterror.h>
#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/files/space.h"
#include "backup/drill/internal.h"
#include "backup/drill/rules.h"
#include "vm/trial/record.h"

#define PING_S 5
#define POLL_MS 500

/*
 * The channel is checked first, because libvirt logs an error for each request to an agent that has
 * not opened its channel.
 */
static bool agent_answers(virDomainPtr dom)
{
	DEF_AUTO struct def_vm def = def_query(dom, 0);
	if (!def.agent_connected)
		return false;
	g_autofree char *answer =
	    virDomainQemuAgentCommand(dom, "{\"execute\":\"guest-ping\"}", PING_S, 0);
	return answer != NULL;
}

static int put_bytes([[maybe_unused]] virStreamPtr stream, const char *bytes, size_t len, void *fd)
{
	return (int)write(*(int *)fd, bytes, len);
}

/* Saves QEMU's screenshot. Returns false if that fails, as it does for a VM without a screen. */
static bool take_picture(const struct drill *d, virDomainPtr dom)
{
	char path[DIR_PATH_MAX];
	int fd =
	    open(drill_path(d->unit, DRILL_PICTURE, path), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	if (fd < 0)
		return false;
	virStreamPtr stream = virStreamNew(virDomainGetConnect(dom), 0);
	g_autofree char *type = NULL;
	if (stream)
		type = virDomainScreenshot(dom, stream, 0, 0);
	bool taken = type && virStreamRecvAll(stream, put_bytes, &fd) == 0 &&
		     virStreamFinish(stream) == 0 && strcmp(type, "image/png") == 0;
	if (stream)
		virStreamFree(stream);
	close(fd);
	return taken;
}

/*
 * Returns true, with d->end set, if the drill was ended from outside or libvirt is gone. A failure
 * is then not the guest's fault.
 */
static bool is_disturbed(struct drill *d, virConnectPtr conn)
{
	char why[DRILL_WHY];
	if (drill_end_is_requested(d->unit, why))
		vt_fail(&d->end, -ECANCELED, "%s", why);
	else if (virConnectNumOfDomains(conn) < 0)
		vt_fail(&d->end, -ECONNRESET, "libvirt does not answer any more");
	return d->end.code != 0;
}

static void judge(struct drill *d, const struct trial_launch *launch, virDomainPtr dom)
{
	uint64_t begun_ns = vt_boottime_ns();
	DEF_AUTO struct def_vm copy = def_of(launch->copy);
	struct drill_observation s = {.has_channel = copy.has_agent};
	long default_s = s.has_channel ? DRILL_AGENT_S : DRILL_NO_AGENT_S;
	s.limit_s = d->limit_s ? d->limit_s : default_s;
	do {
		poll(NULL, 0, POLL_MS);
		s.answers = s.has_channel && agent_answers(dom);
		s.runs = virDomainIsActive(dom) == 1;
		s.waited_s = (long)((vt_boottime_ns() - begun_ns) / VT_NS_PER_MS + 999) / 1000;
	} while (!drill_judge(&s, &d->outcome));
	d->outcome.picture = s.runs && take_picture(d, dom);
	d->judged = s.answers || !is_disturbed(d, launch->conn);
}

static void keep(struct drill *d, virDomainPtr dom)
{
	d->on_event(d, DRILL_HAS_RESULT, "");
	while (virDomainIsActive(dom) == 1)
		poll(NULL, 0, POLL_MS);
	if (!is_disturbed(d, virDomainGetConnect(dom)))
		vt_fail(&d->end, -ESHUTDOWN, "its guest is off");
}

/* If the host runs out of memory after all, the kernel should kill this guest and no other. */
static void offer_memory(const char *unit)
{
	char path[64];
	snprintf(path, sizeof path, "/proc/%d/oom_score_adj", (int)drill_qemu(unit));
	FILE *out = fopen(path, "we");
	if (out) {
		fputs("1000", out);
		fclose(out);
	}
}

static void run(struct drill *d, struct trial_launch *launch)
{
	char reason[TRIAL_REASON];
	struct vt_fail fail = {.code = 0};
	virDomainPtr dom = NULL;
	if (drill_prepare(d, launch, &fail) == 0)
		dom = trial_create(launch);
	if (!dom && fail.code == 0) {
		trial_reason(reason, virGetLastErrorMessage());
		vt_fail(&fail, DRILL_BROKEN, "libvirt does not start it: %s", reason);
	}
	if (is_disturbed(d, launch->conn))
		return;
	if (fail.code == DRILL_BROKEN) {
		d->outcome.result = VT_DRILL_FAILED;
		vt_xml_copy(d->outcome.text, sizeof d->outcome.text, fail.text);
		d->judged = true;
	} else if (!dom) {
		d->end = fail;
	} else if (virDomainResume(dom) != 0) {
		if (!is_disturbed(d, launch->conn))
			vt_fail(&d->end, -EIO, "libvirt does not let its guest run");
	} else {
		offer_memory(d->unit);
		d->on_event(d, DRILL_RUNS, "");
		judge(d, launch, dom);
		if (d->judged && d->keep)
			keep(d, dom);
		virDomainDestroy(dom);
	}
}

void drill_boot(struct drill *d)
{
	char name[DRILL_NAME], nvram[DIR_PATH_MAX];
	struct trial_launch launch = {.how = {.name = drill_name(d->unit, name),
					      .directory = d->conf->directory,
					      .nvram = drill_path(d->unit, "nvram.fd", nvram),
					      .runs = true}};
	if (vt_run_dir_is_full())
		vt_fail(&d->end, -ENOSPC,
			"/run is nearly full; `du -xh -d 2 /run` shows what fills it");
	else if (trial_connect(&launch))
		run(d, &launch);
	else
		vt_fail(&d->end, -ECONNREFUSED,
			"libvirt does not answer, or still has the domain %s; see `virsh list`",
			name);
	trial_disconnect(&launch);
}
