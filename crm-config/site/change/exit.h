/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The results of a check or a change, which are the exit codes of vmtwin-config(8). */
#ifndef VMTWIN_CRM_CONFIG_SITE_CHANGE_EXIT_H
#define VMTWIN_CRM_CONFIG_SITE_CHANGE_EXIT_H

enum config_exit {
	CONFIG_EXIT_OK = 0,
	CONFIG_EXIT_REFUSED = 1, /* something is unsafe; each finding says what to do */
	CONFIG_EXIT_BAD = 2,	 /* unknown option or subcommand, input missing or not understood */
};

#endif
