// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Parses and checks the values of the keys that base/conf/unitkeys.h lists as VM_KEY and SITE_KEY.
 */
#include "crm-config/plan/model/keys.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/place.h"
#include "base/os/address.h"
#include "base/conf/key.h"
#include "base/conf/witness.h"
#include "base/conf/duration.h"

#define DEVICE_PREFIX "qdevice:"
#define RESTART_WINDOW_MAX_H 720
#define MINOR_PREFIX "/dev/drbd"
#define MINOR_MAX 1048575 /* 20 bits in Linux */

static int bad(struct config_model_reader *r, const char *key, const char *value, const char *what)
{
	return vt_fail(r->fail, -EINVAL, "%s: %s = '%.80s': %s", VT_PLACE(r->path, r->line), key,
		       value, what);
}

static int put(struct config_model_reader *r, char *out, size_t cap, const char *key,
	       const char *value)
{
	size_t n = strlen(value);
	if (n >= cap)
		return bad(r, key, value, "too long");
	memcpy(out, value, n + 1);
	return 0;
}

/* Copies the next word of *at, or "", to out. Returns false if it does not fit into cap bytes. */
static bool word(const char **at, char *out, size_t cap)
{
	*at += strspn(*at, " \t");
	size_t n = strcspn(*at, " \t");
	if (n >= cap)
		return false;
	memcpy(out, *at, n);
	out[n] = '\0';
	*at += n;
	return true;
}

/* Returns true if text can be an address or a name, and ping would not take it for an option. */
static bool is_host(const char *text)
{
	static const char allowed[] =
	    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.:-_%";
	return text[0] && text[0] != '-' && strspn(text, allowed) == strlen(text);
}

/* ---- keys of the hosts ----------------------------------------------------------------------- */

/* A ring's address must be numeric, and reachable from the other host. */
static int check_address(struct config_model_reader *r, const char *key, const char *text)
{
	struct in6_addr number;
	const char *fault = vt_address_fault(text);
	if (!vt_address_parse(&number, NULL, text))
		return bad(r, key, text,
			   "two addresses (numbers, not names) are needed, in the order of hosts, "
			   "as in: 10.0.0.1 10.0.0.2");
	if (!fault)
		return 0;
	return vt_fail(r->fail, -EINVAL,
		       "%s: %s: '%s' %s: the other host could not reach it there; give the address "
		       "of the interface in that network",
		       VT_PLACE(r->path, r->line), key, text, fault);
}

static bool same_family(const char *a, const char *b)
{
	return !strchr(a, ':') == !strchr(b, ':');
}

static int read_ring(void *reader, const char *key, const char *value)
{
	struct config_model_reader *r = reader;
	struct config_site *site = &r->m->site;
	unsigned ring = (unsigned)(key[4] - '0');
	char address[CONFIG_HOSTS][CONFIG_ADDRESS_MAX];
	const char *at = value;
	for (int i = 0; i < CONFIG_HOSTS; i++) {
		if (!word(&at, address[i], CONFIG_ADDRESS_MAX))
			return bad(r, key, value, "too long for an address");
		int rc = check_address(r, key, address[i]);
		if (rc < 0)
			return rc;
	}
	if (at[strspn(at, " \t")] != '\0')
		return bad(r, key, value, "a ring has two addresses, one for each host");
	if (vt_address_same(address[0], address[1]))
		return bad(r, key, value, "the two hosts have different addresses");
	if (!same_family(address[0], address[1]))
		return bad(r, key, value, "in one ring both addresses are IPv4, or both IPv6");
	for (int i = 0; i < CONFIG_HOSTS; i++)
		snprintf(site->ring[ring][i], CONFIG_ADDRESS_MAX, "%s",
			 address[r->swapped ? 1 - i : i]);
	if (ring >= site->rings)
		site->rings = ring + 1;
	return 0;
}

static int read_witness(void *reader, const char *key, const char *value)
{
	struct config_model_reader *r = reader;
	struct config_site *site = &r->m->site;
	struct vt_witness_conf conf = {};
	struct vt_fail why = {};
	if (strcmp(value, "none") == 0)
		return 0;
	if (strncmp(value, DEVICE_PREFIX, strlen(DEVICE_PREFIX)) == 0) {
		const char *host = value + strlen(DEVICE_PREFIX);
		if (!is_host(host))
			return bad(r, key, value,
				   "must be one quorum device and nothing else, as in: "
				   "qdevice:192.0.2.5");
		if (vt_address_fault(host))
			return vt_fail(r->fail, -EINVAL,
				       "%s: %s: '%s' %s: a quorum device must be on a third "
				       "machine",
				       VT_PLACE(r->path, r->line), key, host,
				       vt_address_fault(host));
		return put(r, site->device_host, sizeof site->device_host, key, host);
	}
	if (vt_witness_list_parse(&conf, value, &why) < 0)
		return vt_fail(r->fail, -EINVAL,
			       "%s: %s: %.200s; or a quorum device: qdevice:HOST; or none",
			       VT_PLACE(r->path, r->line), key, why.text);
	return put(r, site->witness, sizeof site->witness, key, value);
}

