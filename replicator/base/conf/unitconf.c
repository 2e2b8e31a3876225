// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/unitconf.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/conf/key.h"
#include "base/files/replace.h"
#include "base/text/nearest.h"
#include "base/text/place.h"
#include "base/unit_paths.h"
#include "base/text/text.h"
#include "base/conf/timing.h"

#define CONFIG_LINES_MAX 64

static const char *path_fault(const char *text);
static const char *domain_fault(const char *text);
static int read_hosts(void *reader, const char *key, const char *value);
static void write_hosts(FILE *out, const void *field);

/* The keys of vmtwin-config have neither a field nor functions here. */
static const struct vt_key keys[] = {
#define MODEL(function) NULL
#define UNIT_KEY(key, field, form, when, ...)     \
	{.name = (key),                           \
	 .syntax = VT_CONF_##form,                \
	 .effect = VT_KEY_##when,                 \
	 VT_KEY_FIELD(struct vt_unitconf, field), \
	 __VA_ARGS__},
#define VM_KEY(key, field, form, when, ...) \
	{.name = (key), .syntax = VT_CONF_##form, .effect = VT_KEY_##when, __VA_ARGS__},
#define SITE_KEY(key, field, form, when, ...) \
	{.name = (key),                       \
	 .syntax = VT_CONF_##form,            \
	 .effect = VT_KEY_##when,             \
	 .of_site = true,                     \
	 __VA_ARGS__},
#include "base/conf/unitkeys.h"
};
#define KEYS (sizeof keys / sizeof keys[0])

const struct vt_key *vt_unit_key_at(size_t index)
{
	return index < KEYS ? &keys[index] : NULL;
}

static bool has_field(const struct vt_key *key)
{
	return key->size > 0;
}

/* One run over a file. */
struct parser {
	struct vt_unitconf *conf;
	const char *path;
	unsigned line;
	unsigned seen[KEYS]; /* the line that set it, 0: not set */
	struct {
		char key[VT_HOST_NAME_MAX + 16];
		unsigned line;
	} other[CONFIG_LINES_MAX]; /* keys of vmtwin-config */
	unsigned others;
	struct vt_fail *fail;
};

int vt_unit_name_ok(const char *name)
{
	size_t n = strnlen(name, VT_UNIT_NAME_MAX + 1);
	if (strcmp(name, "vmtwind") == 0)
		return 0; /* the master's own name in the run directory */
	return n >= 1 && n <= VT_UNIT_NAME_MAX && name[0] != '.' && name[0] != '_' &&
	       name[0] != '-' && strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789._-") == n;
}

static int bad(struct parser *p, const char *key, const char *value, const char *what)
{
	return vt_fail(p->fail, -EINVAL, "%s: %s = '%.80s': %s", VT_PLACE(p->path, p->line), key,
		       value, what);
}

/* Returns why text is not an absolute path in canonical form, or NULL if it is one. */
static const char *path_fault(const char *text)
{
	size_t n = strlen(text);
	if (text[0] != '/')
		return "must be an absolute path, beginning with '/'";
	if (n >= VT_PATH_MAX)
		return "the path is too long (at most 1023 bytes)";
	if (n == 1)
		return "must not be the root directory";
	if (text[n - 1] == '/')
		return "must not end with '/'";
	for (const char *at = text; (at = strchr(at, '/')) != NULL;) {
		at++;
		size_t part = strcspn(at, "/");
		if (part == 0)
			return "must not contain '//'";
		if ((part == 1 && at[0] == '.') || (part == 2 && at[0] == '.' && at[1] == '.'))
			return "must not contain '.' or '..' as a component";
	}
	return NULL;
}

bool vt_host_name_ok(const char *name, size_t len)
{
	static const char allowed[] =
	    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";
	return len >= 1 && len <= VT_HOST_NAME_MAX && name[0] != '-' && name[0] != '.' &&
	       strspn(name, allowed) >= len;
}

static int read_hosts(void *reader, const char *key, const char *value)
{
	struct parser *p = reader;
	const char *at = value;
	for (int i = 0; i < 2; i++) {
		at += strspn(at, " \t");
		size_t len = strcspn(at, " \t");
		if (len == 0)
			return bad(p, key, value,
				   "two cluster node names are needed, as in: hosts = host1 host2");
		if (!vt_host_name_ok(at, len))
			return bad(p, key, value,
				   "not a node name (letters, digits, '.', '-' and '_'); separate "
				   "the two names by a space");
		memcpy(p->conf->hosts[i], at, len);
		p->conf->hosts[i][len] = '\0';
		at += len;
	}
	if (at[strspn(at, " \t")] != '\0')
		return bad(p, key, value, "a unit has exactly two hosts");
	if (strcasecmp(p->conf->hosts[0], p->conf->hosts[1]) == 0)
		return bad(p, key, value,
			   strcmp(p->conf->hosts[0], p->conf->hosts[1]) == 0
			       ? "the two hosts must differ"
			       : "the two names must differ in more than upper and lower case, "
				 "which Pacemaker ignores");
	return 0;
}

static void write_hosts(FILE *out, const void *field)
{
	const char(*hosts)[VT_HOST_NAME_MAX + 1] = field;
	fprintf(out, "%s %s", hosts[0], hosts[1]);
}

static const char *domain_fault(const char *text)
{
	if (strlen(text) >= sizeof((struct vt_unitconf *)0)->domain)
		return "the name is too long (at most 127 bytes)";
	if (strchr(text, '/') || text[0] == '-' || text[0] == '.')
		return "a domain's name has no '/' and does not begin with '-' or '.'";
	return NULL;
}

bool vt_unitconf_key_is(const char *key, const char *row_name)
{
	const char *host = strstr(row_name, "HOST");
	if (!host)
		return strcmp(key, row_name) == 0;
	size_t n = (size_t)(host - row_name);
	return strncmp(key, row_name, n) == 0 && vt_host_name_ok(key + n, strlen(key + n));
}

/* Returns the key's index in keys[], or KEYS if it is unknown. */
static size_t row_of(const char *key)
{
	size_t row = 0;
	while (row < KEYS && !vt_unitconf_key_is(key, keys[row].name))
		row++;
	return row;
}

const struct vt_key *vt_unit_key(const char *name)
{
	return vt_unit_key_at(row_of(name));
}

bool vt_unitconf_is_hastened(const char *key, const char *value)
{
	size_t row = row_of(key);
	return row < KEYS && keys[row].fast && strcmp(value, keys[row].preset) == 0;
}

/*
 * vmtwind.conf is edited and compared by the same functions as the files of the units and of the
 * site.
 */
static const struct vt_key *any_key(const char *name)
{
	const struct vt_key *key = vt_unit_key(name);
	return key ? key : vt_host_key(name);
}

void vt_unitconf_make_plain(char *text, const char *file)
{
	vt_conf_make_plain(text, file, any_key);
}

int vt_unitconf_pairs(const char *text, const char *path, vt_conf_pair pair, void *ctx,
		      struct vt_fail *fail)
{
	return vt_conf_parse(text, path, any_key, pair, ctx, fail);
}

/*
 * Checks that a key of vmtwin-config has a value and is not repeated. vmtwin-config checks the
 * rest.
 */
static int config_pair(struct parser *p, const char *key, const char *value)
{
	for (unsigned i = 0; i < p->others; i++)
		if (strcmp(p->other[i].key, key) == 0)
			return vt_fail(p->fail, -EINVAL, "%s: '%s' is already set in line %u",
				       VT_PLACE(p->path, p->line), key, p->other[i].line);
	if (value[0] == '\0')
		return vt_fail(p->fail, -EINVAL, "%s: '%s' has no value",
			       VT_PLACE(p->path, p->line), key);
	if (p->others == CONFIG_LINES_MAX)
		return vt_fail(p->fail, -EINVAL, "%s: more than %d keys",
			       VT_PLACE(p->path, p->line), CONFIG_LINES_MAX);
	if (strcmp(key, "storage") == 0)
		p->conf->drbd = strcmp(value, "drbd") == 0;
	if (strcmp(key, "start_after") == 0 && strcmp(value, "none") != 0)
		snprintf(p->conf->start_after, sizeof p->conf->start_after, "%s", value);
	snprintf(p->other[p->others].key, sizeof p->other[0].key, "%s", key);
	p->other[p->others++].line = p->line;
	return 0;
}

static int unknown_key(struct parser *p, const char *key)
{
	const char *known[KEYS];
	for (size_t row = 0; row < KEYS; row++)
		known[row] = keys[row].name;
	const char *near = vt_nearest(key, known, KEYS);
	if (near)
		return vt_fail(p->fail, -EINVAL, "%s: unknown key '%.64s': did you mean '%s'?",
			       VT_PLACE(p->path, p->line), key, near);
	return vt_fail(p->fail, -EINVAL,
		       "%s: unknown key '%.64s'; the keys are described in vmtwin-unit(5)",
		       VT_PLACE(p->path, p->line), key);
}

static int set_value(struct parser *p, const struct vt_key *key, const char *value)
{
	if (key->read)
		return key->read(p, key->name, value);
	char why[VT_KEY_WHY];
	const char *refusal = vt_key_store(key, p->conf, value, why);
	if (refusal)
		return bad(p, key->name, value, refusal);
	return 0;
}

static int set_pair(struct parser *p, const char *key, const char *value)
{
	size_t k = row_of(key);
	if (k == KEYS || (!has_field(&keys[k]) && p->line == VT_NO_LINE))
		return unknown_key(p, key);
	if (!has_field(&keys[k]))
		return config_pair(p, key, value);
	if (p->seen[k] && p->line != VT_NO_LINE)
		return vt_fail(p->fail, -EINVAL, "%s: '%s' is already set in line %u",
			       VT_PLACE(p->path, p->line), key, p->seen[k]);
	if (value[0] == '\0')
		return vt_fail(p->fail, -EINVAL, "%s: '%s' has no value",
			       VT_PLACE(p->path, p->line), key);
	p->seen[k] = p->line;
	return set_value(p, &keys[k], value);
}

static int take_pair(void *ctx, unsigned line, const char *key, const char *value,
		     struct vt_fail *fail)
{
	struct parser *p = ctx;
	(void)fail; /* p->fail is the same pointer */
	p->line = line;
	return set_pair(p, key, value);
}

static int need_hosts(const struct parser *p)
{
	if (p->seen[row_of("hosts")])
		return 0;
	return vt_fail(p->fail, -EINVAL,
		       "%s: 'hosts' is missing; add a line such as: hosts = host1 host2", p->path);
}

static void hasten(struct vt_unitconf *conf)
{
	for (size_t row = 0; conf->fast && row < KEYS; row++)
		if (has_field(&keys[row]))
			vt_key_hasten(&keys[row], conf);
}

/* Checks the required keys, and fills in the defaults that depend on other keys. */
static int fill_defaults(struct parser *p)
{
	struct vt_unitconf *c = p->conf;
	unsigned directory_line = p->seen[row_of("directory")],
		 store_line = p->seen[row_of("store")];
	if (!directory_line)
		return vt_fail(p->fail, -EINVAL,
			       "%s: 'directory' is missing; add a line such as: directory = "
			       "/var/lib/libvirt/images/%s",
			       p->path, c->name);
	if (need_hosts(p) < 0)
		return -EINVAL;
	if (!store_line) {
		size_t parent = (size_t)(strrchr(c->directory, '/') - c->directory);
		int n = snprintf(c->store, sizeof c->store, "%.*s/.vmtwin/%s", (int)parent,
				 c->directory, c->name);
		if (n < 0 || (size_t)n >= sizeof c->store)
			return vt_fail(p->fail, -EINVAL,
				       "%s: directory: the path is too long for the store beside "
				       "it; set 'store'",
				       VT_PLACE(p->path, directory_line));
	}
	if (vt_path_within(c->store, c->directory) || vt_path_within(c->directory, c->store))
		return vt_fail(p->fail, -EINVAL,
			       "%s: the directory and the store must not be inside each other",
			       VT_PLACE(p->path, store_line ? store_line : directory_line));
	if (!p->seen[row_of("domain")])
		snprintf(c->domain, sizeof c->domain, "%s", c->name);
	hasten(c);
	return 0;
}

static int begin(struct parser *p, const char *name)
{
	struct vt_unitconf *conf = p->conf;
	*conf = (struct vt_unitconf){};
	for (size_t row = 0; row < KEYS; row++) {
		if (!has_field(&keys[row]) || !keys[row].preset)
			continue;
		int rc = set_value(p, &keys[row], keys[row].preset);
		assert(rc == 0);
	}
	if (!vt_unit_name_ok(name))
		return vt_fail(p->fail, -EINVAL,
			       "'%.80s' can't be a unit's name: 1 to %d of a-z 0-9 . _ -, "
			       "beginning with a letter or digit, and not vmtwind",
			       name, VT_UNIT_NAME_MAX);
	snprintf(conf->name, sizeof conf->name, "%s", name);
	return 0;
}

int vt_unitconf_parse(struct vt_unitconf *conf, const char *name, const char *text,
		      const char *path, struct vt_fail *fail)
{
	struct parser p = {.conf = conf, .path = path, .fail = fail};
	int rc = begin(&p, name);
	if (rc == 0)
		rc = vt_unitconf_pairs(text, path, take_pair, &p, fail);
	if (rc < 0)
		return rc;
	return fill_defaults(&p);
}

static int take_site_pair(void *ctx, unsigned line, const char *key, const char *value,
			  struct vt_fail *fail)
{
	const struct parser *p = ctx;
	size_t row = row_of(key);
	if (row < KEYS && !keys[row].of_site)
		return vt_fail(fail, -EINVAL,
			       "%s: '%s' is a setting of one unit; remove the line, and use "
			       "`vmtwin set`",
			       VT_PLACE(p->path, line), key);
	return take_pair(ctx, line, key, value, fail);
}

int vt_unitconf_parse_site(struct vt_unitconf *conf, const char *text, const char *path,
			   struct vt_fail *fail)
{
	struct parser p = {.conf = conf, .path = path, .fail = fail};
	int rc = begin(&p, VT_SITE_NAME);
	if (rc == 0)
		rc = vt_unitconf_pairs(text, path, take_site_pair, &p, fail);
	hasten(conf);
	if (rc < 0)
		return rc;
	return need_hosts(&p);
}

int vt_unitconf_load_site(struct vt_unitconf *conf, const char *path, struct vt_fail *fail)
{
	char text[VT_CONF_FILE_MAX];
	int rc = vt_read_file(path, text, sizeof text, fail);
	if (rc < 0)
		return rc;
	return vt_unitconf_parse_site(conf, text, path, fail);
}

int vt_unitconf_build(struct vt_unitconf *conf, const char *name,
		      const struct vt_unitconf_value *values, size_t count, const char *source,
		      struct vt_fail *fail)
{
	struct parser p = {.conf = conf, .path = source, .line = VT_NO_LINE, .fail = fail};
	int rc = begin(&p, name);
	for (size_t i = 0; i < count && rc == 0; i++) {
		enum vt_text fault = vt_text_find_invalid(values[i].value, NULL);
		if (fault != VT_TEXT_OK)
			rc = vt_fail(fail, -EINVAL, "%s: %s in the value of %s", source,
				     fault == VT_TEXT_CONTROL ? "control character"
							      : "a byte that is not UTF-8",
				     values[i].key);
		if (rc == 0)
			rc = set_pair(&p, values[i].key, values[i].value);
	}
	if (rc == 0)
		rc = fill_defaults(&p);
	if (rc == 0 && (!vt_conf_quotes(conf->directory) || !vt_conf_quotes(conf->store) ||
			!vt_conf_quotes(conf->domain)))
		rc = vt_fail(fail, -EINVAL,
			     "%s: a path or the domain's name contains both kinds of quotation "
			     "marks and other characters that need quoting, so it can't be written "
			     "to a unit file; rename it",
			     source);
	return rc;
}

int vt_unitconf_load(struct vt_unitconf *conf, const char *dir, const char *name,
		     struct vt_fail *fail)
{
	if (!vt_unit_name_ok(name))
		return vt_unitconf_parse(conf, name, "", "", fail); /* fails with the reason */
	const char *path = VT_UNIT_FILE(dir, name);
	char *text = malloc(VT_CONF_FILE_MAX);
	if (!text)
		return vt_fail(fail, -ENOMEM, "out of memory reading %s", path);
	int rc = vt_read_file(path, text, VT_CONF_FILE_MAX, fail);
	if (rc == -ENOENT)
		rc = vt_fail(fail, -ENOENT,
			     "no unit '%s' on this host (%s does not exist); create it: vmtwin "
			     "create %s ...",
			     name, path, name);
	else if (rc == 0)
		rc = vt_unitconf_parse(conf, name, text, VT_SOURCE(path), fail);
	free(text);
	return rc;
}

/* Sets *text to the content of the unit's file. The caller frees it, also after an error. */
static int format_conf(const struct vt_unitconf *conf, char **text)
{
	size_t size;
	int rc = 0;
	FILE *out = open_memstream(text, &size);
	if (!out)
		return -ENOMEM;
	fprintf(out, "# vmtwin unit %s, the same on both hosts; the keys: vmtwin-unit(5)\n",
		conf->name);
	for (size_t row = 0; row < KEYS && rc == 0; row++)
		if (has_field(&keys[row]) && !(conf->fast && vt_key_is_hastened(&keys[row], conf)))
			rc = vt_key_write(&keys[row], conf, out);
	bool failed = ferror(out);
	if (fclose(out) != 0 || failed || !*text)
		rc = -ENOMEM;
	return rc;
}

int vt_unitconf_save(const struct vt_unitconf *conf, const char *text, const char *dir,
		     struct vt_fail *fail)
{
	char final[VT_UNIT_NAME_MAX + 8], *formatted = NULL;
	snprintf(final, sizeof final, "%s.conf", conf->name);
	int at = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (at < 0)
		return vt_fail(fail, -errno, "cannot open %s: %s", dir, strerror(errno));
	int rc = 0;
	if (!text) {
		rc = format_conf(conf, &formatted);
		text = formatted;
	}
	if (rc == 0)
		rc = vt_write_file_at(at, final,
				      (struct vt_new_file){text, strlen(text), .mode = 0644,
							   .exclusive = true});
	free(formatted);
	close(at);
	if (rc == -EEXIST)
		return vt_fail(fail, rc, "unit '%s' exists already: %s/%s", conf->name, dir, final);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write %s/%s: %s", dir, final, strerror(-rc));
	return 0;
}

int vt_unitconf_slot(const struct vt_unitconf *conf, const char *host)
{
	int first = strcmp(conf->hosts[0], conf->hosts[1]) < 0 ? 0 : 1;
	if (strcmp(host, conf->hosts[first]) == 0)
		return 0;
	return strcmp(host, conf->hosts[1 - first]) == 0 ? 1 : -ENOENT;
}

const char *vt_unitconf_peer(const struct vt_unitconf *conf, const char *host)
{
	return conf->hosts[strcmp(conf->hosts[0], host) == 0 ? 1 : 0];
}
