// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/agent_limit.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/lock.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "vm/running/domain.h"
#include "vm/running/live.h"

#define TURN_MS 5000
#define POLL_MS 50
#define RECORD(dom) VT_WORD(VT_RUN_DIR "/%s.agent", vm_uuid(dom, (char[VT_UUID_TEXT]){""}))

/* The last holder may have removed the file between the open and the lock. */
static int try_lock(const char *path)
{
	struct stat st;
	int fd = vt_try_lock_file(path);
	if (fd < 0 || (fstat(fd, &st) == 0 && st.st_nlink > 0))
		return fd;
	close(fd);
	return -EWOULDBLOCK;
}

static int lock_record(const char *path, struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(TURN_MS);
	int fd;
	while ((fd = try_lock(path)) == -EWOULDBLOCK && vt_boottime_ns() < end_ns)
		poll(NULL, 0, POLL_MS);
	if (fd == -EWOULDBLOCK)
		return vt_fail(fail, -EBUSY, "its agent has not answered an earlier request");
	if (fd < 0)
		return vt_fail(fail, fd, "cannot open %s: %s", path, strerror(-fd));
	return fd;
}

/* libvirt has no call that returns the limit. */
static int limit_in_status(virDomainPtr dom)
{
	static const char tag[] = "<agentTimeout>";
	int seconds = VIR_DOMAIN_AGENT_RESPONSE_TIMEOUT_BLOCK;
	char *status = vm_status_read(virDomainGetName(dom));
	const char *at = status ? strstr(status, tag) : NULL;
	if (at)
		seconds = (int)strtol(at + strlen(tag), NULL, 10);
	free(status);
	return seconds;
}

/* The record has the domain's id and the limit. libvirt forgets the limit when the VM ends. */
static int record_former(int record, virDomainPtr dom)
{
	char text[32] = "", *rest;
	unsigned id = virDomainGetID(dom);
	if (read(record, text, sizeof text - 1) > 0 && strtoul(text, &rest, 10) == id)
		return (int)strtol(rest, NULL, 10);
	int former = limit_in_status(dom);
	lseek(record, 0, SEEK_SET);
	dprintf(record, "%u %d\n", id, former);
	return former;
}

int vm_agent_limit_set(struct vm_agent_limit *limit, virDomainPtr dom, int seconds,
		       struct vt_fail *fail)
{
	int record = lock_record(RECORD(dom), fail);
	if (record < 0)
		return record;
	*limit = (struct vm_agent_limit){.dom = dom, .record = record};
	limit->former = record_former(record, dom);
	if (virDomainAgentSetResponseTimeout(dom, seconds, 0) == 0)
		return 0;
	int rc = vt_fail(fail, -EIO, "%s", virGetLastErrorMessage());
	vm_agent_limit_lift(limit);
	return rc;
}

void vm_agent_limit_lift(const struct vm_agent_limit *limit)
{
	if (virDomainAgentSetResponseTimeout(limit->dom, limit->former, 0) == 0)
		unlink(RECORD(limit->dom));
	close(limit->record);
}
