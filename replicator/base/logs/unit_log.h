/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writes a unit's story, the log that `vmtwin log` shows: timestamped lines from its worker and
 * from the VM's agent.
 */
#ifndef VMTWIN_BASE_REPORT_UNIT_LOG_H
#define VMTWIN_BASE_REPORT_UNIT_LOG_H

/*
 * Appends the current time and the first line of text to the file, in a single write. Errors are
 * ignored, because the daemon's log has the text as well.
 */
void vt_unit_log_add(const char *path, const char *text);
/* Appends text as vt_unit_log_add() does, unless the file's last line has the same text. */
void vt_unit_log_add_unless_repeated(const char *path, const char *text);

#endif
