/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The model of a site, combined from its site file and unit files: the two hosts, their fencing,
 * and each unit. vmtwin-config generates all its output from it. The keys are described in
 * vmtwin-unit(5). The only I/O is reading those files.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_MODEL_MODEL_H
#define VMTWIN_CRM_CONFIG_PLAN_MODEL_MODEL_H

#include <stdbool.h>
#include <stdint.h>

#include "base/conf/timing.h"
#include "base/conf/unitconf.h"

#define CONFIG_HOSTS 2
#define CONFIG_RINGS_MAX 8
#define CONFIG_ADDRESS_MAX 64
/* A host's power device, and a second one in case that fails. fence_vmtwin comes after them. */
#define CONFIG_FENCE_LEVELS 2
#define CONFIG_OPTIONS_MAX 24
#define CONFIG_VALUE_MAX 512

struct config_option {
	char name[64], value[256];
};

/* How a host is switched off. */
struct config_power {
	char agent[64]; /* "": not configured */
	unsigned options;
	struct config_option option[CONFIG_OPTIONS_MAX];
};

struct config_site {
	bool has_file; /* vmtwin-site.conf(5) */
	char cluster[64];
	char host[CONFIG_HOSTS][VT_HOST_NAME_MAX + 1];
	unsigned rings;
	char ring[CONFIG_RINGS_MAX][CONFIG_HOSTS][CONFIG_ADDRESS_MAX];
	bool fast; /* a file has timing = fast, so corosync's times must be short */
	uint32_t token_ms;
	char device_host[VT_HOST_NAME_MAX + 1]; /* the quorum device; "": none */
	char witness[CONFIG_VALUE_MAX];		/* as in vmtwind.conf(5); "": none */
	bool witness_all;
	struct config_power power[CONFIG_FENCE_LEVELS][CONFIG_HOSTS];

	/* The longest lease of all units, and whether all of them have allow_unfenced. */
	uint32_t longest_lease_ms;
	bool allow_unfenced;
};

enum config_guest_check { CONFIG_GUEST_OFF, CONFIG_GUEST_AGENT, CONFIG_GUEST_WATCHDOG };

struct config_unit {
	struct vt_unitconf conf;
	int prefer; /* 0, 1: that host of the site; -1: none */
	uint32_t restarts;
	char restart_window[24];
	uint32_t restart_window_s;
	uint32_t start_delay_s; /* after the VMs of conf.start_after */
	uint32_t start_tries, start_interval_s, stop_interval_s;
	uint32_t stop_tries; /* 0: as many as the operation's timeout allows */
	bool stay_off;	     /* once its guest has shut down */
	enum config_guest_check guest_check;
	uint32_t guest_timeout_s;
	char ping[CONFIG_VALUE_MAX];	      /* addresses, separated by spaces; "": none */
	char drbd_device[32], drbd_disk[128]; /* DRBD takes 127 bytes */
};

struct config_model {
	struct config_site site;
	unsigned units;
	struct config_unit unit[VT_UNITS_MAX];
};

/*
 * Loads the site file and all unit files of dir into m, which is large and belongs on the heap.
 * site_path may be NULL or name a missing file; then there must be at least one unit. Units must
 * differ in directory, domain and port. Whether the hosts can be fenced is left to
 * config_model_check_fencing().
 *
 * Returns 0, or a negative errno if a file is unreadable, wrong, or contradicts another; fail then
 * names the file, the line and the remedy.
 */
int config_model_load(struct config_model *m, const char *site_path, const char *dir,
		      struct vt_fail *fail);
/*
 * Loads the model like config_model_load(), but takes the site file's content from site_text (NULL:
 * no site file). Returns 0, or a negative errno with the reason in fail.
 */
int config_model_load_with(struct config_model *m, const char *site_text, const char *site_path,
			   const char *dir, struct vt_fail *fail);
/*
 * Returns the site file that goes with the unit directory dir: `given` unless that is NULL, else
 * VT_SITE_CONF if dir is VT_UNIT_DIR, else NULL.
 */
