// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Fences the other host once. A wrong BMC passes every monitor, and a fencing would switch off
 * whichever machine it belongs to. So the host is first shut down, and its BMC has to notice that.
 */
#include <poll.h>
#include <unistd.h>

#include "base/os/boot_id.h"
#include "base/paths.h"
#include "base/ready/running.h"
#include "protocol/core/verdict.h"
#include "crm-config/site/setup/setup.h"
#include "cluster/pacemaker/change.h"
#include "protocol/system/probe.h"

#define OFF_MS (4 * 60 * 1000)
#define BOOT_MS (20 * 60 * 1000) /* a server tests its memory first */

/* ---- on the host that is fenced -------------------------------------------------------------- */

static int runs_no_vm(struct setup *s)
{
	if (setup_try(s, NULL,
		      ARGV("/usr/bin/virsh", "--connect", VT_LIBVIRT_URI, "--quiet", "list",
			   "--name")) != 0)
		return setup_fail(s, "libvirt does not say which VMs run; see `virsh list`");
	for (char *rest = s->output, *name; (name = strsep(&rest, "\n"));)
		if (name[0] && !vt_running_is_copy(name))
			return setup_fail(s, "the VM %s runs there; move it away or shut it down",
					  name);
	return 0;
}

int setup_answer_boot(struct setup *s)
{
	if (setup_flush(s) < 0)
		return -EIO;
	int rc = vt_boot_id(s->output, &s->fail);
	if (rc == 0)
		fputs(s->output, stdout);
	return rc;
}

/* The lock keeps two hosts from testing each other at once. */
int setup_answer_idle(struct setup *s)
{
	if (setup_lock(s) < 0 || runs_no_vm(s) < 0)
		return -EBUSY;
	return setup_answer_boot(s);
}

int setup_answer_off(struct setup *s)
{
	if (setup_lock(s) < 0 || runs_no_vm(s) < 0)
		return -EBUSY;
	return setup_run(s, NULL, SYSTEMCTL("--no-block", "poweroff"));
}

/* ---- on the other one ------------------------------------------------------------------------ */

/* An outlet of a power strip stays on when its host shuts down. */
static bool has_bmc(const struct setup *s)
{
	const struct config_power *p = setup_bmc_of(s, s->peer);
	return config_power_option(p, "ip") && !config_power_option(p, "plug") &&
	       !config_power_option(p, "port") && !config_power_option(p, "pcmk_host_map");
}

static bool has_power_device(const struct setup *s)
{
	for (unsigned i = 0; i < s->cib.devices; i++)
		if (!s->cib.device[i].vmtwin)
			return true;
	return setup_bmc_of(s, s->peer)->agent[0];
}

static int handle_swapped_bmcs(struct setup *s)
{
	bool on = setup_bmc_do(s, s->self, "on") == SETUP_ON;
	return setup_refuse_swapped_bmcs(s, on ? "That host is booting again. When it is up,"
					       : "Switch that host on. When it is up,");
}

static int bmc_has_noticed(struct setup *s)
{
	enum setup_power stopped = setup_bmc_do(s, s->peer, "status");
	enum setup_wiring wiring = setup_judge_bmcs(stopped, setup_bmc_do(s, s->self, "status"));
	if (wiring == SETUP_UNPROVEN)
		return vt_fail(&s->fail, -EAGAIN, "%s is shutting down", s->peer);
	if (wiring == SETUP_SWAPPED)
		return handle_swapped_bmcs(s);
	return setup_arm_bmc(s, s->peer);
}

static int prove_bmc(struct setup *s)
{
	if (setup_bmc_do(s, s->peer, "status") != SETUP_ON ||
	    setup_bmc_do(s, s->self, "status") == SETUP_OFF)
		return setup_fail(s, "both hosts are on, but their BMCs do not say so; correct "
				     "them on both hosts: `vmtwin setup --bmc HOST=ADDRESS`");
	printf("%s: shut %s down, and see which BMC notices it\n", s->self, s->peer);
	int code = setup_errand(s, "setup-off");
	if (code != 0 && code != -ECONNRESET)
		return setup_fail(s, "%s was not shut down: %s", s->peer, s->output);
	int rc = setup_wait(s, OFF_MS, bmc_has_noticed);
	if (rc != -EAGAIN)
		return rc;
	setup_disarm_bmc(s, s->peer);
	return setup_fail(s,
			  "%s was shut down, but the BMC at %s has not shown that it is its own. "
			  "If the host is off, that address is wrong: switch it on, and run on "
			  "both hosts `vmtwin setup --bmc %s=ADDRESS`",
			  s->peer, config_power_option(setup_bmc_of(s, s->peer), "ip"), s->peer);
}

