// SPDX-License-Identifier: GPL-2.0-or-later
/* The copy of a definition takes nothing that belongs to the VM. */
#include "tests/unit/unit.h"

#include <libxml/xpath.h>

#include "vm/trial/copy.h"

static xmlDoc *doc;

static bool has_devices(void *, const char *network)
{
	return strcmp(network, "functions") == 0;
}

static struct trial_copy how;

static int begin(void **)
{
	how = (struct trial_copy){.name = "copy", .directory = "/unit", .has_devices = has_devices};
	return 0;
}

static int end(void **)
{
	xmlFreeDoc(doc);
	doc = NULL;
	return 0;
}

static xmlNode *copy_of(const char *outside, const char *devices)
{
	char xml[4096];
	end(NULL);
	snprintf(xml, sizeof xml,
		 "<domain type='kvm' id='3' xmlns:q='q'><name>vm1</name><uuid>1234</uuid>%s"
		 "<devices>%s</devices></domain>",
		 outside, devices);
	doc = vt_xml_read(xml);
	assert_non_null(doc);
	trial_make_copy(xmlDocGetRootElement(doc), &how);
	return xmlDocGetRootElement(doc);
}

static bool holds(const char *xpath)
{
	xmlXPathContext *context = xmlXPathNewContext(doc);
	xmlXPathObject *found = xmlXPathEvalExpression((const xmlChar *)xpath, context);
	assert_non_null(found);
	bool yes = xmlXPathCastToBoolean(found);
	xmlXPathFreeObject(found);
	xmlXPathFreeContext(context);
	return yes;
}

static void it_is_another_machine(void **)
{
	copy_of("<genid>99</genid><sysinfo type='smbios'><system><entry name='uuid'>1234</entry>"
		"<entry name='serial'>7</entry></system></sysinfo>",
		"");
	assert_true(holds("count(//name) = 1 and //name = 'copy' and string-length(//uuid) = 36"));
	assert_false(holds("//genid | //*[text() = '1234'] | /domain/@id"));
	assert_true(holds("//entry[@name = 'serial'] and /domain/@type = 'kvm'"));
}

static void it_takes_nothing_of_the_host(void **)
{
	copy_of("<memory>4</memory><memoryBacking><hugepages/></memoryBacking><launchSecurity/>"
		"<q:commandline/><q:cpu/><unheard-of/><cputune><vcpupin/><cachetune/></cputune>",
		"<memory model='dimm'><source><pagesize/></source></memory>");
	assert_true(holds("count(/domain/*) = 6 and /domain/memory and //cputune/vcpupin"));
	assert_false(holds("//cachetune | //pagesize | //memoryBacking/*"));
	assert_true(holds("//devices/memory"));
	copy_of("<devices/>", "<hostdev/>");
	assert_false(holds("//hostdev"));
}

static void only_harmless_devices_stay(void **)
{
	static const char *const gone[] = {
	    "<disk type='network'/>",
	    "<hostdev/>",
	    "<filesystem/>",
	    "<tpm/>",
	    "<shmem/>",
	    "<unheard-of/>",
	    "<q:video/>",
	    "<input type='evdev'/>",
	    "<redirdev type='tcp'/>",
	    "<memory model='nvdimm'/>",
	    "<rng><backend model='egd'/></rng>",
	    "<serial type='file'/>",
	    "<serial type='tcp'/>",
	    "<serial type='dev'/>",
	    "<channel type='unix'><source path='/run/agent'/></channel>",
	    "<graphics type='sdl'/>",
	    "<interface type='hostdev'/>",
	    "<interface type='ethernet'/>",
	    "<interface type='vhostuser'/>",
	    "<interface type='direct'><source mode='passthrough'/></interface>",
	    "<interface type='direct'><virtualport type='802.1Qbh'/></interface>",
	    "<interface type='network'><source network='functions'/></interface>",
	};
	static const char *const kept[] = {
	    "<watchdog model='itco'/>",
	    "<input type='tablet'/>",
	    "<rng><backend model='random'/></rng>",
	    "<serial type='pty'/>",
	    "<channel type='unix'><source mode='bind'/></channel>",
	    "<interface type='network'><source network='default'/></interface>",
	};
	for (size_t i = 0; i < sizeof gone / sizeof gone[0]; i++)
		if (copy_of("", gone[i]) && holds("//devices/*"))
			fail_msg("kept: %s", gone[i]);
	for (size_t i = 0; i < sizeof kept / sizeof kept[0]; i++)
		if (copy_of("", kept[i]) && !holds("//devices/*"))
			fail_msg("gone: %s", kept[i]);
}

