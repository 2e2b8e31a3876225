// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/inventory/json.h"

#include <json-c/json.h>

#include "base/text/json.h"
#include "base/text/json_read.h"

#define FORMAT 1
#define IN_UNIT "./"

static const char *const fates[] = {"planned", "merged", "superseded", "abandoned"};
static const char *const writers[] = {"none", "unknown", "other"};

struct coding {
	struct inventory *inventory; /* that is being read */
	const char *directory;
	bool damaged;
};

/* ---- writing; what is zero or empty is left out ---------------------------------------------- */

/* A file's name need not be UTF-8, and must stay as it is. */
static void put_text(struct json_object *to, const char *key, const char *text)
{
	if (text[0])
		json_object_object_add(to, key, json_object_new_string(text));
}

static void put_path(const struct coding *c, struct json_object *to, const char *key,
		     const char *path)
{
	g_autofree char *relative = NULL;
	if (vt_path_inside(path, c->directory))
		relative = g_strconcat(IN_UNIT, path + strlen(c->directory) + 1, NULL);
	put_text(to, key, relative ? relative : path);
}

static void put_number(struct json_object *to, const char *key, int64_t number)
{
	if (number)
		json_object_object_add(to, key, json_object_new_int64(number));
}

static void put_flag(struct json_object *to, const char *key, bool flag)
{
	if (flag)
		vt_json_bool(to, key, true);
}

static void put_stamp(struct json_object *to, struct image_stamp stamp)
{
	put_number(to, "bytes", (int64_t)stamp.bytes);
	put_number(to, "written_ns", stamp.written_ns);
	put_flag(to, "damaged", stamp.damaged);
}

static void put_disk(const struct coding *c, struct json_object *to,
		     const struct inventory_disk *disk)
{
	put_number(to, "id", disk->id);
	put_text(to, "target", disk->target);
	put_flag(to, "attached", disk->attached);
	put_flag(to, "redefined", disk->redefined);
	put_path(c, to, "job", disk->job);
	put_flag(to, "own_job", disk->own_job);
	put_path(c, to, "outside", disk->outside);
	put_path(c, to, "inside", disk->inside);
	put_text(to, "inside_format", disk->inside_format);
	struct json_object *layers = vt_json_array(to, "layers");
	for (const struct inventory_layer *layer = disk->top; layer; layer = layer->below) {
		struct json_object *entry = vt_json_element(layers);
		put_path(c, entry, "path", layer->path);
		put_text(entry, "format", layer->format);
		put_number(entry, "made_for", layer->made_for);
		put_number(entry, "keeps", layer->keeps);
		put_flag(entry, "opened", layer->opened);
		put_flag(entry, "merging", layer->merging);
		put_stamp(entry, layer->stamp);
	}
}

static void put_lists(const struct coding *c, struct json_object *to,
		      const struct inventory *inventory)
{
	struct json_object *list = vt_json_array(to, "disks");
	for (const struct inventory_disk *disk = inventory->disks; disk; disk = disk->next)
		put_disk(c, vt_json_element(list), disk);
	list = vt_json_array(to, "formers");
	for (const struct inventory_former *f = inventory->formers; f; f = f->next) {
		struct json_object *entry = vt_json_element(list);
		put_path(c, entry, "path", f->path);
		put_number(entry, "disk", f->disk);
		put_number(entry, "made_for", f->made_for);
		put_text(entry, "fate", fates[f->fate]);
		put_stamp(entry, f->base);
	}
	list = vt_json_array(to, "others");
	for (const struct inventory_other *o = inventory->others; o; o = o->next) {
		struct json_object *entry = vt_json_element(list);
		put_path(c, entry, "path", o->path);
		put_text(entry, "writer", writers[o->writer]);
		put_stamp(entry, o->stamp);
	}
	list = vt_json_array(to, "states");
	for (unsigned i = 0; i < inventory->states.count; i++)
		put_path(c, vt_json_element(list), "path", inventory->states.path[i]);
}

char *inventory_to_json(const struct inventory *inventory, const char *directory)
{
	struct json_object *document = vt_json_begin();
	put_number(document, "format", FORMAT);
	put_text(document, "host", inventory->host);
	put_flag(document, "running", inventory->running);
	put_flag(document, "derived", inventory->derived);
	put_number(document, "last_disk", inventory->last_disk);
	put_number(document, "last_snapshot", inventory->last_snapshot);
	put_number(document, "generation", inventory->generation);
	put_lists(&(struct coding){.directory = directory}, document, inventory);
	int layout = JSON_C_TO_STRING_PRETTY | JSON_C_TO_STRING_NOSLASHESCAPE;
	char *text = g_strconcat(json_object_to_json_string_ext(document, layout), "\n", NULL);
	json_object_put(document);
	return text;
}

/* ---- reading --------------------------------------------------------------------------------- */

static const char *get_text(struct coding *c, const struct json_object *from, const char *key)
{
	const char *text = vt_json_get_text(from, key);
	c->damaged |= strlen(text) >= VT_PATH_MAX;
	return inventory_text(c->inventory, text);
}

static const char *get_path(struct coding *c, const struct json_object *from, const char *key)
{
	const char *path = get_text(c, from, key);
	if (!g_str_has_prefix(path, IN_UNIT))
		return path;
	g_autofree char *whole = g_strconcat(c->directory, "/", path + strlen(IN_UNIT), NULL);
	c->damaged |= strlen(whole) >= VT_PATH_MAX || !vt_path_inside(whole, c->directory);
	return inventory_text(c->inventory, whole);
}

