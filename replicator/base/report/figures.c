// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/figures.h"

const char *const vt_figure_name[VT_FIGURES] = {
    [VT_READS] = "reads",
    [VT_READ_BYTES] = "read_bytes",
    [VT_READ_US] = "read_us",
    [VT_WRITES] = "writes",
    [VT_WRITE_BYTES] = "write_bytes",
    [VT_WRITE_US] = "write_us",
    [VT_FLUSHES] = "flushes",
    [VT_FLUSH_US] = "flush_us",
    [VT_FROZEN_MS] = "frozen_ms",
    [VT_FREE_BYTES] = "free_bytes",
    [VT_SIZE_BYTES] = "size_bytes",
    [VT_FORK] = "fork",
    [VT_VERIFY_TIME] = "verify_time",
    [VT_VERIFY_FOUND] = "verify_found",
    [VT_PAUSE_TIME] = "pause_time",
    [VT_PAUSE_MS] = "pause_ms",
    [VT_DISK_REQUESTS] = "disk_requests",
    [VT_DISK_BUSY_US] = "disk_busy_us",
    [VT_EARLY_FLUSHES] = "early_flushes",
};
