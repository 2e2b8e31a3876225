vmtwin-config(8)

# NAME

vmtwin-config - create and check the configuration of a cluster that mirrors virtual machines

# SYNOPSIS

*vmtwin-config import* _USERCONFIG_ [_CLUSTER_] [--hosts _A_,_B_] [--unit _NAME_] [--port _N_] [--output _FILE_]++
*vmtwin-config generate* pcs|crm|cib|corosync|vmtwind|drbd [--drbd 8.4|9] [--unit-dir _DIR_] [--site-conf _FILE_] [_UNIT_...]++
*vmtwin-config apply* [--dry-run] [--force] [--live] [--unit-dir _DIR_] [--site-conf _FILE_] [--corosync-conf _FILE_] [--host-conf _FILE_] [--site | _UNIT_...]++
*vmtwin-config remove* [--dry-run] _UNIT_++
*vmtwin-config check* [--corosync-conf _FILE_] [--cib _FILE_] [--host-conf _FILE_] [--unit-dir _DIR_] [--site-conf _FILE_] [--host|--no-host] [--peer _HOST_] [--peer-facts _FILE_] [--verbose] [--json] [_UNIT_...]++
*vmtwin-config check --facts*

# DESCRIPTION

*vmtwin-config* creates the cluster's configuration from unit files, and checks a cluster for unsafe settings.

When a host is lost, several times must fit together:

