// SPDX-License-Identifier: GPL-2.0-or-later
/* Any bytes as a unit's inventory. What is accepted can be saved, chosen from and followed. */
#include "tests/fuzz/fuzz.h"

#include "vm/inventory/choose.h"
#include "vm/inventory/follow.h"
#include "vm/inventory/json.h"

#define UNIT "/unit"

static void require_stable(const struct inventory *inventory)
{
	g_autofree char *text = inventory_to_json(inventory, UNIT);
	struct inventory *again = inventory_from_json(text, UNIT);
	require(again != NULL);
	g_autofree char *same = inventory_to_json(again, UNIT);
	require(strcmp(text, same) == 0);
	inventory_free(again);
}

static void start(struct inventory *inventory)
{
	struct inventory_doubt doubt;
	struct inventory_want want = {.target = "vda", .path = UNIT "/disk", .format = "qcow2"};
	struct images *images = images_new(NULL);
	images_add(images, want.path, NULL);
	images->overlays = g_ptr_array_new();
	g_ptr_array_add(images->overlays, images_add(images, UNIT "/top", want.path));
	if (inventory_choose(inventory, images, (struct inventory_circumstances){.edited = true},
			     &want, &doubt)) {
		const struct inventory_sighting seen = {.host = "host1",
							.disks =
							    inventory_new_disk(inventory, "vda"),
							.wants = &want};
		seen.disks->top = inventory_new_layer(inventory, want.image, want.image_format);
		inventory_follow(inventory, images, &seen);
		require(!inventory_may_delete(inventory, images, &want, want.image));
	}
	images_free(images);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = text_of(data, size);
	struct inventory *inventory = inventory_from_json(text, UNIT);
	free(text);
	if (inventory) {
		require_stable(inventory);
		start(inventory);
	}
	inventory_free(inventory);
	return 0;
}
