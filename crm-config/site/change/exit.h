/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The results of a check or a change, which are the exit codes of vmtwin-config(8). */
#ifndef VMTWIN_CRM_CONFIG_SITE_CHANGE_EXIT_H
#define VMTWIN_CRM_CONFIG_SITE_CHANGE_EXIT_H

enum cf_exit {
	CF_EXIT_OK = 0,
	CF_EXIT_REFUSED = 1, /* something is unsafe; each finding says what to do */
	CF_EXIT_BAD = 2,     /* unknown option or subcommand, input missing or not understood */
};

#endif
