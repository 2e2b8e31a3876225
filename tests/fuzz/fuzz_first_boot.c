// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Any bytes as the changes of a first boot, and as the definition that virt-install makes for it.
 * Whatever comes of them is still a definition of the same VM.
 */
#include "tests/fuzz/fuzz.h"

#include "vm/definition/definition.h"
#include "vm/definition/first_boot.h"

static const char final[] =
    "<domain type='kvm'><name>web</name><memory>1</memory><os><type>hvm</type><boot dev='hd'/></os>"
    "<devices><disk type='file' device='disk'><source file='/u/disk'/><target dev='vda'/></disk>"
    "<disk type='file' device='cdrom'><target dev='sda'/><readonly/></disk></devices></domain>";

static void apply(const char *changes)
{
	g_autofree char *xml = first_boot_apply(final, changes, "/u/install");
	require(xml || !first_boot_ends_at_reboot(changes));
	DEF_AUTO struct def_vm def = def_read(xml);
	if (!def.valid)
		return;
	require(strcmp(def.name, "web") == 0);
	require(strcmp(def_disk(&def, "vda")->image.file, "/u/disk") == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = text_of(data, size);
	g_autoptr(GPtrArray) made = g_ptr_array_new_with_free_func(g_free);
	g_autofree char *changes = first_boot_changes(text, final, "/scratch", made);
	apply(text);
	if (changes)
		apply(changes);
	for (unsigned i = 0; i < made->len; i++)
		require(!strchr(made->pdata[i], '/'));
	free(text);
	return 0;
}
