// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin mode: sets whether the guest waits until the other host has written too. This host's unit
 * file is changed first, durably. Its worker then agrees with the other host's worker, and the
 * stricter of the two files applies.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/unitfile.h"
#include "base/paths.h"
#include "base/conf/unitconf.h"
#include "base/version.h"
#include "commands/job/ask.h"
#include "protocol/ipc/ask_worker.h"

/* Modes async and flush end when the other host has everything: a little after lag_max_s. */
enum { WORKER_MS = 5000, AGREE_MS = 5000, BEHIND_MS = 25000, AGAIN_MS = 100 };

static bool lags(const struct vt_kv *reply)
{
	const char *mode = daemon_word(reply, "mode");
	return strcmp(mode, "async") == 0 || strcmp(mode, "flush") == 0;
}

/* The worker reads its file again, and is asked until the two hosts have agreed. */
static int ask(const char *unit, enum vt_mode mode, struct vt_kv *reply, struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(AGREE_MS), behind_ns = vt_boottime_in_ms(BEHIND_MS);
	for (;;) {
		int rc = worker_ask(unit, "mode", WORKER_MS, reply, fail);
		bool open = strcmp(daemon_word(reply, "connected"), "1") == 0 &&
			    strcmp(daemon_word(reply, "mode"), vt_mode_name(mode)) != 0;
		if (rc == 0 && lags(reply))
			end_ns = behind_ns;
		if (rc != 0 || !open || vt_boottime_ns() >= end_ns)
			return rc;
		usleep(AGAIN_MS * 1000);
	}
}

static enum exit_code notify_worker(const char *unit, enum vt_mode mode)
{
	struct vt_kv reply = {};
	struct vt_fail fail = {};
	const char *name = vt_mode_name(mode);
	int rc = ask(unit, mode, &reply, &fail);
	const char *peer = daemon_word(&reply, "peer");
	if (rc == -ECONNREFUSED) {
		printf("unit %s: mode = %s is in its file on this host, and applies from the next "
		       "start. The unit does not run here. Run the same command on the "
		       "other host\n",
		       unit, name);
		return EX_DONE;
	}
	if (rc != 0)
		return vt_error(EX_NO_ANSWER,
				"%s: mode = %s is in its file, but the worker does not use it yet: "
				"%s; run the command again, or `pcs resource restart "
				"%s-mirror-clone`, which restarts the VM",
				unit, name, fail.text, unit);
	bool connected = strcmp(daemon_word(&reply, "connected"), "1") == 0;
	bool in_use = connected && strcmp(daemon_word(&reply, "mode"), name) == 0;
	if (!connected)
		printf("unit %s: mode = %s is in its file on this host, and applies when both "
		       "hosts "
		       "are in sync again\n",
		       unit, name);
	else if (in_use)
		printf("unit %s: works in mode %s from now on\n", unit, name);
	else if (lags(&reply))
		printf("unit %s: mode = %s is in its file on this host. The unit works in mode "
		       "%s until %s has received everything; `vmtwin status` shows the mode\n",
		       unit, name, daemon_word(&reply, "mode"), peer);
	else
		printf("unit %s: mode = %s is in its file on this host. The unit works in mode %s "
		       "until %s has the same\n",
		       unit, name, daemon_word(&reply, "mode"), peer);
	if (mode == VT_SYNC)
		printf("  run `vmtwin mode %s sync` on %s too, so that both files name the same "
		       "mode\n",
		       unit, peer);
	else if (!in_use)
		printf("  run `vmtwin mode %s %s` on %s too\n", unit, name, peer);
	return EX_DONE;
}

enum exit_code mode_command(const struct vt_call *call)
{
	struct vt_fail fail = {};
	const char *word = call->argument[1] ? call->argument[1] : "";
	const char *unit = call->unit;
	enum vt_mode mode = VT_SYNC;
	while (mode < VT_MODES && strcmp(word, vt_mode_name(mode)) != 0)
		mode++;
	if (mode == VT_MODES)
		return vt_error(EX_BAD_USAGE,
				"the mode is missing or not known: `vmtwin mode %s sync`, or the "
				"same with semi, flush or async",
				unit);
	if (vt_unitfile_set_mode(VT_UNIT_DIR, unit, mode, &fail) < 0)
		return vt_error(EX_FAILED, "%s; nothing was changed", fail.text);
	return notify_worker(unit, mode);
}

const char mode_help[] =
    "Usage: vmtwin mode UNIT sync|semi|flush|async\n\n"
    "Changes this host's file; 'vmtwin set UNIT mode=MODE' changes both. The VM continues.\n"
    "A write is acknowledged:\n\n"
    "  sync    when both hosts have written it\n"
    "  semi    when this host has written it and the other one has received it\n"
    "  flush   when this host has written it; nothing that the guest has flushed is lost\n"
    "  async   when this host has written it, and a flush does not wait for the other host\n"
    "          either. If this host fails, its last writes may be lost, even flushed ones,\n"
    "          up to lag_max_mib and lag_max_s in the unit's file\n\n"
    "Except in mode async, a flush waits for both disks. While the two hosts' files differ,\n"
    "the stricter mode applies; sync, if one of them says flush.\n\n"
    "Exit codes: 0 done, 1 refused, 4 the worker did not answer, 64 wrong usage.\n";
