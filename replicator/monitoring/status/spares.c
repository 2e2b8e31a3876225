// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/spares.h"

#include "base/text/advice.h"
#include "base/text/text.h"

const char *const status_part_names[STATUS_PARTS + 1] = {"network", "fence-device", NULL};

static void take_network(struct status_spare *spare, const char *host, const char *faults)
{
	if (!faults[0] || spare->text[0])
		return;
	spare->host = host;
	vt_message(spare->text, sizeof spare->text,
		   "network of %s: %s. Check the cables and the switches", host, faults);
}

static bool is_heard(const struct status_host *h)
{
	return !h->gone && h->state != VT_MIRROR_UNKNOWN && h->state != VT_MIRROR_STOP;
}

/* Both hosts see a faulty ring, but a fault in a bond is seen only by its own host. */
static struct status_spare network(const struct status_list *list)
{
	const char *own = list->facts ? vt_kv_get(list->facts, "network") : NULL;
	struct status_spare spare = {.host = "", .command = "corosync-cfgtool -s"};
	if (!own)
		return spare;
	const char *self = vt_kv_get(list->facts, "node");
	spare.known = list->count == 0;
	take_network(&spare, self ? self : "", own);
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++) {
		if (!is_heard(&u->host[1]))
			continue;
		spare.known = true;
		take_network(&spare, u->host[1].name, u->host[1].network);
	}
	return spare;
}

static struct status_spare fence_device(const struct status_list *list)
{
	struct status_spare spare = {.known = list->count == 0,
				     .host = "",
				     .command = "pcs stonith status"};
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++) {
		if (u->host[1].gone)
			continue;
		spare.known |= vt_ready_is_verdict(&u->host[0].ready) &&
			       vt_ready_is_verdict(&u->host[1].ready);
		int i = u->host[0].ready.failed_device[0] ? 0 : 1;
		const struct status_host *h = &u->host[i];
		if (!h->ready.failed_device[0])
			continue;
		spare.host = h->name;
		vt_message(spare.text, sizeof spare.text,
			   "the fence device %s does not work. %s can still fence %s by another "
			   "one",
			   h->ready.failed_device, h->name, u->host[!i].name);
	}
	return spare;
}

struct status_spare status_spare_of(const struct status_list *list, enum status_part part)
{
	return part == STATUS_NETWORK ? network(list) : fence_device(list);
}

bool status_lacks_spare(const struct status_list *list)
{
	for (enum status_part part = 0; part < STATUS_PARTS; part++)
		if (status_spare_of(list, part).text[0])
			return true;
	return false;
}

void status_print_spares(FILE *out, const struct status_list *list)
{
	char line[VT_ADVICE_MAX];
	for (enum status_part part = 0; part < STATUS_PARTS; part++) {
		const struct status_spare spare = status_spare_of(list, part);
		if (!spare.text[0])
			continue;
		vt_text_line(line, sizeof line,
			     VT_ADVICE(.text = spare.text, .command = spare.command,
				       .host = spare.host));
		fprintf(out, "%s\n", line);
	}
}

void status_json_spares(struct json_object *document, const struct status_list *list)
{
	if (!status_lacks_spare(list))
		return;
	struct json_object *all = vt_json_array(document, "failed_spares");
	for (enum status_part part = 0; part < STATUS_PARTS; part++) {
		const struct status_spare spare = status_spare_of(list, part);
		if (!spare.text[0])
			continue;
		struct json_object *to = vt_json_element(all);
		vt_json_text(to, "part", status_part_names[part]);
		vt_json_text(to, "host", spare.host);
		vt_json_text(to, "text", spare.text);
		vt_json_text(to, "command", spare.command);
	}
}
