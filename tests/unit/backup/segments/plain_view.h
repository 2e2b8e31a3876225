/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A plain directory in the place of a view, with one large file, and the worker's part by hand. */
#ifndef VMTWIN_TESTS_UNIT_BACKUP_SEGMENTS_PLAIN_VIEW_H
#define VMTWIN_TESTS_UNIT_BACKUP_SEGMENTS_PLAIN_VIEW_H

#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "backup/segments/hashing.h"
#include "backup/view/internal.h"
#include "base/text/shell.h"

#define SEGMENTS 14
#define DAY ((time_t)86400)

static char home[] = "/tmp/vmtwin-test-segments-XXXXXX";
static struct view view;
static struct hashing hashing;
static struct store_written *written;
static uint64_t table_id;
static int disk;
static struct vt_fail why;

/* Returns the exit status of a line for the shell, which runs in `home`. */
static inline int shell(const char *line)
{
	return system(VT_WORD("cd %s && %s", home, line));
}

static inline void put(uint64_t offset, const char *text)
{
	assert_int_equal(pwrite(disk, text, strlen(text), (off_t)offset), strlen(text));
}

static inline void guest_writes(uint64_t offset, const char *text)
{
	put(offset, text);
	store_written_add(written, view.shared->birth[0].inode, offset, offset + strlen(text));
}

/* Hashes with these settings, an hour after the last time. */
static inline void hash(struct hashing settings)
{
	const struct store_written_head head = {.table = table_id, .next_table = table_id + 1};
	uint8_t *bytes = store_written_encode(written, &head, &view.shared->written_bytes);
	memcpy(view.shared->written, bytes, view.shared->written_bytes);
	free(bytes);
	view.moment += 3600;
	hashing_close(&hashing);
	hashing = settings;
	hashing.view = &view;
	hashing.store = home;
	assert_int_equal(hashing_open(&hashing, &why), 0);
	assert_int_equal(hashing_run(&hashing, &why), 0);
	assert_int_equal(hashing_store(&hashing), 0);
}

/* ... and the worker hears of it. */
static inline void back_up(struct hashing settings)
{
	hash(settings);
	table_id++;
	store_written_free(written);
	written = store_written_new();
}

static inline int setup(void **)
{
	struct stat st;
	strcpy(home + sizeof home - 7, "XXXXXX");
	if (!mkdtemp(home) ||
	    shell("mkdir -p meta source/files && echo small >source/files/vm.xml") != 0)
		return -1;
	view = (struct view){.moment = 1000 * DAY,
			     .end_fd = -1,
			     .shared = calloc(1, sizeof *view.shared)};
	snprintf(view.directory, sizeof view.directory, "%s/source/files", home);
	disk = open(VT_WORD("%s/my disk", view.directory), O_RDWR | O_CREAT, 0640);
	if (!view.shared || disk < 0 || fstat(disk, &st) < 0 || ftruncate(disk, 3L << 30) < 0)
		return -1;
	view.shared->birth[0] = (struct view_birth){st.st_ino, 1};
	for (uint64_t i = 0; i < SEGMENTS; i++)
		put(i * STORE_SEGMENT + i * SEGMENT_STEP, VT_WORD("segment %d", (int)i));
	written = store_written_new();
	table_id = 0;
	why = (struct vt_fail){};
	back_up((struct hashing){});
	return 0;
}

static inline int teardown(void **)
{
	hashing_close(&hashing);
	store_written_free(written);
	free(view.shared);
	close(disk);
	return shell(VT_WORD("rm -r %s", home));
}

#endif
