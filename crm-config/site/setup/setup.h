/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin setup. It is typed on both hosts. Each prepares itself, so no password has to travel. The
 * host whose name sorts first then does what concerns both. Nothing is changed before all is
 * checked, and a step is due only while its result is missing, so a killed run can be repeated.
 *
 *   wish.c    options                     look.c     what this host and the other one have
 *   choose.c  questions; the site's file  steps.c    the plan, and this host's own steps
 *   bmc.c     BMCs and their passwords    cluster.c  the steps for both hosts, by pcs
 *   device.c  the quorum device           join.c     a blank host beside a living one
 *   test.c    a real fencing              rules.c    the decisions, as pure functions
 *   tell.c    the summary and the risks   timing.c   another timing for a running site
 *   renew.c   new workers, by live moves  switch_on.c  a host that a fencing has left off
 *   talk.c, run.c, net.c, pcsd.c          the terminal, programs and files, addresses, pcsd
 *
 * Functions that return int return 0, or negative errno and the reason in setup.fail.
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_SETUP_SETUP_H
#define VMTWIN_CRM_CONFIG_SITE_SETUP_SETUP_H

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/conf/hostconf.h"
#include "base/paths.h"
#include "base/os/spawn.h"
#include "crm-config/plan/cib/cib.h"
#include "crm-config/site/host/host.h"
#include "crm-config/plan/model/model.h"
#include "crm-config/site/setup/rules.h"
#include "base/command.h"

#define COROSYNC_DIR "/etc/corosync"
#define CIB_FILE "/var/lib/pacemaker/cib/cib.xml"
#define SETUP_SCRATCH VT_RUN_DIR "/setup"
#define SETUP_DRAFT SETUP_SCRATCH "/corosync.conf"
#define SETUP_JOINING VT_CONF_DIR "/.joining" /* exists until a join is complete */
#define SETUP_CALL_MS (10 * 60 * 1000)
#define SETUP_WITNESS_MS 3000
#define SETUP_LINE_MAX 256
#define SETUP_LIST_MAX 16

#define PCS_PATH "/usr/sbin/pcs"
#define PCS(...) ARGV(PCS_PATH, __VA_ARGS__)
#define SYSTEMCTL(...) ARGV(VT_SYSTEMCTL, __VA_ARGS__)
#define setup_fail(s, ...) vt_fail(&(s)->fail, -EINVAL, __VA_ARGS__)

struct setup_list {
	unsigned count;
	const char *item[SETUP_LIST_MAX];
};

/* Options, and answers in their place. NULL: not given. */
struct setup_wish {
	const char *host[CF_HOSTS];
	const char *device, *witness, *timing, *cluster, *ssh_user, *password_file;
	const char *bmc_user, *bmc_agent;
	struct setup_list ring, bmc, bmc_option, bmc_password_file;
	bool bmc_alone, test, no_test, yes, dry_run;
};

struct setup {
	struct setup_wish wish;
	struct vt_fail fail;
	bool changed, finished; /* something; all but the test */
	int lock;

	char host[CF_HOSTS][VT_HOST_NAME_MAX + 1]; /* sorted */
	int me;
	const char *self, *peer;
	char address[CF_HOSTS][HC_ADDR_MAX]; /* of these names */
	unsigned rings;
	char ring[CF_RINGS_MAX][CF_HOSTS][HC_ADDR_MAX];
	char cluster[CF_NAME_MAX];

	enum setup_found here, there;
	struct cf_corosync corosync; /* empty unless here is SETUP_PAIR */
	struct cf_cib cib;
	struct vt_hostconf host_conf;
	bool running;	 /* Pacemaker answers */
	bool authorised; /* pcs may use both hosts */
	char peer_corosync[VT_CONF_FILE_MAX];
	char peer_boot[SETUP_LINE_MAX]; /* its id, before a fencing */

	char site[VT_CONF_FILE_MAX]; /* the site's file as it shall be */
	struct cf_model model;	     /* with that file */
	char password[SETUP_LINE_MAX], sudo_password[SETUP_LINE_MAX];
	char bmc_password[CF_HOSTS][SETUP_LINE_MAX]; /* by the model's hosts; "": not setup's */
	const char *bmc_cipher;			     /* words for ipmitool; NULL: it asks the BMC */
	char said[VT_CONF_FILE_MAX];		     /* by the last program or errand */
};

/* ---- wish.c ---- */

int setup_read_wish(struct setup_wish *wish, const struct vt_call *call);
extern const char setup_options[];
/* The command that asks the other host for the same. */
void setup_print_command(const struct setup *s);
/* What follows "HOST=" in the last such item; NULL: there is none. */
const char *setup_for_host(const struct setup_list *list, const char *host);

/* ---- talk.c ---- */

