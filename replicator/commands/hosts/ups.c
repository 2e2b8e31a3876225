// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/hosts/ups.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/conf/conffile.h"
#include "base/files/read_file.h"
#include "base/process/spawn.h"

#define SYSTEMCTL_MS 3000
#define BLANKS " \t\r"
#define APCUPSD_DIR "/etc/apcupsd"
#define APCUPSD_HOOK_MS 14000 /* it sleeps for 10 s first */

static bool is_active(const char *service)
{
	return vt_run(ARGV(VT_SYSTEMCTL, "is-active", "--quiet", service), SYSTEMCTL_MS, NULL, 0) ==
	       0;
}

/* Returns the value in the next line that begins with `key`, or NULL if there is none. */
static char *next_setting(char **rest, const char *key)
{
	for (char *line; (line = strsep(rest, "\n"));) {
		line += strspn(line, BLANKS);
		if (strcspn(line, BLANKS) == strlen(key) && strncmp(line, key, strlen(key)) == 0)
			return vt_conf_trim(line + strlen(key));
	}
	return NULL;
}

/* The last setting counts. It may stand in quotes, or have a comment behind it. */
static void read_path(char *text, const char *key, const char *suffix, char out[PATH_MAX])
{
	for (const char *value; (value = next_setting(&text, key));) {
		bool quoted = value[0] == '"';
		value += quoted;
		snprintf(out, PATH_MAX, "%.*s%s", (int)strcspn(value, quoted ? "\"" : BLANKS "#"),
			 value, suffix);
	}
}

/*
 * Searches for a line like "MONITOR UPS 1 USER PASSWORD primary". A NUT secondary leaves the UPS to
 * another machine.
 */
static bool is_nut_primary(char *text)
{
	for (char *words; (words = next_setting(&text, "MONITOR"));)
		for (const char *word; (word = strsep(&words, BLANKS)) && word[0] != '#';)
			if (strcmp(word, "primary") == 0 || strcmp(word, "master") == 0)
				return true;
	return false;
}

static bool find_nut(struct ups *ups, const char *path)
{
	static char text[VT_CONF_FILE_MAX], copy[sizeof text];
	if (vt_read_file(path, text, sizeof text, NULL) < 0 ||
	    !is_nut_primary(memcpy(copy, text, sizeof copy)) || !is_active("nut-monitor"))
		return false;
	*ups = (struct ups){.program = "NUT", .content = "upsmon-shutdown-file"};
	read_path(text, "POWERDOWNFLAG", "", ups->flag);
	return true;
}

static bool find_apcupsd(struct ups *ups)
{
	static char text[VT_CONF_FILE_MAX];
	if (vt_read_file(APCUPSD_DIR "/apcupsd.conf", text, sizeof text, NULL) < 0 ||
	    !is_active("apcupsd"))
		return false;
	*ups = (struct ups){"apcupsd", APCUPSD_DIR "/powerfail", "", APCUPSD_HOOK_MS};
	read_path(text, "PWRFAILDIR", "/powerfail", ups->flag);
	return true;
}

void ups_find(struct ups *ups)
{
	if (!find_nut(ups, "/etc/nut/upsmon.conf") && !find_nut(ups, "/etc/ups/upsmon.conf") &&
	    !find_apcupsd(ups))
		*ups = (struct ups){.program = NULL};
}

int ups_set_flag(const struct ups *ups, struct vt_fail *fail)
{
	if (!ups->flag[0])
		return vt_fail(fail, -ENOENT, "upsmon.conf has no POWERDOWNFLAG");
	int fd = open(ups->flag, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
	if (fd < 0 && errno == EEXIST)
		return 0;
	int rc = 0;
	if (fd < 0 || dprintf(fd, "%s", ups->content) < 0)
		rc = -errno;
	if (fd >= 0)
		close(fd);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write %.256s: %s", ups->flag, strerror(-rc));
	return 0;
}
