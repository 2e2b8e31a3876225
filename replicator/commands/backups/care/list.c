// SPDX-License-Identifier: GPL-2.0-or-later
/* `vmtwin backup --list`: prints the good backups, as a table or as JSON. */
#include <string.h>
#include <sys/param.h>

#include "commands/backups/care/care.h"

static void keep_wanted(struct backup_points *all, const struct backup_vm *vm)
{
	size_t count = 0;
	for (size_t i = 0; i < all->count; i++)
		if (all->point[i].good && (!vm || backup_is_of(&all->point[i], vm)))
			all->point[count++] = all->point[i];
	all->count = count;
}

static void print_json(const struct backup_points *points)
{
	struct json_object *document = vt_json_begin(), *array = vt_json_array(document, "points");
	for (size_t i = 0; i < points->count; i++) {
		const struct backup_point *p = &points->point[i];
		struct json_object *to = vt_json_element(array);
		vt_json_text(to, "name", p->name);
		vt_json_text(to, "unit", p->unit);
		vt_json_text_or_null(to, "uuid", p->uuid);
		vt_json_number(to, "time", (uint64_t)p->moment);
		vt_json_number(to, "data_bytes", p->data_bytes);
		vt_json_text(to, "site", p->site);
		vt_json_bool(to, "own", p->own);
		vt_json_bool(to, "partial", p->partial);
		vt_json_bool(to, "frequent", p->frequent);
		vt_json_bool(to, "doubtful", p->doubtful);
	}
	puts(vt_json_line(document));
	json_object_put(document);
}

static void print_table(const struct backup_points *points)
{
	int width = (int)strlen("UNIT");
	for (size_t i = 0; i < points->count; i++)
		width = MAX(width, (int)strlen(points->point[i].unit));
	printf("%-*s  %-19s  %10s  %-5s  %-8s  %s\n", width, "UNIT", "TIME", "DATA", "PAIR", "UUID",
	       "POINT");
	for (size_t i = 0; i < points->count; i++) {
		const struct backup_point *p = &points->point[i];
		struct tm local = {};
		char when[32];
		localtime_r(&p->moment, &local);
		strftime(when, sizeof when, "%F %T", &local);
		printf("%-*s  %s  %6.2f GiB  %-5s  %-8.8s  %s%s%s%s\n", width, p->unit, when,
		       (double)p->data_bytes / (1 << 30), p->own ? "this" : "other",
		       p->uuid[0] ? p->uuid : "-", p->name, p->frequent ? "  frequent" : "",
		       p->partial ? "  partial" : "", p->doubtful ? "  doubtful" : "");
	}
}

enum exit_code backup_print_list(struct backup_repository *r, const char *unit, bool json)
{
	struct vt_fail fail = {};
	struct backup_vm vm;
	size_t namesakes = 0;
	if (backup_list(r, &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	if (unit) {
		vm = backup_vm_of(unit);
		backup_identify(r, &vm);
		namesakes = backup_count_namesakes(&r->points, &vm);
	}
	bool may_be_renamed = unit && r->points.count > namesakes;
	keep_wanted(&r->points, unit ? &vm : NULL);
	backup_mark_recorded_doubts(&r->points);
	if (json)
		print_json(&r->points);
	else if (r->points.count > 0)
		print_table(&r->points);
	else
		printf("%s has no backup%s%s%s\n", r->conf.shown, unit ? " of " : "s",
		       unit ? unit : "",
		       may_be_renamed ? "; if the VM had another name, see `vmtwin backup --list`"
				      : "");
	if (!json && namesakes > 0)
		printf("Backups of other VMs that were called %s: %zu; `vmtwin backup --list` "
		       "shows "
		       "them\n",
		       unit, namesakes);
	if (r->unopened)
		vt_error(EX_DONE,
			 "a backup is damaged, so this list may be incomplete; run `vmtwin "
			 "backup --check`");
	return EX_DONE;
}
