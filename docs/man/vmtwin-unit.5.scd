vmtwin-unit(5)

# NAME

vmtwin-unit - configuration file of a mirrored virtual machine

# DESCRIPTION

/etc/vmtwin/units/_UNIT_.conf describes one unit. The file is the same on both hosts. *vmtwin protect* or *vmtwin create* writes it.
APPLYING A CHANGE, below, says when an edit takes effect.

Each line is _key_ = _value_, in UTF-8. Empty lines and lines starting with # are ignored. A comment may follow a value, with a space on
both sides of the #. A value may be in quotes. This is necessary only for a path or name that contains such a # or that is itself in
quotes. If a key is unknown or repeated, or a value is out of range, the unit does not start, and the log shows the error with its line.
Bytes beyond ASCII are escaped there, as in \\xc2\\xa0 for a no-break space.
A VM that is already running continues, and can be stopped and started on the other host.

Keys and fixed words may be in any letter case. You may write - or a space instead of \_. *true*, *on* and *1* mean *yes*. *no*, *false*, *off*
and *none* mean the same, except where a host or unit could have that name. A directory may end with /. Letter case does matter in paths, in
*hosts*, *domain* and *cluster*, and in a fence agent's name and options. A command
that changes or copies the file writes all its keys and values in the plain form that this page shows. The hosts also use the plain form when they compare their
files.

A duration may have a unit (ms, s, min or m, h, d, w), and so may a size (M, G, T, in powers of 1024): *guest\_timeout = 5m*,
*lease\_ms = 0.5min*. A bare number has the unit that is described for its key. A value that is not a whole number of that unit is refused.
*vmtwin set* converts the value to its plain form.

A file with an unknown key or mode is refused, and a running VM may then be stopped. So upgrade both hosts before you use a new one.

The unit's name is also the name of the file. It has 1 to 63 characters from a-z, 0-9, '.', '\_' and '-', and starts with a letter or
digit. For *vmtwin-config*(8) it must start with a letter.

# APPLYING A CHANGE

*vmtwin set* changes a key on both hosts and in the cluster. If you edit the file yourself, do so on both hosts. The next step depends on the key:

*resync\_max\_mbps*, *allow\_unfenced*
	No further step is needed. The change applies within 5 s.

*mode*, *compress*
	Do not edit the file, but run *vmtwin set*. The VM keeps running.

The KEYS FOR THE CLUSTER
	Run *vmtwin-config apply* on one host. It first shows whether Pacemaker will restart the VM; *--dry-run* only shows that. It does not
	write corosync.conf and vmtwind.conf.

*directory*, *hosts*, *store*, *domain*, *port*
	*vmtwin set* does not change these. They take effect when the unit starts. *pcs resource restart* _UNIT_-mirror-clone restarts it on
	both hosts, and *shuts the VM down* for that.

All other keys
	They take effect on a host when the unit starts there. Run *vmtwin standby* and then *vmtwin unstandby*, for one host after the
	other. The VM keeps running if it can move live. If you have changed a timeout or the lease, also run *vmtwin-config apply*, which adapts the
	cluster's timeouts.

# KEYS

