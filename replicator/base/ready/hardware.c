// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/ready/hardware.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/text/text.h"

#define KEY_TEXT 64
#define VALUE_TEXT 400
#define SUMMARY_BYTES 160 /* of the key "hw" with its longest value */
#define NAME "%15[^ ]"	  /* for sscanf(): VT_HARDWARE_NAME */
#define AMOUNT(number) " %" number " %" number " %" number

/* Returns false if the pair would leave no room for the summary. */
static bool put_device(struct vt_kv *kv, size_t max_bytes, const char *kind, unsigned index,
		       const char *value)
{
	char key[KEY_TEXT];
	snprintf(key, sizeof key, "hw-%s%u", kind, index);
	if (kv->len + strlen(key) + strlen(value) + 2 + SUMMARY_BYTES > max_bytes)
		return false;
	vt_kv_add(kv, key, "%s", value);
	return true;
}

/* Returns how many have fitted. */
static unsigned put_disks(const struct vt_hardware *h, size_t max_bytes, struct vt_kv *kv)
{
	char value[VALUE_TEXT];
	for (unsigned i = 0; i < h->disks; i++) {
		const struct vt_hardware_disk *d = &h->disk[i];
		snprintf(value, sizeof value, "%s %u %" PRIu64 " %" PRIu64, d->name, d->change,
			 d->size_bytes, d->used_bytes);
		if (!put_device(kv, max_bytes, "disk", i, value))
			return i;
	}
	return h->disks;
}

static unsigned put_drives(const struct vt_hardware *h, size_t max_bytes, struct vt_kv *kv)
{
	char value[VALUE_TEXT];
	for (unsigned i = 0; i < h->drives; i++) {
		const struct vt_hardware_drive *d = &h->drive[i];
		snprintf(value, sizeof value, "%s %u %s", d->name, (unsigned)d->change, d->medium);
		if (!put_device(kv, max_bytes, "drive", i, value))
			return i;
	}
	return h->drives;
}

void vt_hardware_put(const struct vt_hardware *h, size_t max_bytes, struct vt_kv *kv)
{
	if (!h->known || kv->len + SUMMARY_BYTES > max_bytes)
		return;
	unsigned unlisted = h->unlisted + h->disks - put_disks(h, max_bytes, kv);
	unlisted += h->drives - put_drives(h, max_bytes, kv);
	vt_kv_add(kv, "hw", "%d %d %u" AMOUNT(PRIu64) AMOUNT(PRIu64), h->live, h->other_changes,
		  unlisted, h->memory_mib.now, h->memory_mib.max, h->memory_mib.next,
		  h->processors.now, h->processors.max, h->processors.next);
}

/* Returns "" if there is no such device. */
static const char *device_value(const struct vt_kv *kv, const char *prefix, const char *kind,
				unsigned index)
{
	char key[KEY_TEXT];
	snprintf(key, sizeof key, "%shw-%s%u", prefix, kind, index);
	const char *value = vt_kv_get(kv, key);
	return value ? value : "";
}

static bool take_disk(struct vt_hardware_disk *d, const char *value)
{
	char name[VT_HARDWARE_NAME];
	unsigned change;
	if (sscanf(value, NAME " %1u %" SCNu64 " %" SCNu64, name, &change, &d->size_bytes,
		   &d->used_bytes) != 4 ||
	    change > VT_DEVICE_GOES)
		return false;
	vt_text_line(d->name, sizeof d->name, name);
	d->change = change;
	return true;
}

static bool take_drive(struct vt_hardware_drive *d, const char *value)
{
	char name[VT_HARDWARE_NAME];
	unsigned change;
	int medium_at = 0;
	if (sscanf(value, NAME " %1u %n", name, &change, &medium_at) != 2 ||
	    change > VT_DEVICE_GOES)
		return false;
	vt_text_line(d->name, sizeof d->name, name);
	vt_text_line(d->medium, sizeof d->medium, value + medium_at);
	d->change = change;
	return true;
}

void vt_hardware_take(struct vt_hardware *h, const struct vt_kv *kv, const char *prefix)
{
	char key[KEY_TEXT];
	unsigned live, other_changes;
	snprintf(key, sizeof key, "%shw", prefix);
	const char *summary = vt_kv_get(kv, key);
	*h = (struct vt_hardware){};
	if (!summary ||
	    sscanf(summary, "%1u %1u %9u" AMOUNT(SCNu64) AMOUNT(SCNu64), &live, &other_changes,
		   &h->unlisted, &h->memory_mib.now, &h->memory_mib.max, &h->memory_mib.next,
		   &h->processors.now, &h->processors.max, &h->processors.next) != 9) {
		*h = (struct vt_hardware){};
		return;
	}
	h->known = true;
	h->live = live;
	h->other_changes = other_changes;
	while (h->disks < VT_HARDWARE_DISKS &&
	       take_disk(&h->disk[h->disks], device_value(kv, prefix, "disk", h->disks)))
		h->disks++;
	while (h->drives < VT_HARDWARE_DRIVES &&
	       take_drive(&h->drive[h->drives], device_value(kv, prefix, "drive", h->drives)))
		h->drives++;
}

bool vt_hardware_same(const struct vt_hardware *a, const struct vt_hardware *b)
{
	struct vt_kv one, other;
	vt_kv_init(&one);
	vt_kv_init(&other);
	vt_hardware_put(a, VT_KV_MAX, &one);
	vt_hardware_put(b, VT_KV_MAX, &other);
	return one.len == other.len && memcmp(one.bytes, other.bytes, one.len) == 0;
}