static void what_stays_is_disarmed(void **)
{
	copy_of("",
		"<interface type='bridge'><mac/><target/><ip/><script/><link state='up'/>"
		"<source bridge='br0'/><virtualport type='openvswitch'><parameters/>"
		"</virtualport></interface><serial type='pty'><log/></serial>"
		"<graphics type='vnc' port='5901' socket='/s'><listen type='address'/></graphics>"
		"<audio id='1' type='file' path='/w'><output/></audio><vsock><cid "
		"address='3'/></vsock>");
	assert_false(holds("//mac | //target | //ip | //script | //parameters | //log | //output"));
	assert_true(holds("count(//link) = 1 and //link/@state = 'down' and //@bridge = 'br0'"));
	assert_false(holds(
	    "//@port | //@socket | //@path | //listen[@type != 'none'] | //cid[@address = 3]"));
	assert_true(holds("//listen and //audio[@id = 1 and @type = 'none']"));
}

static void what_libvirt_hands_out_is_tried(void **)
{
	copy_of("",
		"<graphics type='vnc' port='5901' autoport='yes' websocket='5701' passwd='p'>"
		"<listen type='address' address='192.0.2.1'/></graphics>"
		"<interface type='user'><bandwidth><inbound average='1'/></bandwidth></interface>"
		"<interface type='user'><bandwidth><inbound floor='1'/></bandwidth></interface>");
	assert_true(holds("//graphics[@autoport and @passwd and listen/@address]"));
	assert_true(holds("count(//bandwidth) = 1 and not(//@port | //@websocket | //@floor)"));
}

static void no_file_of_the_unit_is_named(void **)
{
	copy_of("<os><type/><kernel>/unit/k</kernel><initrd>/i</initrd><cmdline/></os>",
		"<interface type='user'><rom file='/unit/rom'/></interface>");
	assert_true(holds("count(//os/*) = 1 and //interface and not(//rom)"));
	copy_of("<os><kernel>/unit2/k</kernel><cmdline/></os>", "");
	assert_true(holds("//kernel and //cmdline"));
}

static void the_variables_are_a_copy(void **)
{
	static const char plain[] = "<os><loader>/l</loader><nvram format='raw'>/v</nvram></os>";
	static const char varstore[] =
	    "<os><loader type='rom'>/l</loader><varstore path='/v.json'/></os>";
	copy_of(plain, "");
	assert_false(holds("//os/*"));
	copy_of(varstore, "");
	assert_false(holds("//os/*"));
	how.nvram = "/copy";
	copy_of(varstore, "");
	assert_true(holds("//loader and //varstore/@path = '/copy' and not(//nvram)"));
	DEF_AUTO struct def_vm def = def_of(copy_of(plain, ""));
	assert_string_equal(def.nvram.file, "/copy");
	assert_true(holds("//loader and //nvram/@format = 'raw'"));
	copy_of("<os firmware='efi'><nvram type='file'><source file='/v'/></nvram></os>", "");
	assert_true(holds("//nvram = '/copy' and not(//source | //nvram/@type)"));
}

static void disks_are_only_read(void **)
{
	xmlDoc *like = vt_xml_read("<disk><driver type='qcow2' cache='none' io='native'/></disk>");
	how.selinux = true;
	xmlNode *copy = copy_of("", "");
	trial_add_disk(copy, &how, "/unit/a & b", xmlDocGetRootElement(like), true);
	trial_add_disk(copy, &how, "/iso", NULL, false);
	xmlFreeDoc(like);
	assert_true(holds("count(//disk[readonly and driver/@type = 'raw']) = 2"));
	assert_true(holds("//disk[1][shareable and driver[@cache = 'none' and @io = 'native']]"));
	assert_true(holds("count(//source[@file = '/unit/a & b']/seclabel[@relabel = 'no']) = 2"));
	assert_true(holds("//disk[2][target/@dev = 'vdb' and not(shareable | .//seclabel)]"));
	how.selinux = false;
	trial_add_disk(copy_of("<seclabel model='dac' type='none'/>", ""), &how, "/unit/a", NULL,
		       true);
	assert_true(holds("//disk and not(//source/seclabel)"));
}

