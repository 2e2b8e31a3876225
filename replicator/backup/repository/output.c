// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Interprets the messages of borg and restic. borg 1.2 and restic 0.14 use one exit code for most
 * failures, so only the messages show the cause.
 */
#include <errno.h>
#include <string.h>

#include "backup/repository/internal.h"
#include "base/os/distribution.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "base/text/text.h"

#define LINE_BYTES 2048
#define QUOTED_BYTES 170 /* of a message that is quoted beside advice */
#define UNKNOWN_BYTES 300
#define SHORT_ID_BYTES 8
#define LOAD "Load(<" /* begins restic's message about a file that it will try to read again */
#define LOADED_ID_BYTES 10
#define RETRIES_MAX 10
#define RETRIES_BY_CHANCE 2
/* What the system says about a damaged disk or file system. */
#define DISK_ERRORS "Input/output error", "Structure needs cleaning", "Bad message"

enum problem {
	OLD_TAGS,
	HOST_KEY,
	LOGIN,
	UNREACHED,
	NO_SERVER,
	NO_FUSE,
	NO_FUSERMOUNT,
	MOUNT_FORBIDDEN,
	FULL,
	PANIC,
	PASSWORD,
	NO_KEY,
	ROLLED_BACK,
	MOVED,
	BAD_CACHE,
	DAMAGED,
	NO_PLACE,
	NO_REPOSITORY,
	EXISTS,
	NOT_EMPTY,
	NO_FILE,
	LOCKED
};

/* The first row that matches is used, so a cause is listed before its consequences. */
static const struct sign {
	enum problem problem;
	const char *words[10];
} signs[] = {
    {OLD_TAGS, {"Archive authentication did not verify"}},
    {HOST_KEY, {"Host key verification failed"}},
    {LOGIN,
     {"Permission denied (", "Permission denied, please try again",
      "Too many authentication failures", "account is currently not available"}},
    {UNREACHED, {"Could not resolve hostname", "ssh: connect to host"}},
    {NO_SERVER, {"borg: command not found", "borg: not found", "command not found: borg"}},
    {NO_FUSE, {"no FUSE support"}},
    {NO_FUSERMOUNT, {"exec: \"fusermount", "failed to exec fusermount"}},
    {MOUNT_FORBIDDEN, {"mount failed: Permission denied"}},
    /* sftp has no code for a full disk. */
    {FULL,
     {"No space left", "Insufficient free space", "Not enough free space", "quota exceeded",
      "The storage quota", "Insufficient Storage", "SSH_FX_FAILURE"}},
    {PASSWORD, {"is incorrect", "wrong password"}},
    {NO_KEY, {"No key entry found"}},
    {ROLLED_BACK, {"is newer than repository"}},
    {MOVED, {"Repository access aborted"}},
    {BAD_CACHE, {"failed integrity check: " VT_CACHE_DIR}},
    {DAMAGED,
     {"integrity error", "IntegrityError", "not found in repository", "check, errors found",
      "complete, problems found", "Inconsistency detected", "has no manifest"}},
    {DAMAGED, {DISK_ERRORS, "circuit breaker open", "damaged (all-zero) chunks"}},
    {DAMAGED,
     {"ciphertext verification failed", "repository contains errors", "LoadIndex returned errors",
      "invalid data returned", "not found in index"}},
    {NO_PLACE,
     {"Permission denied", "parent path of the repo", "Read-only file system",
      "Repository path not allowed"}},
    {NO_REPOSITORY,
     {" does not exist.", "is not a valid repository", "unable to open config file"}},
    {EXISTS, {"repository already exists", "config file already exists", "already initialized"}},
    {NOT_EMPTY, {"There is already something at"}},
    {LOCKED, {"acquire the lock", "already locked"}},
    {NO_FILE, {"not found in snapshot", "never matched"}},
    {DAMAGED, {"FileNotFoundError", "cannot dump file"}},
    /* With a BORG_RSH of the user's, borg may drop ssh's messages (engine.c). */
    {UNREACHED, {"Connection closed by remote host"}},
    {PANIC, {"panic: runtime error: invalid memory"}},
};

