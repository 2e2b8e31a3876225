// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/image.h"

#include <inttypes.h>
#include <sys/stat.h>

#include "base/data/rate.h"
#include "base/files/space.h"

/* ext4 holds no file of 16 TiB, and the other host may have ext4 although this one has not. */
#define PREALLOCATED_MAX (UINT64_C(15) << 40)
#define LINE_BYTES 512
#define ZEROES_MAX (UINT64_C(1) << 30) /* in one command of qemu-io */
#define STUCK_HOURS 24 /* without growth; a source may have terabytes of zeroes in a row */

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

struct extent {
	uint64_t start, length;
	bool is_stored;	  /* in any layer */
	bool is_own_data; /* in the top one, and not known to be zeroes */
};

static bool parse_extent(const char *line, struct extent *e)
{
	e->is_stored = strstr(line, "\"data\": true");
	e->is_own_data = strstr(line, "\"depth\": 0,") && !strstr(line, "\"zero\": true");
	return strstr(line, "\"depth\": ") &&
	       sscanf(line, "%*[[{] \"start\": %" SCNu64 ", \"length\": %" SCNu64, &e->start,
		      &e->length) == 2;
}

/* An image may be deleted by what its map says, and qemu-img does not notice a full /tmp. */
static bool is_whole_map(FILE *lines)
{
	char line[LINE_BYTES];
	bool has_ended = false;
	for (rewind(lines); fgets(line, sizeof line, lines);) {
		has_ended = g_str_has_suffix(line, "]\n");
		if (!parse_extent(line, &(struct extent){}) && strcmp(line, "[]\n") != 0)
			return false;
	}
	return has_ended;
}

/* qemu-img prints a line for each extent, and there may be millions. Returns NULL if it fails. */
static FILE *open_map(const char *path, uint64_t from)
{
	FILE *lines = tmpfile();
	if (!lines)
		return NULL;
	if (vt_run_to(ARGV(QEMU_IMG, "map", "-U", "--output=json", "-s", VT_WORD("%" PRIu64, from),
			   path),
		      JOB_CALL_MS, fileno(lines), VT_DROP) != 0 ||
	    !is_whole_map(lines)) {
		fclose(lines);
		return NULL;
	}
	rewind(lines);
	return lines;
}

/* An image whose creation was cut off has one extent without a length. */
static bool next_extent(FILE *map, struct extent *e)
{
	char line[LINE_BYTES];
	while (fgets(line, sizeof line, map))
		if (parse_extent(line, e) && e->length > 0)
			return true;
	return false;
}

bool image_has_no_data(const char *path)
{
	bool has_data = false;
	FILE *map = open_map(path, 0);
	if (!map)
		return false;
	for (struct extent e; !has_data && next_extent(map, &e);)
		has_data = e.is_own_data;
	fclose(map);
	return !has_data;
}

uint64_t image_stored_bytes(const char *path)
{
	uint64_t bytes = 0;
	FILE *map = open_map(path, 0);
	if (!map)
		return 0;
	for (struct extent e; next_extent(map, &e);)
		bytes += e.is_stored ? e.length : 0;
	fclose(map);
	return bytes;
}

enum exit_code image_zero_from(struct job *job, const char *path, uint64_t from)
{
	g_autoptr(GString) commands = g_string_new("");
	FILE *map = open_map(path, from);
	if (!map)
		return job_fail(job, "cannot read the tables of %s", path);
	for (struct extent e; next_extent(map, &e);)
		for (uint64_t at = 0; e.is_own_data && at < e.length; at += ZEROES_MAX)
			g_string_append_printf(commands, "write -q -z %" PRIu64 " %" PRIu64 "\n",
					       e.start + at, MIN(e.length - at, ZEROES_MAX));
	fclose(map);
	const struct vt_run how = {VT_DROP, VT_INHERIT, .input = commands->str,
				   .keep_fd = job->lock};
	if (commands->len > 0 &&
	    vt_run_with(ARGV(VT_QEMU_IO, "-f", "qcow2", path), JOB_CALL_MS, &how) != 0)
		return job_fail(job, "cannot zero the new part of %s", path);
	return EX_DONE;
}

/* ---- writing one ----------------------------------------------------------------------------- */

struct watch {
	const char *subject, *path;
	uint64_t before, total;
	uint64_t space, grown_ns; /* what the file takes, and since when */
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
	if (space != w->space)
		w->grown_ns = now_ns;
	w->space = space;
	vt_rate_note(&w->rate, now_ns, done);
	const struct vt_progress now = {(long)(done * 100 / w->total),
					vt_rate_left_s(&w->rate, now_ns, w->total - done), w->total,
					done, vt_rate_per_s(&w->rate, now_ns)};
	job_bar_show(&w->bar, w->subject, &now);
}

static bool is_stuck(const struct watch *w)
{
	return vt_boottime_ns() - w->grown_ns > STUCK_HOURS * 3600 * VT_NS_PER_S;
}

bool image_lacks_room(const char *path)
{
	struct vt_space space;
	return vt_space_at(path, &space) && space.free_bytes < space.spare_bytes / 2;
}

enum exit_code image_write(struct job *job, const char *path, uint64_t bytes,
			   const char *const argv[])
{
	struct watch w = {job->subject,
			  path,
			  .before = space_of(path),
			  .total = MAX(bytes, 1),
			  .grown_ns = vt_boottime_ns(),
			  .bar.doing = "writing"};
	bool fits = true;
	mode_t mask = umask(0077);
	pid_t pid = vt_spawn(argv, job->lock > 0 ? job->lock : -1, 0);
	umask(mask);
	while (pid > 0 && fits && !is_stuck(&w) && !job_is_cancelled() &&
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
	if (is_stuck(&w))
		return job_fail(job,
				"%s has not grown for %d hours; a disk may hang: see `vmtwin "
				"status`",
				path, STUCK_HOURS);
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
