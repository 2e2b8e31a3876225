// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/host/ups.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "base/process/spawn.h"
#include "base/paths.h"

#define APCUPSD_DIR "/etc/apcupsd"
#define APCUPSD_LINE "/usr/sbin/" HOST_UPS_COMMAND " && exit 99"
#define APCUPSD_MINUTES 8 /* of battery that are left when it begins */
#define CALLS_VMTWIN "[^#\n]*vmtwin +shutdown"
#define POWERS_OFF "[ \t\"]+([a-z/]*/)?(shutdown|poweroff|halt|systemctl)(?=[\\s\"]|$)[^;&|\n]*$"
#define NUT_COMMAND "^[ \t]*SHUTDOWNCMD"
#define IS_LAST_COMMAND "(?![\\s\\S]*" NUT_COMMAND ")" /* which is the one that counts */
#define SYSTEMCTL_MS 3000

static bool has_line(const char *text, const char *pattern)
{
	return g_regex_match_simple(pattern, text, G_REGEX_MULTILINE | G_REGEX_RAW, 0);
}

/* The old lines stay as comments. */
static char *with_setting(const char *text, const char *key, const char *value)
{
	g_autofree char *pattern = g_strdup_printf("^[ \t]*%s[ \t]", key);
	g_autoptr(GRegex) old = g_regex_new(pattern, G_REGEX_MULTILINE | G_REGEX_RAW, 0, NULL);
	g_autofree char *rest = g_regex_replace(old, text, -1, 0, "# \\0", 0, NULL);
	const char *end = !rest[0] || g_str_has_suffix(rest, "\n") ? "" : "\n";
	return g_strdup_printf("%s%s%s %s\n", rest, end, key, value);
}

char *host_ups_connect_nut(const char *text)
{
	if (has_line(text, NUT_COMMAND CALLS_VMTWIN IS_LAST_COMMAND))
		return NULL;
	return with_setting(text, "SHUTDOWNCMD", "\"" HOST_UPS_COMMAND " || poweroff\"");
}

bool host_ups_has_own_command(const char *text)
{
	return has_line(text, NUT_COMMAND) &&
	       !has_line(text, NUT_COMMAND "(" POWERS_OFF "|" CALLS_VMTWIN ")" IS_LAST_COMMAND);
}

bool host_ups_script_reaches_vmtwin(const char *text)
{
	return has_line(text, "\\A(?:(?!exit\\b).*\n)*" CALLS_VMTWIN);
}

char *host_ups_give_time(const char *text)
{
	g_autoptr(GRegex) minutes =
	    g_regex_new("^[ \t]*MINUTES[ \t]+([0-9]+)", G_REGEX_MULTILINE | G_REGEX_RAW, 0, NULL);
	g_autoptr(GMatchInfo) match = NULL;
	g_autofree char *number = NULL;
	if (g_regex_match(minutes, text, 0, &match))
		number = g_match_info_fetch(match, 1);
	if (number && strtoul(number, NULL, 10) >= APCUPSD_MINUTES)
		return NULL;
	return with_setting(text, "MINUTES", G_STRINGIFY(APCUPSD_MINUTES));
}

static char *text_of(const char *path)
{
	char *text = NULL;
	g_file_get_contents(path, &text, NULL, NULL);
	return text;
}

static bool find_nut(struct host_ups *ups, const char *path)
{
	g_autofree char *text = text_of(path);
	if (!text || !has_line(text, "^[ \t]*MONITOR[ \t]"))
		return false;
	*ups =
	    (struct host_ups){"NUT", "nut-monitor", .file = {{path, host_ups_connect_nut(text)}}};
	if (host_ups_has_own_command(text))
		ups->by_hand = "has a SHUTDOWNCMD of yours; end that with `; " HOST_UPS_COMMAND
			       " || poweroff`, inside its quotes";
	return true;
}

static bool has_apcupsd(void)
{
	return g_file_test(APCUPSD_DIR "/apcupsd.conf", G_FILE_TEST_EXISTS) &&
	       g_file_test("/sbin/apcupsd", G_FILE_TEST_IS_EXECUTABLE);
}

/* The exit code 99 makes apcupsd skip its own shutdown. It ignores a script that it cannot run. */
static bool find_apcupsd(struct host_ups *ups)
{
	const char *path = APCUPSD_DIR "/doshutdown";
	g_autofree char *conf = text_of(APCUPSD_DIR "/apcupsd.conf");
	g_autofree char *script = text_of(path);
	if (!conf || !has_apcupsd())
		return false;
	*ups =
	    (struct host_ups){"apcupsd", "apcupsd",
			      .file = {{path, NULL, 0755},
				       {APCUPSD_DIR "/apcupsd.conf", host_ups_give_time(conf), 0}}};
	if (!script)
		ups->file[0].text = g_strdup("#!/bin/sh\n" APCUPSD_LINE "\n");
	else if (!host_ups_script_reaches_vmtwin(script))
		ups->by_hand = "is a script of yours; give it this line: " APCUPSD_LINE
			       ", at its end but before its `exit`";
	else if (!g_file_test(path, G_FILE_TEST_IS_EXECUTABLE))
		ups->file[0].text = g_steal_pointer(&script);
	return true;
}

/* NUT's files stay when it is replaced by apcupsd. */
static bool nut_may_run(void)
{
	return !has_apcupsd() || vt_run(ARGV(VT_SYSTEMCTL, "is-active", "--quiet", "nut-monitor"),
					SYSTEMCTL_MS, NULL, 0) == 0;
}

void host_ups_inspect(struct host_ups *ups)
{
	bool has_nut = nut_may_run() && (find_nut(ups, "/etc/nut/upsmon.conf") ||
					 find_nut(ups, "/etc/ups/upsmon.conf"));
	if (!has_nut && !find_apcupsd(ups))
		*ups = (struct host_ups){.program = NULL};
	ups->bypasses = ups->file[0].text || ups->by_hand;
}

void host_ups_free(struct host_ups *ups)
{
	g_free(ups->file[0].text);
	g_free(ups->file[1].text);
}
