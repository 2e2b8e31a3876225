// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds out which VM a unit has, and which VM a point is a backup of. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "backup/repository/internal.h"
#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/process/spawn.h"
#include "base/os/domain_files.h"
#include "base/paths.h"
#include "base/marks/outcome.h"
#include "base/text/shell.h"
#include "vm/definition/definition.h"
#include "vm/files/file.h"

/* A file for each point whose UUID had to be read from its definition. */
#define KNOWN_UUIDS VT_CACHE_DIR "/uuids"

static void take_uuid(char uuid[BACKUP_UUID_TEXT], const char *xml)
{
	DEF_AUTO struct def_vm def = def_read(xml);
	snprintf(uuid, BACKUP_UUID_TEXT, "%s", def.uuid);
}

struct backup_vm backup_vm_of(const char *unit)
{
	struct backup_vm vm = {.unit = unit};
	struct vt_unitconf conf;
	struct vt_fail doubt;
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, unit, NULL) < 0)
		return vm;
	g_autofree char *xml =
	    vm_read_file(VT_WORD("%s/data/%s.xml", conf.store, conf.domain), &doubt, NULL);
	take_uuid(vm.uuid, xml);
	if (!vm.uuid[0]) /* a lost definition is a reason for a restore */
		vt_domain_uuid_here(conf.domain, vm.uuid);
	return vm;
}

/* Reads the notes of one archive, which a list of names lacks. */
static void read_notes(const struct backup_repository *r, struct backup_point *p)
{
	g_autofree char *json = NULL;
	struct backup_points one = {.count = 0};
	struct engine_call call = {.repository = r, .stdout_text = &json};
	call.words =
	    ARGV("list", "--bypass-lock", "--json", "--glob-archives", p->id, "--format={comment}");
	int rc = engine_run(&call, NULL);
	p->unopened = rc == -EUCLEAN;
	if (rc == 0 && json && backup_points_decode(&one, BACKUP_BORG, json, "") == 0)
		backup_points_inherit(&(struct backup_points){.point = p, .count = 1}, &one);
	free(one.point);
}

/* Returns -ENOENT if the point has no such file. The caller frees *text, also after a failure. */
static int read_text(const struct backup_repository *r, const struct backup_point *p,
		     const char *file, char **text)
{
	struct engine_call call = {.repository = r, .stdout_text = text};
	call.words = r->conf.engine == BACKUP_BORG
			 ? ARGV("extract", "--bypass-lock", "--stdout", VT_WORD("::%s", p->id),
				VT_WORD("pp:%s", file))
			 : ARGV("dump", RESTIC_READS, p->id, VT_WORD("/%s", file));
	int rc = engine_run(&call, NULL);
	return rc == 0 && !*text ? -EFBIG : rc;
}

static void read_definition(const struct backup_repository *r, struct backup_point *p)
{
	struct vt_unitconf conf;
	g_autofree char *settings = NULL;
	g_autofree char *xml = NULL;
	int rc = read_text(r, p, BACKUP_UNIT_FILE, &settings);
	if (rc == 0)
		rc = vt_unitconf_parse(&conf, p->unit, settings, BACKUP_UNIT_FILE, NULL);
	p->holds_no_vm = rc == -ENOENT;
	if (rc >= 0 && read_text(r, p, VT_WORD(BACKUP_FILES "/%s.xml", conf.domain), &xml) == 0)
		take_uuid(p->uuid, xml);
	if (!p->uuid[0])
		return;
	mkdir(VT_CACHE_DIR, 0700);
	mkdir(KNOWN_UUIDS, 0700);
	vt_put_file(KNOWN_UUIDS, p->name, p->uuid, 0600);
}

static void identify(const struct backup_repository *r, struct backup_point *p)
{
	char known[2 * BACKUP_UUID_TEXT];
	if (vt_read_file(VT_WORD(KNOWN_UUIDS "/%s", p->name), known, sizeof known, NULL) == 0 &&
	    strlen(known) == sizeof p->uuid - 1)
		memcpy(p->uuid, known, sizeof p->uuid);
	if (!p->uuid[0] && r->conf.engine == BACKUP_BORG)
		read_notes(r, p);
	if (!p->uuid[0] && !p->unopened)
		read_definition(r, p);
}

void backup_identify(struct backup_repository *r, const struct backup_vm *vm)
{
	for (struct backup_point *p = r->points.point; p < r->points.point + r->points.count; p++)
		if (p->good && !p->uuid[0] && !p->holds_no_vm && !p->unopened &&
		    backup_had_name(&r->points, vm, p->unit))
			identify(r, p);
	backup_mark_doubtful(&r->points);
}

void backup_mark_recorded_doubts(struct backup_points *points)
{
	for (struct backup_point *p = points->point; p < points->point + points->count; p++) {
		struct vt_outcome doubt;
		if (!p->own || !p->good || !vt_outcome_load(p->unit, VT_DOUBT, &doubt) ||
		    !backup_is_doubted(p, (struct backup_doubt){doubt.since, doubt.until}))
			continue;
		const struct backup_vm vm = backup_vm_of(p->unit);
		p->doubtful |= backup_is_of(p, &vm);
	}
}