/*
 * Copies the first line of `text`, or its beginning, and returns the rest of the text. Returns NULL
 * if no line is left.
 */
static const char *take_line(const char *text, char line[LINE_BYTES])
{
	size_t len = strcspn(text, "\n");
	snprintf(line, LINE_BYTES, "%.*s", (int)len, text);
	return text[0] ? text + len + (text[len] == '\n') : NULL;
}

/* A traceback and its description of the platform would crowd out the reason. */
static bool is_noise(const char *line)
{
	static const char *const starts[] = {" ",
					     "\t",
					     "Traceback",
					     "Local Exception",
					     "During handling",
					     "Platform:",
					     "Linux:",
					     "Borg:",
					     "Borg server:",
					     "PID:",
					     "sys.argv:",
					     "SSH_ORIGINAL_COMMAND:",
					     "goroutine ",
					     "github.com/"};
	for (size_t i = 0; i < sizeof starts / sizeof *starts; i++)
		if (strncmp(line, starts[i], strlen(starts[i])) == 0)
			return true;
	return !line[0];
}

static bool find_line(const char *output, const char *words, char line[LINE_BYTES])
{
	while ((output = take_line(output, line)))
		if (!is_noise(line) && strcasestr(line, words))
			return true;
	return false;
}

/* An sftp or REST server passes the error of its disk on as a general failure. */
static bool is_failed_load(const char *line)
{
	static const char *const reasons[] = {DISK_ERRORS, "SSH_FX_FAILURE",
					      "Internal Server Error"};
	for (size_t i = 0; i < sizeof reasons / sizeof *reasons; i++)
		if (strstr(line, LOAD) && strcasestr(line, reasons[i]))
			return true;
	return false;
}

/* Counts restic's failed reads whose messages contain `file`, and copies the last one to `last`. */
static unsigned count_failed_loads(const char *output, const char *file, char last[LINE_BYTES])
{
	char line[LINE_BYTES];
	unsigned count = 0;
	while ((output = take_line(output, line)))
		if (is_failed_load(line) && strstr(line, file)) {
			memcpy(last, line, LINE_BYTES);
			count++;
		}
	return count;
}

bool output_reports_endless_retries(const char *output)
{
	char last[LINE_BYTES];
	if (count_failed_loads(output, "", last) <= RETRIES_MAX)
		return false;
	const char *file = strstr(last, LOAD);
	return count_failed_loads(output, VT_WORD("%.*s", (int)strcspn(file, ">"), file), last) >
	       RETRIES_MAX;
}

bool output_reports_unreadable(const char *output)
{
	static const char *const errors[] = {DISK_ERRORS, "circuit breaker open"};
	char line[LINE_BYTES];
	if (count_failed_loads(output, "", line) > RETRIES_BY_CHANCE)
		return true;
	while ((output = take_line(output, line)))
		for (size_t i = 0; i < sizeof errors / sizeof *errors; i++)
			if (!is_failed_load(line) && strcasestr(line, errors[i]))
				return true;
	return false;
}

static const struct sign *find_sign(const char *output, char line[LINE_BYTES])
{
	static const struct sign unreadable = {.problem = DAMAGED};
	if (count_failed_loads(output, "", line) > RETRIES_BY_CHANCE)
		return &unreadable;
	for (const struct sign *s = signs; s < signs + sizeof signs / sizeof *signs; s++)
		for (const char *const *words = s->words; *words; words++)
			if (find_line(output, *words, line))
				return s;
	return NULL;
}

/* The account and server of a repository, as ssh's programs take them. */
struct login {
	char who[256], port[8];
};

static struct login login_of(const char *address)
{
	struct login l = {.port = ""};
	const char *url = strstr(address, "://");
	const char *who = address;
	if (url)
		who = url + 3;
	else if (strncmp(address, "sftp:", 5) == 0)
		who = address + 5;
	const char *end = strchr(who, ']') ? strchr(who, ']') + 1 : who + strcspn(who, ":/");
	for (size_t len = 0; who < end && len < sizeof l.who - 1; who++)
		if (!strchr("[]", *who))
			l.who[len++] = *who;
	if (url && *end == ':')
		snprintf(l.port, sizeof l.port, "-p%.*s", (int)(strcspn(end + 1, "/") % 6),
			 end + 1);
	return l;
}

