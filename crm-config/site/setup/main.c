// SPDX-License-Identifier: GPL-2.0-or-later
/* The main program behind `vmtwin setup`, and its errands. setup.h describes the design. */
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "crm-config/site/setup/setup.h"

/* clang-format off */
static const char help[] =
    "Usage: vmtwin setup [HOST1 HOST2] [OPTION...]\n\n"
    "Makes the cluster, its quorum device or witness, and its fencing, or adds what an\n"
    "existing cluster lacks. Run it on both hosts; the one whose name sorts last shows a code\n"
    "for the other. On a blank host beside a living one, run it only there. On a terminal\n"
    "it asks for what it needs. If it was interrupted, run it again.\n\n"
    "  --quorum-device MACHINE    a third machine with corosync-qnetd and ssh (the best)\n"
    "  --ssh-user NAME            log in as NAME and use sudo (default: root)\n"
    "  --witness ADDRESS          or an address that answers a ping; it can allow a fork\n"
    "  --bmc-alone                or neither: a host without power then needs a person\n"
    "  --bmc HOST=ADDRESS         that host's BMC; once for each host\n"
    "  --bmc-user NAME            the account in the BMCs\n"
    "  --bmc-password-file FILE   its password; HOST=FILE if the two differ\n"
    "  --bmc-agent AGENT          default fence_ipmilan\n"
    "  --bmc-option NAME=VALUE    a further option of that agent\n"
    "  --password-file FILE       for a new pair in a script: any password, the same on\n"
    "                             both hosts. It is locked when the cluster runs\n"
    "  --ring ADDRESS,ADDRESS     the hosts' addresses on a further network, such as a\n"
    "                             direct cable; the data takes the first one, and the\n"
    "                             VMs are not paused while the switch is away\n"
    "  --cluster NAME             the name of a new cluster\n"
    "  --timing fast|normal       fast takes over sooner, normal bears slower hosts and\n"
    "                             networks. Default: fast, or what a cluster has. On one\n"
    "                             host of a running site, it changes the whole site\n"
    "  --test-fencing             reboot the other host by a fencing; no VM may run there\n"
    "  --no-test-fencing          do not offer that\n"
    "  --ups                      only this, on one host: have NUT or apcupsd on both hosts\n"
    "                             shut the site down when the battery runs out\n"
    "  --dry-run                  check and print the plan, change nothing\n"
    "  --yes                      ask only for what lets it log in\n\n"
    "Exit codes: 0 this host's part is done, 1 refused or failed, 64 wrong usage.\n";
/* clang-format on */

static struct setup setup; /* large */

static int set_up(struct setup *s)
{
	if (geteuid() != 0)
		return setup_fail(s, "run this as root");
	if (setup_wait(s, SETUP_CALL_MS, setup_lock) < 0 || setup_remove(s, SETUP_SCRATCH) < 0)
		return -EBUSY;
	if (mkdir(SETUP_SCRATCH, 0700) < 0)
		return setup_fail(s, "cannot make " SETUP_SCRATCH ": %s", strerror(errno));
	int rc = -EINVAL;
	if (s->options.ups)
		rc = setup_connect_ups(s);
	else if (setup_inspect_hosts(s) >= 0)
		rc = setup_take_steps(s);
	if (setup_remove(s, SETUP_SCRATCH) < 0)
		return -EIO;
	return rc;
}

static enum exit_code run(const struct vt_call *call)
{
	struct setup *s = &setup;
	if (setup_read_options(&s->options, call) != EX_DONE)
		return EX_BAD_USAGE;
	if (set_up(s) == 0)
		return EX_DONE;
	const char *outcome = "; nothing was changed";
	if (s->finished)
		outcome = "";
	else if (s->changed)
		outcome = ". When that is corrected, the same command finishes the job";
	return vt_error(EX_FAILED, "%s%s", s->fail.text, outcome);
}

/* Runs an errand, which vmtwin-errands passes on from the other host's setup. */
static int answer(struct setup *s, const char *errand)
{
	static const struct {
		const char *name;
		int (*run)(struct setup *s);
	} errands[] = {{"setup-meet", setup_answer_meeting}, {"setup-boot", setup_answer_boot},
		       {"setup-idle", setup_answer_idle},    {"setup-off", setup_answer_off},
		       {"setup-fast", setup_answer_fast},    {"setup-normal", setup_answer_normal},
		       {"setup-vote", setup_answer_vote},    {"setup-open", setup_answer_open},
		       {"setup-lock", setup_answer_lock},    {"setup-uuids", setup_answer_uuids},
		       {"setup-ups", setup_answer_ups}};
	for (size_t i = 0; i < sizeof errands / sizeof errands[0]; i++)
		if (strcmp(errand, errands[i].name) == 0)
			return errands[i].run(s);
	return setup_fail(s, "there is no such errand");
}

int main(int argc, char **argv)
{
	static const struct vt_command command = {.name = "setup",
						  .summary = "",
						  .help = help,
						  .arguments = "[HOST...]",
						  .options = setup_options,
						  .function = run};
	static const struct vt_command *const commands[] = {&command};
	static const struct vt_program program = {
	    .name = "vmtwin",
	    .purpose = "Run by vmtwin setup.\n",
	    .bad_usage = EX_BAD_USAGE,
	    .commands = commands,
	    .count = 1,
	};
	prctl(PR_SET_DUMPABLE, 0); /* no core dumps, because the process holds passwords */
	umask(022);
	setvbuf(stdout, NULL, _IOLBF, 0);
	if (argc == 3 && strcmp(argv[1], "--switch-on") == 0) {
		if (setup_switch_on(&setup, argv[2]) != 0)
			return EX_FAILED;
		return EX_DONE;
	}
	if (argc != 3 || strcmp(argv[1], "--errand") != 0)
		return vt_program_run(&program, argc, argv);
	if (answer(&setup, argv[2]) == 0)
		return EX_DONE;
	puts(setup.fail.text);
	return EX_FAILED;
}