*directory*
	The VM's directory as QEMU sees it: an absolute path without symbolic links. Required. Everything in it is mirrored, and nothing
	else.

	The directory is made for disk images. It differs from an ordinary one in a few ways. On Debian 12, a file can't be mapped as shared
	memory: _mmap_ with MAP\_SHARED fails with ENODEV. So SQLite's WAL mode ends with "disk I/O error", unless the database is opened
	with *PRAGMA locking\_mode=EXCLUSIVE*. Other journal modes work. Backup programs that map files need their option for plain reading.
	On Debian 13 files can be mapped (this needs Linux 6.9 and libfuse 3.17); on the secondary, a mapping may show old content until the
	file is opened again.

	Each write goes to both hosts at once. There is no cache that combines small writes. So copy with large blocks, for example *dd bs=1M*, and
	pack many small files into an archive. With more than about 10 million files the other host can't be synchronised, and the log says so.
	Directories can be 64 levels deep; creating a deeper one fails with "File name too long".

	Flags set with *chattr* are not mirrored. A protected file (*+i*, *+a*), such as a base image, can be read but not written on the
	host that has the flag. After a resynchronisation, only files that were the same on both hosts keep the flag.

	The NVRAM of a VM with UEFI must be in this directory too. *vmtwin protect* and *adopt* put it there, and *vmtwin check* reports it
	if it is elsewhere. For a unit that you make with *vmtwin create*, see /usr/share/doc/vmtwin/docs/reference/BY-HAND.md.

	The state of an emulated TPM needs no setting. It is in _tpm/_ in this directory, so BitLocker finds its keys after a failover. While
	the cluster runs the VM, this directory is mounted where libvirt looks for the state: /var/lib/libvirt/swtpm/_UUID_. A state that is
	already there is copied into the unit at the VM's first start, if the unit has none. So let only the cluster start such a VM. If you
	start it with *virsh start*, it gets this host's older state, or a new TPM.

	*virsh undefine* deletes that state, and with *--nvram* the NVRAM too. So vmtwin keeps a copy of each in _spare/_ in this directory, and
	updates it a moment after every change. A start restores a file that is missing or empty, and the log says so. If its copy is gone too, the
	VM is not started. To give the VM a new TPM, stop it, delete _tpm/_ and the copy in _spare/_, and run *vmtwin force-start*.

*hosts*
	The cluster node names of the two hosts, separated by a space or a comma. Required.

*store*
	Where data and metadata are really stored. The store must not be inside the directory, and the directory must not be inside the
	store. Default: .vmtwin/_UNIT_ beside the directory.

*domain*
	The libvirt domain's name. Default: the unit's name.

*mode*
	Decides when a write is acknowledged to the VM, that is, reported as done. sync: when both hosts have written it. semi: when this host has
	written it and the other one has received it; writes then do not wait for the other host's disk. flush and async: when this host has written
	it. Default: sync.

	Except in mode async, a flush (fsync) waits until everything before it is durable on both disks. So data that the guest has flushed is never
	lost. That is all that file systems and databases need.

	Writes since the last flush can be lost, as on any disk with a write cache. With a qcow2 image this can happen in every mode, because QEMU
	keeps the location of newly allocated data only in its memory until the guest flushes. For a guest that does not flush, use a raw image or
	cache='directsync', and mode sync. Such writes are then lost only if both hosts lose power. In mode semi they can also be lost if the VM's
	host loses power, and at the same moment the other host's worker ends or its disk fails.

	In mode semi, writes that make a file longer, and all writes while the other host's store has less than 1 GiB free, are acknowledged
	as with sync. So preallocate raw images, or let qcow2 images grow once.

	A commit of one write and a flush takes one round trip in the modes sync and semi, if the guest commits regularly enough for vmtwin to
	predict its flushes. Otherwise it takes two.

	In mode flush, writes do not wait for the other host, so a commit of many writes takes one round trip too. After a failover the guest finds
	everything that it has flushed, as on any disk with a write cache. It may lack writes since its last flush. This applies only to files that
	are written with O\_DIRECT, that is, to disks with cache='none'. NVRAM, the TPM's state and other files are mirrored as in mode sync, and a
	write with O\_DSYNC is acknowledged when both disks have it. Do not use this mode for a guest whose flushes are switched off.

	Two kinds of disks are not suitable for mode flush, and *vmtwin check* warns of them. On both, QEMU may not flush a write that the guest
	wants to be durable at once (FUA, or a write cache that is switched off). One is a disk with bus='sata' or 'ide': use virtio or scsi. The
	other is a raw image with io='threads', the default, in QEMU 10: run *vmtwin tune-disks*. Mode sync mirrors such writes before they are
	acknowledged.

	Mode async is for a slow link or a distant host. A flush is acknowledged when everything before it is durable on this host. The
	other host receives all writes and flushes in the same order, and is behind by *lag\_max\_mib* and *lag\_max\_s* at most. Beyond
	that, the VM waits for it. If the VM's host fails, the other one takes over without the last writes, flushed ones too. The disk then looks as
	if the power had failed a little earlier: only the last writes are missing, never earlier ones. *vmtwin status* shows how far the other host
	is behind, and after a failover how much may be missing. *vmtwin explain* _UNIT_ shows in advance what a failover would lose.

	A VM that is moved or stopped cleanly loses nothing if the other host receives the rest within 40 s; the link may be away for a
	part of that time. Otherwise the last writes may be missing, as after a failure of the host. While the store on the VM's host has
	less than 1 GiB free, everything waits for the other host.

	If the two hosts' files name different modes, the stricter mode is used. If only one of them says flush, sync is used.

