// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/host/ups.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#define APCUPSD_DIR "/etc/apcupsd"
#define APCUPSD_MINUTES 8 /* of battery that are left when it begins */
#define CALLS_VMTWIN "[^#\n]*vmtwin +shutdown"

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
	/* The last line counts. */
	if (has_line(text, "^[ \t]*SHUTDOWNCMD" CALLS_VMTWIN "(?![\\s\\S]*^[ \t]*SHUTDOWNCMD)"))
		return NULL;
	return with_setting(text, "SHUTDOWNCMD", "\"" HOST_UPS_COMMAND " || poweroff\"");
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
	return true;
}

static bool find_apcupsd(struct host_ups *ups)
{
	g_autofree char *conf = text_of(APCUPSD_DIR "/apcupsd.conf");
	g_autofree char *script = text_of(APCUPSD_DIR "/doshutdown");
	if (!conf || !g_file_test("/sbin/apcupsd", G_FILE_TEST_IS_EXECUTABLE))
		return false;
	*ups = (struct host_ups){"apcupsd", "apcupsd", .file = {{APCUPSD_DIR "/doshutdown"}}};
	if (script && has_line(script, "^" CALLS_VMTWIN))
		return true;
	ups->has_own_script = script;
	/* The exit code 99 makes apcupsd skip its own shutdown. */
	ups->file[0].text = g_strdup("#!/bin/sh\n/usr/sbin/" HOST_UPS_COMMAND " && exit 99\n");
	ups->file[0].mode = 0755;
	ups->file[1] =
	    (struct host_ups_file){APCUPSD_DIR "/apcupsd.conf", host_ups_give_time(conf), 0};
	return true;
}

void host_ups_inspect(struct host_ups *ups)
{
	if (!find_nut(ups, "/etc/nut/upsmon.conf") && !find_nut(ups, "/etc/ups/upsmon.conf") &&
	    !find_apcupsd(ups))
		*ups = (struct host_ups){.program = NULL};
	ups->bypasses = ups->file[0].text;
}

void host_ups_free(struct host_ups *ups)
{
	g_free(ups->file[0].text);
	g_free(ups->file[1].text);
}
