// SPDX-License-Identifier: GPL-2.0-or-later
/* `vmtwin backup --list`: prints the good backups, as a table or as JSON. */
#include <string.h>

#include "commands/backups/backup.h"

static struct backup_points keep_wanted(struct backup_points *all, const char *unit)
{
	const struct backup_vm vm = unit ? backup_vm_of(unit) : (struct backup_vm){.unit = NULL};
	size_t count = 0;
	for (size_t i = 0; i < all->count; i++)
		if (all->point[i].good && (!unit || backup_is_of(&all->point[i], &vm)))
			all->point[count++] = all->point[i];
	all->count = count;
	return *all;
}

enum exit_code backup_print_list(struct backup_repository *r, const char *unit, bool json)
{
	struct vt_fail fail = {0};
	if (backup_list(r, &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	size_t listed = r->points.count;
	const struct backup_points points = keep_wanted(&r->points, unit);
	struct json_object *document = vt_json_begin(), *array = vt_json_array(document, "points");
	int width = (int)strlen("UNIT");
	for (size_t i = 0; i < points.count; i++)
		if ((int)strlen(points.point[i].unit) > width)
			width = (int)strlen(points.point[i].unit);
	if (!json && points.count == 0)
		printf("%s has no backup%s%s%s\n", r->conf.shown, unit ? " of " : "s",
		       unit ? unit : "",
		       unit && listed ? "; if the VM had another name, see `vmtwin backup --list`"
				      : "");
	else if (!json)
		printf("%-*s  %-19s  %10s  %-5s  %s\n", width, "UNIT", "TIME", "DATA", "PAIR",
		       "POINT");
	for (size_t i = 0; i < points.count; i++) {
		const struct backup_point *p = &points.point[i];
		struct json_object *to = vt_json_element(array);
		struct tm local = {0};
		char when[32];
		vt_json_text(to, "name", p->name);
		vt_json_text(to, "unit", p->unit);
		vt_json_number(to, "time", (uint64_t)p->moment);
		vt_json_number(to, "data_bytes", p->data_bytes);
		vt_json_text(to, "site", p->site);
		vt_json_bool(to, "own", p->own);
		localtime_r(&p->moment, &local);
		strftime(when, sizeof when, "%F %T", &local);
		if (!json)
			printf("%-*s  %s  %6.2f GiB  %-5s  %s\n", width, p->unit, when,
			       (double)p->data_bytes / (1 << 30), p->own ? "this" : "other",
			       p->name);
	}
	if (json)
		puts(vt_json_line(document));
	json_object_put(document);
	return EX_DONE;
}
