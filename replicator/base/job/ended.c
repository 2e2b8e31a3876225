// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/job/ended.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "base/files/dir.h"
#include "base/files/replace.h"
#include "base/text/shell.h"
#include "base/text/text.h"

#define KEPT_NS (3600 * VT_NS_PER_S)

/* A file is named after that time. Returns 0 for any other, such as one that is being written. */
static uint64_t boottime_of(const char *name)
{
	char *end;
	uint64_t ns = strtoull(name, &end, 10);
	return *end ? 0 : ns;
}

static void forget_old(uint64_t now_ns)
{
	VT_DIR_EACH (e, VT_JOB_ENDED_DIR)
		if (boottime_of(e.name) > 0 && boottime_of(e.name) + KEPT_NS < now_ns)
			unlinkat(e.dir, e.name, 0);
}

void vt_job_log_end(const struct vt_job *job, const char *unit, const char *ending)
{
	struct vt_kv kv;
	uint64_t now_ns = vt_boottime_ns();
	vt_job_log(job, unit, ending);
	vt_kv_init(&kv);
	vt_job_put(job, &kv);
	vt_kv_add(&kv, "unit", "%s", unit);
	vt_kv_add(&kv, "ending", "%s", ending);
	vt_kv_add(&kv, "time", "%lld", (long long)time(NULL));
	mkdir(VT_JOB_ENDED_DIR, 0700);
	forget_old(now_ns);
	vt_write_file(VT_WORD(VT_JOB_ENDED_DIR "/%" PRIu64, now_ns),
		      (struct vt_new_file){kv.bytes, kv.len, .mode = 0600});
}

static bool read_end(int dir, const char *name, struct vt_job_end *end)
{
	char bytes[VT_KV_MAX];
	struct vt_kv kv;
	int fd = openat(dir, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (fd < 0)
		return false;
	ssize_t len = read(fd, bytes, sizeof bytes);
	close(fd);
	if (len <= 0 || vt_kv_decode(&kv, bytes, (size_t)len) != 0)
		return false;
	const char *unit = vt_kv_get(&kv, "unit"), *ending = vt_kv_get(&kv, "ending");
	if (!unit || !ending)
		return false;
	*end = (struct vt_job_end){.boottime_ns = boottime_of(name),
				   .time = vt_kv_long(&kv, "time", 0),
				   .job = vt_job_take(&kv, "")};
	vt_text_line(end->unit, sizeof end->unit, unit);
	vt_text_line(end->ending, sizeof end->ending, ending);
	return end->time > 0 && end->job.kind != VT_JOB_NONE;
}

void vt_job_visit_ended(uint64_t since_ns, void (*visit)(const struct vt_job_end *, void *ctx),
			void *ctx)
{
	struct vt_job_end end;
	VT_DIR_EACH (e, VT_JOB_ENDED_DIR)
		if (boottime_of(e.name) > since_ns && read_end(e.dir, e.name, &end))
			visit(&end, ctx);
}