static int read_power(void *reader, const char *key, const char *value)
{
	struct config_model_reader *r = reader;
	struct config_site *site = &r->m->site;
	const char *host = strchr(key, '.') + 1;
	unsigned level = key[5] == '2' ? 1 : 0;
	struct vt_fail why = {};
	for (int i = 0; i < CONFIG_HOSTS; i++) {
		if (strcmp(host, site->host[i]) != 0)
			continue;
		int rc = config_power_parse(&site->power[level][i], value, host, &why);
		if (rc < 0)
			return vt_fail(r->fail, rc, "%s: %s: %s", VT_PLACE(r->path, r->line), key,
				       why.text);
		return 0;
	}
	return vt_fail(r->fail, -EINVAL, "%s: %s: the hosts are %s and %s, not '%.64s'",
		       VT_PLACE(r->path, r->line), key, site->host[0], site->host[1], host);
}

static const char *cluster_fault(const char *text)
{
	static const char allowed[] =
	    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
	return strspn(text, allowed) == strlen(text) && strlen(text) <= 15
		   ? NULL
		   : "at most 15 letters, digits, '-' and '_'";
}

/* ---- keys of a unit -------------------------------------------------------------------------- */

static int read_prefer(void *reader, const char *key, const char *value)
{
	struct config_model_reader *r = reader;
	r->unit->prefer = -1;
	for (int i = 0; i < CONFIG_HOSTS; i++)
		if (strcmp(value, r->m->site.host[i]) == 0)
			r->unit->prefer = i;
	if (r->unit->prefer >= 0 || strcmp(value, "none") == 0)
		return 0;
	return bad(r, key, value, "must be one of the two hosts, or none");
}

static int read_window(void *reader, const char *key, const char *value)
{
	struct config_model_reader *r = reader;
	const uint64_t hour_ms = 3600000;
	uint64_t ms = 0;
	if (!vt_duration_parse(value, 1000, &ms) || ms < 60000 ||
	    ms > RESTART_WINDOW_MAX_H * hour_ms)
		return bad(r, key, value, "must be a time from 1min to 720h");
	uint32_t in_cib_ms = 0;
	if (ms % hour_ms != 0 && (!vt_time_parse(value, &in_cib_ms) || in_cib_ms != ms))
		return bad(r, key, value,
			   "must be whole seconds, and whole hours if longer than a day");
	r->unit->restart_window_s = (uint32_t)(ms / 1000);
	return put(r, r->unit->restart_window, sizeof r->unit->restart_window, key, value);
}

static int read_ping(void *reader, const char *key, const char *value)
{
	struct config_model_reader *r = reader;
	char address[CONFIG_ADDRESS_MAX];
	struct vt_fail why = {};
	if (strcmp(value, "none") == 0)
		return 0;
	for (const char *at = value; at[strspn(at, " \t")];)
		if (!word(&at, address, sizeof address) || !is_host(address))
			return bad(r, key, value,
				   "must be addresses or names, separated by spaces, or none");
	if (config_ping_check_list(value, &why) < 0)
		return vt_fail(r->fail, -EINVAL, "%s: %s", VT_PLACE(r->path, r->line), why.text);
	return put(r, r->unit->ping, sizeof r->unit->ping, key, value);
}

/* Leading zeros are refused, so that each device has only one name. */
static bool is_minor(const char *value)
{
	if (strncmp(value, MINOR_PREFIX, strlen(MINOR_PREFIX)) != 0)
		return false;
	const char *digits = value + strlen(MINOR_PREFIX);
	size_t n = strlen(digits);
	if (n < 1 || n > 7 || strspn(digits, "0123456789") != n || (digits[0] == '0' && digits[1]))
		return false;
	return strtoul(digits, NULL, 10) <= MINOR_MAX;
}

static const char *device_fault(const char *text)
{
	if (strncmp(text, "/dev/", 5) != 0 || strpbrk(text, " \t\"\\{};") || strstr(text, "/../"))
		return "must be a block device, as in /dev/vg0/vm1";
	return NULL;
}

static const char *drbd_device_fault(const char *text)
{
	const char *fault = device_fault(text);
	return fault || is_minor(text) ? fault : "must be /dev/drbd and a number from 0 to 1048575";
}

static const char *drbd_disk_fault(const char *text)
{
	const char *fault = device_fault(text);
	/* "drbd" may begin a volume group's name too */
	if (!fault && strncmp(text, MINOR_PREFIX, strlen(MINOR_PREFIX)) == 0 &&
	    strchr("/0123456789", text[strlen(MINOR_PREFIX)]))
		return "is a device of DRBD itself; give the device below it, as in /dev/vg0/vm1";
	return fault;
}