*lag\_max\_mib*
	Modes flush and async: how many MiB may be acknowledged to the VM and not yet written by the other host, 4 to 256. The host that has the VM
	locks that much memory, and may need the same again for what the link has not sent. In addition, the other host is never more than 2048
	writes and flushes behind. Default: 16.

	Choose no more than the link carries within half of *lease\_ms*: 10 Mbit/s carry 1.2 MiB a second.

*lag\_max\_s*
	Modes flush and async: how many seconds of the VM's writes may be missing after a failover. The VM waits when the oldest write that the other
	host has not confirmed is older than this. The range is 1 to 20, but at most half of *lease\_ms* is used, which is 4 s with *timing = fast*.
	Default: 5.

	Write the same *lag\_max\_mib* and *lag\_max\_s* on both hosts.

*compress*
	auto: writes and resynchronisations are compressed while the network is the bottleneck: by LZ4 below about 1.6 Gbit/s, by
	zstd below about 320 Mbit/s. Data that does not shrink is sent as it is. Writes of zeroes are sent without their bytes, on any
	network. off: nothing is compressed, and zeroes are sent like other data; see /usr/share/doc/vmtwin/docs/reference/SECURITY.md. The setting
	on the host that has the VM is used. Default: auto.

*port*
	TCP port of the unit's data link, its live moves and *vmtwin screen*, on both hosts, 1 to 65535. Each unit needs its own port. Default: 7790.

*timing*
	fast: a takeover by *fence_vmtwin*(8) takes about a third of the time. It sets *lease_ms* to 8000, *link_timeout_ms* to
	2000, *outdate_timeout_ms* to 3000, *token_ms* to 1000, and both timeouts of a quorum device to 2000. If you have set one of these
	keys to something other than its default, your value is kept. Set *timing* = fast in all units, and only where hosts and network
	never stall for a second: *vmtwin check --verbose* shows the delays.
	/usr/share/doc/vmtwin/docs/guide/INSTALL.md has the steps for a running cluster.
	Default: normal; *vmtwin protect* writes the value of *vmtwin-site.conf*(5).

*link_timeout_ms*
	If nothing arrives on the data link for this time, the link counts as broken. 1000 to 60000. Default: 5000.

*lease_ms*
	How long a host may rely on its last proof of quorum. 5000 to 600000. Without a new proof the host pauses or ends its VM when nine
	tenths of this time are over. There is one exception: the other host is connected and promises not to take the VM (*vmtwind*(8),
	MAINTENANCE). Default: 30000.

*outdate_timeout_ms*
	How long to wait for the other host's answer before that host is fenced. 1000 to 60000. Default: 5000.

*disk_timeout_s*
	How long the disk of the VM's host may leave a request unanswered. After this time the VM is restarted on the other host. There is no limit
	while no other host would take over. A flush may take ten minutes if the disk answers other requests. 10 to 600. Default: 180.

*allow_unfenced*
	yes: *fence_vmtwin*(8) may confirm a fencing although neither quorum nor a witness shows which host is cut off. Then both hosts
	run the VM when they do not hear each other, and you must later discard one of the two branches by hand (*vmtwin discard-fork*).
	All units of the host must have this setting. Default: no.

*failover*
	auto: when its host fails, the cluster promotes the other host. manual: the cluster does not. The VM waits for its host, or
	until you run *vmtwin force-primary* _UNIT_ on the other host. Default: auto.