- how long its VMs may still run (lease_ms),
- how soon the other host notices the loss (corosync's token and consensus, the quorum device),
- how long the fencing takes,
- how long Pacemaker waits for the fencing.

If they do not fit, fencing fails each time it is needed, or VMs are ended with every change of the membership. In the worst case two
copies of a VM run. *vmtwin-config check* calculates these times, and reports unsafe settings as errors. It also checks
the host on which it runs, and the network to the other host.

Run *vmtwin-config check* after *pcs* has created the cluster, and again after any change of corosync.conf, fence devices or units. It
changes nothing. *vmtwin check* is the same command, and the rest of the manual uses that name.

*vmtwin-config import* creates a unit file from the configuration of a mirror module of SafeKit.

# FROM UNIT FILES TO A CLUSTER

The unit files (*vmtwin-unit*(5)) and the site's file (*vmtwin-site.conf*(5)) contain everything that is needed. You do not have to write
clones and constraints. With *--unit-dir*, a site's file is read only if *--site-conf* names it.

## generate

*generate* prints the configuration in the format that you choose: *pcs* commands, text for *crm configure load update*, a CIB,
*corosync.conf*(5) or *vmtwind.conf*(5). The first three describe the same configuration:

- For each unit: the promotable clone UNIT-mirror, and the VM UNIT. The VM runs where the mirror is promoted, and starts after the
  promotion.
- With *prefer* and *require_ping*: a location rule and a clone of ocf:pacemaker:ping.
- For the hosts: the fence devices power-HOST and power2-HOST, the device twin (*fence_vmtwin*(8)) if there is a witness, and their
  levels.
- The cluster properties that fencing needs.

Timeouts are calculated. *generate* refuses hosts that cannot be fenced. It also refuses times that do not fit each other (lease, token,
link), and shows the sum. *crm* damages values that are not ASCII, and cannot read a backslash at the end of a value or before a
quotation mark. The format *crm* is refused for such values.

## apply

*apply* changes the configuration of the running cluster. Run it on one host, after *vmtwin create* on both hosts. It first shows each
difference, and what Pacemaker will do about it. Then it applies all these changes in one step, and changes nothing else. If you run it again,
there is nothing to change. A VM is restarted only if a change concerns it. *--site* changes only fencing and properties.

Before anything is changed, *crm_verify*(8) and *check* examine the result. An unsafe result is refused. Settings that could stop a VM are
tested first, also with *--dry-run*:

- Each address of *require_ping* is pinged. At least one must answer. The two hosts' own addresses do not count.
- If *fence_vmtwin*(8) is used, the witnesses of *vmtwind.conf*(5) must answer.
- Pacemaker's plan for the change must not stop a VM without starting it again. If *crm_simulate*(8) gives no plan, the change is
  refused.

If a new value fails a test, it is refused. If a value that is already in force fails, there is only a warning. These tests run on this host
only, so run *apply --dry-run* on the other host first if its network differs.

If the unit files name no fence devices, the cluster's own devices stay unchanged. If both hosts would then fence each other at the same
moment, *apply* sets priority-fencing-delay: 2 s, or twice the devices' own delay if that is longer.

Both hosts need the same unit files. *apply* notes in the cluster which host has applied which file, in the description of the clone
UNIT-mirror. If the other host has applied another file after this host's file was last changed, *apply* refuses, because it would undo the other
host's change. Copy the newer file, or use *--force* if this host's file is right.

A new unit gets the configuration with which its VM can move live. An existing unit without
allow-migrate keeps moving by a shutdown and a start. *--live* enables live moves for it, while its VM keeps running. *apply* sets
migration-limit to 1 if the cluster has none.

*Always name the unit after --live.* Otherwise it enables live moves for all VMs, including one that you have excluded because QEMU can
lose its memory in a move: see /usr/share/doc/vmtwin/docs/reference/LIVE-MOVES.md.

*apply* does not change these things:

- Resources that do not belong to the named units.
- What an operator has set: target-role, is-managed, maintenance, a monitor that was switched off (*pcs resource unmanage --monitor*),
  constraints of *pcs resource move*.
- Fence devices that the unit files no longer name. Delete them by hand.
- Files. Install corosync.conf and vmtwind.conf yourself, on both hosts (*generate corosync*, *generate vmtwind*).

If the cluster already contains other settings, *apply* treats them like this:

*Attribute sets and properties with a rule*
	Sets that have a rule, or that are shared by id-ref, are left unchanged. If such a set has another value than the unit files,
	this is reported each time, because that value takes precedence while its rule applies. If there are several sets without a rule, each
	gets the value, whatever their scores are.

*Constraints*
	If only the score or the kind of a constraint was changed, it is reset, and the list of differences shows this. Constraints between two
	units, or between a unit and something else, are yours and are left unchanged.

*Groups, and resources that the VM must run with*
	A VM may be in a group, or be tied to an address or another resource by your own constraints, also with sets or tags. They stay as
	they are. But Pacemaker places such a resource first, and does not consider where the VM's copy is promoted. If the copy is promoted on the
	other host, the VM stays off. So *apply* adds a colocation vmtwin-follow-... that makes the resource, or its group, follow the promoted copy.
	If the VM must run with another unit's VM, its mirror follows that unit's mirror. Resources that come after the VM in its group need no such
	colocation. Run *apply* after each change of such a group or constraint; it also removes the colocations that are no longer needed.

*Ids*
	A resource, constraint or level may need an id that something else already uses. Then nothing is changed, and the command shows
	what uses the id.

*An old schema*
	The schema is old if validate-with in *cibadmin -Q* is before pacemaker-3.7. It stays old when Pacemaker is upgraded. *apply*
	refuses it. Run *cibadmin --upgrade --force* once, on one host.

*A longer priority-fencing-delay*
	A value that is longer than 2 s is kept (longer than 4 s if both hosts may have the same weight). Set a longer value if fence
	devices are slow, see /usr/share/doc/vmtwin/docs/reference/FENCING-DETAILS.md.

*Times of corosync*
	If corosync's times (token, the quorum device's) are longer than those in the unit files, the longer ones are used. The device of
	*fence_vmtwin* and the promotion get the time that they need. To increase these times, change corosync first, then run *apply*.

*Your own ping resource*
	A resource called UNIT-ping is kept as long as the unit has no *require_ping*. With *require_ping* your resource needs another
	name.

*A cluster with problems*
	*crm_verify* examines the configuration as if no host had failed. So a host that waits for its fencing, or a stop that failed, does not
	prevent a correction that may solve the problem. But errors that were in the configuration before, in any resource, do prevent it. They are
	reported.

