/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The messages that one target gets while a site is played. */
#ifndef VMTWIN_TESTS_UNIT_MONITORING_ALARM_MAIL_H
#define VMTWIN_TESTS_UNIT_MONITORING_ALARM_MAIL_H

#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "monitoring/alarm/message.h"
#include "base/text/json_read.h"
#include "tests/unit/monitoring/alarm/play.h"

#define TARGET 7
#define MINUTE 60
#define HOUR 3600

static struct alarm_outbox outbox;
static bool server_down;
static unsigned mails, mails_read;
static char mail[64][16384];

static void deliver(void)
{
	if (server_down || alarm_takeover_in_progress(&judge, &site) ||
	    !alarm_message_select_next(&outbox, &history, TARGET,
				       (struct alarm_moment){.now = site.now}))
		return;
	struct json_object *json =
	    alarm_message_json(&outbox.message, &history, site.host, "", site.now);
	assert_true(mails < sizeof mail / sizeof *mail);
	snprintf(mail[mails++], sizeof *mail, "%s", vt_json_get_text(json, "text"));
	json_object_put(json);
	alarm_message_delivered(&outbox, &history);
}

static void nothing_told(void)
{
	if (mails_read < mails)
		fail_msg("not expected: %s", mail[mails_read]);
}

static void last_has(const char *words)
{
	if (!strstr(mail[mails_read - 1], words))
		fail_msg("no '%s' in: %s", words, mail[mails_read - 1]);
}

static void told(const char *words)
{
	assert_true(mails_read < mails);
	mails_read++;
	last_has(words);
}

static void told_only(const char *words)
{
	told(words);
	nothing_told();
}

static void begin(unsigned units)
{
	mails = mails_read = outbox.failures = 0;
	outbox.only_new = false;
	server_down = false;
	play_begins(units);
	news[HERE].target[news[HERE].targets++].target = TARGET;
}

#endif
