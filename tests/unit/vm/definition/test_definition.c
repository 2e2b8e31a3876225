// SPDX-License-Identifier: GPL-2.0-or-later
/* The one reading of a definition. The head of each sample file says where it comes from. */
#include "tests/unit/unit.h"

#include "base/files/read_file.h"
#include "base/text/shell.h"
#include "vm/definition/definition.h"

static struct def_vm sample(const char *tool)
{
	static char xml[16384];
	assert_int_equal(vt_read_file(VT_WORD("tests/fuzz/corpus/domain/%s.xml", tool), xml,
				      sizeof xml, NULL),
			 0);
	return def_read(xml);
}

static struct def_vm with(const char *devices)
{
	return def_read(VT_WORD("<domain><devices>%s</devices></domain>", devices));
}

static const char *need(const struct def_vm *def, enum def_need_kind kind)
{
	for (const struct def_need *n = def->needs; n; n = n->next)
		if (n->kind == kind)
			return n->name;
	return "";
}

static void has_secrets(const struct def_vm *def, const char *expected)
{
	char all[512] = "";
	for (const struct def_secret *s = def->secrets; s; s = s->next)
		snprintf(all + strlen(all), sizeof all - strlen(all), "%s: %s %s%.8s;", s->of,
			 s->key ? "key" : "password", s->by_usage ? "for " : "", s->name);
	assert_string_equal(all, expected);
}

static void of_virt_install(void **)
{
	DEF_AUTO struct def_vm def = sample("virt-install");
	const struct def_disk *own = def_disk(&def, "vda"), *shared = def_disk(&def, "vdb");
	assert_true(def.valid && !def.live && def.efi && def.tpm.emulated && !def.tpm.old);
	assert_true(def.has_agent && !def.agent_connected);
	assert_int_equal(def.memory_kib, 4 << 20);
	assert_string_equal(own->image.file, "/var/lib/libvirt/images/db.qcow2");
	assert_string_equal(own->cache, "none");
	assert_true(own->lasting && own->encrypted && shared->image.remote && !shared->own);
	assert_false(def_disk(&def, "vdc")->written);
	assert_string_equal(def.nvram.place, DEF_NVRAM_DIR "/db_VARS.fd");
	assert_string_equal(need(&def, DEF_BRIDGE), "br0");
	has_secrets(&def, "disk vda: key 11111111;disk vdb: password for client.a;the TPM: key "
			  "22222222;");
}

static void of_virt_manager(void **)
{
	DEF_AUTO struct def_vm def = sample("virt-manager");
	assert_true(def_disk(&def, "sda")->lasting && def_disk(&def, "sdb")->optional);
	assert_string_equal(def.disks->bus, "sata");
	assert_string_equal(def.disks->image.format, "qcow2");
	assert_string_equal(def.cpu.mode, "custom");
	assert_string_equal(need(&def, DEF_NETWORK), "default");
	assert_false(def.has_agent || def.has_hostdev || def.secrets || def.nvram.place[0]);
}

/* Its drives are not marked read-only, and its NVRAM has no path yet. */
static void of_virt_v2v(void **)
{
	DEF_AUTO struct def_vm def = sample("virt-v2v");
	assert_string_equal(def.disks->image.pool, "default");
	assert_string_equal(def.disks->image.name, "erp-sda");
	assert_false(def_disk(&def, "sdb")->written || def_disk(&def, "fda")->written);
	assert_false(def.uuid[0] || def.nvram.file[0] || def.written_loader[0]);
	assert_string_equal(need(&def, DEF_NVRAM), DEF_NVRAM_DIR "/erp_VARS.fd");
	assert_string_equal(need(&def, DEF_BRIDGE), "VM Network");
}

static void which_disks_the_guest_writes(void **)
{
	static const struct {
		const char *xml;
		bool written, own, lasting;
	} cases[] = {
	    {"<disk/>", true, true, true},
	    {"<disk device='lun'/>", true, true, true},
	    {"<disk><transient/></disk>", true, true, false},
	    {"<disk><shareable/></disk>", true, false, false},
	    {"<disk><readonly/></disk>", false, false, false},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		DEF_AUTO struct def_vm def = with(cases[i].xml);
		const struct def_disk *d = def.disks;
		if (d->written != cases[i].written || d->own != cases[i].own ||
		    d->lasting != cases[i].lasting)
			fail_msg("%s", cases[i].xml);
	}
}

static void secrets_of_lower_layers(void **)
{
	DEF_AUTO struct def_vm def = with("<disk><backingStore><backingStore><source><auth><secret "
					  "uuid='a'/></auth><encryption><secret "
					  "usage='/b'/></encryption></source></backingStore></"
					  "backingStore><target dev='vda'/></disk>");
	assert_true(def.disks->encrypted && !def.disks->image.encrypted);
	has_secrets(&def, "disk vda: password a;disk vda: key for /b;");
}

static void the_screen_is_the_first_that_a_viewer_can_show(void **)
{
	DEF_AUTO struct def_vm usual = sample("virt-manager");
	DEF_AUTO struct def_vm headless = def_read(
	    "<domain><devices><graphics type='egl-headless'/><video/><graphics type='vnc'/>"
	    "<graphics type='spice'/><console type='file'/><console "
	    "type='pty'/></devices></domain>");
	DEF_AUTO struct def_vm none = def_read("<domain/>");
	assert_string_equal(usual.screen.type, "spice");
	assert_true(usual.screen.index == 0 && usual.has_console);
	assert_string_equal(headless.screen.type, "vnc");
	assert_true(headless.screen.index == 1 && !headless.has_console);
	assert_false(none.screen.type || none.has_console);
}

static void other_texts_are_empty(void **)
{
	static const char *const texts[] = {NULL, "", "<domain",
					    "<a><domain><name>b</name></domain></a>"};
	for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
		DEF_AUTO struct def_vm def = def_read(texts[i]);
		assert_false(def.valid || def.disks || def.name[0] || def.tpm.state[0]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(of_virt_install),
	    cmocka_unit_test(of_virt_manager),
	    cmocka_unit_test(of_virt_v2v),
	    cmocka_unit_test(which_disks_the_guest_writes),
	    cmocka_unit_test(secrets_of_lower_layers),
	    cmocka_unit_test(the_screen_is_the_first_that_a_viewer_can_show),
	    cmocka_unit_test(other_texts_are_empty),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