*More than two hosts*
	A unit belongs to two hosts. The cluster may have a third host, or hosts or guests of *pacemaker_remote*(8). Then *apply* adds
	constraints location-...-hosts. With them the unit's resources and twin are neither started nor searched for on the other hosts,
	so those hosts do not need vmtwin. When the cluster has two hosts again, the next *apply* removes these constraints. After you
	add a host, run *apply* again.

	*generate* is for two hosts. You configure the fencing of the other hosts yourself (/usr/share/doc/vmtwin/docs/reference/BY-HAND.md).
	*check* takes into account that each additional host makes corosync's token longer. If you want a third host only for its vote, use
	a quorum device instead.

## remove

*remove* takes a unit out of the cluster. The VM is shut down first. Then the secondary stops, and then the primary. The primary's copy is the
good one. Then the unit's resources and constraints are deleted. The command prints on which host to run *vmtwin release* _UNIT_, which gives the
files and the saved definition back to libvirt. After that the VM is an ordinary one. *vmtwin unprotect* does all these steps. *remove* is
refused while a host waits for its fencing.

Your other resources stay. The unit is removed from its group and from all sets and tags. A group, set or tag that becomes empty is deleted. Your
own constraints that name the unit's resources are deleted too, and each change is shown. A resource that depends on the VM stops with it, and is
started again when the unit is gone.

# CHECK

Without _UNIT_, all units of this host are checked. With _UNIT_, only these units and the settings of the whole cluster are checked. The
longest lease of all units is used in both cases, because fencing waits for it.

*--corosync-conf* _FILE_
	Default: /etc/corosync/corosync.conf.

*--cib* _FILE_
	A CIB as *cibadmin -Q* or *pcs cluster cib* prints it. Default: the CIB of the running cluster, from *cibadmin -Q*.

*--host-conf* _FILE_
	The file should be the same on both hosts. The command reads only this host's file. Default: /etc/vmtwin/vmtwind.conf.

*--unit-dir* _DIR_
	Default: /etc/vmtwin/units.

*--no-host*
	Checks only the cluster's settings, not this host. This is the default with *--cib* or *--corosync-conf*, because the files may
	be from another cluster.

*--host*
	Checks this host also with *--cib* or *--corosync-conf*.

*--peer* _HOST_
	Checks only the network to this host. Nothing is run there. Default: the other host of each unit.

*--facts*
	Prints only what the other host needs for a comparison, as lines _key_ = _value_. Configuration is not printed itself, only a
	digest for each key.

*--verbose*
	Also shows the results that are *ok*, with their sums and measurements. Without this option, a terminal shows only warnings, errors and their
	count. A warning that applies to several VMs is shown there only once. Output into a pipe or a file always includes everything.

*--json*
	For programs: see /usr/share/doc/vmtwin/docs/reference/JSON.md.

*--peer-facts* _FILE_
	Compares this host with the other host's facts. -: reads them from standard input. Implies *--host*.

Each line of the output is one result. It starts with *ok*, *warning* or *error*. Then it shows what was checked, the sum in seconds
with the names from the configuration, and what to do. For example (one line):

```
error    pcmk_reboot_timeout of twin = 60 s (stonith-timeout), but fencing
         takes at least lease_ms 30 + token 3 + consensus 3.6 +
         quorum.device.sync_timeout 30 + drift and reserve 1.06 = 67.66 s,
         and 5 s of reserve; `pcs stonith update twin
         pcmk_reboot_timeout=73s`, or lease_ms = 17000 in the units' files
```

*check* verifies the following:

*Fence devices*

- There is a device for each host, and the other host may use it. Disabled devices, pcmk_host_list, location constraints and levels are
  taken into account.
- No device only pretends to fence. This can be caused by its agent, or by a pcmk_reboot_action or pcmk_off_action that switches nothing
  off.