#define SSH(program, l) \
	((l).port[0] ? VT_SHELL(program, (l).port, (l).who) : VT_SHELL(program, (l).who))

int output_explain_cannot_mount(const char *host, const char *package, struct vt_fail *fail)
{
	return vt_fail(fail, -EIO, "%s cannot mount a backup, as a drill does; run `%s` there",
		       host, VT_INSTALL(package));
}

static int advise(const struct backup_conf *conf, const char *host, enum problem problem,
		  struct vt_fail *f)
{
	const struct login l = login_of(conf->shown);
	const char *home = strncmp(conf->shown, "ssh://", 6) == 0 && !strstr(conf->shown, "/./")
			       ? ". A folder in the account's home is written with /./, as in "
				 "ssh://vms@nas/./repository"
			       : "";
	switch (problem) {
	case OLD_TAGS:
		return vt_fail(f, -EKEYREJECTED,
			       "an older borg has renamed archives there; "
			       "see " BACKUP_SECTION_OLD_TAGS);
	case HOST_KEY:
		return vt_fail(f, -EIO,
			       "root on %s does not know the server's present host key; run `%s` "
			       "there once, and compare the fingerprint",
			       host, SSH("ssh", l));
	case LOGIN:
		return vt_fail(f, -EIO,
			       "root on %s cannot log in as %s; give it a key without a "
			       "passphrase, and run `%s` there. The account needs a shell",
			       host, l.who, SSH("ssh-copy-id", l));
	case UNREACHED:
		return vt_fail(f, -EIO,
			       "%s does not reach the server; check the address in " VT_BACKUP_CONF
			       ", and try `%s` there",
			       host, SSH("ssh", l));
	case NO_SERVER:
		return vt_fail(f, -EIO,
			       "the server %s has no borg; install the package borgbackup there",
			       l.who);
	case NO_FUSE:
	case NO_FUSERMOUNT:
		return output_explain_cannot_mount(host,
						   problem == NO_FUSE ? "python3-pyfuse3" : "fuse3",
						   f);
	case MOUNT_FORBIDDEN:
		return vt_fail(f, -EPERM,
			       "fusermount may not mount the backup on %s. If `journalctl -k` "
			       "shows that AppArmor has denied it, allow that mount point in "
			       "/etc/apparmor.d/local/fusermount3, and run `systemctl reload "
			       "apparmor`",
			       host);
	case FULL:
		return vt_fail(f, -ENOSPC,
			       "there is no free space in the repository, or on %s; make room, or "
			       "lower 'keep' in " VT_BACKUP_CONF,
			       host);
	case PANIC:
		return vt_fail(f, -ENOSPC,
			       "restic has crashed, as 0.14 does when it cannot write. Most likely "
			       "there is no free space in the repository; make room, or lower "
			       "'keep' in " VT_BACKUP_CONF);
	case PASSWORD:
		if (conf->is_draft)
			return vt_fail(f, -EIO,
				       "the password does not open %s; check the program, the "
				       "address and the password",
				       conf->shown);
		return vt_fail(f, -EIO,
			       "the password in %s on %s does not open it; check the program and "
			       "the address in " VT_BACKUP_CONF
			       ", and then the password. Keep a copy before you change it",
			       conf->password_file, host);
	case NOT_EMPTY:
		return vt_fail(f, -EIO, "%s has other files; name a new folder below it",
			       conf->shown);
	case NO_KEY:
		return vt_fail(f, -EIO,
			       "the repository has lost its key. Give it back with 'borg key "
			       "import' "
			       "from your copy, or from " VT_EVENTS_DIR
			       "/borg.key on a host that has checked the repository");
	case ROLLED_BACK:
		return vt_fail(f, -EIO,
			       "the repository is older than %s remembers. If you have rolled it "
			       "back, delete " VT_CACHE_DIR
			       "/borg and /root/.config/borg/security/ID/manifest-timestamp on "
			       "both hosts; its file 'config' has the ID",
			       host);
	case MOVED:
		return vt_fail(f, -EIO,
			       "the repository had another address. If you have moved it, add "
			       "'environment = BORG_RELOCATED_REPO_ACCESS_IS_OK=yes' "
			       "to " VT_BACKUP_CONF " until both hosts have used it");
	case BAD_CACHE:
		return vt_fail(f, -EIO,
			       "borg's cache on %s is damaged; run `rm -r " VT_CACHE_DIR
			       "/borg` there",
			       host);
	case DAMAGED:
		return vt_fail(f, -EUCLEAN,
			       "the repository is damaged; `vmtwin backup --check` names the "
			       "backups and the way out");
	case NO_PLACE:
		return vt_fail(f, -EIO,
			       "%s cannot write to %s; check that the folder above it exists, and "
			       "the rights%s",
			       host, conf->shown, home);
	case NO_REPOSITORY:
		return vt_fail(f, -EIO,
			       "%s finds no repository at %s; check the address, and that a share "
			       "is mounted%s. `vmtwin backup --init` makes a new one",
			       host, conf->shown, home);
	case EXISTS:
		return vt_fail(f, -EIO,
			       "there is one already; to use it, run `vmtwin backup --init "
			       "--existing --%s ADDRESS`, which asks for its password",
			       backup_engine_names[conf->engine]);
	case NO_FILE:
		return vt_fail(f, -ENOENT, "the backup has no such file");
	case LOCKED:
		break;
	}
	return vt_fail(f, -ENOLCK,
		       "somebody else has the repository's lock; try again later, or "
		       "see " VT_SECTION("When a backup fails", "guide/BACKUP.md"));
}

