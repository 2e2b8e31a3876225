// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Keeps a copy of borg's key on this host. A check rewrites the file that holds the key, and on a
 * full disk a server before 1.2.2 can destroy it. So can a bad sector.
 */
#include <errno.h>
#include <string.h>

#include "backup/repository/internal.h"
#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/marks/outcome.h"
#include "base/text/shell.h"

#define KEY_FILE "borg.key"
#define KEY_BYTES_MAX 8192
#define REPOSITORY_ID_TEXT 65

static bool take_repository_id(const char *key, char id[REPOSITORY_ID_TEXT])
{
	return sscanf(key, "BORG_KEY %64[" HEX "]", id) == 1;
}

/* The key of an earlier repository may be its last copy, so that one gets another name. */
static int store(const char *key, const char *id)
{
	char earlier[KEY_BYTES_MAX] = "", earlier_id[REPOSITORY_ID_TEXT];
	int rc = 0;
	vt_events_dir_make();
	vt_read_file(VT_EVENTS_DIR "/" KEY_FILE, earlier, sizeof earlier, NULL);
	if (strcmp(earlier, key) == 0)
		return 0;
	if (take_repository_id(earlier, earlier_id) && strcmp(earlier_id, id) != 0)
		rc = vt_put_file(VT_EVENTS_DIR, VT_WORD("borg-%s.key", earlier_id), earlier, 0600);
	if (rc < 0)
		return rc;
	return vt_put_file(VT_EVENTS_DIR, KEY_FILE, key, 0600);
}

static int keep(const char *key, struct vt_fail *fail)
{
	char id[REPOSITORY_ID_TEXT];
	if (!key || !take_repository_id(key, id))
		return vt_fail(fail, -EBADMSG, "'borg key export' has printed no key");
	int rc = store(key, id);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write to " VT_EVENTS_DIR ": %s", strerror(-rc));
	return 0;
}

/* `borg key export` takes no lock, and refuses --bypass-lock. */
int key_keep_copy(const struct backup_repository *r, struct vt_fail *fail)
{
	struct vt_fail why = {};
	g_autofree char *key = NULL;
	g_autofree char *errors = NULL;
	struct engine_call call = {.repository = r,
				   .words = ARGV("key", "export", "::"),
				   .stdout_text = &key,
				   .stderr_text = &errors};
	int rc = engine_run(&call, &why);
	if (rc == 0)
		return keep(key, fail);
	if (errors && strstr(errors, "for unencrypted repositories"))
		return 0;
	return vt_fail(fail, rc, "%s", why.text);
}
