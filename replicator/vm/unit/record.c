// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/unit/record.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "protocol/core/transition.h"
#include "vm/unit/dirs.h"

static const char *const slot_names[2] = {"slot0", "slot1"};

static void print_time(FILE *out, time_t when)
{
	char text[32];
	struct tm tm;
	if (gmtime_r(&when, &tm) && strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &tm) > 0)
		fputs(text, out);
}

static const char *members_text(const struct core_era *era)
{
	if (era->members == 3)
		return "both";
	return era->members == 1 ? "slot 0 alone" : "slot 1 alone";
}

static void print_record(FILE *out, const struct meta_record *rec)
{
	const struct core_durable *d = &rec->durable;
	fprintf(out, "  generation %llu\n  standing %s\n  lease %u ms\n  fork known %d\n  unit id ",
		(unsigned long long)rec->generation,
		core_machine_state_name(CORE_OF_STANDING, d->standing), d->lease_ms, d->fork);
	for (int i = 0; i < 16; i++)
		fprintf(out, "%02x", d->unit_id[i]);
	fprintf(out, "\n  %u eras: number, id, writer's slot, members, flags\n", d->log.count);
	for (uint32_t i = 0; i < d->log.count; i++) {
		const struct core_era *e = &d->log.era[i];
		fprintf(out, "    %llu %016llx %u %s%s%s%s\n", (unsigned long long)e->number,
			(unsigned long long)e->id, e->writer, members_text(e),
			e->flags & CORE_ERA_FORCED ? ", forced" : "",
			e->flags & CORE_ERA_CONFIRMED ? ", confirmed" : "",
			e->flags & CORE_ERA_TAIL ? ", tail" : "");
	}
}

/* Reads one slot's record. Returns 0, an error of meta_decode(), or a negative errno. */
static int read_slot(const char *store, int slot, char *path, struct meta_record *rec, time_t *when)
{
	uint8_t bytes[META_SLOT_SIZE];
	struct stat st = {};
	if (dir_join(path, store, slot == 0 ? "meta/slot0" : "meta/slot1") < 0)
		return -ENAMETOOLONG;
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return -errno;
	ssize_t n = -1;
	if (fstat(fd, &st) == 0)
		n = pread(fd, bytes, sizeof bytes, 0);
	int rc;
	if (n < 0)
		rc = -errno;
	else if (n != (ssize_t)sizeof bytes)
		rc = -EBADMSG;
	else
		rc = meta_decode(rec, bytes);
	close(fd);
	*when = st.st_mtim.tv_sec;
	return rc;
}

static int read_both(const char *store, struct meta_record *out, time_t *when, int *damaged)
{
	char path[DIR_PATH_MAX];
	struct meta_record rec[2] = {};
	time_t at[2] = {};
	int rc[2];
	for (int i = 0; i < 2; i++)
		rc[i] = read_slot(store, i, path, &rec[i], &at[i]);
	for (int i = 0; i < 2; i++) /* not damaged, so it may be the newer one */
		if (rc[i] != 0 && rc[i] != -EBADMSG && rc[i] != -ENODATA)
			return rc[i];
	if (rc[0] != 0 && rc[1] != 0)
		return rc[0];
	int best = meta_choose(rec, rc, damaged);
	if (best < 0)
		return best;
	*out = rec[best];
	*when = at[best];
	return 0;
}

int record_read(const char *store, struct meta_record *out, time_t *when)
{
	int damaged;
	return read_both(store, out, when, &damaged);
}

int record_read_as_worker(const char *store, struct core_durable *out, time_t *when)
{
	struct meta_record rec = {};
	int damaged = 0, rc = read_both(store, &rec, when, &damaged);
	*out = rec.durable;
	if (damaged)
		meta_distrust(out);
	return rc;
}

static void print_slot(FILE *out, const char *store, int slot)
{
	char path[DIR_PATH_MAX];
	struct meta_record rec = {};
	time_t when = 0;
	int rc = read_slot(store, slot, path, &rec, &when);
	fprintf(out, "%s, written ", slot_names[slot]);
	print_time(out, when);
	fputc('\n', out);
	if (rc == 0)
		print_record(out, &rec);
	else if (rc == -EBADMSG)
		fprintf(out, "  damaged, or being written at this moment\n");
	else if (rc == -ENODATA)
		fprintf(out, "  never written\n");
	else if (rc == -EPROTONOSUPPORT)
		fprintf(out, "  written by another version of vmtwin\n");
	else
		fprintf(out, "  %s\n", strerror(-rc));
}

void record_print_slots(FILE *out, const char *store)
{
	print_slot(out, store, 0);
	print_slot(out, store, 1);
}

void record_print_line(FILE *out, const struct meta_record *rec, time_t when)
{
	static const char *const meaning[] = {
	    [CORE_SYNCING] = "incomplete or empty",
	    [CORE_OUTDATED] = "the other host has writes that this copy lacks",
	    [CORE_PAIRED] = "up to date when last in use; the other host may have continued alone",
	    [CORE_SOLO] = "it has writes that the other host lacks",
	};
	const struct core_durable *d = &rec->durable;
	fprintf(out, "standing %s (%s), %slast era %llu, recorded ",
		core_machine_state_name(CORE_OF_STANDING, d->standing), meaning[d->standing],
		d->fork ? "a fork is known, " : "",
		(unsigned long long)(d->log.count ? d->log.era[d->log.count - 1].number : 0));
	print_time(out, when);
	fputc('\n', out);
}
