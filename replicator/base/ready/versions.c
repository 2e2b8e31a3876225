// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/ready/versions.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/marks/run_file.h"
#include "base/text/advice.h"
#include "base/text/text.h"

#define WORD_MAX 16

/* ---- reading --------------------------------------------------------------------------------- */

/* Copies the first word of a variable's value, or "" if the text does not set the variable. */
static void first_word(const char *os_release, const char *variable, char word[WORD_MAX])
{
	size_t len = strlen(variable);
	word[0] = '\0';
	for (const char *line = os_release; *line; line += strspn(line, "\n")) {
		if (strncmp(line, variable, len) == 0 && line[len] == '=') {
			const char *value = line + len + 1;
			value += strspn(value, "\"'");
			snprintf(word, WORD_MAX, "%.*s", (int)strcspn(value, "\"' \n"), value);
		}
		line += strcspn(line, "\n");
	}
}

struct vt_versions vt_versions_parse(const char *os_release, const char *features)
{
	struct vt_versions found = {.system = ""};
	char name[WORD_MAX], release[WORD_MAX];
	first_word(os_release, "NAME", name);
	first_word(os_release, "VERSION_ID", release);
	if (!release[0]) /* Debian's testing has no number yet. */
		first_word(os_release, "VERSION_CODENAME", release);
	if (name[0] && release[0])
		snprintf(found.system, sizeof found.system, "%s %s", name, release);

	sscanf(features, "Pacemaker %23[0-9.]", found.pacemaker);
	const char *supporting = strstr(features, "Supporting v");
	if (supporting)
		sscanf(supporting, "Supporting v%15[0-9.]", found.feature_set);
	return found;
}

/* packaging/deb appends the release in this form. */
bool vt_package_is_foreign(const char *package_version, const char *os_release)
{
	char id[WORD_MAX], number[WORD_MAX], wanted[2 * WORD_MAX];
	const char *plus = strrchr(package_version, '+');
	first_word(os_release, "ID", id);
	first_word(os_release, "VERSION_ID", number);
	if (!plus || !isalpha((unsigned char)plus[1]) || !id[0])
		return false;
	const char *system = strcmp(id, "debian") == 0 ? "deb" : id;
	snprintf(wanted, sizeof wanted, "%s%s", system, number[0] ? number : "99");
	return strcmp(plus + 1, wanted) != 0;
}

/* ---- keys ------------------------------------------------------------------------------------ */

static void put(struct vt_kv *kv, const char *prefix, const char *name, const char *value)
{
	if (value[0])
		vt_kv_add(kv, VT_WORD("%s%s", prefix, name), "%s", value);
}

void vt_versions_put(const struct vt_versions *versions, struct vt_kv *kv, const char *prefix)
{
	put(kv, prefix, "system", versions->system);
	put(kv, prefix, "pacemaker", versions->pacemaker);
	put(kv, prefix, "feature-set", versions->feature_set);
}

static void take(char *out, size_t cap, const struct vt_kv *kv, const char *prefix,
		 const char *name)
{
	const char *value = vt_kv_get(kv, VT_WORD("%s%s", prefix, name));
	vt_text_line(out, cap, value ? value : "");
}

struct vt_versions vt_versions_take(const struct vt_kv *kv, const char *prefix)
{
	struct vt_versions reported = {.system = ""};
	take(reported.system, sizeof reported.system, kv, prefix, "system");
	take(reported.pacemaker, sizeof reported.pacemaker, kv, prefix, "pacemaker");
	take(reported.feature_set, sizeof reported.feature_set, kv, prefix, "feature-set");
	return reported;
}

/* ---- comparing ------------------------------------------------------------------------------- */

/*
 * Pacemaker's controller admits a node whose third number is lower. But that node then refuses the
 * leader's CIB, for which all numbers count.
 */
bool vt_versions_refused(const struct vt_versions *joiner, const struct vt_versions *leader)
{
	return isdigit((unsigned char)joiner->feature_set[0]) &&
	       isdigit((unsigned char)leader->feature_set[0]) &&
	       strverscmp(joiner->feature_set, leader->feature_set) < 0;
}

static struct vt_versions load(const char *host, const char *suffix)
{
	struct vt_kv kv;
	vt_run_file_load(&kv, host, suffix);
	return vt_versions_take(&kv, "");
}

bool vt_host_is_too_old(bool this_host)
{
	const struct vt_versions own = load(VT_OWN_VERSIONS_FILE);
	const struct vt_versions peer = load(VT_PEER_VERSIONS_FILE);
	return this_host ? vt_versions_refused(&own, &peer) : vt_versions_refused(&peer, &own);
}

static bool differ(const char *a, const char *b)
{
	return a[0] && b[0] && strcmp(a, b) != 0;
}

bool vt_systems_differ(void)
{
	const struct vt_versions own = load(VT_OWN_VERSIONS_FILE);
	const struct vt_versions peer = load(VT_PEER_VERSIONS_FILE);
	return differ(own.system, peer.system);
}

static void describe_refusal(const struct vt_host_versions *older,
			     const struct vt_host_versions *newer, char text[VT_VERSIONS_TEXT])
{
	const char *now =
	    VT_WORD("%s cannot rejoin the cluster, so the VMs have only one copy", older->name);
	const char *later = VT_WORD("Once %s is out of the cluster, as after a reboot, it cannot "
				    "rejoin, and the VMs have only one copy",
				    older->name);
	const char *cost = older->outside ? now : later;
	const char *to_system = VT_WORD(" to %s", newer->versions.system);
	const char *system =
	    differ(older->versions.system, newer->versions.system) ? to_system : "";
	/* A distribution can raise the feature set and keep the version. */
	bool by_version = differ(older->versions.pacemaker, newer->versions.pacemaker);
	const char *high = by_version ? newer->versions.pacemaker : newer->versions.feature_set;
	const char *low = by_version ? older->versions.pacemaker : older->versions.feature_set;
	vt_message(text, VT_VERSIONS_TEXT,
		   "%s of Pacemaker: %s on %s, but %s on %s. %s. To end that, upgrade %s%s "
		   "as " VT_UPGRADE_GUIDE " says",
		   by_version ? "version" : "feature set", high, newer->name, low, older->name,
		   cost, older->name, system);
}

bool vt_versions_compare(const struct vt_host_versions *a, const struct vt_host_versions *b,
			 char text[VT_VERSIONS_TEXT])
{
	/* Sort the hosts, so that both produce the same text. */
	if (strverscmp(a->name, b->name) > 0)
		return vt_versions_compare(b, a, text);

	text[0] = '\0';
	if (vt_versions_refused(&a->versions, &b->versions))
		describe_refusal(a, b, text);
	else if (vt_versions_refused(&b->versions, &a->versions))
		describe_refusal(b, a, text);
	else if (differ(a->versions.system, b->versions.system))
		vt_message(text, VT_VERSIONS_TEXT,
			   "version of the system: %s on %s, but %s on %s. A VM that uses what "
			   "only one of them has cannot run on the other. To end that, upgrade the "
			   "older host as " VT_UPGRADE_GUIDE " says",
			   a->versions.system, a->name, b->versions.system, b->name);
	return text[0] != '\0';
}
