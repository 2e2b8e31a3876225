/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Parses the parts of corosync.conf(5) that fencing and quorum depend on. The format has sections
 * "NAME {" ... "}", lines "KEY: VALUE", and comments that begin with '#'. Unset keys get corosync's
 * defaults. As in corosync, the last value of a repeated key counts. Does no I/O.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_MODEL_COROSYNC_CONF_H
#define VMTWIN_CRM_CONFIG_PLAN_MODEL_COROSYNC_CONF_H

#include <stdbool.h>
#include <stdint.h>

#include "base/log.h"
#include "base/conf/timing.h"

#define CONFIG_NODES_MAX 16
#define CONFIG_LINKS_MAX 8 /* ring0_addr to ring7_addr */
#define CONFIG_NAME_MAX 256
#define CONFIG_WORD_MAX 32

struct config_node {
	/* "": none given; then Pacemaker goes by ring0_addr or the host's own name */
	char name[CONFIG_NAME_MAX];
	char addr[CONFIG_LINKS_MAX][CONFIG_NAME_MAX];
	uint32_t votes;
};

struct config_corosync {
	char name[CONFIG_NAME_MAX];		 /* of the cluster */
	uint32_t token_ms, token_coefficient_ms; /* as configured */
	/* what corosync works with: token_coefficient added from the third node on */
	uint32_t real_token_ms;
	uint32_t consensus_ms;
	bool consensus_set;
	char provider[CONFIG_WORD_MAX];
	uint32_t two_node, wait_for_all, last_man_standing, auto_tie_breaker;
	bool wait_for_all_set, expected_set, device_votes_set, heuristics_set;
	/* the nodes' (without the device's): configured, or counted from the nodelist */
	uint32_t expected_votes;
	bool device;
	char device_model[CONFIG_WORD_MAX], algorithm[CONFIG_WORD_MAX],
	    device_host[CONFIG_NAME_MAX], device_tls[CONFIG_WORD_MAX];
	uint32_t device_timeout_ms, device_sync_ms, device_votes;
	/* totem.crypto_*; "": not given, then off */
	char cipher[CONFIG_WORD_MAX], hash[CONFIG_WORD_MAX], secauth[CONFIG_WORD_MAX];
	char heuristics[CONFIG_WORD_MAX]; /* quorum.device.heuristics.mode; "": off */
	uint32_t heuristics_sync_ms;
	unsigned node_count;
	struct config_node node[CONFIG_NODES_MAX];
};

/*
 * Parses text into conf; path names the file in messages. Returns 0, or -EINVAL for bad syntax, an
 * invalid number, too long a line or value, too deep nesting, or more than CONFIG_NODES_MAX nodes;
 * fail names the line. conf is valid only on success.
 */
int config_corosync_parse(struct config_corosync *conf, const char *text, const char *path,
			  struct vt_fail *fail);
/* Returns true if the node has quorum on its own, without the quorum device's vote. */
bool config_corosync_alone(const struct config_corosync *conf, const struct config_node *node);
/*
 * Returns true if each host has quorum on its own, so that quorum does not show which side of a
 * split is cut off.
 */
bool config_corosync_both_quorate(const struct config_corosync *conf);
/* Returns the times and quorum settings that corosync uses with this configuration. */
struct vt_cluster_timing config_corosync_timing(const struct config_corosync *conf);
/* Returns the node with that Pacemaker name (its name, else its ring0_addr), or NULL. */
const struct config_node *config_corosync_node(const struct config_corosync *conf,
					       const char *name);
/* Returns true if the quorum device's vote is accepted only over TLS. */
bool config_corosync_requires_tls(const struct config_corosync *conf);

#endif
