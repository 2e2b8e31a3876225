// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/os/senders.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "base/os/distribution.h"
#include "base/process/spawn.h"

#define POSTCONF "/usr/sbin/postconf"
#define EXIM_UNDELIVERABLE 2

const char *vt_apprise(void)
{
	static const char *const paths[] = {"/usr/local/bin/apprise", "/usr/bin/apprise"};
	for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
		if (access(paths[i], X_OK) == 0)
			return paths[i];
	return NULL;
}

/* Asks only Exim, because other mail programs give -bt another meaning. */
static bool exim_drops(const char *address, int limit_ms)
{
	char path[PATH_MAX];
	if (!realpath(VT_SENDMAIL, path) || !strstr(strrchr(path, '/'), "exim"))
		return false;
	int rc = vt_run_to(ARGV(VT_SENDMAIL, "-bt", "--", address), limit_ms, VT_DROP, VT_DROP);
	return rc == EXIM_UNDELIVERABLE;
}

/*
 * Detects Debian's "Local only" setup of Postfix. If a lookup table may provide a route, the
 * outcome is unknown and the result is false.
 */
static bool postfix_drops(const char *address, int limit_ms)
{
	char output[1024], *rest = output;
	const char *at = strchr(address, '@');
	if (!at || vt_run(ARGV(POSTCONF, "-xh", "default_transport", "transport_maps",
			       "virtual_alias_maps", "virtual_mailbox_domains", "mydestination"),
			  limit_ms, output, sizeof output) != 0)
		return false;
	const char *transport = strsep(&rest, "\n");
	if (!rest || strncmp(transport, "error", strlen("error")) != 0 || strspn(rest, "\n") < 3 ||
	    strpbrk(rest, ":/"))
		return false;
	for (const char *domain; (domain = strsep(&rest, ", \n"));)
		if (strcasecmp(domain, at + 1) == 0)
			return false;
	return true;
}

int vt_sender_check(enum vt_target_kind kind, const char *to, int limit_ms, struct vt_fail *fail)
{
	if (kind == VT_TARGET_APPRISE && !vt_apprise())
		return vt_fail(fail, -ENOENT, "Apprise is missing; run `%s`",
			       VT_INSTALL("apprise"));
	if (kind != VT_TARGET_MAIL)
		return 0;
	if (access(VT_SENDMAIL, F_OK) != 0)
		return vt_fail(fail, -ENOENT,
			       VT_SENDMAIL " is missing; install a mail program, as with `%s`",
			       VT_INSTALL("msmtp-mta"));
	if (exim_drops(to, limit_ms))
		return vt_fail(fail, -EHOSTUNREACH,
			       "Exim would accept the mail and drop it, as `sendmail -bt ADDRESS` "
			       "shows; run `dpkg-reconfigure exim4-config`, and choose a "
			       "smarthost");
	if (postfix_drops(to, limit_ms))
		return vt_fail(fail, -EHOSTUNREACH,
			       "Postfix would accept the mail and drop it, because it delivers "
			       "only on this host; run `dpkg-reconfigure postfix`, and choose a "
			       "smarthost");
	return 0;
}