- If a host has both power devices and *fence_vmtwin*(8), levels define which one is used first.
- A host can be fenced when it has no power. That is impossible if the BMC is its only fence device, and *check* warns of it.
- For each *fence_vmtwin* device, pcmk_reboot_timeout and pcmk_off_timeout (or stonith-timeout) are long enough. They must cover the
  time that fencing needs, the device's delay, pcmk_delay_base or pcmk_delay_max, and 5 s. Both are checked, because Pacemaker turns a
  reboot by several devices into off and on. priority-fencing-delay comes before the device's time and is not part of the sum.

*The two sides of a broken network*

- If *fence_vmtwin* is used, quorum or a witness shows which side is cut off.
- With power fencing and two_node, the two hosts do not fence each other. The priority of other resources may be higher than the VM's.
  This is reported.

*Leases*

- Nine tenths of lease_ms are longer than the time without proof of quorum when the other host is lost. That time is token + consensus,
  or 1.2 times the quorum device's timeout if that is longer (qnetd has noticed the loss by then). To this are added 1 s, the interval
  of proofs, and 2 s.
- After the data link breaks, a decision is made before the lease ends.

*Quorum device and witnesses*

- Votes, algorithm and timeouts are right. Neither the quorum device nor a witness is one of the two hosts.

*Reset of the host itself*

- Twice the watchdog's time fits into the lease, as vmtwind uses it.
- If the cluster has resources that are not vmtwin's, the host resets itself (self_fence, watchdog). The end of a lease does not stop those
  resources.

*Operations*

- Stop, demote and promote timeouts of the units' resources are long enough. Pacemaker does not take them from the agent: without a
  timeout in the CIB it allows 20 s.
- Nothing starts before a lost host is fenced (requires).
- A stop or demote that fails is not ignored (on-fail). This is checked in the resource, in the resources that contain it, and in
  rsc_defaults and op_defaults.
- DRBD's own resource of a unit is checked too.

*VM and copy*

- A colocation and an order keep each VM on the host where its copy is promoted, and start it after the promotion.

*Groups and your own constraints*

These are warnings about arrangements that would leave a VM off. Each one shows the command that helps.

- Something that the VM must run with does not follow the promoted copy.
- Something that the VM needs is disabled, or a constraint keeps it off one of the hosts.
- A mandatory colocation keeps the VM apart from another resource, so that one host cannot run both.
- Orders and groups form a circle.

*What an operator has set*

These are only warnings. Each one shows the command that removes the setting.

- maintenance-mode, stop-all-resources,
- a host in standby or maintenance,
- target-role, is-managed and maintenance in rsc_defaults,
- a constraint that keeps a unit off one of its hosts, as *pcs resource ban* and *move* leave them,
- a unit that is not in the cluster yet.

Settings of the unit's own resources (*pcs resource disable*, *unmanage*) are not reported.

# THE HOST

Run *check* on both hosts, as root. It takes less than 15 seconds, and reports what did not answer in that time. It changes nothing. To
measure the disk, it creates a file without a name beside each store. That file disappears at once.

After that it makes a trial start of each named VM that does not run on this host, which takes a second or two for each. The result also
decides this host's readiness: /usr/share/doc/vmtwin/docs/reference/READINESS.md.

*Programs*

- The versions of Pacemaker (2.1 at least), corosync (3.1), libvirt (7.0), QEMU (5.2) and the kernel (5.10) are new enough.
- The other host has the same release of the system, and neither host's Pacemaker would refuse the other's.
- vmtwin's package was built for this release of the system.
- FUSE and io_uring work.
- The running vmtwind is the installed one.
- The longest delays of this host and of corosync's network, as vmtwind has observed them in the last day or two, are short enough for
  *timing = fast*. Longer delays cause a warning only if a unit has that setting.
- Automatic updates, if the host has them, leave the cluster's packages and services alone. The command lists the packages that therefore wait
  for *vmtwin update*.

*Clock and services*

