// SPDX-License-Identifier: GPL-2.0-or-later
/* The layers of a domain's disks, with images that qemu-img has made. */
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <unistd.h>

#include "vm/disks/layers.h"
#include "base/text/xml.h"
#include "tests/unit/scratch.h"

#define QCOW2 "<driver type='qcow2'/>"

static char seen[4096];

static void note(const struct vt_layer *l)
{
	static const char *const place[] = {"unit", "shared", "local"};
	size_t n = strlen(seen);
	snprintf(seen + n, sizeof seen - n, "%u %s%s%s%s%s %s;", l->depth, place[l->place],
		 l->data_file ? " data" : "", l->copy ? " copy" : "",
		 l->disk->lasting ? "" : " passing", l->error ? " missing" : "",
		 l->path[0] ? l->path : l->name);
}

static bool volume(void *, const char *pool, const char *name, char out[VT_PATH_MAX])
{
	snprintf(out, VT_PATH_MAX, "%s/%s/%s", strcmp(pool, "ceph") ? top : "rbd:", pool, name);
	return strcmp(pool, "none") != 0;
}

static void expect(const char *disk, const char *layers)
{
	char xml[4200], directory[64], at[64];
	snprintf(xml, sizeof xml, "<domain><devices>%s</devices></domain>", expand(disk));
	snprintf(directory, sizeof directory, "%s/unit", top);
	snprintf(at, sizeof at, "%s/store", top);
	const struct vt_disks w = {.directory = directory, .at = at, .volume = volume};
	DEF_AUTO struct def_vm def = def_read(xml);
	assert_true(def.valid);
	seen[0] = '\0';
	struct vt_walk walk = vt_layers_of(&def, w);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		note(l);
	assert_string_equal(seen, expand(layers));
}

/* The unit's directory "unit" is empty, as on a host where it is not mounted. */
static int make_images(void **)
{
	scratch_make(
	    "mkdir unit store out; "
	    "$c -o data_file=@/out/data.raw out/base.qcow2 1M; "
	    "$c -b @/out/base.qcow2 -F qcow2 store/middle.qcow2; "
	    "$c -b middle.qcow2 -F qcow2 store/top.qcow2; "
	    "$c -b top.qcow2 -F raw store/on-raw.qcow2; "
	    "$c -u -b loop.qcow2 -F qcow2 store/other.qcow2 1M; mv store/other.qcow2 "
	    "store/loop.qcow2; "
	    "ln -s ../out/base.qcow2 store/leaves; ln -s unit/top.qcow2 enters; ln -s circle "
	    "circle");
	return 0;
}

static void heads_name_what_the_xml_does_not(void **)
{
	expect("<disk type='file'>" QCOW2 "<source file='@/unit/top.qcow2'/></disk>",
	       "0 unit @/unit/top.qcow2;1 unit @/unit/middle.qcow2;2 local @/out/base.qcow2;"
	       "2 local data @/out/data.raw;");
}

static void the_head_of_a_raw_image_is_the_guests(void **)
{
	expect("<disk><driver type='raw'/><source file='@/unit/top.qcow2'/></disk>",
	       "0 unit @/unit/top.qcow2;");
	expect("<disk>" QCOW2 "<source file='@/unit/on-raw.qcow2'/></disk>",
	       "0 unit @/unit/on-raw.qcow2;1 unit @/unit/top.qcow2;");
}

static void a_backing_file_without_a_format_is_probed(void **)
{
	expect("<disk><source file='@/unit/top.qcow2'/><backingStore>"
	       "<source file='@/out/base.qcow2'/></backingStore></disk>",
	       "0 unit @/unit/top.qcow2;1 local @/out/base.qcow2;1 local data @/out/data.raw;");
}

static void the_xml_wins(void **)
{
	expect("<disk>" QCOW2 "<source file='@/unit/top.qcow2'/><backingStore/></disk>",
	       "0 unit @/unit/top.qcow2;");
	expect("<disk>" QCOW2 "<source file='@/out/base.qcow2'><dataStore type='block'>"
	       "<source dev='/dev/null'/></dataStore></source><backingStore type='file'>"
	       "<source file='@/unit/gone'/></backingStore>"
	       "<mirror type='file'><source file='@/out/data.raw'/></mirror></disk>",
	       "0 local @/out/base.qcow2;0 local data /dev/null;1 unit missing @/unit/gone;"
	       "0 local copy @/out/data.raw;");
}

static void links_and_dots_lead_in_and_out(void **)
{
	expect("<disk><source file='@/unit/leaves'/></disk>", "0 local @/out/base.qcow2;");
	expect("<disk><source file='@/enters'/></disk>", "0 unit @/unit/top.qcow2;");
	expect("<disk><source file='@/unit/../out/data.raw'/></disk>", "0 local @/out/data.raw;");
	expect("<disk><source file='@/out/..//unit/./top.qcow2'/></disk>",
	       "0 unit @/unit/top.qcow2;");
	expect("<disk><source file='@/circle'/></disk>", "0 local missing @/circle;");
}

static void every_form_of_source(void **)
{
	expect("<disk type='volume'><source pool='unit' volume='top.qcow2'/></disk>"
	       "<disk type='volume'><source pool='ceph' volume='v'/></disk>"
	       "<disk type='volume'><source pool='none' volume='v'/></disk>",
	       "0 unit @/unit/top.qcow2;0 shared v;0 local v;");
	expect("<disk type='network'><source protocol='nbd'><host name='san'/></source></disk>"
	       "<disk type='network'><source name='x'><host socket='/run/s'/></source></disk>"
	       "<disk type='nvme'><source type='pci'><address bus='1'/></source></disk>",
	       "0 shared network;0 local x;0 local nvme;");
	expect("<disk device='cdrom'/><disk device='cdrom'><source file='@/a.iso'/></disk>"
	       "<disk type='block'><source dev='/dev/null'/><shareable/></disk>",
	       "0 local passing missing @/a.iso;0 local passing /dev/null;");
}

static void a_chain_in_a_circle_ends(void **)
{
	unsigned layers = 0;
	const struct vt_disks w = {.directory = "", .at = ""};
	DEF_AUTO struct def_vm def =
	    def_read(expand("<domain><devices><disk>" QCOW2 "<source "
			    "file='@/store/loop.qcow2'/></disk></devices></domain>"));
	struct vt_walk walk = vt_layers_of(&def, w);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		layers = l->depth + 1;
	assert_int_equal(layers, VT_CHAIN_MAX);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(heads_name_what_the_xml_does_not),
	    cmocka_unit_test(the_head_of_a_raw_image_is_the_guests),
	    cmocka_unit_test(a_backing_file_without_a_format_is_probed),
	    cmocka_unit_test(the_xml_wins),
	    cmocka_unit_test(links_and_dots_lead_in_and_out),
	    cmocka_unit_test(every_form_of_source),
	    cmocka_unit_test(a_chain_in_a_circle_ends),
	};
	return cmocka_run_group_tests(tests, make_images, scratch_remove);
}
