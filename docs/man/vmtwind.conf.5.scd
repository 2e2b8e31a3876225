vmtwind.conf(5)

# NAME

vmtwind.conf - witnesses of a host, how it resets itself, and its trial starts

# DESCRIPTION

*vmtwind*(8) reads /etc/vmtwin/vmtwind.conf when it starts. Two kinds of clusters need this file. One is a cluster of two hosts without a quorum
device. There, the file names the witnesses. The other is a cluster that runs more than vmtwin's VMs and has no power fencing. There, the file
says whether a host resets itself. A time in the file is a number of seconds, or has a unit, as in 5min.

Without a quorum device, each side has quorum when the network breaks. Neither side knows whether it is the one that is cut off. A *witness* is
an address that shows this: a router or switch, or a server in another place. If you have a third host, a quorum device (qnetd on that host) is
better. It gives its vote to one side only, while both sides may reach a witness.

While both hosts are members of the cluster, no witness is needed, and nothing happens if none answers. When the other host is gone, a
host that does not reach its witnesses gets no more proof that it may continue. It pauses or ends its VM before the unit's lease is over
(lease_ms, *vmtwin-unit*(5)). A host that reaches its witnesses continues to wait until the other host is fenced. A unit that is ALONE,
because the other host was fenced or left cleanly, needs no witness.

A witness proves nothing about the other host, so you still need fencing. *fence_vmtwin*(8) relies on the witness. Do not use these as a
witness:

- an address of either host (this is refused),
- an address that moves with the cluster,
- a machine that runs on these hosts.

They would answer even on a host that is cut off.

*vmtwin setup --witness* writes the key *witness* for you. The file should be the same on both hosts. Each line is _key_ = _value_, in
UTF-8. Empty lines and lines starting with # are ignored. Errors are logged and shown by *vmtwin status*; the witness then counts as
unreachable. After a change restart vmtwind, on one host after the other: *systemctl restart vmtwind*.

# KEYS

Keys and fixed words may be in any letter case, and have the other spellings that *vmtwin-unit*(5) describes.

*witness*
	Up to 8 witnesses, separated by spaces. Each is *ping:*_ADDRESS_ (answers ICMP echo requests) or *tcp:*_ADDRESS_*:*_PORT_
	(accepts a connection, which is closed at once). Addresses are numeric, IPv4 or IPv6. Names are not possible, because the name
	server may be what is cut off. With a port, write an IPv6 address in brackets.

	Each witness is asked once a second and has 900 ms to answer. A TCP service gets one connection a second from each host. Do not
	use a service that logs or blocks that.

*witness_need*
	*any*: one witness must answer. *all*: every witness must answer. Default: *any*.

*self_fence*
	*yes*: the host resets itself when it had no proof of quorum for nine tenths of the longest lease of its units. The reset uses
	sysrq and does not write caches to disk, as in a power failure. With witnesses, the host also resets itself when it reached none
	for that time while the other host is off. It does not reset itself after corosync was shut down cleanly, with Pacemaker stopped
	first.

	*no*: only the units' VMs are ended. Default: *no*.

	*yes* is needed with *fence_vmtwin*(8) if the cluster also runs resources that are not vmtwin's. If another host orders this one
	to reset itself, as the fencing of a member does, it obeys with either setting.

*watchdog*
	A watchdog device, such as /dev/watchdog. vmtwind feeds it while its proofs of quorum are recent. The watchdog resets the host
	if the host or its vmtwind hangs. It is armed with the first proof. It is disarmed when corosync is shut down cleanly, and when
	vmtwind is stopped while no unit runs. Before you stop vmtwind for longer than the watchdog's time, stop the cluster. No other
	program may use the device.

*watchdog_timeout_s*
	The watchdog resets the host when it was not fed for this number of seconds, 3 to 60. It must not be more than 45 % of the longest
	lease. Default: 10.

*start_alone_after_s*
	Without a quorum device, a host that boots has no quorum until it has seen the other one. This key says after how many seconds it stops
	waiting, 10 to 1800. It stops waiting only if it was ALONE in every unit before it went down, knows of no fork, and reaches its witnesses if
	it has any. Pacemaker then fences the other host, which may reset it or switch it on, and starts the VMs. With *never*, the host waits for
	the other one, or for *vmtwin lost*. Default: 180.

	If the host loses power or is reset within an hour of such a start, it does not start alone again. So two hosts cannot keep fencing each
	other. The file /var/lib/vmtwin/started-alone records the start until the hosts are in contact again.

	If you run *vmtwin lost* or *force-primary* on the other host while this one is off, this host cannot know that. If it then boots
	without reaching the other one, it starts the VMs from its own data, which makes a fork. Both branches are kept.

*trial_start*
	*yes*: now and then, libvirt on this host starts and ends a paused copy of each VM that does not run here, to find out whether the VM
	would start. /usr/share/doc/vmtwin/docs/reference/READINESS.md describes the copy, and how a hook of libvirt recognises it.
	*no*: it never does. Default: *yes*. A change takes effect at once. While this file has an error, no trial is made.

# EXAMPLE

```
witness = ping:192.0.2.1 tcp:192.0.2.10:443
self_fence = yes
watchdog = /dev/watchdog
```

# SEE ALSO

*vmtwind*(8), *vmtwin-unit*(5), *fence_vmtwin*(8), *corosync-qdevice*(8)