- The clock is synchronised.
- corosync, pacemaker and vmtwind start at boot. libvirt-guests does not, or it only shuts VMs down, as Debian sets it.
- The watchdog of *vmtwind.conf*(5) exists.
- Alerts are set up: *vmtwin-alert.conf*(5) has a target, and *vmtwin-watch*(8) runs.
- Backups are set up or declined. *vmtwin-backup.conf*(5) has no error, and both hosts have it, can open the repository and can mount a backup.
- NUT or apcupsd, if it watches a UPS here, shuts the site down with vmtwin.

*Names*

- The hosts' names resolve to addresses in corosync.conf, and not to 127.0.1.1.
- This host is one of the cluster's nodes.

*Rings*, for each one:

- The address is on an interface, and the interface has a link.
- There is a route to the other host's address.
- 20 pings are answered, within 2 ms (median).
- A packet as large as the interface's MTU arrives complete.
- The interface has 1 Gbit/s or more.
- corosync itself reaches the other host. It encrypts and signs its messages.

*Ports*

- The unit's data link is connected, or packets to its port on the other host are not dropped.
- If there is a packet filter and this cannot be determined, the commands to open the ports are shown.

*Disks*, for each unit's store:

- The file system is ext4 or xfs, with barriers, direct I/O and extended attributes, and a tenth of it is free.
- The time until a write of 4 KiB is safe is measured. A time that is implausibly short for a disk with a volatile cache is
  reported, because the disk may ignore flushes.

*VMs*

- libvirt answers.
- For each unit, autostart of its domain is off. Its disks are in the unit's directory and have cache='none' or 'directsync',
  both in the definition and in the running VM.
- There is a warning for each disk that *vmtwin tune-disks* would make faster, and for an I/O thread with a QEMU before 9.0.
- In mode flush, there is a warning for each disk that is not suitable for this mode: see *mode* in *vmtwin-unit*(5).

A domain also needs other things beside its disks:

- Files: the emulator, ROMs of devices, NVRAM, kernel, initrd, device tree, backing files of its images (as the XML names them, and as
  the headers of qcow2 images do), shared directories, the state of an emulated TPM if <source> in its <backend> names a place. They are
  not mirrored if they are outside the unit's directory. For a unit on DRBD they are never mirrored. There is a warning for each.
- Devices of the host: PCI, USB and other devices that are passed through, its TPM, serial devices, shared memory. There is a warning
  for each, because the other host must have the same.
- What must exist on each host: bridges and other interfaces, libvirt's networks (active, and started at boot), the firmware and the
  template of its NVRAM, the directory of a serial line's file, swtpm-tools for an emulated TPM, enough huge pages, and the address and port
  of its graphical console.

If one of them is missing on this host and the VM cannot start without it, this is an error.

If backups are configured, there is a warning for each secret of libvirt that a domain uses, such as the key of a LUKS disk or of its TPM.
No backup contains these secrets. The warning has the commands that export one.

*DRBD*, for each unit with *storage = drbd*. These checks replace those that only vmtwin's mirror needs (FUSE, io_uring, vmtwind, the
store, leases):

- drbd-utils, their agent ocf:linbit:drbd and the two fencing scripts are installed. The version of the kernel's module is shown.
- /etc/drbd.d/UNIT.res is the same as the output of *generate drbd*, except for comments. drbdadm accepts it.
- *uname -n* prints the node's name.
- drbd.service and drbd@UNIT are not started at boot.
- *drbd_disk* is a block device with DRBD's metadata. It is not mounted, not swap, and not part of another device.
- No other resource runs with the number of *drbd_device*.
- If the resource runs, both copies are connected and UpToDate. If not, the output shows what to do.
- The domain's definition is in /etc/vmtwin/domains. Its disk is *drbd_device*, raw, with cache='none' or 'directsync'.
- *fence_vmtwin*(8) is not used in the same cluster.

*Security modules*

- SELinux: virt_use_fusefs, without which this host is not ready either. AppArmor: directories outside /var/lib/libvirt/images.

*The other host* (*--peer-facts*)