*resync_max_mbps*
	Limit for a resynchronisation, in megabits per second. Example: 800 lets it read and compare 100 MB/s, so it sends at most 100 MB/s. The
	value on the host that has the VM is used. A change also applies to a running resynchronisation; if the file has an error, the log says so
	and the limit stays. The VM's own disk accesses go first in any case. 0 to 1000000. Default: 0, no limit.

*undo*
	Whether a host that is resynchronised keeps its older, consistent copy until the resynchronisation has ended. If the other host is
	lost for good in the meantime, *vmtwin force-primary* _UNIT_ returns to that copy. auto: the copy is kept as long as 2 GiB are free,
	or 5 % on a file system that is smaller than 40 GiB. required: the resynchronisation waits for space instead. off: none is kept.
	Default: auto, because a host whose images fill its disk could otherwise never catch up.

	On xfs, the two copies share their blocks (reflinks). On ext4, the old content is saved to an undo file before it is overwritten. So
	the resynchronisation takes longer, and a return to the older copy has to write that content back. The older copy needs space only
	for the data that has been overwritten, at most as much as the VM's data.

	If reflinks fail, or take more than a minute, an undo file is used until the unit is started again on that host. Reflinks are slow if
	an image is very fragmented or the disk is busy.

	vmtwin is tested with ext4 and xfs only, and *vmtwin check* warns of other file systems. If you use btrfs all the same: it may
	refuse reflinks of files from before it was mounted with nodatacow, so use *chattr +C* on the images' directory instead. If the VM's
	directory was a subvolume, an undo file is not possible. Where reflinks fail there, auto keeps no older copy, and required makes the
	resynchronisation wait and try again each minute.

# THE VM'S DEFINITION

On both hosts the VM is started from the definition _DOMAIN_.xml in the unit's directory. Change the VM as usual, with *virsh edit*,
*attach-disk --persistent* or virt-manager, on the host that is PRIM or ALONE. vmtwin copies libvirt's persistent definition to this file
within seconds, whether the VM runs or not. A change in libvirt on the other host is not used.
*vmtwin status* then shows it, and a start on that host keeps it as _DOMAIN_.xml.libvirt.

While the VM is off, you can also edit the file itself. The last lines of the
file are a comment that vmtwin needs; do not change them. If vmtwin replaces a file that was written by hand, it keeps the old one as
_DOMAIN_.xml.replaced. Only root can read the file, because it may contain passwords of consoles.

libvirt starts as root whatever that file says. Therefore the file and its directory must belong to root, nobody else may have write
permission for them, and the file must not be a symbolic link. The same applies to the files in _snapshots_ and _checkpoints_. Images may
belong to QEMU's user, but the directory must not. The agent corrects the owner and the mode itself if the file matches
libvirt's own definition. Otherwise the VM is not started. Inspect the file, then correct owner and mode:

```
chown root:root DIRECTORY DIRECTORY/DOMAIN.xml
chmod go-w DIRECTORY DIRECTORY/DOMAIN.xml
chmod a+x DIRECTORY
```

All disks that the guest writes to must be files in the unit's directory. virt-manager puts new ones elsewhere. *vmtwin status* is orange
then, and names the command that brings the disk in while the VM runs.

While a disk is outside the unit, the unit records which host has the disk's newest data. The other host does not start the VM, even if it has a
file of that name. This applies to overlays, copies, external data files, volumes, block devices and disks that were plugged in, from a moment
after the change. It does not apply to network disks, files on NFS, backing files that the VM never wrote to, and disks with <shareable/>,
<readonly/> or <transient/>. The host that has the data starts the VM as usual. *vmtwin force-start* starts it without that data.

If the file in a CD or floppy drive is missing on a host, the VM starts there with the drive empty, and the log says how to insert it again.
The definition stays as it is.

