/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The colours that an operator is shown. */
#ifndef VMTWIN_BASE_REPORT_COLOUR_H
#define VMTWIN_BASE_REPORT_COLOUR_H

enum vt_colour { VT_GREEN, VT_ORANGE, VT_RED, VT_UNKNOWN };

#endif