- The clocks differ by 5 s at most.
- The versions, unit files, corosync.conf and vmtwind.conf are the same. Both hosts make backups to the same repository, or neither does.
- The other host's QEMU has the domains' machine types. The other host has their bridges and libvirt networks. Its CPU is the same if a
  domain uses the host's own CPU.
- The other host's copy fits on this host's disk.
- For a unit on DRBD: the module, drbd-utils, the size of the volume and the domain's definition are the same.

# LIMITS

These things are not checked:

- whether a power device really switches the right host. Test it with *vmtwin setup --test-fencing*,
- rules in constraints and in sets of attributes and properties. They are reported, and a rule that switches fencing off at certain times
  is an error,
- whether a constraint with sets really ties a VM to its mirror; location constraints with rsc-pattern,
- standby until the next reboot,
- the settings of *sbd*(8),
- without *--peer-facts*: whether the other host's files are the same,
- in a domain: the elements that cannot be judged, such as a SCSI device that is passed through. It warns of them.

A packet filter is judged by what happens to packets that are sent from this host, so run *check* on both hosts. The speed of the
network is read from the interface, not measured.

# IMPORT

*vmtwin-config import* _USERCONFIG_ [_CLUSTER_] reads SafeKit's userconfig.xml. From cluster.xml it reads the hosts' names and
addresses. It writes a unit file (*vmtwin-unit*(5)) to standard output, and does not change the two files.

On standard error it reports what became of each setting. /usr/share/doc/vmtwin/docs/guide/MIGRATING.md explains the report, and how to move a
VM.

*--hosts* _A_,_B_
	The two hosts' cluster node names, as *crm_node -l* lists them. Needed if there is no _CLUSTER_, or if it has more than two nodes.
	If both are missing, the unit file has no hosts, and vmtwind refuses it until you add them.

*--unit* _NAME_
	The unit's name. Default: the VM's name (VM_NAME) in lower case.

*--port* _N_
	TCP port of the unit's data link. Each unit needs its own port. Default: 7790.

*--output* _FILE_
	Writes the unit file to _FILE_, complete or not at all. _FILE_ must not exist.

If you must decide something yourself, the unit file has a comment marked TO COMPLETE. Times are shortened so that they fit the default
lease.

# DRBD

A unit with *storage = drbd* (*vmtwin-unit*(5)) uses DRBD instead of vmtwin's mirror.

*vmtwin-config generate drbd* [*--drbd* 8.4|9] [_UNIT_...] prints the unit's file for /etc/drbd.d. Without _UNIT_ it prints the files of all
such units, one after the other. *--drbd* chooses the version of DRBD. Default: 8.4 with one ring, 9 with several.

/usr/share/doc/vmtwin/docs/reference/DRBD.md says when to use DRBD, and how to set it up, verify it, remove it and recover from a split brain.

# EXIT CODES

*0*
	*check*: there are no errors; there may be warnings. *import*: the file is complete. *generate*: the output is complete.
	*apply*, *remove*: done, or nothing to do.

*1*
	*check*: something is unsafe. *import*: the file is written, and has lines TO COMPLETE. *generate*: the hosts cannot be fenced,
	times do not fit each other, or the format cannot hold a value. *apply*: refused, because the result is unsafe or something
	prevents it. *remove*: the unit does not stop, or something prevents the removal.

*2*
	Wrong usage, or an input file is missing or cannot be understood. *import*: nothing is written.

# EXAMPLES

Check a change in a file before you apply it to the cluster:

```
pcs cluster cib new.xml
pcs -f new.xml stonith update twin pcmk_reboot_timeout=80s
vmtwin-config check --cib new.xml
```

Compare both hosts, on host1:

```
ssh host2 vmtwin-config check --facts | vmtwin-config check --peer-facts -
```

# SEE ALSO

*vmtwin*(8), *vmtwind.conf*(5), *vmtwin-unit*(5), *fence_vmtwin*(8), *ocf_vmtwin_mirror*(7), *ocf_vmtwin_vm*(7), *corosync.conf*(5),
*votequorum*(5), *corosync-qdevice*(8)