The VM is started from the images that it used last, which _.inventory.json_ in the unit's directory records. If its host failed a moment
after an external snapshot, that is the snapshot's image, which the definition does not name yet. Other images that are based on the VM's are
left alone: old snapshots, the files of backup jobs, and linked clones for test VMs. Images below _unused_ in the unit's directory are
ignored: move the images that the VM no longer needs there. The VM is not started if two images may be the right one, or if an image below an
overlay was changed while the VM was off. *vmtwin force-start* then shows the images, and lets you choose.

A definition that names an image below the guest's overlay does not take the VM back if it was defined while the VM ran, as by a playbook
after a snapshot, or if the whole file was replaced. The VM goes on with the overlay, and the definition is corrected. If a running VM is given
an unrelated image for a disk, that takes effect only when the cluster stops the VM and the guest shuts down. A disk that the definition lacks
altogether is not added; status warns of that.

*vmtwin snapshot* and *vmtwin revert* are the easy way to make a snapshot and to return to it, and only *vmtwin revert* returns to such a
snapshot. The rest of this section is about libvirt's own snapshots. To go back to the state before an external snapshot, stop the VM and point
its disk to the older image, with *virsh edit* on the primary or in the saved definition. The next start uses that image, and the log names the
overlay that was given up. That file is kept.

Snapshots and backup checkpoints move with the VM. The agent saves libvirt's metadata about them in _snapshots_ and _checkpoints_ in the
unit's directory, and restores it at the next start, on either host. Create and delete them while the VM runs. You can list, revert
to and delete snapshots there as far as the installed libvirt can; libvirt 9 can neither revert to an external snapshot nor merge it when it
is deleted. To add a snapshot from a file, use *virsh snapshot-create* _UUID_ _FILE_ *--redefine*. Give memory files (*--memspec*) a path
in the unit's directory: only that directory is mirrored. If libvirt on the starting host has a snapshot or checkpoint that the unit lacks,
the agent removes it from libvirt and saves its XML as _NAME_.xml.forgotten. *vmtwin log* lists each snapshot or checkpoint that is deleted or
cannot be restored.

After a planned move, incremental backups continue. If the VM did not shut down cleanly, for example because its host failed, QEMU can no
longer tell what has changed since the last backup. Then the checkpoints are deleted at the next start, and the next backup must be a full
one.

# APPARMOR

With AppArmor, Debian's default, libvirt lets a VM open only its own disk images. To find the images below a snapshot, libvirt reads the
image files. It may do that only in /var/lib/libvirt/images and a few other places. Therefore *vmtwin create* adds a rule for the unit's
directory to /etc/apparmor.d/local/usr.lib.libvirt.virt-aa-helper, and *vmtwin destroy* removes it. If the rule is missing,
*vmtwin check* prints it.

With libvirt older than 12.1, *virsh blockcommit* fails ("Permission denied") if the VM was started after the snapshot was taken, for
example by a takeover. Use *virsh blockpull* instead. *vmtwin snapshot --delete* does not have that limit: it removes the rule that denies access
to this one image from the VM's AppArmor profile, as libvirt 12.1 does.

libvirt older than 12.3 drops a VM's macvtap devices from its rules when a block job ends or a CD is ejected, which would cut the guest off.
Therefore vmtwin names these devices in the VM's profile, /etc/apparmor.d/libvirt/libvirt-_UUID_.

# KEYS FOR THE CLUSTER

*vmtwin-config*(8) creates the cluster's configuration from these keys. vmtwind reads only *start_after*, when the unit starts. The keys
of *vmtwin-site.conf*(5), which describe the hosts, may be written in a unit file too.

*prefer*
	The host on which the VM should run when both hosts can run it. After a resynchronisation the VM moves back there, live if it can.
	none: the VM stays where it is. Default: none.

*restarts*, *restart_window*
	How many times a failed VM is restarted on the same host. After that it is started on the other host, if that host's copy is up
	to date. Otherwise it stays down until the copy is up to date, or until you run *pcs resource cleanup* _UNIT_. The count of failures is reset when
	there has been no failure for the time *restart_window*. *restarts*: 1 to 1000. *restart_window*: 1min to 720h, and longer than *start_tries*
	x *start_interval* plus 10 s. Default: 2, 24h. It does not count as a failure if you end the VM by *virsh destroy*, *virsh managedsave* or a
	revert to a snapshot.