int output_explain_failure(const struct backup_conf *conf, const char *host, const char *what,
			   const char *output, struct vt_fail *fail)
{
	char line[LINE_BYTES], quoted[UNKNOWN_BYTES], all[2 * LINE_BYTES] = "";
	struct vt_fail advice;
	/* Every account can read the reason, and a site's program may quote its own passwords. */
	if (conf->engine == BACKUP_COMMAND)
		return vt_fail(fail, -EIO,
			       "%s; its errors were printed, at night to `journalctl -u "
			       "vmtwin-backup` on %s",
			       what, host);
	const struct sign *sign = find_sign(output, line);
	if (sign) {
		backup_conf_censor(conf, line);
		vt_text_line(quoted, QUOTED_BYTES, line);
		int rc = advise(conf, host, sign->problem, &advice);
		return vt_fail(fail, rc, "%s (%s: %s)", advice.text, what, vt_conf_trim(quoted));
	}
	for (size_t len = 0; len < UNKNOWN_BYTES && (output = take_line(output, line));)
		if (!is_noise(line))
			len += (size_t)snprintf(all + len, sizeof all - len, "%s\n", line);
	backup_conf_censor(conf, all);
	vt_text_line(quoted, sizeof quoted, all);
	const char *why = vt_conf_trim(quoted);
	return vt_fail(fail, -EIO, "%s%s%s", what, why[0] ? ": " : "", why);
}

/*
 * Finds the next archive that lacks data, copies its name, and returns the rest of the output.
 * Returns NULL if there is none. borg also reports orphaned objects and missing tags, but these
 * lose no data.
 */
static const char *next_damaged_archive(const char *output, char name[BACKUP_NAME_TEXT])
{
	char line[LINE_BYTES];
	name[0] = '\0';
	while ((output = take_line(output, line))) {
		if (sscanf(line, "Analyzing archive %127s", name) == 1 || !name[0])
			continue;
		if (strstr(line, " missing") || strstr(line, " is corrupted") ||
		    strstr(line, "[chunk: "))
			return output;
	}
	return NULL;
}

bool output_mark_damaged_archives(const char *output, struct backup_points *points)
{
	char name[BACKUP_NAME_TEXT];
	bool any = false;
	while ((output = next_damaged_archive(output, name))) {
		any |= strstr(name, "vmtwin-") != NULL;
		for (size_t i = 0; i < points->count; i++)
			points->point[i].damaged |= strcmp(points->point[i].id, name) == 0;
	}
	return any;
}

