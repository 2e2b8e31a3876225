// SPDX-License-Identifier: GPL-2.0-or-later
/* The beginning of a disk image, and a backing file's name: any bytes. */
#include "tests/fuzz/fuzz.h"

#include <sys/mman.h>
#include <unistd.h>

#include "vm/files/image.h"

static void read_name(const char *text)
{
	char out[VT_PATH_MAX];
	if (!vt_path_resolve_backing("/srv/vm1/a.qcow2", text, out))
		return;
	require(out[0] == '/' && memchr(out, '\0', sizeof out) && !strstr(out, "/../") &&
		!strstr(out, "/./") && !strstr(out, "//"));
}

static void read_names(const uint8_t *data, size_t size)
{
	struct vt_image image;
	struct vt_image_names n;
	int fd = memfd_create("image", 0);
	require(fd >= 0 && write(fd, data, size) == (ssize_t)size &&
		vt_image_names(fd, &image, &n) >= 0);
	require(memchr(n.backing, '\0', sizeof n.backing) &&
		memchr(n.backing_format, '\0', sizeof n.backing_format) &&
		memchr(n.data_file, '\0', sizeof n.data_file));
	close(fd);
}

static void blank(const uint8_t *data, size_t size)
{
	uint8_t head[VT_IMAGE_SECTOR] = {};
	struct vt_image image;
	memcpy(head, data, size < sizeof head ? size : sizeof head);
	vt_image_blank(head);
	require(!vt_image_parse(head, &image) ||
		!(image.len || image.data_file || image.dirty || image.encrypted));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	uint8_t head[VT_IMAGE_HEAD] = {};
	struct vt_image image;
	memcpy(head, data, size < sizeof head ? size : sizeof head);
	require(!vt_image_parse(head, &image) ||
		(image.len < VT_PATH_MAX && (image.len == 0 || image.offset >= 20)));
	read_names(data, size);
	blank(data, size);
	char *text = text_of(data, size);
	read_name(text);
	free(text);
	return 0;
}
