// SPDX-License-Identifier: GPL-2.0-or-later
/* `vmtwin backup --init` and `--decline`: set the site's backups up, from either host. */
#include <errno.h>
#include <unistd.h>

#include "base/conf/unitfile.h"
#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/text/question.h"
#include "commands/backups/care/care.h"
#include "commands/settings/share.h"

#define SETTINGS_OF_BACKUPS (1u << SETTINGS_BACKUP | 1u << SETTINGS_PASSWORD)
#define TRIED_PASSWORD "tried.password"

struct wish {
	const char *engine, *address; /* NULL: the file has them already */
	const char *password;	      /* of a repository that exists; else NULL */
	bool declines;
};

/* Returns backup.conf as the wish changes it. All other keys stay. */
static int edit(const struct wish *wish, char text[VT_CONF_FILE_MAX], struct vt_fail *fail)
{
	int rc = vt_read_file(VT_BACKUP_CONF, text, VT_CONF_FILE_MAX, fail);
	if (rc == -ENOENT)
		text[0] = '\0';
	else if (rc < 0)
		return rc;
	rc = vt_unitfile_put(text, "backups", wish->declines ? "no" : "", fail);
	for (enum backup_engine e = 0; wish->engine && e <= BACKUP_COMMAND && rc == 0; e++)
		rc = vt_unitfile_put(text, backup_engine_names[e], "", fail);
	if (rc < 0 || !wish->engine)
		return rc;
	const char *quote = vt_conf_quotes(wish->address);
	if (!quote || strchr(wish->address, '\n'))
		return vt_fail(fail, -EINVAL, "this address cannot be written into a file");
	return vt_unitfile_put(text, wish->engine, VT_WORD("%s%s%s", quote, wish->address, quote),
			       fail);
}

static int open_existing(struct backup_repository *r, const char *password, struct vt_fail *fail)
{
	if (strcmp(r->conf.password_file, VT_BACKUP_PASSWORD) != 0)
		return vt_fail(fail, -EINVAL,
			       VT_BACKUP_CONF " has the key password_file; remove it");
	mkdir(VT_RUN_DIR, 0700);
	int rc = vt_put_file(VT_RUN_DIR, TRIED_PASSWORD, password, 0600);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write to " VT_RUN_DIR ": %s", strerror(-rc));
	g_strlcpy(r->conf.password_file, VT_RUN_DIR "/" TRIED_PASSWORD,
		  sizeof r->conf.password_file);
	rc = backup_list(r, fail);
	unlink(r->conf.password_file);
	return rc;
}

/* The file is read anew, because somebody may have changed it while the engine ran. */
static int store(const struct wish *wish, const char *password, struct vt_fail *fail)
{
	char conf[VT_CONF_FILE_MAX];
	int lock = settings_lock(fail), rc = MIN(lock, 0);
	if (rc == 0)
		rc = edit(wish, conf, fail);
	if (rc == 0 && password)
		rc = settings_replace(SETTINGS_PASSWORD, password, fail);
	if (rc == 0)
		rc = settings_replace(SETTINGS_BACKUP, conf, fail);
	if (lock >= 0)
		close(lock);
	return rc;
}

/* The site's settings change only when the repository has worked. */
static int change(struct backup_repository *r, const struct wish *wish, struct vt_fail *fail)
{
	char text[VT_CONF_FILE_MAX];
	if (!wish->engine && !wish->declines) {
		if (backup_conf_load(&r->conf, VT_BACKUP_CONF, fail) < 0)
			return fail->code;
		return backup_init(r, fail);
	}
	if (edit(wish, text, fail) < 0 ||
	    backup_conf_parse(&r->conf, text, VT_BACKUP_CONF, fail) < 0)
		return fail->code;
	r->conf.is_draft = true;
	g_autofree char *password = NULL;
	int rc = 0;
	if (wish->password) {
		password = g_strconcat(wish->password, "\n", NULL);
		rc = open_existing(r, password, fail);
	} else if (!wish->declines) {
		rc = backup_init(r, fail);
	}
	if (rc < 0)
		return rc;
	return store(wish, password, fail);
}

static void print_result(const struct backup_conf *conf, const struct wish *wish)
{
	if (wish->declines)
		puts("vmtwin makes no backups of this site, and does not warn of that.");
	else if (wish->password)
		printf("The repository %s is in use. `vmtwin backup --list` shows what it has.\n",
		       conf->shown);
	else
		printf("The repository %s is ready. Its password is in %s.\n\n"
		       "1. Keep that password away from both hosts, on paper or in a password "
		       "manager.\n"
		       "   When the hosts are lost, nobody can read the backups without it.\n"
		       "2. Try it: `vmtwin check`, then `vmtwin backup`.\n"
		       "   From then on each VM is saved once a night.\n\n",
		       conf->shown, conf->password_file);
}

/* Where a share is not mounted, the engine has made the repository on this host's own disk. */
static enum exit_code try_from_other_host(struct job *job)
{
	printf("trying the repository from %s\n", job->other);
	if (job_relay(job, job->other, ARGV("backup", "--list")) == EX_DONE)
		return EX_DONE;
	return vt_error(EX_FAILED,
			"%s cannot use the repository. If it should be on a share, make sure with "
			"`findmnt` that BOTH hosts have mounted that. `vmtwin check` tries it "
			"again",
			job->other);
}

static enum exit_code set_up(struct backup *b, const struct wish *wish)
{
	struct vt_fail fail = {};
	if (share_before_change(&b->job, SETTINGS_OF_BACKUPS) != EX_DONE)
		return EX_FAILED;
	if (change(&b->repository, wish, &fail) < 0)
		return vt_error(EX_FAILED, "%s: %s",
				wish->declines || wish->password ? "nothing was changed"
								 : "no repository was made",
				fail.text);
	print_result(&b->repository.conf, wish);
	if (!wish->declines && backup_conf_load(&b->repository.conf, VT_BACKUP_CONF, &fail) == 0)
		backup_correct_last_good(b, "the site has another repository now");
	enum share_result shared = share_after_change(&b->job, SETTINGS_OF_BACKUPS);
	if (shared == SHARE_DONE && !wish->declines)
		return try_from_other_host(&b->job);
	return shared == SHARE_REFUSED ? EX_FAILED : EX_DONE;
}

enum exit_code backup_set_up(struct backup *b, const struct vt_call *call)
{
	char address[BACKUP_TEXT], password[BACKUP_TEXT];
	struct wish wish = {.declines = vt_given(call, "decline")};
	for (const char *const *engine = ARGV("borg", "restic"); *engine; engine++)
		if (vt_given(call, *engine))
			wish = (struct wish){*engine, vt_value(call, *engine, ""), NULL, false};
	if (g_strcmp0(wish.address, "-") == 0)
		wish.address = vt_ask_secret("The repository's address", address, sizeof address);
	if (vt_given(call, "existing"))
		wish.password =
		    vt_ask_secret("The repository's password", password, sizeof password);
	if ((wish.engine && !wish.address[0]) || (wish.password && !wish.password[0]))
		return vt_error(EX_FAILED, "the address or the password is empty or too long; "
					   "nothing was changed");
	job_begin_without_cluster(&b->job);
	return job_end(&b->job, set_up(b, &wish));
}