*start_after*
	Units whose VMs are started before this one, separated by spaces, as in *start_after* = dc sql. This applies when several VMs
	are started at the same time: after a failover, or after a power failure. A VM that stays off does not delay the others for more
	than 20 seconds. Default: none.

*start_delay*
	How many seconds the VMs of *start_after* have to boot before this VM is started, 0 to 600. If they have already run for that long, this VM
	does not wait. While it waits, the cluster starts and moves nothing else. Default: 0.

*start_tries*, *start_interval*
	How many times the start of the VM is tried, and the seconds between two tries. 1 to 60; 1 to 300. Default: 5 each.

*stop_tries*, *stop_interval*
	How many times the guest is asked to shut down, and the seconds between two requests. After that the VM is ended by force. 1 to
	60; 1 to 300. Default: every 5 seconds for 14 minutes. That is enough for a Windows server that installs updates.

	The guest gets no time if its disk no longer works, and only 15 s if another VM is down and waits for this stop. Planned starts
	and moves of other VMs wait until the guest is off.

	So set fewer tries for a guest that ignores the request: *stop_tries* = 24 gives it 2 minutes. *vmtwin shutdown* has a limit of its
	own. If a VM is shutting down and you want to end it at once, add *--now* to *vmtwin stop* or *vmtwin restart*.

*on_guest_shutdown*
	restart: a VM that was shut down from inside is started again, and that counts as a failure. stay_off: it stays off until you
	run *vmtwin start* _UNIT_. *virsh shutdown* and a SIGTERM to its QEMU process count as a shutdown from inside too,
	because libvirt does not distinguish them. Default: restart.

*guest_check*, *guest_timeout*
	How the cluster detects a guest that hangs while its QEMU runs. The VM is then restarted, which counts as a failure. Default: off.

	agent: the cluster pings QEMU's guest agent every 10 seconds. The guest hangs if the agent is connected, but has not answered for
	*guest_timeout* seconds (10 to 3600, default 120). Nothing is checked while the agent is not connected. So a guest may take any time
	to boot, reboot or install updates, but a hang during that time is not detected. The timer is stopped while the VM is paused, while
	the mirror holds its writes, while libvirt waits for another command of the agent, and until the agent has ended a freeze that vmtwin
	has asked for. libvirt marks the domain as tainted by "custom-ga-command", which has no effect.

	watchdog: from its next start the VM gets a watchdog device (i6300esb), unless it has one. The saved definition stays as it is. A
	program in the guest must feed it, for example systemd with RuntimeWatchdogSec=120. Make that time longer than a fencing takes: the
	guest may stall for so long when the other host fails. Windows has no driver for this device.

*require_ping*
	Up to 18 addresses, separated by spaces. Names are possible too, but need a name server. The VM runs only on a host from which
	at least one of them answers. If none answers on either host, the VM is stopped on both. A host that has not pinged them yet may run the VM.
	Default: none.

	*vmtwin-config apply* pings a new list first, and refuses it if nothing answers. The two hosts' own addresses are ignored. Words
	such as None or no, and malformed addresses such as 192.0.2.256 or ping:192.0.2.1, are refused.

*storage*
	vmtwin: vmtwin's mirror. drbd: block replication by DRBD instead, with *drbd_device* (/dev/drbd0) and *drbd_disk* (the local
	block device, the same on both hosts, at most 127 bytes). The VM's disk is then *drbd_device*, and *mode*, *port* and
	*link_timeout_ms* apply to DRBD. See /usr/share/doc/vmtwin/docs/reference/DRBD.md. Default: vmtwin.

# EXAMPLE

```
directory = /var/lib/libvirt/images/vm1
hosts = host1 host2
store = /var/lib/libvirt/images/.vmtwin/vm1
domain = vm1
mode = sync
port = 7790
```

# SEE ALSO

*vmtwin*(8), *vmtwin-config*(8), *vmtwind*(8), *ocf_vmtwin_mirror*(7), *ocf_vmtwin_vm*(7)
