// SPDX-License-Identifier: GPL-2.0-or-later
/* Findings that concern readiness, and the commands that they recommend. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "crm-config/site/host/parts.h"

const char *host_here(const struct host_audit *j)
{
	return j->ready ? j->host->own.host : "this host";
}

const char *host_other_host(const struct host_audit *j, const struct vt_unitconf *u)
{
	return vt_unitconf_peer(u, j->host->own.host);
}

/* Data may be outside of the unit on purpose, so the check only warns of it. */
void host_report_unready(const struct host_audit *j, enum vt_ready_state state,
			 enum vt_ready_cause cause, const char *command, const char *fmt, ...)
{
	char text[VT_READY_TEXT];
	va_list ap;
	va_start(ap, fmt);
	vt_vmessage(text, sizeof text, fmt, ap);
	va_end(ap);
	report_finding(j->out,
		       state == VT_READY_NO && cause != VT_READY_DATA ? FINDING_ERROR
								      : FINDING_WARNING,
		       "%s", VT_ADVICE(.text = text, .command = command));
	if (j->ready)
		vt_ready_note(j->ready, state, cause, command, "%s", text);
	if (state == VT_READY_NO && cause == VT_READY_HOST)
		host_record_start_obstacle(j, command, text);
}

void host_record_start_obstacle(const struct host_audit *j, const char *command, const char *text)
{
	if (j->start)
		vt_ready_note(j->start, VT_READY_NO, VT_READY_HOST, command, "%s", text);
}

const char *host_fetch_command(const struct host_audit *j, const struct vt_unitconf *u,
			       const char *file, char out[VT_READY_TEXT])
{
	char directory[VT_PATH_MAX];
	const char *slash = strrchr(file, '/');
	if (file[0] != '/')
		return "";
	snprintf(directory, sizeof directory, "%.*s", (int)(slash - file + 1), file);
	return VT_SHELL_TO(out, VT_READY_TEXT, "mkdir", "-p", directory, VT_AND, "scp", "-p",
			   VT_WORD("%s:%s", host_other_host(j, u), file), directory);
}

const char *host_block_copy_command(const struct vt_unitconf *u, const struct host_domain *domain,
				    const struct host_vdisk *d, char out[VT_READY_TEXT])
{
	return VT_SHELL_TO(out, VT_READY_TEXT, "virsh", "blockcopy",
			   vt_domain(domain->uuid, u->domain), d->target, "--dest", d->spare,
			   "--format", d->format[0] ? d->format : "raw", "--transient-job",
			   "--wait", "--pivot");
}
