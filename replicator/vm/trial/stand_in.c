// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/trial/stand_in.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "vm/definition/cache.h"
#include "vm/files/seal.h"

#define OPEN_MS 10000
#define OTHER_BYTES (1 << 20) /* of the stand-in for an image that is neither raw nor qcow2 */

static bool read_blank_head(const struct vt_layer *image, uint8_t head[VT_IMAGE_SECTOR])
{
	int fd = open(image->now, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return false;
	bool whole = pread(fd, head, VT_IMAGE_SECTOR, 0) >= VT_IMAGE_HEAD;
	close(fd);
	vt_image_blank(head);
	return whole;
}

/* The first sector is written also for a raw image, because a hole is read with any alignment. */
static bool fill(int fd, const struct vt_layer *image, uid_t user, gid_t group)
{
	uint8_t head[VT_IMAGE_SECTOR] = {};
	struct stat st;
	if (vm_stat_unsealed(image->now, &st) != 0 || !S_ISREG(st.st_mode) ||
	    (image->qcow2 && !read_blank_head(image, head)))
		return false;
	bool is_raw = !image->format[0] || strcmp(image->format, "raw") == 0;
	return write(fd, head, sizeof head) == sizeof head &&
	       ftruncate(fd, is_raw || image->qcow2 ? st.st_size : OTHER_BYTES) == 0 &&
	       fchown(fd, user, group) == 0 && fchmod(fd, st.st_mode & ACCESSPERMS) == 0;
}

/* Returns QEMU's reason without the stand-in's name, which ends with its descriptor. */
static const char *reason_in(char *said, int fd)
{
	const char *name = VT_WORD("/fd/%d", fd);
	said[strcspn(said, "\n")] = '\0';
	for (char *at; (at = strstr(said, name));)
		said = at + strlen(name);
	return said + strspn(said, "': ");
}

int trial_open_stand_in(const struct vt_layer *image, const char *store, uid_t user, gid_t group,
			struct vt_fail *fail)
{
	char said[400] = "";
	int fd = open(store, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
	if (fd < 0)
		return 0;
	const struct vt_run how = {.output = VT_DROP,
				   .errors = VT_CAPTURE,
				   .captured = said,
				   .cap = sizeof said,
				   .keep_fd = fd};
	bool direct = vm_cache_of(image->disk->cache) == VM_CACHE_DIRECT;
	int code = 0;
	if (fill(fd, image, user, group))
		code = vt_run_with(ARGV("/usr/bin/setpriv", VT_WORD("--reuid=%u", user),
					VT_WORD("--regid=%u", group), "--clear-groups", VT_QEMU_IO,
					"-f", image->qcow2 ? "qcow2" : "raw", "-t",
					direct ? "none" : "writeback", "-c", "quit",
					VT_WORD("/proc/self/fd/%d", fd)),
				   OPEN_MS, &how);
	close(fd);
	if (code <= 0)
		return 0;
	return vt_fail(fail, -EACCES, "QEMU cannot open %s for writing: %s", image->path,
		       reason_in(said, fd));
}