bool setup_may_ask(const struct setup *s);
/* The answer lasts as long as the program. NULL: it was empty. */
const char *setup_ask(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
bool setup_agrees(const char *question);
/* The first line of file, or (NULL) what is typed unseen. option: that names such a file. */
int setup_secret(struct setup *s, const char *file, const char *option, const char *what,
		 char out[SETUP_LINE_MAX]);

/* ---- run.c ---- */

/* Its exit code or negative errno; what it prints goes to s->said. input may be NULL. */
int setup_try(struct setup *s, const char *input, const char *const argv[]);
/* The same; a failure is shown. */
int setup_run(struct setup *s, const char *input, const char *const argv[]);
int setup_need_program(struct setup *s, const char *path, const char *package);
/* Runs a line of shell as root on that machine, with its output going to a file here. */
int setup_ssh(struct setup *s, const char *machine, const char *line, const char *input,
	      const char *output);
/* Has the other host run `vmtwin-setup WHAT`. Its exit code or negative errno, with s->said. */
int setup_errand(struct setup *s, const char *what);
/* Until done returns 0 or anything but -EAGAIN; with that, each new reason in s->fail is shown. */
int setup_wait(struct setup *s, int limit_ms, int (*done)(struct setup *s));
/* -EAGAIN: another setup runs here, or a program that a killed one has started. */
int setup_lock(struct setup *s);
bool setup_exists(const char *path);
bool setup_file_is(const char *path, const char *text);
/* Complete or not at all, and durable. */
int setup_write(struct setup *s, const char *path, const char *text, mode_t mode);
int setup_remove(struct setup *s, const char *dir);
/* What other programs have written is durable: a pulled plug is the next thing that users try. */
int setup_flush(struct setup *s);

/* ---- net.c ---- */

bool setup_is_local(const char *name);
/* Of another machine. */
int setup_resolve(struct setup *s, const char *name, char out[HC_ADDR_MAX]);
int setup_own_address(struct setup *s, const char *towards, char out[HC_ADDR_MAX]);
/* No firewall is in the way. With advice, something must listen there too. */
int setup_need_port(struct setup *s, const char *address, unsigned port, const char *advice);

/* ---- pcsd.c ---- */

#define PCSD_PORT 2224
/* Sets s->there and s->peer_corosync. */
int setup_look_there(struct setup *s);

/* ---- look.c, choose.c, tell.c, steps.c ---- */

/* -ENOENT: there is none, and s->corosync is empty. */
int setup_read_corosync(struct setup *s);
/* Sets s->here, and refuses a cluster of other hosts. */
int setup_look_here(struct setup *s);
int setup_find_rings(struct setup *s); /* of a new cluster */
int setup_look(struct setup *s);
/* Makes s->site and s->model, and checks all that they name. */
int setup_choose(struct setup *s);
void setup_tell_site(const struct setup *s);
void setup_tell_next(const struct setup *s);
/* This host's vmtwind.conf with the site's witness. */
int setup_write_host_conf(struct setup *s, const char *path);
int setup_take_steps(struct setup *s);

/* ---- bmc.c ---- */

/* Puts the wish's BMCs into s->site. */
int setup_bmc_choose(struct setup *s);
int setup_bmc_check(struct setup *s);
bool setup_bmc_is_due(struct setup *s);
int setup_bmc_store(struct setup *s);
/* The first power device of that host; its agent is "" if the files name none. */
const struct cf_power *setup_bmc_of(const struct setup *s, const char *host);
enum setup_power setup_bmc_do(struct setup *s, const char *host, const char *action);

/* ---- switch_on.c ---- */

/* For fence_vmtwin, when it has fenced that host in the place of a reboot. */
int setup_switch_on(struct setup *s, const char *host);

/* ---- device.c ---- */

bool setup_device_is_due(struct setup *s);
int setup_device_check(struct setup *s);
bool setup_certificate_is_due(struct setup *s);
int setup_certificate_fetch(struct setup *s);
int setup_certificate_install(struct setup *s);
int setup_device_draft(struct setup *s); /* into SETUP_DRAFT, if it is due */
int setup_device_add(struct setup *s);
int setup_device_start(struct setup *s);
int setup_device_await(struct setup *s); /* until both hosts have its vote */

/* ---- cluster.c ---- */

int setup_authorise(struct setup *s);
int setup_found_cluster(struct setup *s);
int setup_start_cluster(struct setup *s);
int setup_both_are_online(struct setup *s); /* for setup_wait */
int setup_meet_peer(struct setup *s);
int setup_answer_meeting(struct setup *s); /* the errand */
/* Shows what setup_apply would change in a running cluster, or why it would refuse. */
int setup_preview(struct setup *s);
int setup_apply(struct setup *s);

/* ---- timing.c, renew.c ---- */

/* --timing is given for a cluster that exists: fast, normal, either. */
bool setup_hastens(struct setup *s);
bool setup_slows(struct setup *s);
bool setup_retimes(struct setup *s);
bool setup_applies_first(struct setup *s);
int setup_share_timing(struct setup *s);
int setup_time_units(struct setup *s);
int setup_draft_times(struct setup *s); /* in SETUP_DRAFT */
int setup_time_corosync(struct setup *s);
/* The errands: to write the site's timing, and to restart corosync-qdevice. */
int setup_answer_fast(struct setup *s);
int setup_answer_normal(struct setup *s);
int setup_answer_vote(struct setup *s);
bool setup_leases_differ(const struct setup *s); /* those of the workers from the files' */
bool setup_renewal_is_due(struct setup *s);
int setup_renew(struct setup *s);

/* ---- join.c ---- */

bool setup_joins(const struct setup *s);
int setup_join_check(struct setup *s);
int setup_join_units(struct setup *s);
int setup_join_files(struct setup *s);
int setup_join_start(struct setup *s);

/* ---- test.c ---- */

int setup_offer_test(struct setup *s);
/* The errands: to flush the disks and tell the boot's id, the same if the host may be fenced, and
 * then to power it off. */
int setup_answer_boot(struct setup *s);
int setup_answer_idle(struct setup *s);
int setup_answer_off(struct setup *s);

#endif