static const char *get_needed_path(struct coding *c, const struct json_object *from)
{
	const char *path = get_path(c, from, "path");
	c->damaged |= !path[0];
	return path;
}

static unsigned get_count(struct coding *c, const struct json_object *from, const char *key)
{
	int64_t number = json_object_get_int64(vt_json_get(from, key));
	c->damaged |= number < 0 || number > INT32_MAX;
	return (unsigned)number;
}

static unsigned get_word(struct coding *c, const struct json_object *from, const char *key,
			 const char *const *words, unsigned count)
{
	for (unsigned i = 0; i < count; i++)
		if (strcmp(vt_json_get_text(from, key), words[i]) == 0)
			return i;
	c->damaged = true;
	return 0;
}

static struct image_stamp get_stamp(const struct json_object *from)
{
	return (struct image_stamp){
	    .bytes = (uint64_t)json_object_get_int64(vt_json_get(from, "bytes")),
	    .written_ns = json_object_get_int64(vt_json_get(from, "written_ns")),
	    .damaged = vt_json_get_bool(from, "damaged"),
	};
}

/* Calls take for each element of a list, the last one first, so that it can put it in front. */
static void each_backwards(struct coding *c, const struct json_object *from, const char *key,
			   void (*take)(struct coding *c, const struct json_object *entry))
{
	const struct json_object *list = vt_json_get(from, key);
	if (!json_object_is_type(list, json_type_array)) {
		c->damaged = true;
		return;
	}
	for (size_t i = json_object_array_length(list); i-- > 0;)
		take(c, json_object_array_get_idx(list, i));
}

static void take_layer(struct coding *c, const struct json_object *from)
{
	struct inventory_disk *disk = c->inventory->disks;
	struct inventory_layer *layer = inventory_new_layer(c->inventory, get_needed_path(c, from),
							    get_text(c, from, "format"));
	layer->made_for = get_count(c, from, "made_for");
	layer->keeps = get_count(c, from, "keeps");
	layer->opened = vt_json_get_bool(from, "opened");
	layer->merging = vt_json_get_bool(from, "merging") && disk->top; /* it has a base */
	layer->stamp = get_stamp(from);
	layer->in_unit = vt_path_inside(layer->path, c->directory);
	layer->below = disk->top;
	disk->top = layer;
}

static void take_disk(struct coding *c, const struct json_object *from)
{
	struct inventory_disk *disk = inventory_new_disk(c->inventory, get_text(c, from, "target"));
	disk->id = get_count(c, from, "id");
	disk->attached = vt_json_get_bool(from, "attached");
	disk->redefined = vt_json_get_bool(from, "redefined");
	disk->job = get_path(c, from, "job");
	disk->own_job = vt_json_get_bool(from, "own_job");
	disk->outside = get_path(c, from, "outside");
	disk->inside = get_path(c, from, "inside");
	disk->inside_format = get_text(c, from, "inside_format");
	disk->next = c->inventory->disks;
	c->inventory->disks = disk;
	each_backwards(c, from, "layers", take_layer);
	c->damaged |= !disk->top || disk->id == 0 || disk->id > c->inventory->last_disk;
}

static void take_former(struct coding *c, const struct json_object *from)
{
	struct inventory_former *former = inventory_alloc(c->inventory, sizeof *former);
	former->path = get_needed_path(c, from);
	former->disk = get_count(c, from, "disk");
	former->made_for = get_count(c, from, "made_for");
	former->fate = get_word(c, from, "fate", fates, G_N_ELEMENTS(fates));
	former->base = get_stamp(from);
	former->next = c->inventory->formers;
	c->inventory->formers = former;
}

static void take_other(struct coding *c, const struct json_object *from)
{
	struct inventory_other *other = inventory_alloc(c->inventory, sizeof *other);
	other->path = get_needed_path(c, from);
	other->writer = get_word(c, from, "writer", writers, G_N_ELEMENTS(writers));
	other->stamp = get_stamp(from);
	other->next = c->inventory->others;
	c->inventory->others = other;
}

static void take_states(struct coding *c, const struct json_object *from)
{
	const struct json_object *list = vt_json_get(from, "states");
	c->damaged |= !json_object_is_type(list, json_type_array);
	for (size_t i = 0; !c->damaged && i < json_object_array_length(list); i++)
		vm_states_add(&c->inventory->states,
			      get_needed_path(c, json_object_array_get_idx(list, i)));
}

struct inventory *inventory_from_json(const char *text, const char *directory)
{
	struct json_object *document = json_tokener_parse(text);
	struct inventory *inventory = inventory_new();
	struct coding c = {inventory, directory, vt_json_get_number(document, "format") != FORMAT};
	inventory->host = get_text(&c, document, "host");
	inventory->running = vt_json_get_bool(document, "running");
	inventory->derived = vt_json_get_bool(document, "derived");
	inventory->last_disk = get_count(&c, document, "last_disk");
	inventory->last_snapshot = get_count(&c, document, "last_snapshot");
	inventory->generation = get_count(&c, document, "generation");
	each_backwards(&c, document, "disks", take_disk);
	each_backwards(&c, document, "formers", take_former);
	each_backwards(&c, document, "others", take_other);
	take_states(&c, document);
	json_object_put(document);
	if (c.damaged)
		g_clear_pointer(&inventory, inventory_free);
	return inventory;
}
