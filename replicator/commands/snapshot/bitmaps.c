// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A checkpoint of libvirt has a bitmap in each layer from the one in which it began up to the top.
 * If the lowest of them goes with its overlay, the others look whole, and the next incremental
 * backup would lack writes. libvirt moves it into the base, but qemu-img does not, and a raw base
 * cannot take it.
 */
#include <json-c/json.h>

#include "base/text/json_read.h"
#include "commands/snapshot/snapshot.h"

/* Returns the names of an image's bitmaps, or NULL after printing the error. */
static GStrv list_bitmaps(struct job *job, const struct inventory_layer *layer)
{
	g_autoptr(GStrvBuilder) names = g_strv_builder_new();
	if (strcmp(layer->format, "qcow2") != 0)
		return g_strv_builder_end(names);
	if (job_read(job, JOB_CALL_MS,
		     ARGV(QEMU_IMG, "info", "-U", "--output=json", "-f", "qcow2", layer->path)) !=
	    0) {
		job_fail(job, "%s cannot be read: %s", layer->path, g_strchomp(job->output));
		return NULL;
	}
	struct json_object *info = vt_json_parse(job->output, strlen(job->output));
	const struct json_object *list =
	    vt_json_get(vt_json_get(vt_json_get(info, "format-specific"), "data"), "bitmaps");
	for (size_t i = 0; i < vt_json_count(list); i++)
		g_strv_builder_add(names, vt_json_get_text(vt_json_at(list, i), "name"));
	json_object_put(info);
	return g_strv_builder_end(names);
}

enum exit_code snapshot_check_bitmaps(struct job *job, const struct inventory_disk *disk,
				      const struct inventory_layer *overlay)
{
	if (overlay == disk->top || strcmp(overlay->below->format, "qcow2") == 0)
		return EX_DONE;
	g_auto(GStrv) names = list_bitmaps(job, overlay);
	if (!names)
		return EX_FAILED;
	if (!names[0])
		return EX_DONE;
	return job_fail(job,
			"the raw image of disk %s cannot take the checkpoint %s, so the next "
			"incremental backup would lack data. Delete the newer snapshots first, or "
			"this "
			"one after `%s`",
			disk->target, names[0], VT_SHELL("vmtwin", "stop", job->unit));
}

enum exit_code snapshot_end_bitmaps(struct job *job, const struct inventory_disk *disk,
				    const struct inventory_layer *overlay)
{
	if (overlay == disk->top)
		return EX_DONE;
	g_auto(GStrv) names = list_bitmaps(job, overlay);
	if (!names || !names[0])
		return names ? EX_DONE : EX_FAILED;
	g_auto(GStrv) of_base = list_bitmaps(job, overlay->below);
	g_auto(GStrv) of_top = list_bitmaps(job, disk->top);
	if (!of_base || !of_top)
		return EX_FAILED;
	for (char **name = names; *name; name++) {
		/* A bitmap of the base records the commit's writes. */
		if (g_strv_contains((const char *const *)of_base, *name) ||
		    !g_strv_contains((const char *const *)of_top, *name))
			continue;
		job_print(job,
			  "this ends the checkpoint %s of disk %s; the next backup that needs it "
			  "is a full one",
			  *name, disk->target);
		if (job_run(job, JOB_CALL_MS,
			    ARGV(QEMU_IMG, "bitmap", "--remove", "-f", "qcow2", "--",
				 disk->top->path, *name)) != EX_DONE)
			return EX_FAILED;
	}
	return EX_DONE;
}
