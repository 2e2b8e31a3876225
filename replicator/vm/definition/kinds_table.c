// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The table of kinds.h. trial/copy.c keeps what is tried here, and the definition_*.c files take
 * from the XML what the rules look for. A kind that is tried may have a rule too, which then gives
 * the better advice.
 */
#include "vm/definition/kinds.h"

#define ELEMENTS(place, names, verdict, reason)           \
	{                                                 \
		place, NULL, names, verdict, NULL, reason \
	}
#define CONTAINERS(place, names, verdict, inside, reason)   \
	{                                                   \
		place, NULL, names, verdict, inside, reason \
	}
#define VALUES(place, attribute, names, verdict, reason)       \
	{                                                      \
		place, attribute, names, verdict, NULL, reason \
	}

#define AS_IT_IS "the copy has it as it is"
#define IN_GUEST "it describes only what the guest sees"
#define OTHER_DRIVER "is meant for another hypervisor"
#define ON_THE_BUS "address alias acpi boot"

const struct def_kind def_kinds[] = {
    CONTAINERS("", "domain", DEF_TRIED, "domain", AS_IT_IS),

    /* ---- the machine ---- */
    VALUES("domain", "type", "kvm qemu", DEF_TRIED, AS_IT_IS),
    VALUES("domain", "type", "bhyve hvf hyperv kqemu lxc openvz phyp test uml vbox vmware vz xen",
	   DEF_UNCERTAIN, OTHER_DRIVER),
    ELEMENTS("domain", "name uuid", DEF_RULED, "no other VM of the host may have it"),
    ELEMENTS("domain", "title description metadata genid", DEF_HARMLESS, "it is only a text"),
    ELEMENTS("domain",
	     "memory currentMemory maxMemory memtune numatune vcpu vcpus cpu iothreads iothreadids "
	     "defaultiothread blkiotune resource sysinfo features perf keywrap pm on_poweroff "
	     "on_reboot on_crash seclabel qemu:capabilities qemu:deprecation",
	     DEF_TRIED, AS_IT_IS),
    ELEMENTS("domain", "clock", DEF_RULED, "the hosts must agree on its time zone"),
    ELEMENTS("domain", "on_lockfailure throttlegroups", DEF_HARMLESS, "it acts only later"),
    ELEMENTS("domain",
	     "bootloader bootloader_args idmap bhyve:commandline lxc:namespace "
	     "vmware:datacenterpath xen:commandline",
	     DEF_HARMLESS, "libvirt ignores it for QEMU"),
    ELEMENTS("domain", "launchSecurity", DEF_UNCERTAIN, "needs keys in the host's processor"),
    ELEMENTS("domain", "qemu:override", DEF_RULED, "the files that it names must be there"),
    CONTAINERS("domain", "qemu:commandline", DEF_RULED, "qemu:commandline", "see its parts"),
    ELEMENTS("qemu:commandline", "qemu:arg", DEF_RULED,
	     "the files that it names must be there, and an option that is not known is uncertain"),
    ELEMENTS("qemu:commandline", "qemu:env", DEF_UNCERTAIN, "changes QEMU's environment"),

    CONTAINERS("domain", "os", DEF_TRIED, "os", AS_IT_IS),
    ELEMENTS("os", "type firmware boot bootmenu bios smbios", DEF_TRIED, AS_IT_IS),
    ELEMENTS("os", "loader kernel initrd dtb shim acpi", DEF_RULED, "its file must be there"),
    ELEMENTS("os", "cmdline", DEF_HARMLESS, IN_GUEST),
    ELEMENTS("os", "root init initarg initdir initenv initgroup inituser", DEF_HARMLESS,
	     "libvirt ignores it for QEMU"),
    CONTAINERS("os", "nvram", DEF_RULED, "nvram", "it must be in the unit"),
    VALUES("nvram", "type", "file block", DEF_RULED, "it must be in the unit"),
    VALUES("nvram", "type", "dir network nvme vhostuser vhostvdpa volume", DEF_UNCERTAIN,
	   "keeps the firmware's variables outside the unit"),
    ELEMENTS("nvram", "source", DEF_RULED, "it must be in the unit"),
    ELEMENTS("os", "varstore", DEF_RULED, "it must be in the unit"),

    CONTAINERS("domain", "cputune", DEF_TRIED, "cputune", AS_IT_IS),
    ELEMENTS("cputune",
	     "shares period quota global_period global_quota emulator_period emulator_quota "
	     "iothread_period iothread_quota vcpupin emulatorpin iothreadpin vcpusched "
	     "emulatorsched iothreadsched",
	     DEF_TRIED, AS_IT_IS),
    ELEMENTS("cputune", "cachetune memorytune", DEF_UNCERTAIN,
	     "reserves a part of the host's processor"),

    CONTAINERS("domain", "memoryBacking", DEF_TRIED, "memoryBacking", AS_IT_IS),
    ELEMENTS("memoryBacking", "source access discard nosharepages", DEF_TRIED, AS_IT_IS),
    ELEMENTS("memoryBacking", "hugepages locked allocation", DEF_RULED,
	     "enough memory or huge pages must be free"),

    /* ---- simple devices ---- */
    CONTAINERS("domain", "devices", DEF_TRIED, "devices", AS_IT_IS),
    ELEMENTS("devices",
	     "emulator controller video sound memballoon panic hub iommu watchdog crypto nvram "
	     "redirfilter",
	     DEF_TRIED, AS_IT_IS),
    ELEMENTS("devices", "vsock", DEF_TRIED,
	     "the copy has one with an address of its own; a fixed one is uncertain"),
    ELEMENTS("devices", "pstore", DEF_RULED, "the directory of its file must be there"),
    ELEMENTS("devices", "shmem", DEF_RULED, "the socket of its server must be there"),
    ELEMENTS("devices", "lease", DEF_UNCERTAIN, "a lock manager may not grant after a failure"),

    CONTAINERS("devices", "input", DEF_TRIED, "input", AS_IT_IS),
    VALUES("input", "type", "mouse tablet keyboard", DEF_TRIED, AS_IT_IS),
    VALUES("input", "type", "evdev passthrough", DEF_RULED, "its device must be there"),
    VALUES("input", "model", DEF_ANY_VALUE, DEF_HARMLESS, IN_GUEST),
    ELEMENTS("input", "source", DEF_RULED, "its device must be there"),
    ELEMENTS("input", "driver " ON_THE_BUS, DEF_HARMLESS, IN_GUEST),

    CONTAINERS("devices", "memory", DEF_TRIED, "memory", AS_IT_IS),
    VALUES("memory", "model", "dimm virtio-mem", DEF_TRIED, AS_IT_IS),
    VALUES("memory", "model", "nvdimm virtio-pmem", DEF_RULED, "its file must be in the unit"),
    VALUES("memory", "model", "sgx-epc", DEF_UNCERTAIN, "needs an enclave of the host's processor"),
    ELEMENTS("memory", "target uuid " ON_THE_BUS, DEF_HARMLESS, IN_GUEST),
    CONTAINERS("memory", "source", DEF_TRIED, "memory/source", AS_IT_IS),
    ELEMENTS("memory/source", "nodemask", DEF_TRIED, AS_IT_IS),
    ELEMENTS("memory/source", "path alignsize pmem", DEF_RULED, "its file must be in the unit"),
    ELEMENTS("memory/source", "pagesize", DEF_UNCERTAIN, "needs huge pages of its own"),

    CONTAINERS("devices", "audio", DEF_TRIED, "audio", AS_IT_IS),
    VALUES("audio", "type", "none spice", DEF_TRIED, AS_IT_IS),
    VALUES("audio", "type", "file", DEF_RULED, "the directory of its file must be there"),
    VALUES("audio", "type", "alsa coreaudio dbus jack oss pipewire pulseaudio sdl", DEF_UNCERTAIN,
	   "needs the host's sound system"),
    ELEMENTS("audio", "input output", DEF_HARMLESS, "the type decides what it needs"),

    CONTAINERS("devices", "tpm", DEF_RULED, "tpm", "its state must be in the unit"),
    VALUES("tpm", "model", DEF_ANY_VALUE, DEF_HARMLESS, IN_GUEST),
    ELEMENTS("tpm", ON_THE_BUS, DEF_HARMLESS, IN_GUEST),
    CONTAINERS("tpm", "backend", DEF_RULED, "tpm/backend", "its state must be in the unit"),
    VALUES("tpm/backend", "type", "emulator passthrough external", DEF_RULED,
	   "its state must be in the unit, and swtpm must be installed"),
    ELEMENTS("tpm/backend", "device source", DEF_RULED, "its state must be in the unit"),
    ELEMENTS("tpm/backend", "encryption", DEF_RULED, "its secret must be there"),
    ELEMENTS("tpm/backend", "active_pcr_banks profile", DEF_HARMLESS, "it is a part of the state"),

    CONTAINERS("devices", "hostdev", DEF_RULED, "hostdev", "the device must be there"),
    VALUES("hostdev", "mode", "subsystem", DEF_RULED, "the device must be there"),
    VALUES("hostdev", "mode", "capabilities", DEF_UNCERTAIN, OTHER_DRIVER),
    VALUES("hostdev", "type", "pci usb mdev", DEF_RULED, "the device must be there"),
    VALUES("hostdev", "type", "scsi scsi_host", DEF_UNCERTAIN,
	   "may be another disk or tape on the other host, and is not mirrored"),
    VALUES("hostdev", "type", "misc net storage", DEF_UNCERTAIN, OTHER_DRIVER),
    VALUES("hostdev", "model", DEF_ANY_VALUE, DEF_HARMLESS, IN_GUEST),
    ELEMENTS("hostdev", "source driver rom", DEF_RULED, "the device and its ROM must be there"),
    ELEMENTS("hostdev", "readonly shareable teaming ip route " ON_THE_BUS, DEF_HARMLESS, IN_GUEST),

    CONTAINERS("devices", "filesystem", DEF_RULED, "filesystem", "see its type"),
    VALUES("filesystem", "type", "mount file", DEF_RULED,
	   "it must be there, and be in the unit if the guest writes to it"),
    VALUES("filesystem", "type", "bind block ram template volume", DEF_UNCERTAIN, OTHER_DRIVER),
    VALUES("filesystem", "model", DEF_ANY_VALUE, DEF_HARMLESS, IN_GUEST),
    ELEMENTS("filesystem", "source binary readonly", DEF_RULED,
	     "it must be there, and a server that libvirt does not start is uncertain"),
    ELEMENTS("filesystem", "target idmap space_hard_limit space_soft_limit " ON_THE_BUS,
	     DEF_HARMLESS, IN_GUEST),
    CONTAINERS("filesystem", "driver", DEF_RULED, "filesystem/driver", "see its type"),
    VALUES("filesystem/driver", "type", "virtiofs", DEF_RULED, "virtiofsd must be installed"),
    VALUES("filesystem/driver", "type", "path handle mtp", DEF_HARMLESS, "it is a part of QEMU"),
    VALUES("filesystem/driver", "type", "loop nbd ploop", DEF_UNCERTAIN, OTHER_DRIVER),

    /* ---- screens ---- */
    CONTAINERS("devices", "graphics", DEF_TRIED, "graphics", AS_IT_IS),
    VALUES("graphics", "type", "vnc spice egl-headless", DEF_TRIED,
	   "the copy has it without fixed ports, and a rule sees that those are free"),
    VALUES("graphics", "type", "dbus desktop rdp sdl", DEF_UNCERTAIN,
	   "needs a desktop's session on the host"),
    ELEMENTS("graphics", "audio clipboard filetransfer gl image jpeg mouse playback streaming zlib",
	     DEF_TRIED, AS_IT_IS),
    ELEMENTS("graphics", "channel", DEF_RULED,
	     "TLS is tried if libvirt chooses the ports, and is uncertain otherwise"),
    CONTAINERS("graphics", "listen", DEF_RULED, "graphics/listen", "see its type"),
    VALUES("graphics/listen", "type", "address network socket", DEF_RULED,
	   "the address, the network or the socket's directory must be there"),
    VALUES("graphics/listen", "type", "none", DEF_HARMLESS, "it listens nowhere"),

    /* ---- character devices: all that QEMU connects to as it does a serial line ---- */
    CONTAINERS("devices", "serial parallel console channel redirdev smartcard", DEF_TRIED, "line",
	       "see its type"),
    VALUES("line", "type", "null vc pty spicevmc spiceport qemu-vdagent", DEF_TRIED, AS_IT_IS),
    VALUES("line", "type", "dev file pipe unix tcp udp", DEF_RULED,
	   "its device, directory, socket or address must be there. A server that QEMU does not "
	   "start without is uncertain"),
    VALUES("line", "type", "stdio", DEF_HARMLESS, "it goes to libvirt's log"),
    VALUES("line", "type", "dbus", DEF_UNCERTAIN, "needs a desktop's session on the host"),
    VALUES("line", "type", "nmdm", DEF_UNCERTAIN, OTHER_DRIVER),
    VALUES("line", "mode", "passthrough", DEF_HARMLESS, "the type decides what it needs"),
    VALUES("line", "mode", "host host-certificates", DEF_UNCERTAIN,
	   "needs a card reader or certificates of the host"),
    VALUES("line", "model", "random builtin", DEF_TRIED, "a source of entropy: " AS_IT_IS),
    VALUES("line", "model", "egd", DEF_HARMLESS, "the type decides what it needs"),
    ELEMENTS("line", "source log", DEF_RULED, "see the type"),
    ELEMENTS("line", "certificate database", DEF_HARMLESS, "the mode decides what it needs"),
    ELEMENTS("line", "target protocol " ON_THE_BUS, DEF_HARMLESS, IN_GUEST),

    CONTAINERS("devices", "rng", DEF_TRIED, "rng", "see its back end"),
    VALUES("rng", "model", DEF_ANY_VALUE, DEF_HARMLESS, IN_GUEST),
    CONTAINERS("rng", "backend", DEF_TRIED, "line", "see its model"),
    ELEMENTS("rng", "rate driver " ON_THE_BUS, DEF_HARMLESS, IN_GUEST),

    /* ---- network cards ---- */
    CONTAINERS("devices", "interface", DEF_TRIED, "interface", "see its type"),
    VALUES("interface", "type", "network bridge direct user", DEF_TRIED,
	   "the copy has it with the link down, and a rule sees that its uplink has a carrier"),
    VALUES("interface", "type", "ethernet hostdev vdpa vhostuser", DEF_RULED,
	   "its device, script or socket must be there"),
    VALUES("interface", "type", "null", DEF_HARMLESS, "it leads nowhere"),
    VALUES("interface", "type", "client mcast server udp", DEF_UNCERTAIN,
	   "leads to another program, and that may expect the VM on one host"),
    VALUES("interface", "type", "internal vds", DEF_UNCERTAIN, OTHER_DRIVER),
    ELEMENTS("interface", "model driver backend mtu vlan filterref rom address", DEF_TRIED,
	     AS_IT_IS),
    ELEMENTS("interface", "source target script portForward", DEF_RULED,
	     "what it names must be there, and its ports must be free"),
    ELEMENTS("interface", "bandwidth", DEF_TRIED, "the copy has it; a reserved share is uncertain"),
    ELEMENTS("interface", "mac link guest ip route teaming tune coalesce port alias acpi boot",
	     DEF_HARMLESS, "it is a setting of the card or of its tap device"),
    ELEMENTS("interface", "downscript", DEF_HARMLESS, "it runs only after the VM has stopped"),
    ELEMENTS("interface", "backenddomain", DEF_HARMLESS, "libvirt ignores it for QEMU"),
    CONTAINERS("interface", "virtualport", DEF_RULED, "interface/virtualport", "see its type"),
    VALUES("interface/virtualport", "type", "openvswitch", DEF_TRIED, AS_IT_IS),
    VALUES("interface/virtualport", "type", "802.1Qbg 802.1Qbh midonet", DEF_UNCERTAIN,
	   "a switch has to admit"),
    ELEMENTS("interface/virtualport", "parameters", DEF_HARMLESS, "it names the port"),

    /* ---- disks: the copy opens the images in another way, so all is a matter of rules ---- */
    CONTAINERS("devices", "disk", DEF_RULED, "disk", "see its type"),
    CONTAINERS("disk", "backingStore", DEF_RULED, "disk", "it is judged like a disk"),
    VALUES("disk", "type", "file block dir volume", DEF_RULED,
	   "it must be there and answer, and be in the unit if the guest writes to it"),
    VALUES("disk", "type", "network", DEF_RULED, "see its protocol"),
    VALUES("disk", "type", "nvme vhostuser vhostvdpa", DEF_UNCERTAIN,
	   "may be another disk on the other host"),
    VALUES("disk", "model", DEF_ANY_VALUE, DEF_HARMLESS, IN_GUEST),
    ELEMENTS("disk", "readonly shareable transient mirror", DEF_RULED,
	     "it decides whether the disk must be in the unit"),
    ELEMENTS("disk", "auth encryption", DEF_RULED, "its secret must be there"),
    ELEMENTS("disk", "target serial wwn vendor product geometry blockio " ON_THE_BUS, DEF_HARMLESS,
	     IN_GUEST),
    ELEMENTS("disk", "iotune throttlefilters", DEF_HARMLESS, "it acts only later"),
    ELEMENTS("disk", "backenddomain privateData", DEF_HARMLESS, "libvirt ignores it at a start"),

    CONTAINERS("disk", "driver format", DEF_RULED, "disk/driver", "see its type"),
    VALUES("disk/driver", "type", "qcow2", DEF_RULED, "the files that its header names are judged"),
    VALUES("disk/driver", "type", "raw aio iso luks dir fat bochs cloop vdi vhd vpc", DEF_HARMLESS,
	   "QEMU opens no further file for it"),
    VALUES("disk/driver", "type", "cow dmg ploop qcow qed vmdk", DEF_UNCERTAIN,
	   "may depend on further files; qcow2 and raw can be judged"),
    ELEMENTS("disk/driver", "iothreads metadata_cache", DEF_HARMLESS, "it is a setting of QEMU"),

    CONTAINERS("disk", "source", DEF_RULED, "disk/source", "see the disk's type"),
    CONTAINERS("disk/source", "dataStore", DEF_RULED, "disk", "it is judged like a disk"),
    VALUES("disk/source", "protocol", "nbd iscsi rbd gluster nfs ssh http https ftp ftps",
	   DEF_RULED, "QEMU's module must be installed, and a server must answer"),
    VALUES("disk/source", "protocol", "sheepdog tftp vxhs", DEF_UNCERTAIN,
	   "QEMU no longer supports"),
    VALUES("disk/source", "mode", "direct host", DEF_RULED, "its pool must be active"),
    VALUES("disk/source", "type", "pci unix", DEF_HARMLESS, "the disk's type decides"),
    ELEMENTS("disk/source", "host", DEF_RULED, "one of the servers must answer"),
    ELEMENTS("disk/source", "auth encryption", DEF_RULED, "its secret must be there"),
    ELEMENTS("disk/source", "config identity knownHosts reservations", DEF_RULED,
	     "its file, socket or program must be there"),
    ELEMENTS("disk/source",
	     "address cookies initiator readahead reconnect seclabel slices snapshot ssl timeout "
	     "privateData",
	     DEF_HARMLESS, "it is a setting of QEMU"),
    {NULL, NULL, NULL, DEF_VERDICTS, NULL, NULL},
};