/* base/conf/unitconf.c has already stored the value, and has truncated it if it is too long. */
static int check_start_after(void *reader, const char *key, const char *value)
{
	struct config_model_reader *r = reader;
	if (strlen(value) < sizeof r->unit->conf.start_after)
		return 0;
	return bad(r, key, value, "too long");
}

/* ---- the table ------------------------------------------------------------------------------- */

static_assert(CONFIG_GUEST_OFF == 0 && CONFIG_GUEST_AGENT == 1 && CONFIG_GUEST_WATCHDOG == 2,
	      "as the words of guest_check");

static const struct row {
	bool of_site;
	struct vt_key key;
} rows[] = {
#define MODEL(function) function
#define UNIT_KEY(...)
#define VM_KEY(key, field, form, when, ...) \
	{false, {.name = (key), VT_KEY_FIELD(struct config_unit, field), __VA_ARGS__}},
#define SITE_KEY(key, field, form, when, ...) \
	{true, {.name = (key), VT_KEY_FIELD(struct config_site, field), __VA_ARGS__}},
#include "base/conf/unitkeys.h"
};
#define ROWS (sizeof rows / sizeof rows[0])

static int set_value(struct config_model_reader *r, const struct row *row, const char *key,
		     const char *value)
{
	if (row->key.read)
		return row->key.read(r, key, value);
	void *holder = row->of_site ? (void *)&r->m->site : (void *)r->unit;
	char why[VT_KEY_WHY];
	const char *refusal = vt_key_store(&row->key, holder, value, why);
	if (refusal)
		return bad(r, key, value, refusal);
	return 0;
}

static void preset(struct config_model_reader *r, bool of_site)
{
	for (const struct row *row = rows; row < rows + ROWS; row++) {
		if (row->of_site != of_site || !row->key.preset)
			continue;
		int rc = set_value(r, row, row->key.name, row->key.preset);
		assert(rc == 0);
	}
}

void config_keys_preset_site(struct config_model_reader *r)
{
	preset(r, true);
}

void config_keys_preset_unit(struct config_model_reader *r)
{
	preset(r, false);
}

void config_keys_preset_fast_timing(struct config_site *site)
{
	for (const struct row *row = rows; row < rows + ROWS; row++)
		if (row->of_site)
			vt_key_hasten(&row->key, site);
}

/* Writes the value to out as it would be with the hosts in the site's order. */
static void in_order(const struct config_model_reader *r, const char *key, const char *value,
		     char *out, size_t cap)
{
	char first[CONFIG_VALUE_MAX] = "", second[CONFIG_VALUE_MAX] = "";
	const char *at = value;
	bool two = strncmp(key, "ring", 4) == 0 && word(&at, first, sizeof first) &&
		   word(&at, second, sizeof second);
	if (two)
		snprintf(out, cap, "%s %s", r->swapped ? second : first,
			 r->swapped ? first : second);
	else
		snprintf(out, cap, "%s", value);
}

static int site_pair(struct config_model_reader *r, const struct row *row, const char *key,
		     const char *value)
{
	char text[CONFIG_VALUE_MAX * 2];
	in_order(r, key, value, text, sizeof text);
	for (unsigned i = 0; i < r->site_keys; i++) {
		const struct config_site_key *s = &r->site_key[i];
		if (strcmp(s->key, key) != 0)
			continue;
		if (strcmp(s->value, text) == 0)
			return 0;
		return vt_fail(r->fail, -EINVAL,
			       "%s: %s differs from %s; this setting applies to both hosts: set it "
			       "in one file only, or to the same value in all files",
			       VT_PLACE(r->path, r->line), key, VT_PLACE(s->path, s->line));
	}
	if (r->site_keys == CONFIG_SITE_KEYS_MAX)
		return bad(r, key, value, "too many keys");
	struct config_site_key *s = &r->site_key[r->site_keys++];
	s->line = r->line;
	int rc = put(r, s->key, sizeof s->key, key, key);
	if (rc == 0)
		rc = put(r, s->value, sizeof s->value, key, text);
	if (rc == 0)
		rc = put(r, s->path, sizeof s->path, key, r->path);
	if (rc < 0)
		return rc;
	return set_value(r, row, key, value);
}

static int take_pair(void *ctx, unsigned line, const char *key, const char *value,
		     struct vt_fail *fail)
{
	struct config_model_reader *r = ctx;
	(void)fail; /* r has the same */
	r->line = line;
	for (const struct row *row = rows; row < rows + ROWS; row++)
		if (vt_unitconf_key_is(key, row->key.name)) {
			if (row->of_site)
				return site_pair(r, row, key, value);
			return set_value(r, row, key, value);
		}
	return 0; /* a UNIT_KEY, checked already */
}

int config_keys_read(struct config_model_reader *r, const char *text)
{
	return vt_unitconf_pairs(text, r->path, take_pair, r, r->fail);
}
