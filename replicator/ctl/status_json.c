// SPDX-License-Identifier: GPL-2.0-or-later
/* The status for programs. Names are never changed or removed (docs/CONTROL.md). */
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "ctl/status_view.h"

/* A JSON string (RFC 8259). Bytes that are no UTF-8 become U+FFFD. */
static void put_json_string(FILE *out, const char *text)
{
	const unsigned char *s = (const unsigned char *)text;
	fputc('"', out);
	while (*s) {
		size_t n = vt_text_bytes((const char *)s);
		if (n == 0)
			fputs("\\ufffd", out);
		else if (*s == '"' || *s == '\\')
			fprintf(out, "\\%c", *s);
		else if (*s < 0x20 || *s == 0x7f)
			fprintf(out, "\\u%04x", *s);
		else
			fwrite(s, 1, n, out);
		s += n ? n : 1;
	}
	fputc('"', out);
}

static void put_json_number(FILE *out, const char *key, long value)
{
	if (value >= 0)
		fprintf(out, ", \"%s\": %ld", key, value);
}

static void put_json_bytes(FILE *out, const struct sv_host *h)
{
	if (h->resync.total_bytes > 0)
		fprintf(out, ", \"total_bytes\": %llu, \"done_bytes\": %llu, \"bytes_per_s\": %llu",
			(unsigned long long)h->resync.total_bytes,
			(unsigned long long)h->resync.done_bytes,
			(unsigned long long)h->resync.bytes_per_s);
}

/* Of texts, with null for an empty one. The caller closes it. */
static void begin_object(FILE *out, const char *name, const char *const pairs[][2])
{
	fprintf(out, ", \"%s\": {", name);
	for (size_t i = 0; pairs[i][0]; i++) {
		fprintf(out, "%s\"%s\": ", i ? ", " : "", pairs[i][0]);
		if (pairs[i][1][0])
			put_json_string(out, pairs[i][1]);
		else
			fputs("null", out);
	}
}

static void put_json_ready(FILE *out, const struct vt_ready *r)
{
	const char *const pairs[][2] = {{"state", vt_ready_word(r->state)},
					{"text", r->text},
					{"command", r->command},
					{NULL}};
	if (r->state == VT_READY_UNTOLD)
		return;
	begin_object(out, "ready", pairs);
	put_json_number(out, "takeover_s", r->takeover_s > 0 ? r->takeover_s : -1);
	fputc('}', out);
}

static void put_json_host(FILE *out, const struct sv_unit *unit, int host)
{
	const struct sv_host *h = &unit->host[host];
	char *text = vt_with_names(h->text, unit->name, h->name);
	fputs("{\"host\": ", out);
	put_json_string(out, h->name);
	fprintf(out, ", \"local\": %s, \"state\": ", host == 0 ? "true" : "false");
	if (h->state[0])
		put_json_string(out, h->state);
	else
		fputs("null", out);
	fprintf(out, ", \"colour\": \"%s\", \"uptodate\": %s",
		sv_colour_name(sv_colour_shown(unit, host)),
		h->uptodate < 0	  ? "null"
		: h->uptodate > 0 ? "true"
				  : "false");
	put_json_number(out, "progress", h->resync.percent);
	put_json_number(out, "eta_s", h->resync.eta_s);
	put_json_bytes(out, h);
	if (h->older_copy > 0)
		fprintf(out, ", \"older_copy\": %llu", (unsigned long long)h->older_copy);
	put_json_number(out, "held", h->held);
	put_json_number(out, "ring", h->ring);
	put_json_number(out, "lag_s", h->lag_s);
	if (h->lag_s >= 0)
		fprintf(out, ", \"lag_bytes\": %llu", (unsigned long long)h->lag_bytes);
	fputs(", \"mode\": ", out);
	if (h->mode[0])
		put_json_string(out, h->mode);
	else
		fputs("null", out);
	fputs(", \"text\": ", out);
	put_json_string(out, text ? text : h->text);
	free(text);
	put_json_ready(out, &h->ready);
	fputc('}', out);
}

static void put_json_vm(FILE *out, const struct sv_unit *unit)
{
	const struct sv_vm *vm = &unit->vm;
	const char *const pairs[][2] = {{"state", vm->word},
					{"host", vm->host},
					{"colour", sv_colour_name(vm->colour)},
					{"text", vm->text},
					{"command", vm->command},
					{NULL}};
	begin_object(out, "vm", pairs);
	put_json_number(out, "stop_s", vm->stop_s);
	fputc('}', out);
}

static void put_json_health(FILE *out, const struct sv_unit *unit)
{
	const struct sv_health h = sv_health_of(unit);
	char *text = vt_with_names(h.text, unit->name, h.host);
	const char *const pairs[][2] = {{"colour", sv_colour_name(h.colour)},
					{"host", h.host},
					{"text", text ? text : h.text},
					{"command", h.command},
					{NULL}};
	begin_object(out, "health", pairs);
	fputc('}', out);
	free(text);
}

static void put_json_facts(FILE *out, const struct vt_kv *reply)
{
	const char *key, *value, *between = "";
	for (size_t pos = 0; vt_kv_next(reply, &pos, &key, &value);) {
		if (strcmp(key, "rc") == 0 || strcmp(key, "text") == 0 ||
		    strcmp(key, "next") == 0 || strcmp(key, "units") == 0 ||
		    (strncmp(key, "unit", 4) == 0 && key[4] >= '0' && key[4] <= '9'))
			continue;
		fputs(between, out);
		put_json_string(out, key);
		fputs(": ", out);
		put_json_string(out, value);
		between = ", ";
	}
}

void sv_print_json(FILE *out, const struct sv_list *list)
{
	fputs("{\"units\": [", out);
	for (unsigned i = 0; i < list->count; i++) {
		const struct sv_unit *unit = &list->unit[i];
		fprintf(out, "%s{\"unit\": ", i ? ", " : "");
		put_json_string(out, unit->name);
		fputs(", \"hosts\": [", out);
		put_json_host(out, unit, 0);
		fputs(", ", out);
		put_json_host(out, unit, 1);
		fputs("]", out);
		put_json_vm(out, unit);
		put_json_health(out, unit);
		fputs("}", out);
	}
	fputs("], \"facts\": {", out);
	put_json_facts(out, list->facts);
	fputs("}}\n", out);
}
