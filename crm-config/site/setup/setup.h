/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin setup creates the cluster and its fencing.
 *
 * The command is run on both hosts. Each prepares itself, so no password has to travel. The
 * host whose name sorts first then does what concerns both. Nothing is changed before all is
 * checked, and a step is due only while its result is missing, so a killed run can be repeated.
 *
 *   options.c    the options
 *   inspect.c    what this host and the other one have
 *   choose.c     the questions, and the site's file
 *   rules.c      the decisions, as pure functions
 *   summary.c    the summary and the risks
 *   steps.c      the plan, and this host's own steps
 *   cluster.c    the steps for both hosts, by pcs
 *   pairing.c    the password by which the hosts log in to each other
 *   bmc.c        BMCs and their passwords
 *   device.c     the quorum device
 *   join.c       a blank host beside a living one
 *   prove.c      which BMC belongs to which host
 *   test.c       a real fencing
 *   ups.c        the software of a UPS
 *   timing.c     another timing for a running site
 *   renew.c      new workers, by live moves
 *   switch_on.c  a host that a fencing has left off
 *   talk.c, run.c, net.c, pcsd.c   the terminal, programs and files, addresses, pcsd
 *
 * Unless stated otherwise, a function that returns a negative errno puts the reason in setup.fail.
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_SETUP_SETUP_H
#define VMTWIN_CRM_CONFIG_SITE_SETUP_SETUP_H

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/conf/hostconf.h"
#include "base/paths.h"
#include "base/process/spawn.h"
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

/* The command-line options, or the answers given in their place. NULL means not given. */
struct setup_cli_options {
	const char *host[CONFIG_HOSTS];
	const char *device, *witness, *timing, *cluster, *ssh_user, *password_file;
	const char *bmc_user, *bmc_agent;
	struct setup_list ring, bmc, bmc_option, bmc_password_file;
	bool bmc_alone, ups, test, no_test, yes, dry_run;
};

struct setup {
	struct setup_cli_options options;
	struct vt_fail fail;
	/* Whether steps have begun, and whether all but the fencing test are done. */
	bool changed, finished;
	int lock;

	char host[CONFIG_HOSTS][VT_HOST_NAME_MAX + 1]; /* sorted */
	int me;
	const char *self, *peer;
	char address[CONFIG_HOSTS][HOST_ADDR_MAX]; /* of these names */
	unsigned rings;
	char ring[CONFIG_RINGS_MAX][CONFIG_HOSTS][HOST_ADDR_MAX];
	char cluster[CONFIG_NAME_MAX];

	enum setup_found here, there;
	struct config_corosync corosync; /* empty unless here is SETUP_PAIR */
	struct config_cib cib;
	struct vt_hostconf host_conf;
	bool running;	    /* Pacemaker answers */
	bool authorised;    /* pcs may use both hosts */
	bool has_made_code; /* as hacluster's password; a person carries it to the other host */
	char peer_corosync[VT_CONF_FILE_MAX];
	char peer_boot[SETUP_LINE_MAX]; /* the other host's boot id before a fencing */

	char site[VT_CONF_FILE_MAX]; /* the site's file as it shall be */
	struct config_model model;   /* with that file */
	char password[SETUP_LINE_MAX], sudo_password[SETUP_LINE_MAX];
	char bmc_password[CONFIG_HOSTS][SETUP_LINE_MAX]; /* by the model's hosts; "": not setup's */
	const char *bmc_cipher; /* words for ipmitool; NULL: it asks the BMC */
	/* The output of the last program or errand. */
	char output[VT_CONF_FILE_MAX];
};

/* ---- options.c ---- */

/*
 * Parses the command line into options. Returns EX_DONE, or EX_BAD_USAGE after printing the error.
 */
enum exit_code setup_read_options(struct setup_cli_options *options, const struct vt_call *call);
/* The options of vmtwin setup, in the format of struct vt_command. */
extern const char setup_options[];
/* Prints the `vmtwin setup` command with the same options, to be run on the other host. */
void setup_print_command(const struct setup *s);
/* Returns what follows "HOST=" in the last such item of list, or NULL if there is none. */
const char *setup_for_host(const struct setup_list *list, const char *host);

/* ---- talk.c ---- */

