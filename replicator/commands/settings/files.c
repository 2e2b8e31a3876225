// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/settings/files.h"

#include <errno.h>
#include <glib.h>
#include <unistd.h>

#include "backup/repository/conf.h"
#include "base/conf/alertconf.h"
#include "base/conf/trust.h"
#include "base/os/boot_id.h"
#include "base/files/lock.h"
#include "base/files/replace.h"
#include "base/marks/outcome.h"
#include "base/text/json_read.h"
#include "base/text/shell.h"
#include "vm/unit/dirs.h"

#define FORMAT 1
#define LOCK_MS 3000
#define SUM_TEXT 65

static const char *const state_names[] = {"blank", "settled", "edited", "chosen", "broken"};

struct version {
	enum settings_state state; /* as recorded, so never SETTINGS_BROKEN on this host */
	char *text;		   /* NULL: the file is absent */
	bool broken, conflict;
	char sum[SUM_TEXT]; /* of the text that the state is of */
};

struct versions {
	struct version of[SETTINGS_FILES];
	char boot[VT_BOOT_ID_TEXT];
};

static void free_versions(struct versions *v)
{
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++)
		g_free(v->of[f].text);
}
#define VERSIONS_AUTO __attribute__((cleanup(free_versions)))

/* ---- what a text says ------------------------------------------------------------------------ */

static void sum_up(const char *text, char sum[SUM_TEXT])
{
	g_autofree char *hex =
	    g_compute_checksum_for_string(G_CHECKSUM_SHA256, text ? text : "", -1);
	g_strlcpy(sum, hex, SUM_TEXT);
}

static int add_pair(void *pairs, unsigned line, const char *key, const char *value,
		    struct vt_fail *fail)
{
	(void)line, (void)fail;
	g_hash_table_add(pairs, g_strconcat(key, "=", value, NULL));
	return 0;
}

/* Returns the set of its settings, without their order, comments and spelling. */
static GHashTable *meaning_of(enum settings_file file, const char *text)
{
	GHashTable *pairs = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
	if (text && file == SETTINGS_ALERT)
		vt_alertconf_pairs(text, add_pair, pairs);
	else if (text && file == SETTINGS_BACKUP)
		backup_conf_pairs(text, add_pair, pairs);
	else if (text)
		g_hash_table_add(pairs, g_strchomp(g_strdup(text)));
	return pairs;
}

static enum settings_likeness compare(enum settings_file file, const char *a, const char *b)
{
	if (g_strcmp0(a, b) == 0)
		return SETTINGS_SAME_TEXT;
	g_autoptr(GHashTable) ours = meaning_of(file, a);
	g_autoptr(GHashTable) theirs = meaning_of(file, b);
	g_autoptr(GList) pairs = g_hash_table_get_keys(ours);
	for (const GList *pair = pairs; pair; pair = pair->next)
		if (!g_hash_table_remove(theirs, pair->data))
			return SETTINGS_DIFFERENT;
	unsigned only_theirs = g_hash_table_size(theirs);
	return only_theirs == 0 ? SETTINGS_SAME_MEANING : SETTINGS_DIFFERENT;
}

static bool is_valid(enum settings_file file, const char *text)
{
	static struct backup_conf backups; /* large */
	struct vt_alertconf alerts;
	struct vt_fail ignored = {};
	if (strlen(text) >= VT_CONF_FILE_MAX)
		return false;
	if (!text[0])
		return true; /* as no file */
	if (file == SETTINGS_ALERT)
		return vt_alertconf_parse(&alerts, text, "", &ignored) == 0;
	if (file == SETTINGS_BACKUP)
		return backup_conf_parse(&backups, text, "", &ignored) == 0;
	return text[strspn(text, "\n")] != '\0';
}

/* ---- the files ------------------------------------------------------------------------------- */

int settings_lock(struct vt_fail *fail)
{
	vt_events_dir_make();
	if (access(SETTINGS_DIR, F_OK) != 0)
		dir_make(SETTINGS_DIR, 0700);
	return vt_lock_dir(SETTINGS_DIR, LOCK_MS, fail);
}

char *settings_read(enum settings_file file)
{
	char *text = NULL;
	size_t length;
	if (g_file_get_contents(settings_paths[file], &text, &length, NULL) &&
	    strlen(text) != length)
		g_clear_pointer(&text, g_free);
	return text;
}

/* What others than root could have written must not arrive on the other host as root's. */
static bool is_sound(enum settings_file file, const char *text)
{
	struct vt_fail doubt = {};
	int fd = vt_trust_open(settings_paths[file], &doubt, NULL);
	if (fd < 0)
		return fd == -ENOENT;
	close(fd);
	return !doubt.code && text && is_valid(file, text);
}

