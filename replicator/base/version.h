/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The version of this release. */
#ifndef VMTWIN_BASE_VERSION_H
#define VMTWIN_BASE_VERSION_H

#define VT_VERSION "0.6.0"
/* The only other release whose programs work with these. packaging/may-install checks for it. */
#define VT_PREVIOUS_VERSION "0.5.0"

/* Where this release's guide is installed, for messages that name one of its pages. */
#define VT_GUIDE "/usr/share/doc/vmtwin/docs/guide/"

#endif
