/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef VMTWIN_BASE_VERSION_H
#define VMTWIN_BASE_VERSION_H

#define VT_VERSION "0.2.0"

#endif