int settings_replace(enum settings_file file, const char *text, struct vt_fail *fail)
{
	char sum[SUM_TEXT];
	const char *name = strrchr(settings_paths[file], '/') + 1;
	g_autofree char *old = settings_read(file);
	int rc = 0;
	sum_up(old, sum);
	if (old && old[0])
		rc = vt_put_file(SETTINGS_DIR, VT_WORD("%s.%.8s", name, sum), old, 0600);
	if (rc == 0 && text)
		rc = vt_put_file(VT_CONF_DIR, name, text, 0600);
	else if (rc == 0)
		rc = dir_unlink(VT_CONF_DIR, name);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot replace %s: %s", settings_paths[file],
			       strerror(-rc));
	return 0;
}

/* ---- their record ---------------------------------------------------------------------------- */

static enum settings_state state_named(const char *name)
{
	enum settings_state state = 0;
	while (state < SETTINGS_BROKEN && strcmp(state_names[state], name) != 0)
		state++;
	return state;
}

static struct version look_at(enum settings_file file, const struct json_object *recorded,
			      bool has_booted)
{
	struct version v = {.text = settings_read(file),
			    .conflict = vt_json_get_bool(recorded, "conflict")};
	v.broken = !is_sound(file, v.text);
	sum_up(v.text, v.sum);
	bool says_nothing = !v.broken && compare(file, v.text, NULL) != SETTINGS_DIFFERENT;
	v.state = state_named(vt_json_get_text(recorded, "state"));
	bool is_changed = strcmp(v.sum, vt_json_get_text(recorded, "sum")) != 0;
	if (v.state == SETTINGS_BLANK)
		is_changed = !says_nothing && !v.broken;
	/* An edit does not decide a conflict, because the other host's version may be as new. */
	if (v.state == SETTINGS_BROKEN) /* there is no record */
		v.state = says_nothing ? SETTINGS_BLANK : SETTINGS_SETTLED;
	else if (is_changed && has_booted && v.text && !v.text[0]) /* as a power cut leaves it */
		v.state = SETTINGS_BLANK;
	else if (is_changed && !v.conflict)
		v.state = MAX(v.state, SETTINGS_EDITED);
	return v;
}

static struct versions look(void)
{
	struct versions v;
	struct json_object *record = vt_json_load(SETTINGS_DIR "/" SETTINGS_RECORD);
	vt_boot_id(v.boot, NULL);
	bool has_booted = strcmp(v.boot, vt_json_get_text(record, "boot")) != 0;
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++)
		v.of[f] = look_at(f, vt_json_get(record, settings_paths[f]), has_booted);
	json_object_put(record);
	return v;
}

static enum settings_state shown_state(const struct version *v)
{
	return v->broken ? SETTINGS_BROKEN : v->state;
}

enum settings_state settings_state_of(enum settings_file file)
{
	VERSIONS_AUTO struct versions v = look();
	return shown_state(&v.of[file]);
}

/* After a power cut the record must not be newer than a file, or the old text would be an edit. */
static int secure_files(const struct versions *v)
{
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++) {
		int fd = open(settings_paths[f], O_RDONLY | O_NONBLOCK | O_CLOEXEC);
		if (fd < 0)
			continue;
		fsync(fd);
		close(fd);
	}
	dir_flush(VT_CONF_DIR);
	const struct version *alerts = &v->of[SETTINGS_ALERT];
	if (alerts->broken)
		return 0;
	return vt_put_file(SETTINGS_DIR, SETTINGS_SOUND_ALERTS, alerts->text ? alerts->text : "",
			   0600);
}

static int record(const struct versions *v, struct vt_fail *fail)
{
	g_autofree char *old = NULL;
	struct json_object *json = vt_json_begin();
	vt_json_number(json, "format", FORMAT);
	vt_json_text(json, "boot", v->boot);
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++) {
		struct json_object *to = vt_json_object(json, settings_paths[f]);
		vt_json_text(to, "state", state_names[v->of[f].state]);
		vt_json_text(to, "sum", v->of[f].sum);
		vt_json_bool(to, "conflict", v->of[f].conflict);
	}
	g_file_get_contents(SETTINGS_DIR "/" SETTINGS_RECORD, &old, NULL, NULL);
	int rc = 0;
	bool differs = g_strcmp0(old, vt_json_line(json)) != 0;
	if (differs)
		rc = secure_files(v);
	if (differs && rc == 0)
		rc = vt_put_file(SETTINGS_DIR, SETTINGS_RECORD, vt_json_line(json), 0600);
	json_object_put(json);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write to " SETTINGS_DIR ": %s", strerror(-rc));
	return 0;
}