void output_parse_damaged_foreign(const char *output, struct backup_foreign_archives *foreign)
{
	char name[BACKUP_NAME_TEXT];
	*foreign = (struct backup_foreign_archives){.count = 0};
	while ((output = next_damaged_archive(output, name)))
		if (!strstr(name, "vmtwin-") && foreign->count++ == 0)
			vt_text_line(foreign->first, sizeof foreign->first, name);
}

void output_mark_found_snapshots(const char *output, struct backup_points *points)
{
	for (size_t i = 0; i < points->count; i++)
		points->point[i].damaged |= strstr(output, VT_WORD(" snapshot %.*s", SHORT_ID_BYTES,
								   points->point[i].id)) != NULL;
}

bool object_ids_contain(const struct object_ids *ids, const char *id)
{
	for (size_t i = 0; i < ids->count; i++)
		if (strcmp(ids->id[i], id) == 0)
			return true;
	return false;
}

static void add_id(struct object_ids *ids, const char *text, size_t len)
{
	char id[sizeof ids->id[0]];
	snprintf(id, sizeof id, "%.*s", (int)len, text);
	if (ids->count < OBJECT_IDS_MAX && !object_ids_contain(ids, id))
		memcpy(ids->id[ids->count++], id, sizeof id);
}

void output_parse_bad_entries(const char *output, struct object_ids *ids)
{
	char line[LINE_BYTES], segment[21], offset[21];
	while ((output = take_line(output, line))) {
		const char *at = strstr(line, "[segment ");
		if (!at || sscanf(at, "[segment %20[0-9], offset %20[0-9]", segment, offset) != 2)
			continue;
		const char *id = VT_WORD("%s@%s", segment, offset);
		add_id(ids, id, strlen(id));
	}
}

bool output_reports_bad_index(const char *output)
{
	return strstr(output, "LoadIndex returned errors") ||
	       strstr(output, "error loading index") || strstr(output, "index is damaged");
}

bool output_reports_unreadable_index(const char *output)
{
	char last[LINE_BYTES];
	return count_failed_loads(output, LOAD "index/", last) > RETRIES_BY_CHANCE;
}

bool output_reports_skipped_snapshot(const char *output)
{
	return strstr(output, "could not load snapshot") ||
	       strstr(output, "failed to load snapshot");
}

/* A pack that could not be downloaded is not called bad, because it may be sound. */
void output_parse_ids(const char *output, enum output_id_kind kind, struct object_ids *ids)
{
	static const struct form {
		enum output_id_kind kind;
		const char *before, *after;
		size_t printed, taken; /* digits of the id */
	} forms[] = {{OUTPUT_BAD_PACK, "Pack ID does not match, want ", ",", RESTIC_ID_BYTES,
		      RESTIC_ID_BYTES},
		     {OUTPUT_BAD_PACK, "pack ", " contains ", RESTIC_ID_BYTES, RESTIC_ID_BYTES},
		     {OUTPUT_BAD_PACK, "pack ", ": unexpected file size", RESTIC_ID_BYTES,
		      RESTIC_ID_BYTES},
		     {OUTPUT_MISSING_PACK, "pack ", ": does not exist", RESTIC_ID_BYTES,
		      RESTIC_ID_BYTES},
		     {OUTPUT_UNREADABLE_PACK, LOAD "data/", ">", LOADED_ID_BYTES, SHORT_ID_BYTES},
		     {OUTPUT_BAD_TREE, "error for tree ", ":", SHORT_ID_BYTES, SHORT_ID_BYTES}};
	for (const struct form *f = forms; f < forms + sizeof forms / sizeof *forms; f++)
		for (const char *at = output; f->kind == kind && (at = strstr(at, f->before));) {
			at += strlen(f->before);
			if (strspn(at, HEX) == f->printed &&
			    strncmp(at + f->printed, f->after, strlen(f->after)) == 0)
				add_id(ids, at, f->taken);
		}
}