static int has_booted(struct setup *s)
{
	if (setup_errand(s, "setup-boot") != 0 || strcmp(s->output, s->peer_boot) == 0)
		return vt_fail(&s->fail, -EAGAIN, "%s has not booted again", s->peer);
	return setup_both_are_online(s);
}

static int is_switched_on(struct setup *s)
{
	bool off = has_bmc(s) && setup_bmc_do(s, s->peer, "status") == SETUP_OFF;
	if (off)
		return vt_fail(&s->fail, -EAGAIN, "%s is still off", s->peer);
	return 0;
}

static int fence(struct setup *s)
{
	enum { SWITCH_ON_MS = 60000 }; /* switch_on.c may still be at work */
	if (pacemaker_fence(s->peer, SETUP_CALL_MS, NULL) == 0 &&
	    setup_wait(s, SWITCH_ON_MS, is_switched_on) == 0)
		return 0;
	return setup_fail(s,
			  "the fencing has not booted %s; switch it on if it is off. `journalctl "
			  "-t pacemaker-fenced` says why. A BMC's account needs the right to "
			  "switch",
			  s->peer);
}

static int test(struct setup *s)
{
	if (has_bmc(s) && prove_bmc(s) < 0)
		return -EINVAL;
	printf("%s: fence %s, which boots it\n", s->self, s->peer);
	if (!has_power_device(s)) /* fence_vmtwin spares a host that has just joined */
		poll(NULL, 0, CORE_RETURN_GRACE_MS);
	if (!has_bmc(s) && setup_errand(s, "setup-idle") != 0)
		return setup_fail(s, "%s was not fenced: %s", s->peer, s->output);
	/*
	 * The host is off, so the first fencing only switches it on. The second one shows that the
	 * BMC also switches off, while the host runs its self-test.
	 */
	if (fence(s) < 0 || (has_bmc(s) && fence(s) < 0))
		return -EIO;
	if (setup_wait(s, BOOT_MS, has_booted) < 0)
		return setup_fail(s,
				  "%s was fenced, but is not back in the cluster with a new boot "
				  "after %d minutes; look at its console",
				  s->peer, BOOT_MS / 60000);
	if (setup_record_proof(s, s->peer) < 0)
		return -EIO;
	printf("The fencing of %s works. To test that of %s, run on %s while no VM runs on %s:\n\n "
	       "   vmtwin setup --test-fencing\n\n",
	       s->peer, s->self, s->peer, s->self);
	return 0;
}

static int may_test(struct setup *s)
{
	const struct vt_witness_conf *w = &s->host_conf.witness;
	if (!s->options.witness && w->count > 0 &&
	    !vt_witness_reached(w, vt_probe(w->witness, w->count, SETUP_WITNESS_MS)))
		return setup_fail(s,
				  "the fencing cannot be tested now: this host needs its witness "
				  "while it is alone, and that does not answer; see " VT_HOST_CONF);
	if (!has_bmc(s) && has_power_device(s) && runs_no_vm(s) < 0)
		return setup_fail(s, "the fencing cannot be tested while VMs run on this host, "
				     "which a wrong device would switch off; shut them down, or "
				     "name the BMCs with --bmc");
	if (setup_errand(s, "setup-idle") != 0)
		return setup_fail(s, "the fencing of %s cannot be tested now: %s", s->peer,
				  s->output);
	snprintf(s->peer_boot, sizeof s->peer_boot, "%.*s", (int)sizeof s->peer_boot - 1,
		 s->output);
	return 0;
}

int setup_offer_test(struct setup *s)
{
	char question[2 * SETUP_LINE_MAX];
	if (s->options.test) {
		if (may_test(s) < 0)
			return -EBUSY;
		return test(s);
	}
	snprintf(question, sizeof question,
		 "Only a real fencing shows that the right host is hit. Fence %s now, which "
		 "reboots it?",
		 s->peer);
	if (!s->options.no_test && setup_may_ask(s) && may_test(s) == 0 && setup_agrees(question))
		return test(s);
	puts("The fencing was not tested. `vmtwin setup --test-fencing` on one host reboots the "
	     "other\none, if no VM runs there.");
	return 0;
}
