// SPDX-License-Identifier: GPL-2.0-or-later
/* backup.conf, and the lists and messages of borg and restic: any bytes. A point's name says what
 * it is. */
#include "tests/fuzz/fuzz.h"

#include "backup/repository/internal.h"

static bool has_newer_format(const struct backup_points *points)
{
	for (size_t i = 0; i < points->count; i++)
		if (points->point[i].format > BACKUP_FORMAT)
			return true;
	return false;
}

/* An id becomes an argument of restic, and a part of a path. */
static void check_ids(const char *text)
{
	static struct object_ids ids;
	ids.count = 0;
	output_parse_ids(text, OUTPUT_BAD_PACK, &ids);
	output_parse_ids(text, OUTPUT_UNREADABLE_PACK, &ids);
	output_parse_ids(text, OUTPUT_BAD_TREE, &ids);
	for (size_t i = 0; i < ids.count; i++)
		require(ids.id[i][0] && !ids.id[i][strspn(ids.id[i], HEX)]);
	ids.count = 0;
	output_parse_bad_entries(text, &ids);
	for (size_t i = 0; i < ids.count; i++)
		require(!ids.id[i][strspn(ids.id[i], "0123456789@")]);
}

static void check_list(enum backup_engine engine, const char *text)
{
	struct backup_points points;
	backup_points_decode(&points, engine, text, "0000000a");
	for (size_t i = 0; i < points.count; i++) {
		struct backup_point p = points.point[i];
		backup_name(&p);
		require(vt_unit_name_ok(p.unit) && strcmp(p.name, points.point[i].name) == 0 &&
			p.id[0] != '-');
		const struct backup_point *picked =
		    backup_pick(&points, &(struct backup_vm){.unit = p.unit}, p.name, 0, NULL);
		require(picked ? picked->good : !p.good || has_newer_format(&points));
	}
	output_mark_damaged_archives(text, &points);
	output_parse_damaged_foreign(text, &(struct backup_foreign_archives){.count = 0});
	require(points.count == 0 || backup_archives_count(engine, text) >= (long)points.count);
	output_mark_found_snapshots(text, &points);
	free(points.point);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct backup_conf conf;
	char *text = strndup((const char *)data, size);
	require(text != NULL);
	check_list(BACKUP_BORG, text);
	check_list(BACKUP_RESTIC, text);
	if (backup_conf_parse(&conf, text, "f", NULL) == 0) {
		require(conf.target[0] && conf.hour < 24 && conf.patience_s > 0);
		backup_conf_skips(&conf, "vm1");
		backup_conf_censor(&conf, text);
	}
	check_ids(text);
	require(!output_reports_endless_retries(text) || output_reports_unreadable(text));
	require(output_explain_failure(&conf, "host1", "it", text, &(struct vt_fail){}) < 0);
	free(text);
	return 0;
}
