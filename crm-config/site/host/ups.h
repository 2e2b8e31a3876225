/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What NUT or apcupsd does on this host when the battery runs out. A plain poweroff would move the
 * VMs to the other host, which is going down too.
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_HOST_UPS_H
#define VMTWIN_CRM_CONFIG_SITE_HOST_UPS_H

#include <stdbool.h>
#include <sys/types.h>

#define HOST_UPS_COMMAND "vmtwin shutdown --site --within 5min"

struct host_ups_file {
	const char *path;
	char *text; /* as it shall be; NULL: it is right */
	mode_t mode;
};

struct host_ups {
	const char *program, *service; /* NULL: neither watches a UPS here */
	bool bypasses;		       /* its shutdown does not call vmtwin */
	const char *by_hand; /* what a person must do, because file[0] has their work; or NULL */
	struct host_ups_file file[2];
};

/* Fills *ups, which host_ups_free() frees. */
void host_ups_inspect(struct host_ups *ups);
void host_ups_free(struct host_ups *ups);

/* Returns true if NUT's command does more than power the host off, and does not call vmtwin. */
bool host_ups_has_own_command(const char *upsmon_conf);
/* Returns true if the script calls vmtwin, and does not always exit before that. */
bool host_ups_script_reaches_vmtwin(const char *doshutdown);
/* These return the text as it shall be, to be freed with g_free(), or NULL if it is right. */
char *host_ups_connect_nut(const char *upsmon_conf);
char *host_ups_give_time(const char *apcupsd_conf);

#endif
