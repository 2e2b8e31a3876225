// SPDX-License-Identifier: GPL-2.0-or-later
/* What a domain needs of the host beside its disks: read from its XML, looked up, judged. */
#include "tests/unit/crm-config/site/host/healthy_host.h"

#include <stdio.h>

#define DIRECTORY "/var/lib/libvirt/images/vm1"

static struct host_domain parsed;

static void parse(const char *os, const char *devices)
{
	struct vt_fail fail = {.code = 0};
	char xml[4096];
	snprintf(xml, sizeof xml, "<domain><name>vm1</name>%s<devices>%s</devices></domain>", os,
		 devices);
	memset(&parsed, 0, sizeof parsed);
	assert_int_equal(host_domain_parse(&parsed, xml, &fail), 0);
}

/* It is the only need. */
static void needs(enum def_need_kind kind, const char *name)
{
	assert_int_equal(parsed.needs, 1);
	assert_int_equal(parsed.need[0].kind, kind);
	assert_string_equal(parsed.need[0].name, name);
}

static void test_devices(void **)
{
	static const struct {
		const char *xml;
		enum def_need_kind kind;
		const char *name;
	} cases[] = {
	    {"<interface type='bridge'><source bridge='br0'/></interface>", DEF_BRIDGE, "br0"},
	    {"<interface type='bridge'><source bridge='br0'/><virtualport "
	     "type='openvswitch'/></interface>",
	     DEF_LINK, "br0"},
	    {"<interface type='direct'><source dev='eth0' mode='bridge'/></interface>", DEF_LINK,
	     "eth0"},
	    {"<interface type='network'><source network='default'/></interface>", DEF_NETWORK,
	     "default"},
	    {"<interface type='hostdev'><source><address type='pci' domain='0x0000' bus='0x03' "
	     "slot='0x10' function='0x1'/></source></interface>",
	     DEF_PCI, "0000:03:10.1"},
	    {"<hostdev mode='subsystem' type='pci'><source><address domain='0' bus='0xa' slot='0' "
	     "function='0'/></source></hostdev>",
	     DEF_PCI, "0000:0a:00.0"},
	    {"<hostdev mode='subsystem' type='usb'><source><vendor id='0x046d'/><product "
	     "id='0xc31c'/></source></hostdev>",
	     DEF_DEVICE, "USB 046d:c31c"},
	    {"<hostdev mode='subsystem' type='usb'><source><address bus='1' "
	     "device='4'/></source></hostdev>",
	     DEF_DEVICE, "USB bus 1 device 4"},
	    {"<hostdev mode='subsystem' type='mdev'><source/></hostdev>", DEF_DEVICE, "mdev"},
	    {"<tpm><backend type='passthrough'><device path='/dev/tpm1'/></backend></tpm>",
	     DEF_TPM_CHIP, "/dev/tpm1"},
	    {"<filesystem type='mount'><source dir='/srv/share'/></filesystem>", DEF_SHARED,
	     "/srv/share"},
	    {"<filesystem type='file'><source file='/srv/fs.img'/></filesystem>", DEF_SHARED,
	     "/srv/fs.img"},
	    {"<shmem name='ring'/>", DEF_MEMORY, "ring"},
	    {"<emulator>/opt/qemu/bin/qemu-system-x86_64</emulator>", DEF_EMULATOR,
	     "/opt/qemu/bin/qemu-system-x86_64"},
	    {"<interface type='user'><rom file='/srv/roms/net.rom'/></interface>", DEF_ROM,
	     "/srv/roms/net.rom"},
	    {"<interface type='user'><rom file='/usr/lib/ipxe/qemu/efi-virtio.rom'/></interface>",
	     DEF_FIRMWARE, "/usr/lib/ipxe/qemu/efi-virtio.rom"},
	    {"<input type='evdev'><source dev='/dev/input/event3'/></input>", DEF_INPUT,
	     "/dev/input/event3"},
	    {"<serial type='file'><source path='/var/log/vms/vm1'/></serial><console "
	     "type='file'><source path='/var/log/vms/vm1'/></console>",
	     DEF_DIRECTORY, "/var/log/vms"},
	    {"<serial type='dev'><source path='/dev/ttyS0'/></serial>", DEF_LINE, "/dev/ttyS0"},
	    {"<rng model='virtio'><backend model='random'>/dev/hwrng</backend></rng>", DEF_RANDOM,
	     "/dev/hwrng"},
	    {"<disk><source file='/a'/><backingStore><source file='/b'><encryption><secret "
	     "uuid='5d0c'/></encryption></source></backingStore></disk>",
	     DEF_SECRET, "5d0c"},
	    {"<disk><auth><secret type='ceph' usage='client'/></auth></disk>", DEF_SECRET,
	     "client"},
	    {"<disk type='volume'><source pool='fast' volume='a'/></disk>", DEF_POOL, "fast"},
	    {"<interface type='user'><filterref filter='clean'/></interface>", DEF_FILTER, "clean"},
	    {"<graphics type='vnc'><listen type='address' address='10.0.0.1'/></graphics>",
	     DEF_ADDRESS, "10.0.0.1"},
	    {"<channel type='unix'><source mode='connect' path='/run/s'/></channel>", DEF_FILE,
	     "/run/s"},
	    {"<graphics type='vnc' port='5901' autoport='no'/>", DEF_PORT, "5901"},
	    {"<serial type='pty'><log file='/var/log/vms/a'/></serial>", DEF_DIRECTORY,
	     "/var/log/vms"},
	    {"<memory model='nvdimm'><source><path>/srv/pmem</path></source></memory>", DEF_NVDIMM,
	     "/srv/pmem"},
	    {"<input type='passthrough'><source evdev='/dev/input/event1'/></input>", DEF_INPUT,
	     "/dev/input/event1"},
	    {"<interface type='hostdev'><source><address type='usb' bus='1' "
	     "device='4'/></source></interface>",
	     DEF_DEVICE, "USB bus 1 device 4"},
	    {"<interface type='ethernet'><script path='/etc/up'/></interface>", DEF_FILE,
	     "/etc/up"},
	    {"<interface type='ethernet'><target dev='tap0' managed='no'/></interface>", DEF_LINK,
	     "tap0"},
	    {"<interface type='vdpa'><source dev='/dev/vhost-vdpa-0'/></interface>", DEF_FILE,
	     "/dev/vhost-vdpa-0"},
	    {"<interface type='vhostuser'><source mode='client' path='/run/s'/></interface>",
	     DEF_FILE, "/run/s"},
	    {"<interface type='user'><portForward proto='tcp'><range "
	     "start='2022'/></portForward></interface>",
	     DEF_LISTEN_PORT, "2022"},
	    {"<channel type='unix'><source mode='bind' path='/a/b'/></channel>", DEF_DIRECTORY,
	     "/a"},
	    {"<serial type='tcp'><source mode='bind' host='0.0.0.0' service='2445'/></serial>",
	     DEF_LISTEN_PORT, "2445"},
	    {"<serial type='udp'><source mode='connect' host='a'/><source mode='bind' "
	     "host='10.0.0.1'/></serial>",
	     DEF_LISTEN_ADDRESS, "10.0.0.1"},
	    {"<redirdev type='dev'><source path='/dev/ttyS0'/></redirdev>", DEF_LINE, "/dev/ttyS0"},
	    {"<rng><backend model='egd' type='unix'><source mode='connect' "
	     "path='/run/egd'/></backend></rng>",
	     DEF_FILE, "/run/egd"},
	    {"<graphics type='vnc' autoport='yes' websocket='5700'/>", DEF_PORT, "5700"},
	    {"<graphics type='vnc'><listen type='socket' socket='/run/vnc/a'/></graphics>",
	     DEF_DIRECTORY, "/run/vnc"},
	    {"<audio type='file' path='/srv/wav/a'/>", DEF_DIRECTORY, "/srv/wav"},
	    {"<pstore><path>/srv/erst/a</path></pstore>", DEF_DIRECTORY, "/srv/erst"},
	    {"<filesystem><driver type='virtiofs'/></filesystem>", DEF_PROGRAM, "virtiofsd"},
	    {"<disk type='network'><source protocol='nbd'><host name='a'/><host name='b' "
	     "port='1'/></source></disk>",
	     DEF_SERVER, "a:10809 b:1"},
	    {"<disk type='network' device='cdrom'><source protocol='https'><host "
	     "name='a'/></source></disk>",
	     DEF_MODULE, "block-curl"},
	    {"<disk type='block'><source dev='/dev/a'><reservations "
	     "managed='yes'/></source></disk>",
	     DEF_PROGRAM, "qemu-pr-helper"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		parse("", cases[i].xml);
		needs(cases[i].kind, cases[i].name);
	}
	parse("<cputune><vcpupin cpuset='1-4,^9,6'/></cputune><metadata><a "
	      "cpuset='99'/></metadata>",
	      "");
	needs(DEF_PROCESSOR, "6");
	parse("<clock offset='timezone' timezone='US/Eastern'/>", "");
	needs(DEF_ZONE, "/usr/share/zoneinfo/US/Eastern");
	parse("<commandline xmlns='http://libvirt.org/schemas/domain/qemu/1.0'><arg "
	      "value='-acpitable'/><arg value='file=/srv/slic,sig=SLIC'/></commandline>",
	      "");
	needs(DEF_FILE, "/srv/slic");
	parse("", "<interface type='user'/><serial type='pty'/><channel type='unix'><source "
		  "mode='bind' path='/run/libvirt/qemu/channel/1-vm1/b'/></channel><disk "
		  "type='file'><source file='/a' "
		  "startupPolicy='optional'/></disk>");
	assert_int_equal(parsed.needs, 0);
}

static void test_tpm(void **)
{
	static const char *const cases[][2] = {
	    {"<tpm model='tpm-crb'><backend type='emulator' version='2.0'/></tpm>",
	     "/var/lib/libvirt/swtpm"},
	    {"<tpm><backend type='emulator'><source type='dir' path='" DIRECTORY
	     "/tpm'/></backend></tpm>",
	     DIRECTORY "/tpm"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		parse("", cases[i][0]);
		assert_int_equal(parsed.needs, 2);
		assert_int_equal(parsed.need[0].kind, DEF_TPM_STATE);
		assert_string_equal(parsed.need[0].name, cases[i][1]);
		assert_int_equal(parsed.need[1].kind, DEF_TPM_TOOL);
		assert_string_equal(parsed.need[1].name, "swtpm_setup");
	}
}

static void test_firmware(void **)
{
	static const char standard[] = "/var/lib/libvirt/qemu/nvram/vm1_VARS.fd";
	parse("<os firmware='efi'/>", "");
	needs(DEF_NVRAM, standard);
	parse("<os><nvram>/srv/vars</nvram></os>", "");
	needs(DEF_NVRAM, "/srv/vars");
	parse("<os><nvram type='file'><source file='/srv/vars'/></nvram></os>", "");
	needs(DEF_NVRAM, "/srv/vars");
	parse("<os><varstore path='/srv/vars'/></os>", "");
	needs(DEF_NVRAM, "/srv/vars");
	parse("<os><loader type='pflash'/><nvram template='/usr/share/vars'/></os>", "");
	assert_int_equal(parsed.needs, 2);
	assert_string_equal(parsed.need[0].name, standard);
	assert_int_equal(parsed.need[1].kind, DEF_TEMPLATE);
	parse("<os firmware='efi'><loader stateless='yes'/></os>", "");
	assert_int_equal(parsed.needs, 0);
	parse("<os><loader type='rom'>/usr/share/bios</loader></os>", "");
	needs(DEF_FIRMWARE, "/usr/share/bios");
	parse("<os><kernel>/boot/k</kernel><initrd>/boot/i</initrd><dtb>/boot/d</dtb></os>", "");
	assert_int_equal(parsed.needs, 3);
}

static void test_a_doubt_is_settled_alone(void **)
{
	char out[VT_READY_TEXT];
	parse("<metadata><tried xmlns='urn:vmtwin:tried'>lease</tried></metadata>",
	      "<lease/><audio type='alsa'/><audio type='jack'/>");
	assert_null(host_doubt_text(&parsed, &parsed.need[0], "vm1", out));
	assert_non_null(strstr(host_doubt_text(&parsed, &parsed.need[2], "vm1", out),
			       "'<tried>lease audio/@type=jack</tried>'"));
}

static void test_too_many(void **)
{
	memset(&parsed, 0, sizeof parsed);
	for (int i = 0; i < HOST_NEEDS_MAX + 1; i++) {
		char name[16];
		snprintf(name, sizeof name, "br%d", i);
		assert_false(parsed.more_needs);
		host_need_add(&parsed, DEF_BRIDGE, "", name);
	}
	assert_int_equal(parsed.needs, HOST_NEEDS_MAX);
	assert_true(parsed.more_needs);
	host.vms.domain[0] = parsed;
	host.vms.domain[0].source = HOST_S_LIBVIRT;
	other.interfaces[0] = '\0';
	only(FINDING_WARNING, "domain vm1 needs more than 64 things");
}

/* ---- looked up ------------------------------------------------------------------------------- */

static void test_look(void **)
{
	static const struct {
		enum def_need_kind kind;
		const char *name;
		enum tristate here;
	} cases[] = {
	    {DEF_KERNEL, "/dev/null", TRISTATE_YES},
	    {DEF_KERNEL, "/dev/null/x", TRISTATE_NO},
	    {DEF_BRIDGE, "br-nowhere", TRISTATE_NO},
	    {DEF_BRIDGE, "lo", TRISTATE_NO},
	    {DEF_LINK, "lo", TRISTATE_YES},
	    {DEF_LINK, "../net/lo", TRISTATE_NO},
	    {DEF_PCI, "ffff:ff:1f.7", TRISTATE_NO},
	    {DEF_NETWORK, "default", TRISTATE_UNKNOWN},
	    {DEF_ADDRESS, "127.0.0.2", TRISTATE_YES},
	    {DEF_PROCESSOR, "100000", TRISTATE_NO},
	    {DEF_SECRET, "/srv/by-usage", TRISTATE_UNKNOWN},
	    {DEF_KERNEL, DIRECTORY "/k", TRISTATE_UNKNOWN},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		memset(&parsed, 0, sizeof parsed);
		host_need_add(&parsed, cases[i].kind, "", cases[i].name);
		host_inspect_needs(&unit[0], &parsed);
		assert_int_equal(parsed.need[0].here, cases[i].here);
	}
	memset(&parsed, 0, sizeof parsed);
	host_domain_parse(&parsed,
			  "<domain><devices><hostdev type='usb'><source><vendor "
			  "id='0xffff'/><product id='0xfffe'/></source></hostdev><hostdev "
			  "type='mdev'><source><address "
			  "uuid='0'/></source></hostdev></devices></domain>",
			  NULL);
	host_inspect_needs(&unit[0], &parsed);
	assert_true(parsed.needs == 2 && parsed.need[0].here == TRISTATE_NO &&
		    parsed.need[1].here == TRISTATE_NO);
}

static void test_names(void **)
{
	char list[12] = "";
	assert_true(host_word_add(list, sizeof list, "br0") &&
		    host_word_add(list, sizeof list, "br0") && host_word_in(list, "br0"));
	assert_false(host_word_in(list, "br") || host_word_in(list, "r0") ||
		     host_word_in(list, ""));
	assert_false(host_word_add(list, sizeof list, "longer"));
	assert_string_equal(list, "br0 ...");
	assert_true(host_word_in(list, "longer") && !host_word_add(list, sizeof list, "x"));
}

/* ---- judged ---------------------------------------------------------------------------------- */

static struct host_need *need(enum def_need_kind kind, const char *name, enum tristate here)
{
	struct host_domain *d = &host.vms.domain[0];
	good_domain(d);
	host_need_add(d, kind, kind == DEF_BACKING ? "vda" : "", name);
	d->need[0].here = here;
	if (vt_path_inside(name, DIRECTORY))
		d->need[0].place = VT_IN_UNIT;
	return &d->need[0];
}

static void test_not_mirrored(void **)
{
	static const struct {
		enum def_need_kind kind;
		const char *name, *words;
	} cases[] = {
	    {DEF_NVRAM, "/srv/vars",
	     "NVRAM of domain vm1: /srv/vars is not in " DIRECTORY " and not mirrored"},
	    {DEF_KERNEL, "/boot/k", "kernel of domain vm1: /boot/k is not in"},
	    {DEF_INITRD, "/boot/i",
	     "enter the new path in <initrd> (`virsh edit " VM_UUID
	     "` on the host that has the VM)"},
	    {DEF_DTB, "/boot/d", "device tree of domain vm1"},
	    {DEF_BACKING, "/srv/base",
	     "backing file of disk vda of domain vm1 is not mirrored: /srv/base is not in"},
	    {DEF_SHARED, "/srv/share",
	     "shared directory of domain vm1 is not mirrored: /srv/share is not in"},
	    {DEF_LINE, "/dev/ttyS0", "only if that has one with the same name"},
	    {DEF_PCI, "0000:03:00.0", "only if that has such a device at the same address"},
	    {DEF_DEVICE, "USB 046d:c31c", "USB 046d:c31c exists on this host"},
	    {DEF_TPM_STATE, "/srv/tpm", "TPM of domain vm1 is not mirrored: /srv/tpm"},
	    {DEF_TPM_CHIP, "/dev/tpm0",
	     "TPM of domain vm1 is not mirrored: /dev/tpm0 belongs to this host"},
	    {DEF_MEMORY, "ring", "shared memory of domain vm1: ring exists only on this host"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		need(cases[i].kind, cases[i].name, TRISTATE_YES);
		only(FINDING_WARNING, cases[i].words);
	}
	/* on DRBD there is no directory: the same by hand */
	unit[0].drbd = true;
	unit[0].directory[0] = '\0';
	struct findings *out = &found;
	struct config_facts f = {.unit = unit};
	const struct host_audit j = {.f = &f, .host = &host, .peer = &peer, .out = out};
	memset(out, 0, sizeof *out);
	need(DEF_NVRAM, "/srv/vars", TRISTATE_YES);
	host_check_needs(&j, &unit[0], &host.vms.domain[0]);
	assert_int_equal(out->warnings, 1);
	assert_non_null(strstr(out->list[0].text, "/srv/vars is not on DRBD"));
	need(DEF_TPM_STATE, "/var/lib/libvirt/swtpm", TRISTATE_YES);
	host_check_needs(&j, &unit[0], &host.vms.domain[0]);
	assert_int_equal(out->warnings, 2);
}

static void test_missing(void **)
{
	static const struct {
		enum def_need_kind kind;
		const char *words;
	} cases[] = {
	    {DEF_FIRMWARE, "install the package"},
	    {DEF_KERNEL, "kernel of domain vm1: /x is not on this host: the VM can't start"},
	    {DEF_INITRD, "initrd of domain vm1"},
	    {DEF_DTB, "device tree of domain vm1"},
	    {DEF_BACKING, "copy it from the host"},
	    {DEF_SHARED, "remove <filesystem> (`virsh edit " VM_UUID "`"},
	    {DEF_DIRECTORY, "directory for a file"},
	    {DEF_LINE, "plug it in"},
	    {DEF_EMULATOR, "enter another one in <emulator>"},
	    {DEF_ROM, "ROM of a device of domain vm1"},
	    {DEF_INPUT, "remove <input>"},
	    {DEF_RANDOM, "use /dev/urandom"},
	    {DEF_PCI, "lspci"},
	    {DEF_TPM_TOOL, "install the package swtpm-tools"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		need(cases[i].kind, "/x", TRISTATE_NO)->passing = true;
		only(FINDING_ERROR, cases[i].words);
	}
	need(DEF_KERNEL, DIRECTORY "/kernel", TRISTATE_NO);
	only(FINDING_ERROR,
	     "kernel of domain vm1: " DIRECTORY "/kernel is not in the unit's store on this host");
	need(DEF_BRIDGE, "br0", TRISTATE_NO);
	text(other.interfaces, "br0 eth0");
	only(FINDING_ERROR,
	     "bridge of domain vm1: br0 is not on this host: the VM can't start; the "
	     "command creates it");
	need(DEF_NETWORK, "default", TRISTATE_NO);
	only(FINDING_ERROR, "virsh net-dumpxml default | virsh net-define /dev/stdin");
	need(DEF_NETWORK, "default", TRISTATE_YES);
	host.vms.domain[0].need[0].own_network = true;
	only(FINDING_WARNING, "network default of domain vm1 is NAT");
	need(DEF_BRIDGE, "br0", TRISTATE_YES);
	text(other.interfaces, "br0 eth0");
	host.vms.domain[0].need[0].spanning_tree = true;
	only(FINDING_WARNING, "`ip link set dev br0 type bridge stp_state 0`");
	/* a template is for an NVRAM that isn't there yet; one of the directory comes with it */
	struct host_domain *d = &host.vms.domain[0];
	need(DEF_NVRAM, "/srv/vars", TRISTATE_YES);
	host_need_add(d, DEF_TEMPLATE, "", "/usr/share/vars");
	d->need[1].here = TRISTATE_NO;
	only(FINDING_WARNING, "NVRAM of domain vm1");
	d->need[0].here = TRISTATE_NO;
	judge();
	assert_int_equal(found.errors, 1);
	text(d->need[0].name, DIRECTORY "/vars");
	d->need[0].place = VT_IN_UNIT;
	judge();
	assert_int_equal(found.errors + found.warnings, 0);
	/* media */
	good_domain(d);
	text(d->disk[0].source, "/srv/x.iso");
	d->disk[0].here = TRISTATE_NO;
	d->disk[0].place = VT_LOCAL;
	only(FINDING_ERROR,
	     "disk vda of domain vm1: /srv/x.iso is not on this host: the VM can't start");
	text(d->disk[0].source, DIRECTORY "/vm1.qcow2");
	d->disk[0].place = VT_IN_UNIT;
	only(FINDING_ERROR, "vm1.qcow2 is not in the unit's store on this host");
	text(d->disk[0].source, "/srv/x.iso");
	d->disk[0].place = VT_LOCAL;
	d->disk[0].here = TRISTATE_YES;
	only(FINDING_WARNING, "not mirrored");
	host.vms.progress = HOST_TIMED_OUT;
	host.vms.asked = true;
	only(FINDING_ERROR, "could not be checked in time");
}

static void test_networks(void **)
{
	need(DEF_NETWORK, "default", TRISTATE_YES)->active = TRISTATE_NO;
	only(FINDING_ERROR, "default is not active on this host: the VM can't start; run `virsh "
			    "net-start default && virsh net-autostart default`");
	host.vms.domain[0].need[0].active = TRISTATE_YES;
	host.vms.domain[0].need[0].at_boot = TRISTATE_NO;
	only(FINDING_WARNING, "default is not started at boot");
	host.vms.domain[0].need[0].at_boot = TRISTATE_YES;
	assert_true(
	    has_ok("domain vm1 has everything else that it needs: libvirt's network default"));
	text(other.networks, "isolated");
	only(FINDING_ERROR, "host2 has no active default: the VM can't start there");
	text(other.networks, "isolated default");
	judge();
	assert_int_equal(found.errors + found.warnings, 0);
	need(DEF_BRIDGE, "br0", TRISTATE_YES);
	text(other.interfaces, "br00 br");
	only(FINDING_ERROR, "bridge of domain vm1: host2 has no br0");
	text(other.interfaces, "none");
	only(FINDING_ERROR, "host2 has no br0");
	need(DEF_TPM_TOOL, "swtpm_setup", TRISTATE_YES);
	judge();
	assert_int_equal(found.errors + found.warnings, 0); /* an older release does not tell */
	text(other.programs, "none");
	only(FINDING_ERROR,
	     "host2 has no swtpm_setup: the VM can't start there; there: install the "
	     "package swtpm-tools");
	text(other.programs, "swtpm_setup");
	judge();
	assert_int_equal(found.errors + found.warnings, 0);
	need(DEF_BRIDGE, "br0", TRISTATE_YES);
	peer.facts = NULL;
	judge();
	assert_int_equal(found.errors, 0);
}

static void test_well(void **)
{
	struct host_domain *d = &host.vms.domain[0];
	assert_false(has_ok("has everything else that it needs"));
	need(DEF_NVRAM, DIRECTORY "/vars", TRISTATE_UNKNOWN);
	host_need_add(d, DEF_TPM_STATE, "", DIRECTORY "/tpm");
	host_need_add(d, DEF_BACKING, "vda", DIRECTORY "/base");
	host_need_add(d, DEF_BRIDGE, "", "br0");
	d->need[1].place = d->need[2].place = VT_IN_UNIT;
	d->need[3].here = TRISTATE_YES;
	assert_true(has_ok("has everything else that it needs: NVRAM, state of the emulated TPM, "
			   "backing file, bridge br0"));
	assert_int_equal(found.errors + found.warnings, 0);
	/* where libvirt keeps it, the unit's is bound */
	need(DEF_TPM_STATE, "/var/lib/libvirt/swtpm", TRISTATE_NO);
	assert_true(has_ok("has everything else that it needs: state of the emulated TPM"));
	assert_int_equal(found.errors + found.warnings, 0);
	host_need_add(d, DEF_NVRAM, "", "/srv/vars");
	assert_false(has_ok("has everything else that it needs"));
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    CASE(test_devices),
	    CASE(test_tpm),
	    CASE(test_firmware),
	    CASE(test_too_many),
	    CASE(test_a_doubt_is_settled_alone),
	    CASE(test_look),
	    CASE(test_names),
	    CASE(test_not_mirrored),
	    CASE(test_missing),
	    CASE(test_networks),
	    CASE(test_well),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
