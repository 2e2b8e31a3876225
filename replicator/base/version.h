/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The version of this release. */
#ifndef VMTWIN_BASE_VERSION_H
#define VMTWIN_BASE_VERSION_H

#define VT_VERSION "0.6.0"
/* The only other release whose programs work with these. packaging/may-install checks for it. */
#define VT_PREVIOUS_VERSION "0.5.0"

/* For messages that name a page of the manual, or a section. `make check-docs` looks for each. */
#define VT_MANUAL "/usr/share/doc/vmtwin/docs/"
#define VT_SECTION(heading, page) "\"" heading "\" in " VT_MANUAL page

#endif
