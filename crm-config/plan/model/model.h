/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the unit files of two hosts say, together: the hosts and how they are fenced, once; and each
 * unit. Everything that vmtwin-config writes is made of it. Keys: vmtwin-unit(5). Pure, but for the
 * reading of files.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_MODEL_MODEL_H
#define VMTWIN_CRM_CONFIG_PLAN_MODEL_MODEL_H

#include <stdbool.h>
#include <stdint.h>

#include "base/conf/timing.h"
#include "base/conf/unitconf.h"

#define CF_HOSTS 2
#define CF_RINGS_MAX 8
#define CF_ADDRESS_MAX 64
/* Power, and power asked if that fails. fence_vmtwin comes after them. */
#define CF_FENCE_LEVELS 2
#define CF_OPTIONS_MAX 24
#define CF_VALUE_MAX 512

struct cf_option {
	char name[64], value[256];
};

/* How a host is switched off. */
struct cf_power {
	char agent[64]; /* "": not configured */
	unsigned options;
	struct cf_option option[CF_OPTIONS_MAX];
};

struct cf_site {
	bool has_file; /* vmtwin-site.conf(5) */
	char cluster[64];
	char host[CF_HOSTS][VT_HOST_NAME_MAX + 1];
	unsigned rings;
	char ring[CF_RINGS_MAX][CF_HOSTS][CF_ADDRESS_MAX];
	bool fast; /* a file has timing = fast, so corosync's times must be short */
	uint32_t token_ms;
	char device_host[VT_HOST_NAME_MAX + 1]; /* the quorum device; "": none */
	char witness[CF_VALUE_MAX];		/* as in vmtwind.conf(5); "": none */
	bool witness_all;
	struct cf_power power[CF_FENCE_LEVELS][CF_HOSTS];

	/* Of all units. */
	uint32_t longest_lease_ms;
	bool allow_unfenced;
};

enum cf_guest_check { CF_GUEST_OFF, CF_GUEST_AGENT, CF_GUEST_WATCHDOG };

struct cf_unit {
	struct vt_unitconf conf;
	int prefer; /* 0, 1: that host of the site; -1: none */
	uint32_t restarts;
	char restart_window[24];
	uint32_t restart_window_s;
	uint32_t start_delay_s; /* after the VMs of conf.start_after */
	uint32_t start_tries, start_interval_s, stop_interval_s;
	uint32_t stop_tries; /* 0: as many as the operation's timeout allows */
	bool stay_off;	     /* once its guest has shut down */
	enum cf_guest_check guest_check;
	uint32_t guest_timeout_s;
	char ping[CF_VALUE_MAX];	      /* addresses, separated by spaces; "": none */
	char drbd_device[32], drbd_disk[128]; /* DRBD takes 127 bytes */
};

struct cf_model {
	struct cf_site site;
	unsigned units;
	struct cf_unit unit[VT_UNITS_MAX];
};

/*
 * Reads the site's file, unless site_path is NULL or names none, and all unit files of dir. Without
 * the first, there must be a unit. Large: give it memory of the heap. What a file says that is
 * wrong, or that contradicts another one: negative errno, and fail names file, line and what to do.
 * Nothing is configured twice: units must differ in directory, domain and port. Whether it can be
 * fenced: cf_model_can_fence.
 */
int cf_model_load(struct cf_model *m, const char *site_path, const char *dir, struct vt_fail *fail);
/* The same with site_text in the place of that file; NULL: there is none. */
int cf_model_load_with(struct cf_model *m, const char *site_text, const char *site_path,
		       const char *dir, struct vt_fail *fail);
/* The site's file that goes with unit files: the given one, or this host's for this host's units.
 */
const char *cf_site_path(const char *given, const char *dir);
/* Every host can be fenced, or every unit accepts a fork. Else -EPERM, and fail says what to
 * add. */
int cf_model_can_fence(const struct cf_model *m, struct vt_fail *fail);
/* fence_vmtwin is a device of this cluster. */
bool cf_model_fences_itself(const struct cf_model *m);
/* Of files that were all read: names of units and resources, rings and witnesses don't contradict
 * each other. Else -EINVAL, and fail says why. */
int cf_model_fits(const struct cf_model *m, struct vt_fail *fail);
/* "AGENT NAME=VALUE ...", as behind `pcs stonith create NAME`, for that host. Else -EINVAL, and
 * fail says what is wrong with it. */
int cf_power_parse(struct cf_power *p, const char *value, const char *host, struct vt_fail *fail);
/* Each device switches the one host that it is for. Else -EINVAL, and fail says which does not. */
int cf_model_powers_fit(const struct cf_site *site, struct vt_fail *fail);
/* What is known of a fence agent's device. A later kind of BMC is also the earlier ones. */
enum cf_bmc {
	CF_NO_BMC,	   /* or an unknown agent, which gets the benefit of the doubt */
	CF_BMC,		   /* it has no power when its host has none */
	CF_BMC_BY_ADDRESS, /* it switches one machine, the one at its address */
	CF_BMC_BY_IPMITOOL,
};
enum cf_bmc cf_bmc_kind(const char *agent);
/* The value of the option name, NULL: not given. */
const char *cf_power_option(const struct cf_power *p, const char *name);
/* The next word of a require_ping. False: there is none. */
bool cf_ping_next(const char **at, char word[CF_ADDRESS_MAX]);
/* NULL: ping can take the word for an address or a name. Else why not: "is ...". */
const char *cf_ping_fault(const char *word);
/* The same of the first such word of a list. */
const char *cf_ping_mistake(const char *list, char word[CF_ADDRESS_MAX]);
/* The list can work: one usable word is enough for that, so a mistake beside it does not keep the
 * file from being read. Else -EINVAL, and fail says why. */
int cf_ping_fits(const char *list, struct vt_fail *fail);
/* The VM of u is to be started after that of unit name. */
bool cf_unit_starts_after(const struct cf_unit *u, const char *name);
/* May be the name of a unit in a cluster. Else -EINVAL, and fail says why. */
int cf_unit_name_fits(const char *name, struct vt_fail *fail);
/* What corosync will work with. */
struct vt_cluster_timing cf_model_timing(const struct cf_model *m);

/* One file's text, for tests and importers: as cf_model_load of that file alone. Add each; then
 * cf_model_end. */
struct cf_model_reader;
struct cf_model_reader *cf_model_begin(struct cf_model *m); /* NULL: out of memory */
int cf_model_add(struct cf_model_reader *r, const char *name, const char *text, const char *path,
		 struct vt_fail *fail);
/* frees r, whatever it returns */
int cf_model_end(struct cf_model_reader *r, struct vt_fail *fail);

#endif