static void a_guest_that_runs_reaches_nothing(void **)
{
	static const char *const cards[] = {"bridge",	 "network", "direct",  "user",
					    "vhostuser", "mcast",   "ethernet"};
	char card[256];
	how.runs = true;
	for (size_t i = 0; i < sizeof cards / sizeof cards[0]; i++) {
		snprintf(card, sizeof card,
			 "<interface type='%s'><mac/><source/><target/><script/><ip/><link "
			 "state='up'/></interface>",
			 cards[i]);
		copy_of("", card);
		assert_true(holds("//interface[@type = 'ethernet' and count(*) = 2 and mac and "
				  "link/@state = 'down']"));
	}
	copy_of("<cputune/><on_crash/>", "<interface "
					 "type='hostdev'/><hostdev/><filesystem/><vsock/><shmem/"
					 "><disk/><tpm><backend type='passthrough'/></tpm>");
	assert_false(holds("//devices/* | //cputune | //on_crash"));
	copy_of("<vcpu placement='static' cpuset='2-3' "
		"current='1'>2</vcpu><resource/><blkiotune/><features><kvm><hidden/"
		"><hint-dedicated/></kvm></features>",
		"");
	assert_true(holds("//vcpu[count(@*) = 1 and @current = 1] = 2 and //hidden"));
	assert_false(holds("//resource | //blkiotune | //hint-dedicated"));
	copy_of("", "<serial type='tcp'><source host='h'/><log/></serial><watchdog action='dump'/>"
		    "<channel type='unix'><source path='/a'/><target type='virtio'/></channel>"
		    "<tpm><backend type='emulator' persistent_state='yes'><source "
		    "path='/t'/></backend></tpm>");
	assert_true(holds("//serial/@type = 'pty' and //channel[@type = 'unix']/target and //tpm"));
	assert_false(holds("//source | //log | //@persistent_state | //@action[. = 'dump']"));
}

static void a_chain_is_written_out(void **)
{
	xmlDoc *like = vt_xml_read(
	    "<disk type='volume'><driver cache='none'/><source/><target "
	    "dev='sda'/><boot/><shareable/><mirror/><backingStore><source/></backingStore></disk>");
	xmlNode *copy = copy_of("", "");
	xmlNode *top = trial_add_image(copy, xmlDocGetRootElement(like), "/overlay", "qcow2");
	xmlFreeDoc(like);
	trial_keep_labels(copy, &how, trial_add_backing(top, "/base", "raw"));
	assert_true(holds(
	    "//disk[@type = 'file' and boot and target/@dev = 'sda']/source/@file = '/overlay'"));
	assert_true(holds("//disk/backingStore[format/@type = 'raw' and source[@file = "
			  "'/base']/seclabel]/backingStore[not(*)]"));
	assert_true(holds("count(//source) = 2 and not(//shareable | //mirror | //@cache)"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup_teardown(it_is_another_machine, begin, end),
	    cmocka_unit_test_setup_teardown(a_guest_that_runs_reaches_nothing, begin, end),
	    cmocka_unit_test_setup_teardown(a_chain_is_written_out, begin, end),
	    cmocka_unit_test_setup_teardown(it_takes_nothing_of_the_host, begin, end),
	    cmocka_unit_test_setup_teardown(only_harmless_devices_stay, begin, end),
	    cmocka_unit_test_setup_teardown(what_stays_is_disarmed, begin, end),
	    cmocka_unit_test_setup_teardown(what_libvirt_hands_out_is_tried, begin, end),
	    cmocka_unit_test_setup_teardown(no_file_of_the_unit_is_named, begin, end),
	    cmocka_unit_test_setup_teardown(the_variables_are_a_copy, begin, end),
	    cmocka_unit_test_setup_teardown(disks_are_only_read, begin, end),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