/* ---- the exchange ---------------------------------------------------------------------------- */

/* A password need not be UTF-8, so the texts are in base64. */
static char *encode(const struct versions *v)
{
	struct json_object *json = vt_json_begin();
	vt_json_number(json, "format", FORMAT);
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++) {
		const struct version *one = &v->of[f];
		struct json_object *to = vt_json_object(json, settings_paths[f]);
		vt_json_text(to, "state", state_names[shown_state(one)]);
		if (!one->text || one->broken)
			continue;
		g_autofree char *text =
		    g_base64_encode((const guchar *)one->text, strlen(one->text));
		vt_json_text(to, "text", text);
	}
	char *offer = g_strdup(vt_json_line(json));
	json_object_put(json);
	return offer;
}

/* What this release does not understand counts as broken. */
static struct versions decode(const char *offer)
{
	struct versions v = {};
	struct json_object *json = vt_json_parse(offer, strlen(offer));
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++) {
		const struct json_object *from = vt_json_get(json, settings_paths[f]);
		struct version *one = &v.of[f];
		size_t length;
		*one = (struct version){.state = state_named(vt_json_get_text(from, "state"))};
		g_autofree guchar *bytes = g_base64_decode(vt_json_get_text(from, "text"), &length);
		if (vt_json_get(from, "text"))
			one->text = g_strndup((const char *)bytes, length);
		one->broken = vt_json_get_number(json, "format") != FORMAT ||
			      (one->text && !is_valid(f, one->text));
	}
	json_object_put(json);
	return v;
}

static enum settings_step step_alone(enum settings_file file, const struct versions *own,
				     const struct versions *theirs)
{
	const struct version *a = &own->of[file], *b = &theirs->of[file];
	return settings_decide(shown_state(a), shown_state(b), compare(file, a->text, b->text));
}

static void decide(const struct versions *own, const struct versions *theirs,
		   enum settings_step step[SETTINGS_FILES])
{
	enum settings_step address = step_alone(SETTINGS_BACKUP, own, theirs),
			   password = step_alone(SETTINGS_PASSWORD, own, theirs);
	step[SETTINGS_ALERT] = step_alone(SETTINGS_ALERT, own, theirs);
	step[SETTINGS_BACKUP] = settings_decide_beside(address, password);
	step[SETTINGS_PASSWORD] = settings_decide_beside(password, address);
}

static int merge_file(enum settings_file file, enum settings_step step, struct version *own,
		      const struct version *theirs, struct vt_fail *fail)
{
	if (step == SETTINGS_TAKE) {
		if (settings_replace(file, theirs->text, fail) < 0)
			return fail->code;
		vt_log(VT_NOTICE, NULL, "%s is %s, as on the other host", settings_paths[file],
		       theirs->text ? "changed" : "removed");
		g_free(own->text);
		own->text = g_strdup(theirs->text);
		sum_up(own->text, own->sum);
		own->broken = false;
	}
	if (step == SETTINGS_KEEP || step == SETTINGS_GIVE)
		return 0;
	own->conflict = step == SETTINGS_CONFLICT;
	if (!own->conflict && MAX(own->state, theirs->state) > SETTINGS_BLANK)
		own->state = SETTINGS_SETTLED;
	return 0;
}

char *settings_merge(const char *offer, struct vt_fail *fail)
{
	int lock = settings_lock(fail);
	if (lock < 0)
		return NULL;
	VERSIONS_AUTO struct versions own = look();
	VERSIONS_AUTO struct versions theirs = decode(offer);
	enum settings_step step[SETTINGS_FILES];
	int rc = 0;
	decide(&own, &theirs, step);
	for (enum settings_file f = 0; f < SETTINGS_FILES && rc == 0; f++)
		rc = merge_file(f, step[f], &own.of[f], &theirs.of[f], fail);
	int recorded = record(&own, fail);
	close(lock);
	if (rc < 0 || recorded < 0)
		return NULL;
	return encode(&own);
}

char *settings_offer(struct vt_fail *fail)
{
	return settings_merge("", fail);
}

int settings_choose_own(struct vt_fail *fail)
{
	int lock = settings_lock(fail);
	if (lock < 0)
		return lock;
	VERSIONS_AUTO struct versions own = look();
	for (enum settings_file f = 0; f < SETTINGS_FILES; f++)
		if (own.of[f].state != SETTINGS_BLANK && !own.of[f].broken)
			own.of[f].state = SETTINGS_CHOSEN;
	int rc = record(&own, fail);
	close(lock);
	return rc;
}