/* Returns true if questions are allowed: stdin is a terminal, and --yes was not given. */
bool setup_may_ask(const struct setup *s);
/*
 * Prints a prompt and reads a line. Returns the trimmed answer in allocated memory, which callers
 * may keep until the program ends, or NULL if it is empty.
 */
const char *setup_ask(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
/* Asks a yes/no question. Returns true only for "y" or "yes", in any case. */
bool setup_agrees(const char *question);
/*
 * Reads the password of `what` into out: from the first line of file, or from the terminal without
 * echo if file is NULL. option is suggested in the error if there is no terminal. Returns 0 or
 * -EINVAL.
 */
int setup_secret(struct setup *s, const char *file, const char *option, const char *what,
		 char out[SETUP_LINE_MAX]);

/* ---- run.c ---- */

/*
 * Runs a program with input (may be NULL) on its stdin, and stores its output in s->output. Returns
 * its exit code, or a negative errno. Does not set s->fail.
 */
int setup_try(struct setup *s, const char *input, const char *const argv[]);
/*
 * Runs a program like setup_try(). Returns 0, or prints its output and returns -EINVAL if it fails.
 */
int setup_run(struct setup *s, const char *input, const char *const argv[]);
/* Returns 0 if path is executable, else -EINVAL with the advice to install package. */
int setup_need_program(struct setup *s, const char *path, const char *package);
/*
 * Runs a shell command line as root on machine over ssh, and writes its standard output to the
 * local file output. line must have no single quote; input may be NULL. Returns 0 or -EINVAL.
 */
int setup_ssh(struct setup *s, const char *machine, const char *line, const char *input,
	      const char *output);
/* Returns true if the line has succeeded there, as the login's account and with no question. */
bool setup_ssh_unasked(struct setup *s, const char *machine, const char *line, const char *output);
/*
 * Runs the errand `what` on the other host. Returns its exit code or a negative errno. s->output
 * gets its output, or the first line of the error.
 */
int setup_errand(struct setup *s, const char *what);
/*
 * Calls done every 2 s while it returns -EAGAIN, for up to limit_ms. During a longer wait, prints
 * each new reason in s->fail. Returns done's last result, which is -EAGAIN on a timeout.
 */
int setup_wait(struct setup *s, int limit_ms, int (*done)(struct setup *s));
/*
 * Takes this host's setup lock. Returns 0; -EAGAIN if another setup runs here, or a program that a
 * killed one started; or -EINVAL.
 */
int setup_lock(struct setup *s);
/* Returns true if path exists. */
bool setup_exists(const char *path);
/* Returns true if the file can be read and its content equals text. */
bool setup_file_is(const char *path, const char *text);
/* Writes text to path atomically and durably, creating its directory. Returns 0 or -EINVAL. */
int setup_write(struct setup *s, const char *path, const char *text, mode_t mode);
/* Removes the directory tree dir if it exists. Returns 0, or a negative errno. */
int setup_remove(struct setup *s, const char *dir);
/*
 * Syncs the file systems of /etc and /var/lib, so that what other programs wrote is durable:
 * pulling the plug is the next thing that users try. Returns 0 or -EINVAL.
 */
int setup_flush(struct setup *s);

/* ---- net.c ---- */

/* Returns true if the name or address resolves to an address of this host. */
bool setup_is_local(const char *name);
/*
 * Resolves the name of another machine to a numeric address in out. Returns 0, or -EINVAL if it
 * does not resolve or is this host.
 */
int setup_resolve(struct setup *s, const char *name, char out[HOST_ADDR_MAX]);
/* Writes this host's source address for packets to `towards` to out. Returns 0 or -EINVAL. */
int setup_own_address(struct setup *s, const char *towards, char out[HOST_ADDR_MAX]);
/*
 * Checks that no firewall blocks that TCP port. Unless advice is NULL, something must also listen
 * there, and advice says what to do otherwise. Returns 0 or -EINVAL.
 */
int setup_need_port(struct setup *s, const char *address, unsigned port, const char *advice);

/* ---- pcsd.c ---- */

#define PCSD_PORT 2224
/*
 * Asks the other host's pcsd for its cluster, and sets s->there and s->peer_corosync. Returns 0,
 * also if the login fails (SETUP_UNKNOWN), or -EINVAL, as for a cluster of other hosts.
 */
int setup_inspect_peer(struct setup *s);
/* Sets s->there from s->peer_corosync. Returns 0, or -EINVAL for a cluster of other hosts. */
int setup_judge_peer(struct setup *s, bool has_conf);

/* ---- pairing.c ---- */

/*
 * Sets s->password, and s->there as far as it can be known. It may ask for a code, or make one.
 * Returns 0 or -EINVAL.
 */
int setup_find_password(struct setup *s);
/* Gives s->password to this host's hacluster. Returns 0 or -EINVAL. */
int setup_set_password(struct setup *s);
/* Sets s->password from a file with the cluster's key. Returns 0 or -EINVAL. */
int setup_derive_password(struct setup *s, const char *authkey);
/* Errands: give hacluster that derived password, or lock it. They return 0 or -EINVAL. */
int setup_answer_open(struct setup *s);
int setup_answer_lock(struct setup *s);
/* Locks it on both hosts. pcs keeps its logins. Returns 0, or a negative errno. */
int setup_lock_passwords(struct setup *s);

/* ---- inspect.c, choose.c, summary.c, steps.c ---- */

/*
 * Reads corosync.conf into s->corosync. Returns 0, -ENOENT with s->corosync empty if there is no
 * such file, or another negative errno.
 */
int setup_read_corosync(struct setup *s);
/* Reads s->cib anew, and sets s->running. Returns 0, or a negative errno. */
int setup_read_cib(struct setup *s);
/*
 * Reads this host's cluster, determines the hosts' names, and sets s->here. Returns 0, or -EINVAL,
 * as for a cluster of other hosts.
 */
int setup_inspect_local(struct setup *s);
/*
 * Sets the rings of a new cluster from --ring and the hosts' names, and checks that each reaches
 * the other host. Returns 0 or -EINVAL.
 */
int setup_find_rings(struct setup *s);
/*
 * Inspects both hosts: names, addresses, pcsd and existing clusters. Gets the password of hacluster
 * if it is needed. Returns 0 or -EINVAL.
 */
int setup_inspect_hosts(struct setup *s);
/*
 * Builds s->site and s->model from the options and answers, and tests the devices that they name.
 * Returns 0 or -EINVAL.
 */
int setup_choose(struct setup *s);
/* Prints a summary of the planned site, and its risks. */
void setup_print_site(const struct setup *s);
/* Prints that the setup is complete, and what is left for the user to do. */
void setup_print_next_steps(const struct setup *s);
/*
 * Writes this host's vmtwind.conf, with the site's witness, to path. Returns 0 or a negative errno.
 */
int setup_write_host_conf(struct setup *s, const char *path);
/*
 * Plans the steps that are due, prints them, and runs them after confirmation, unless this is a dry
 * run. Returns 0, or a negative errno.
 */
int setup_take_steps(struct setup *s);

/* ---- bmc.c ---- */

/* Puts the BMCs from the options into s->site. Returns 0 or -EINVAL. */
int setup_bmc_choose(struct setup *s);
/*
 * Gets the passwords of the BMCs that setup manages, and checks that the other host's BMC answers
 * and reports "on". Returns 0, or a negative errno.
 */
int setup_bmc_check(struct setup *s);
/* Returns true if a BMC's password file or script is missing or out of date. */
bool setup_bmc_is_due(struct setup *s);
/* Writes the BMCs' password files and scripts, for root only. Returns 0 or -EIO. */
int setup_bmc_store(struct setup *s);
/* Returns host's first-level power device. Its agent is "" if the files name none. */
const struct config_power *setup_bmc_of(const struct setup *s, const char *host);
/*
 * Runs host's fence agent with an action such as "status" or "on". Returns SETUP_ON if the agent
 * succeeds, SETUP_OFF if it reports "off", and SETUP_SILENT otherwise.
 */
enum setup_power setup_bmc_do(struct setup *s, const char *host, const char *action);
/* Writes the UUID of the machine that host's BMC belongs to, or "" if it does not tell. */
void setup_bmc_uuid(struct setup *s, const char *host, char out[SETUP_LINE_MAX]);

/* ---- prove.c, ups.c. An int is 0, or a negative errno ---- */

/* Proves each BMC that it can by UUIDs, and prints the result. It fails if they are swapped. */
int setup_prove_bmcs(struct setup *s);
/* Errand: prints this host's UUID, a comma, and the one that the other host's BMC tells. */
int setup_answer_uuids(struct setup *s);
/* Records that the host's BMC in the CIB is its own, or takes that back. */
int setup_record_proof(struct setup *s, const char *host);
int setup_forget_proof(struct setup *s, const char *host);
/* Disables the host's fence device until it gets another address, or is armed again. */
void setup_disarm_bmc(struct setup *s, const char *host);
int setup_arm_bmc(struct setup *s, const char *host);
/* Disarms both, and fails. `first_step` are the words before the advice "run on both hosts". */
int setup_refuse_swapped_bmcs(struct setup *s, const char *first_step);

/* Connects the UPS's software on both hosts, or as an errand on this one. */
int setup_connect_ups(struct setup *s);
int setup_answer_ups(struct setup *s);

/* ---- switch_on.c ---- */

/*
 * Switches the peer, host, on by its BMC if it is off or goes off within 60 s. For fence_vmtwin,
 * when that has fenced the host in place of a reboot. Returns 0, also if there is nothing to do, or
 * a negative errno.
 */
int setup_switch_on(struct setup *s, const char *host);

/* ---- device.c ---- */

/* Returns true if the site has a quorum device that corosync.conf lacks. */
bool setup_device_is_due(struct setup *s);
/*
 * Checks that the quorum device can be added, and fetches its CA certificate if that is needed.
 * Returns 0, or a negative errno.
 */
int setup_device_check(struct setup *s);
/* Returns true if the quorum device is to be added, and this host has no certificate for it. */
bool setup_certificate_is_due(struct setup *s);
/*
 * Has the quorum device sign a certificate for this host, and keeps it aside for
 * setup_certificate_install(). Returns 0, or a negative errno.
 */
int setup_certificate_fetch(struct setup *s);
/*
 * Moves a fetched certificate into place, if there is one. Returns 0, or a negative errno, as when
 * it is needed but was not fetched.
 */
int setup_certificate_install(struct setup *s);
/*
 * Copies corosync.conf to SETUP_DRAFT, and adds the quorum device there if it is due. Returns 0, or
 * a negative errno.
 */
int setup_device_draft(struct setup *s);
/*
 * Installs the certificate, and adds the quorum device to this host's corosync.conf. Returns 0, or
 * a negative errno.
 */
int setup_device_add(struct setup *s);
/*
 * Distributes corosync.conf, starts the device's service on both hosts and waits for its vote,
 * unless both have that already. Returns 0, or a negative errno.
 */
int setup_device_start(struct setup *s);
/* Waits until both hosts have the quorum device's vote. Returns 0, or -EAGAIN after 2 minutes. */
int setup_device_await(struct setup *s);
/* Errand: restarts corosync-qdevice. Returns 0, or -EAGAIN if that keeps failing for 30 s. */
int setup_answer_vote(struct setup *s);
/* Has the other host do that, and waits for the vote. Returns 0, or a negative errno. */
int setup_device_restart_on_peer(struct setup *s);
/* Returns true if the cluster has a quorum device whose vote it would accept without TLS. */
bool setup_device_tls_is_due(struct setup *s);
/* Changes that on both hosts, of which one always has the vote. Returns 0, or a negative errno. */
int setup_device_require_tls(struct setup *s);

/* ---- cluster.c ---- */

/*
 * Waits until the other host accepts the password of hacluster, and authenticates pcs to both
 * hosts. Returns 0 or -EINVAL.
 */
int setup_authorise(struct setup *s);
/*
 * Creates the cluster with pcs, or takes corosync.conf from the other host after an interrupted
 * run. Returns 0, or a negative errno.
 */
int setup_create_cluster(struct setup *s);
/*
 * Starts the cluster on both hosts, and waits until both are online. Returns 0 or a negative errno.
 */
int setup_start_cluster(struct setup *s);
/* Makes SETUP_DRAFT the corosync.conf of both hosts, and has it reloaded. Returns 0 or -EIO. */
int setup_install_draft(struct setup *s);
/* Returns 0 if Pacemaker has both hosts online, else -EAGAIN. Suitable for setup_wait(). */
int setup_both_are_online(struct setup *s);
/*
 * Waits until the other host is prepared and has the same site file. Returns 0, or -EAGAIN after 15
 * minutes.
 */
int setup_meet_peer(struct setup *s);
/*
 * Answers setup_meet_peer() on the other host: installs the quorum device's certificate, and prints
 * the site file. Returns 0 or -EINVAL.
 */
int setup_answer_meeting(struct setup *s);
/*
 * Prints what setup_apply() would change in a running cluster. Returns 0, or -EINVAL if it would be
 * refused or the trial fails.
 */
int setup_preview(struct setup *s);
/*
 * Applies the site's fencing and properties to the cluster, and waits until the fence devices run.
 * Returns 0, or a negative errno.
 */
int setup_apply(struct setup *s);
/* Stops Pacemaker from saving each of its plans. Returns 0, or a negative errno. */
int setup_spare_system_disk(struct setup *s);

/* ---- timing.c, renew.c ---- */

/* Returns true if --timing fast is given for an existing cluster. */
bool setup_wants_fast_timing(struct setup *s);
/* Returns true if --timing normal is given for an existing cluster. */
bool setup_wants_normal_timing(struct setup *s);
/* Returns true if --timing is given for an existing cluster. */
bool setup_wants_new_timing(struct setup *s);
/*
 * Returns true if fencing can be applied before the times change. That is false with --timing fast
 * if a unit is fast already, because it is refused until corosync is fast too.
 */
bool setup_applies_first(struct setup *s);
/* Has the other host write the new timing to its site file. Returns 0 even if that fails. */
int setup_share_timing(struct setup *s);
/*
 * Sets the new timing in each unit that is not on DRBD, and runs setup_apply(). Returns 0, or a
 * negative errno.
 */
int setup_time_units(struct setup *s);
/* Sets the site's token and quorum device times in SETUP_DRAFT. Returns 0, or a negative errno. */
int setup_draft_times(struct setup *s);
/*
 * Puts the site's times into force in corosync and corosync-qdevice on both hosts. Returns 0, or a
 * negative errno.
 */
int setup_time_corosync(struct setup *s);
/* Errand: writes `timing = fast` to this host's site file. Returns 0, or a negative errno. */
int setup_answer_fast(struct setup *s);
/* Errand: writes `timing = normal` to this host's site file. Returns 0, or a negative errno. */
int setup_answer_normal(struct setup *s);
/* Returns true if a worker on either host runs with another lease than its unit file gives. */
bool setup_leases_differ(const struct setup *s);
/* Returns true if workers may need a restart, for a new timing or to support pauses. */
bool setup_worker_restart_is_due(struct setup *s);
/*
 * Restarts outdated workers by a standby of each host in turn, while the VMs move live. If they
 * cannot, it only prints advice. Returns 0, or -EIO if a command fails.
 */
int setup_restart_workers(struct setup *s);

/* ---- join.c ---- */

/* Returns true if this host is to join the other host's cluster, or has begun to. */
bool setup_joins(const struct setup *s);
/* Asks once for the account that logs in to the living host, if questions are allowed. */
void setup_ask_for_peers_account(struct setup *s);
/*
 * Fetches the living host's configuration over ssh, and checks that this host can replace the lost
 * one. Returns 0, or a negative errno.
 */
int setup_join_check(struct setup *s);
/*
 * Marks the join as begun, and creates an empty copy of each unit here. Returns 0, or a negative
 * errno.
 */
int setup_join_units(struct setup *s);
/* Installs the fetched keys and settings, and restarts vmtwind. Returns 0, or a negative errno. */
int setup_join_files(struct setup *s);
/* Runs setup_authorise(), after giving the living host the derived password. */
int setup_join_authorise(struct setup *s);
/* Locks hacluster's password on both hosts. Returns 0, or a negative errno. */
int setup_join_lock(struct setup *s);
/* Starts the cluster here, and completes the join once both hosts are online. Returns 0 or -EIO. */
int setup_join_start(struct setup *s);

/* ---- test.c ---- */

/*
 * Tests fencing by rebooting the other host, if --test-fencing is given or the user agrees. Returns
 * 0 if the test passes or is skipped, else a negative errno.
 */
int setup_offer_test(struct setup *s);
/* Errand: syncs the disks, and prints this host's boot id. Returns 0, or a negative errno. */
int setup_answer_boot(struct setup *s);
/*
 * Errand: runs setup_answer_boot() if this host may be fenced, and returns its result. Returns
 * -EBUSY if a VM or another setup runs here.
 */
int setup_answer_idle(struct setup *s);
/*
 * Errand: begins to power this host off. Returns 0, -EBUSY if a VM or another setup runs here, or
 * -EINVAL.
 */
int setup_answer_off(struct setup *s);

#endif
