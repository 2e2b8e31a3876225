// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/image.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/data/rate.h"
#include "base/os/space.h"

/* ext4 holds no file of 16 TiB, and the other host may have ext4 although this one has not. */
#define PREALLOCATED_MAX (UINT64_C(15) << 40)
#define LENGTH_KEY "\"length\": "

const char *image_preallocation(const char *format, uint64_t cluster, uint64_t file_bytes)
{
	bool has_few_tables = cluster == 0 || cluster >= IMAGE_CLUSTER;
	if (strcmp(format, "qcow2") == 0 && has_few_tables && file_bytes <= PREALLOCATED_MAX)
		return "metadata";
	return "off";
}

/* A cluster of 64 KiB has 8 bytes in the map and 2 for its reference count; 1 is for the host. */
uint64_t image_tables_bytes(uint64_t disk_bytes)
{
	return (disk_bytes <= PREALLOCATED_MAX ? disk_bytes / IMAGE_CLUSTER * 11 : 0) + (2u << 20);
}

struct map {
	uint64_t stored_bytes; /* in any layer */
	bool has_own_data;
};

/* qemu-img prints a line for each extent, and there may be millions. */
static bool read_map(const char *path, struct map *map)
{
	char line[512];
	FILE *lines = tmpfile();
	if (!lines)
		return false;
	bool whole = vt_run_to(ARGV(QEMU_IMG, "map", "-U", "--output=json", path), JOB_CALL_MS,
			       fileno(lines), VT_DROP) == 0;
	*map = (struct map){};
	for (rewind(lines); fgets(line, sizeof line, lines);) {
		const char *length = strstr(line, LENGTH_KEY);
		if (!length)
			continue;
		uint64_t bytes = strtoull(length + strlen(LENGTH_KEY), NULL, 10);
		if (strstr(line, "\"data\": true"))
			map->stored_bytes += bytes;
		/* An image whose creation was cut off has one extent without a length. */
		if (bytes > 0 && strstr(line, "\"depth\": 0,") && strstr(line, "\"zero\": false"))
			map->has_own_data = true;
	}
	fclose(lines);
	return whole;
}

bool image_has_no_data(const char *path)
{
	struct map map;
	return read_map(path, &map) && !map.has_own_data;
}

uint64_t image_stored_bytes(const char *path)
{
	struct map map;
	if (!read_map(path, &map))
		return 0;
	return map.stored_bytes;
}

/* ---- writing one ----------------------------------------------------------------------------- */

struct watch {
	const char *subject, *path;
	uint64_t before, total;
	struct vt_rate rate;
	struct job_bar bar;
};

static uint64_t space_of(const char *path)
{
	struct stat st;
	if (stat(path, &st) != 0)
		return 0;
	return (uint64_t)st.st_blocks * 512;
}

static void show_progress(struct watch *w)
{
	uint64_t now_ns = vt_boottime_ns(), space = space_of(w->path);
	uint64_t done = MIN(space - MIN(space, w->before), w->total - 1);
	vt_rate_note(&w->rate, now_ns, done);
	const struct vt_progress now = {(long)(done * 100 / w->total),
					vt_rate_left_s(&w->rate, now_ns, w->total - done), w->total,
					done, vt_rate_per_s(&w->rate, now_ns)};
	job_bar_show(&w->bar, w->subject, &now);
}

bool image_lacks_room(const char *path)
{
	struct vt_space space;
	return vt_space_at(path, &space) && space.free_bytes < space.spare_bytes / 2;
}

enum exit_code image_write(struct job *job, const char *path, uint64_t bytes,
			   const char *const argv[])
{
	struct watch w = {job->subject, path, .before = space_of(path), .total = MAX(bytes, 1)};
	bool fits = true;
	mode_t mask = umask(0077);
	pid_t pid = vt_spawn(argv, job->lock > 0 ? job->lock : -1, 0);
	umask(mask);
	while (pid > 0 && fits && !job_is_cancelled() &&
	       !vt_child_wait_for_exit(pid, JOB_POLL_MS)) {
		show_progress(&w);
		fits = !image_lacks_room(path);
	}
	int code = vt_child_finish(pid, 0);
	job_bar_end(&w.bar);
	if (job_is_cancelled())
		return job_fail(job, "it was cancelled");
	if (!fits)
		return job_fail(job, "the rest of the free space is needed by the running VMs; "
				     "make room");
	if (code != 0)
		return job_fail(job, "%s could not write %s", argv[0], path);
	return EX_DONE;
}

enum exit_code image_create(struct job *job, const char *path, uint64_t disk_bytes)
{
	const char *option =
	    VT_WORD("preallocation=%s", image_preallocation("qcow2", 0, disk_bytes));
	return image_write(job, path, image_tables_bytes(disk_bytes),
			   ARGV(QEMU_IMG, "create", "-q", "-f", "qcow2", "-o", option, path,
				VT_WORD("%" PRIu64, disk_bytes)));
}
