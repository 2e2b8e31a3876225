/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The fence agent's log: standard error, which the fencer records, and the debug file, which has
 * timestamps.
 */
#ifndef VMTWIN_STONITH_LOG_H
#define VMTWIN_STONITH_LOG_H

#include <stdbool.h>

enum fence_level { FENCE_ERROR, FENCE_INFO, FENCE_DEBUG };

/*
 * Configures the log. debug_file is a path to append to, or "" for none. If it cannot be opened,
 * that is logged and the agent continues without it.
 */
void fence_log_setup(bool quiet, bool verbose, const char *debug_file);
/*
 * Logs the message as a single line. Standard error gets FENCE_DEBUG only with verbose, and nothing
 * with quiet. The debug file gets everything.
 */
void fence_log(enum fence_level level, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

#endif
