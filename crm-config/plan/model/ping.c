// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Checks the words of require_ping. Pacemaker's agent takes any word that ping cannot use for an
 * address that is down, and the VM is then stopped on both hosts.
 */
#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/os/address.h"
#include "crm-config/plan/model/model.h"

#define BLANKS " \t"
#define DIGITS "0123456789"
/*
 * ocf:pacemaker:ping tries each address PING_TRIES times. Each try takes at least PING_MIN_MS, and
 * all of them together may take PING_LIMIT_MS.
 */
#define PING_TRIES 3
#define PING_MIN_MS 1100
#define PING_LIMIT_MS 60000

bool config_ping_next(const char **at, char word[CONFIG_ADDRESS_MAX])
{
	*at += strspn(*at, BLANKS);
	size_t n = strcspn(*at, BLANKS);
	snprintf(word, CONFIG_ADDRESS_MAX, "%.*s", (int)n, *at);
	*at += n;
	return n > 0;
}

static bool is_switch(const char *word)
{
	static const char *const words[] = {"none", "no",    "off",	"false",    "never",
					    "null", "nil",   "disable", "disabled", "yes",
					    "on",   "true",  "enable",	"enabled",  "default",
					    "auto", "empty", "unset"};
	for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
		if (strcasecmp(word, words[i]) == 0)
			return true;
	return false;
}

/* No host name ends in a numeric label, so such a word is meant as an IPv4 address. */
static bool is_meant_as_number(const char *word)
{
	const char *dot = strrchr(word, '.'), *last = dot ? dot + 1 : word;
	return strspn(word, DIGITS ".-") == strlen(word) ||
	       (last[0] && strspn(last, DIGITS) == strlen(last));
}

/* ping also takes 10.1 for 10.0.0.1, and 010 for 8. Only what it reads as people do is accepted. */
static const char *fault_of_number(const char *word)
{
	unsigned part[4];
	int end = 0;
	char meant[48], read[INET_ADDRSTRLEN];
	struct in_addr number;
	if (sscanf(word, "%3u.%3u.%3u.%3u%n", &part[0], &part[1], &part[2], &part[3], &end) != 4 ||
	    word[end] || !inet_aton(word, &number))
		return "is no address: that has four numbers from 0 to 255";
	snprintf(meant, sizeof meant, "%u.%u.%u.%u", part[0], part[1], part[2], part[3]);
	inet_ntop(AF_INET, &number, read, sizeof read);
	return strcmp(meant, read) == 0 ? vt_address_fault(read)
					: "is another address for ping: leave out leading zeros";
}

/* An IPv6 address may be followed by '%' and an interface. */
static const char *fault_of_six(const char *word)
{
	char address[CONFIG_ADDRESS_MAX];
	struct in6_addr number;
	size_t n = strcspn(word, "%");
	snprintf(address, sizeof address, "%.*s", (int)n, word);
	if (inet_pton(AF_INET6, address, &number) == 1 && (!word[n] || word[n + 1]))
		return NULL;
	return "is no address: write it without a port, and without ping: or tcp: before it";
}

const char *config_ping_fault(const char *word)
{
	if (is_switch(word))
		return "is no address; to do without a ping, write: require_ping = none";
	if (strchr(word, ':'))
		return fault_of_six(word);
	if (is_meant_as_number(word))
		return fault_of_number(word);
	if (word[0] == '.' || strstr(word, "..") || strchr(word, '%'))
		return "is neither an address nor a name";
	return NULL;
}

const char *config_ping_mistake(const char *list, char word[CONFIG_ADDRESS_MAX])
{
	while (config_ping_next(&list, word))
		if (config_ping_fault(word))
			return config_ping_fault(word);
	return NULL;
}

static int time_fits(const char *list, unsigned count, struct vt_fail *fail)
{
	unsigned ms = count * PING_TRIES * PING_MIN_MS;
	if (ms <= PING_LIMIT_MS)
		return 0;
	return vt_fail(fail, -EINVAL,
		       "require_ping = '%.80s...': %u addresses x %d tries x %.1f s = %.1f s when "
		       "none answers, but the operation has %d s: it would fail instead of "
		       "reporting; give at most %d addresses",
		       list, count, PING_TRIES, PING_MIN_MS / 1000.0, ms / 1000.0,
		       PING_LIMIT_MS / 1000, PING_LIMIT_MS / PING_TRIES / PING_MIN_MS);
}

int config_ping_check_list(const char *list, struct vt_fail *fail)
{
	char word[CONFIG_ADDRESS_MAX];
	unsigned count = 0, usable = 0;
	for (const char *at = list; config_ping_next(&at, word); count++) {
		if (vt_address_fault(word))
			return vt_fail(fail, -EINVAL,
				       "require_ping: '%s' %s: it says nothing about the network",
				       word, vt_address_fault(word));
		usable += !config_ping_fault(word);
	}
	const char *mistake = usable ? NULL : config_ping_mistake(list, word);
	if (mistake)
		return vt_fail(fail, -EINVAL, "require_ping: '%s' %s", word, mistake);
	return time_fits(list, count, fail);
}
