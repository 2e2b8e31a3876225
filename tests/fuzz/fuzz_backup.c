// SPDX-License-Identifier: GPL-2.0-or-later
/* backup.conf, and the lists of borg and restic: any bytes. A point's name says what it is. */
#include "tests/fuzz/fuzz.h"

#include "backup/internal.h"

static void check_list(enum backup_engine engine, const char *text)
{
	struct backup_points points;
	backup_points_decode(&points, engine, text, NULL, "0000000a");
	for (size_t i = 0; i < points.count; i++) {
		struct backup_point p = points.point[i];
		backup_name(&p);
		require(vt_unit_name_ok(p.unit) && strcmp(p.name, points.point[i].name) == 0 &&
			p.id[0] != '-');
		const struct backup_point *picked = backup_pick(&points, p.unit, p.name, NULL);
		require(picked ? picked->good : !p.good);
	}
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
	free(text);
	return 0;
}