const char *config_site_path(const char *given, const char *dir);
/*
 * Checks that each host can be fenced, or that every unit accepts a fork. Returns 0, or -EPERM, and
 * fail says what to add.
 */
int config_model_check_fencing(const struct config_model *m, struct vt_fail *fail);
/*
 * Returns true if the cluster gets a fence_vmtwin device: no unit uses DRBD, and the site has a
 * quorum device, a witness, or allow_unfenced in all units.
 */
bool config_model_uses_fence_vmtwin(const struct config_model *m);
/*
 * Checks a fully read model for contradictions among names, start order, rings, witnesses and power
 * devices. Returns 0, or -EINVAL with the reason in fail.
 */
int config_model_validate(const struct config_model *m, struct vt_fail *fail);
/*
 * Parses host's fence device into p, which must be zeroed. value is "AGENT NAME=VALUE ...", as
 * after `pcs stonith create NAME`. Returns 0, or -EINVAL with the reason in fail.
 */
int config_power_parse(struct config_power *p, const char *value, const char *host,
		       struct vt_fail *fail);
/*
 * Checks that each BMC that is selected by address has one, and that the two hosts do not share it.
 * Returns 0, or -EINVAL with the device in fail.
 */
int config_model_check_power_devices(const struct config_site *site, struct vt_fail *fail);
/* What is known of a fence agent's device. A later kind of BMC is also the earlier ones. */
enum config_bmc {
	CONFIG_NO_BMC,	       /* or an unknown agent, which gets the benefit of the doubt */
	CONFIG_BMC,	       /* it has no power when its host has none */
	CONFIG_BMC_BY_ADDRESS, /* it switches one machine, the one at its address */
	CONFIG_BMC_BY_IPMITOOL,
};
/* Returns the most specific kind of BMC that the fence agent's name implies, or CONFIG_NO_BMC. */
enum config_bmc config_bmc_kind(const char *agent);
/* Returns the value of the device's option name, or NULL if it is not set. */
const char *config_power_option(const struct config_power *p, const char *name);
/*
 * Copies the next word of a require_ping list to word, and advances *at. Returns false at the end.
 */
bool config_ping_next(const char **at, char word[CONFIG_ADDRESS_MAX]);
/*
 * Returns NULL if ping can use word as an address or name, else a static reason such as "is ...".
 */
const char *config_ping_fault(const char *word);
/*
 * Finds the first word in list that ping cannot use, and copies it to word. Returns the reason from
 * config_ping_fault(), or NULL if all words are usable.
 */
const char *config_ping_mistake(const char *list, char word[CONFIG_ADDRESS_MAX]);
/*
 * Checks that a require_ping list can work. One usable word is enough, so that a typing mistake
 * beside it does not make the file unreadable. Returns 0, or -EINVAL with the reason in fail.
 */
int config_ping_check_list(const char *list, struct vt_fail *fail);
/* Returns true if u's start_after lists the unit called name. */
bool config_unit_starts_after(const struct config_unit *u, const char *name);
/*
 * Checks that a unit's name can be a resource id: it has no leading digit and is not reserved for
 * fence devices. Returns 0, or -EINVAL with the reason in fail.
 */
int config_unit_check_name(const char *name, struct vt_fail *fail);
/* Returns the times that corosync will use with a configuration generated from m. */
struct vt_cluster_timing config_model_timing(const struct config_model *m);

/*
 * Builds a model from texts instead of files, for tests and importers. Call config_model_begin(),
 * config_model_add() for each unit, and then config_model_end().
 */
struct config_model_reader;
/* Clears m and returns a reader for it, which config_model_end() or g_free() frees. */
struct config_model_reader *config_model_begin(struct config_model *m);
/*
 * Parses text as the file of the unit called name, and adds the unit to the model. path names it in
 * messages. Returns 0, or a negative errno with the reason in fail.
 */
int config_model_add(struct config_model_reader *r, const char *name, const char *text,
		     const char *path, struct vt_fail *fail);
/*
 * Completes the model and checks it as a whole. Always frees r. Returns 0, or a negative errno with
 * the reason in fail.
 */
int config_model_end(struct config_model_reader *r, struct vt_fail *fail);

#endif
