// SPDX-License-Identifier: GPL-2.0-or-later
/* A reply of the control socket, as `vmtwin status` shows it: any bytes. It never moves the cursor,
 * and is one line of JSON. */
#include "tests/fuzz/fuzz.h"

#include <json-c/json_tokener.h>
#include <stdbool.h>
#include <stdio.h>

#include "base/text/text.h"
#include "commands/command.h"
#include "monitoring/status/site.h"
#include "protocol/wire/ctl.h"

static char *shown(const struct status_list *list, bool json)
{
	char *text = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&text, &size);
	require(out != NULL);
	if (json) {
		status_print_json(out, list);
	} else {
		status_print_table(out, list, false);
		status_print_unprotected(out, list);
	}
	fclose(out);
	require(text && strlen(text) == size);
	for (const char *at = text; *at; at++)
		require((unsigned char)*at >= ' ' || *at == '\n');
	return text;
}

/* One document in UTF-8; "\n" is at the end only. */
static void check_json(const char *text)
{
	size_t length = strlen(text);
	struct json_tokener *reader = json_tokener_new();
	require(reader != NULL && length > 0 && strchr(text, '\n') == text + length - 1);
	json_tokener_set_flags(reader, JSON_TOKENER_STRICT);
	struct json_object *document = json_tokener_parse_ex(reader, text, (int)length + 1);
	require(json_object_is_type(document, json_type_object));
	json_object_put(document);
	json_tokener_free(reader);
	for (const char *at = text; *at; at += vt_text_bytes(at))
		require(vt_text_bytes(at) > 0);
}

static void show(const struct vt_kv *reply)
{
	static struct status_list list;
	list = (struct status_list){.host = {{.name = "host1"}, {.name = ""}}};
	require(status_add_page(&list, reply, 0, "") == list.count && list.count <= VT_UNITS_MAX);
	enum exit_code code = status_exit_code(&list);
	require(code == EX_DONE || code == EX_ORANGE || code == EX_RED);
	free(shown(&list, false));
	char *json = shown(&list, true);
	check_json(json);
	free(json);
}

/* What was understood, encoded, is the message it came as. */
static void check_message(const struct vt_kv *kv, const uint8_t *data, size_t size, bool reply)
{
	static uint8_t again[VT_CTL_MSG_MAX];
	static struct vt_kv second;
	ssize_t n;
	if (reply)
		n = vt_ctl_encode_reply(kv, again, sizeof again);
	else
		n = vt_ctl_encode_request(kv, again, sizeof again);
	require(n == (ssize_t)size);
	int rc;
	if (reply)
		rc = vt_ctl_decode_reply(&second, again, size);
	else
		rc = vt_ctl_decode_request(&second, again, size);
	require(rc == 0);
	require(second.len == kv->len && memcmp(second.bytes, kv->bytes, kv->len) == 0 &&
		memcmp(again + size - kv->len, data + size - kv->len, kv->len) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct vt_kv kv;
	int rc = vt_ctl_decode_request(&kv, data, size);
	require(rc == 0 || (rc == -EBADMSG && kv.len == 0));
	if (rc == 0)
		check_message(&kv, data, size, false);
	rc = vt_ctl_decode_reply(&kv, data, size);
	require(rc == 0 || (rc == -EBADMSG && kv.len == 0));
	if (rc == 0)
		check_message(&kv, data, size, true);
	/* A header that is right is hard to hit: the same without one. */
	if (vt_kv_decode(&kv, data, size) == 0)
		show(&kv);
	return 0;
}
