// SPDX-License-Identifier: GPL-2.0-or-later
/* The errands that only report: a log, the free space, a drill's picture, an installation. */
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/job/report.h"
#include "base/files/space.h"
#include "base/marks/outcome.h"
#include "base/logs/unit_log_read.h"
#include "base/marks/update.h"
#include "commands/errands/internal.h"
#include "commands/job/binary.h"

#define LOG_LINES_MAX 10000
#define LOG_BYTES_MAX (ERRAND_TEXT_MAX - 128)

/* The request's text is "LINES INODE OFFSET". Prints "INODE OFFSET CUT", then the lines. */
enum exit_code errand_show_log(struct errand_task *t)
{
	struct vt_unit_log_position mark;
	unsigned long lines;
	char *text = NULL;
	size_t len = 0;
	if (sscanf(t->request->text, "%lu %llu %llu", &lines, &mark.inode, &mark.offset) != 3)
		return errand_answer(t, EX_FAILED, "the request is not understood");
	FILE *all = open_memstream(&text, &len);
	int rc = -ENOMEM;
	if (all)
		rc = vt_unit_log_print(t->request->unit[0] ? t->request->unit : VT_JOBS_LOG,
				       lines < LOG_LINES_MAX ? lines : LOG_LINES_MAX, &mark, all);
	if (all && fclose(all) != 0)
		rc = -ENOMEM;
	if (rc == 0 || rc == -ENOENT) {
		/* LOG_LINES_MAX lines are longer than a reply, so this detects both limits. */
		bool cut = len > LOG_BYTES_MAX;
		const char *from =
		    cut ? memchr(text + len - LOG_BYTES_MAX, '\n', LOG_BYTES_MAX) : NULL;
		fprintf(t->out, "%llu %llu %d\n%s", mark.inode, mark.offset, cut,
			from ? from + 1 : text);
	}
	free(text);
	if (rc == 0 || rc == -ENOENT)
		return EX_DONE;
	return errand_answer(t, EX_FAILED, strerror(-rc));
}

/* Prints the free and the spare bytes for the unit's store. If there is no such unit here, the
 * request's text says where its store would be. */
enum exit_code errand_show_room(struct errand_task *t)
{
	struct vt_space space;
	bool known = vt_unitconf_load(&t->conf, t->self->unit_dir, t->request->unit, NULL) == 0;
	if (!vt_space_at(known ? t->conf.store : t->request->text, &space))
		return errand_answer(t, EX_FAILED, "the free space is not known");
	fprintf(t->out, "%" PRIu64 " %" PRIu64 "\n", space.free_bytes, space.spare_bytes);
	return EX_DONE;
}

/*
 * Prints a piece of the drill's picture in base64, or nothing after the last piece. The request's
 * text is the number of the piece.
 */
enum exit_code errand_show_picture(struct errand_task *t)
{
	static char piece[VT_PICTURE_PIECE];
	int fd = vt_outcome_open_picture(t->conf.name);
	if (fd < 0)
		return errand_answer(t, EX_FAILED, "the picture of the last drill is not there");
	off_t at = (off_t)(uint16_t)strtoul(t->request->text, NULL, 10) * VT_PICTURE_PIECE;
	ssize_t n = pread(fd, piece, sizeof piece, at);
	close(fd);
	if (n < 0 || !binary_encode(t->out, piece, (size_t)n))
		return errand_answer(t, EX_FAILED, "the picture cannot be read");
	return EX_DONE;
}

enum exit_code errand_show_installing(struct errand_task *)
{
	return vt_is_installing() ? (enum exit_code)VT_INSTALLING_EXIT : EX_DONE;
}
