// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/settings/share.h"

#include <errno.h>

#include "cluster/errand/secret.h"
#include "protocol/wire/errand.h"

#define ANSWER_MS 5000

static const char *find_peer(struct job *job)
{
	if (!job_other_node(job))
		job_refresh(job);
	return job_other_node(job);
}

static int exchange(const char *peer, struct vt_fail *fail)
{
	g_autofree char *offer = settings_offer(fail);
	if (!offer)
		return fail->code;
	g_autofree char *encrypted = errand_encrypt(VT_AUTHKEY, offer);
	if (!encrypted)
		return vt_fail(fail, -ENOKEY, "cannot read " VT_AUTHKEY);
	g_autofree char *answer = NULL;
	int code =
	    errand_ask(ERRAND(peer, "settings", "", .text = encrypted, .timeout_ms = ANSWER_MS),
		       &answer, fail);
	if (code < 0)
		return code;
	if (code > 0)
		return vt_fail(fail, -EIO, "on %s: %s", peer, g_strchomp(answer));
	g_autofree char *theirs = errand_decrypt(VT_AUTHKEY, answer);
	if (!theirs)
		return vt_fail(fail, -EBADMSG, "the answer of %s cannot be decrypted", peer);
	g_autofree char *merged = settings_merge(theirs, fail);
	if (!merged)
		return fail->code;
	return strcmp(merged, offer) != 0;
}

/* The second exchange shows the other host that this one has taken its change. */
int share_now(struct job *job, struct vt_fail *fail)
{
	const char *peer = find_peer(job);
	if (!peer)
		return vt_fail(fail, -ENOTCONN, "the other host is not known");
	int rc = exchange(peer, fail);
	if (rc > 0)
		rc = exchange(peer, fail);
	return MIN(rc, 0);
}

void share_print_conflict(FILE *out, struct job *job, enum settings_file file)
{
	const char *peer = find_peer(job);
	fprintf(out,
		"The hosts have different versions of %s, and each uses its own. `vmtwin settings` "
		"on each host shows them. Make them equal, or run `%s` or `%s`\n",
		settings_paths[file], VT_SHELL("vmtwin", "settings", "--keep", job->self),
		VT_SHELL("vmtwin", "settings", "--keep", peer ? peer : "HOST"));
}

enum exit_code share_before_change(struct job *job, unsigned files)
{
	share_now(job, &(struct vt_fail){});
	unsigned conflicts = settings_conflicts() & files;
	if (!conflicts)
		return EX_DONE;
	share_print_conflict(stderr, job, (enum settings_file)g_bit_nth_lsf(conflicts, -1));
	return vt_error(EX_FAILED, "decide that first; nothing was changed");
}

bool share_is_settled(unsigned files)
{
	bool settled = !(settings_conflicts() & files);
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++)
		settled &= !(files & 1u << f) || settings_state_of(f) <= SETTINGS_SETTLED;
	return settled;
}

enum share_result share_after_change(struct job *job, unsigned files)
{
	struct vt_fail fail = {};
	if (share_now(job, &fail) < 0) {
		printf("The other host gets these settings by itself when it can; for now: %s\n",
		       fail.text);
		return SHARE_LATER;
	}
	if (!share_is_settled(files)) {
		vt_error(EX_FAILED,
			 "%s has not taken these settings, because its own file has an error or a "
			 "change. To replace that, run `%s`",
			 job->other, VT_SHELL("vmtwin", "settings", "--keep", job->self));
		return SHARE_REFUSED;
	}
	printf("%s has these settings too.\n", job->other);
	return SHARE_DONE;
}
