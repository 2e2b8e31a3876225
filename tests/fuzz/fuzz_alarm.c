// SPDX-License-Identifier: GPL-2.0-or-later
/* alert.conf, a target's answer, and what the other host's vmtwin-watch says, against any bytes.
 * Whatever is taken can be told, and stays the same when it is passed on. */
#include "tests/fuzz/fuzz.h"

#include "monitoring/alarm/message.h"
#include "monitoring/alarm/host_report.h"
#include "monitoring/alert/alert.h"
#include "base/text/json_read.h"

static void as_conf(const char *text)
{
	struct vt_alertconf conf = {.targets = 0};
	struct vt_fail fail = {};
	if (vt_alertconf_parse(&conf, text, "fuzz", &fail) < 0)
		require(fail.text[0] && conf.targets == 0);
	require(conf.targets <= VT_TARGETS_MAX);
	for (const struct vt_target *t = conf.target; t < conf.target + conf.targets; t++)
		require(t->kind != VT_TARGET_MAIL ||
			(t->text[0] != '-' && !strpbrk(t->text, "\r\n ,|/<>")));
}

static void as_message(const char *text, size_t size)
{
	static struct alarm_history history, again;
	static struct alarm_host_report news;
	static struct alarm_outbox due;
	struct json_object *message = vt_json_parse(text, size), *out = vt_json_begin(),
			   *events = vt_json_array(out, "events");
	history.count = again.count = 0;
	alarm_host_report_take(&news, vt_json_get(message, "news"));
	alarm_host_report_put(&news, out);
	FILE *lines = fmemopen(NULL, 4096, "w");
	for (unsigned i = 0; lines && i < news.backups; i++)
		status_backups_print(lines, &news.backup[i], 1800000000);
	if (lines)
		fclose(lines);
	alarm_events_take(&history, vt_json_get(message, "events"));
	alarm_trim(&history);
	for (unsigned i = 0; i < history.count; i++)
		alarm_event_put(&history.event[i], vt_json_element(events));
	alarm_events_take(&again, events);
	require(alarm_digest(&again, false) == alarm_digest(&history, false));
	if (alarm_message_select_next(&due, &history, 1,
				      (struct alarm_moment){.now = 1800000000})) {
		struct json_object *told =
		    alarm_message_json(&due.message, &history, (const char *const[]){"a", "b"}, "c",
				       1800000000);
		require(!strpbrk(vt_json_get_text(told, "subject"), "\r\n"));
		require(strlen(vt_json_get_text(told, "text")) <= ALARM_TEXT_MAX);
		require(strlen(vt_json_line(told)) <= ALARM_JSON_MAX);
		json_object_put(told);
	}
	json_object_put(out);
	json_object_put(message);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = calloc(1, size + 1);
	require(text != NULL);
	memcpy(text, data, size);
	as_conf(text);
	as_message(text, size);
	alert_read_apprise(text);
	alert_redact_url(text, "ntfy://a:b%40c@example.org/topic?x=%00");
	free(text);
	return 0;
}
