// SPDX-License-Identifier: GPL-2.0-or-later
/* The saved definition of a domain: any bytes as the file, and any bytes as what is saved in it. */
#include "tests/fuzz/fuzz.h"

#include "vm/definition/portable.h"
#include "vm/inventory/comment.h"

#define NOWHERE "/nonexistent/vm"

static void read_file(const char *text)
{
	static struct vm_saved saved;
	vm_saved_free(&saved);
	vm_saved_parse(text, &saved);
	require(saved.xml_len <= strlen(text) && saved.unused_count <= saved.unused_room &&
		memchr(saved.host, '\0', sizeof saved.host));
	require(!saved.intact || saved.host[0]);
	for (unsigned i = 0; i < saved.unused_count; i++)
		require(saved.unused[i].path[0] && memchr(saved.unused[i].path, '\0', VT_PATH_MAX));
	require(saved.states.count <= VM_STATES_MAX &&
		memchr(saved.former, '\0', sizeof saved.former));
	for (unsigned i = 0; i < saved.disk_count; i++)
		require(vm_saved_disk(&saved, saved.disk[i].target) == &saved.disk[i]);
	struct images *images = images_new(&(struct vt_disks){.directory = NOWHERE, .at = NOWHERE});
	struct inventory *inventory = inventory_new();
	inventory_derive(inventory, images, &saved);
	for (const struct inventory_disk *disk = inventory->disks; disk; disk = disk->next)
		require(disk->id && disk->top->path[0]);
	inventory_free(inventory);
	images_free(images);
}

/* Takes n bytes off the text for a path; an empty one is none. */
static size_t take_path(const char *text, size_t n, char out[VT_PATH_MAX])
{
	size_t len = strnlen(text, n < VT_PATH_MAX - 1 ? n : VT_PATH_MAX - 1);
	memcpy(out, text, len);
	out[len] = '\0';
	return len;
}

/* What is saved is what is read, whatever the definition and the images' names look like. */
static void save_and_read(const char *text)
{
	static struct vm_saved wrote, read;
	vm_saved_free(&wrote);
	vm_saved_free(&read);
	wrote = (struct vm_saved){.host = "host-1.example"};
	const char *at = text;
	while (wrote.unused_count < 3) {
		char path[VT_PATH_MAX];
		size_t len = take_path(at, (unsigned char)*at % 40u, path);
		if (!len)
			break;
		struct vm_unused *u = vm_saved_add(&wrote);
		if (!u)
			break;
		*u = (struct vm_unused){.written = {.tv_sec = -5 + (long)len,
						    .tv_nsec = 999999999 - (long)len},
					.size = UINT64_MAX - len,
					.writer = (enum vm_writer)(len % 3)};
		memcpy(u->path, path, len + 1);
		at += len;
	}
	struct vm_disk *disk = vm_saved_add_disk(&wrote, "vda");
	require(disk != NULL);
	at += take_path(at, (unsigned char)*at % 40u, disk->image);
	take_path(at, (unsigned char)*at % 40u, disk->outside);
	char *file = vm_saved_format(text, &wrote);
	require(file != NULL);
	vm_saved_parse(file, &read);
	char *portable = vm_portable(text);
	require(portable && strlen(portable) <= strlen(text) && read.xml_len == strlen(portable));
	require(vm_saved_had_sum(text, read.sum) && vm_saved_had_sum(text, vm_saved_sum(text)));
	free(portable);
	require(read.intact && strcmp(read.host, wrote.host) == 0 &&
		read.unused_count == wrote.unused_count);
	require(read.disk_count == 1 && strcmp(read.disk->image, disk->image) == 0 &&
		strcmp(read.disk->outside, disk->outside) == 0);
	for (unsigned i = 0; i < wrote.unused_count; i++) {
		const struct vm_unused *a = &wrote.unused[i], *b = &read.unused[i];
		require(strcmp(a->path, b->path) == 0 && a->size == b->size &&
			a->writer == b->writer && a->written.tv_sec == b->written.tv_sec &&
			a->written.tv_nsec == b->written.tv_nsec);
	}
	free(file);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = text_of(data, size);
	read_file(text);
	save_and_read(text);
	free(text);
	return 0;
}
