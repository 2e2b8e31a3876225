vmtwin-site.conf(5)

# NAME

vmtwin-site.conf - the two hosts of a site, and how they are fenced

# DESCRIPTION

*vmtwin setup* writes /etc/vmtwin/site.conf, and keeps lines and comments that you add. The file must be the same on both hosts. It has the
syntax of *vmtwin-unit*(5). After a change of the fence devices by hand, run *vmtwin-config apply --site*. *vmtwind*(8) does not read it.

All keys except *hosts* and *timing* may be written in the unit files instead, and the site then does not need this file. If a key is in
several files, it must have the same value in all of them. *vmtwin setup* does not read *cluster* and the rings; *vmtwin-config generate*
uses them.

If this file exists, *vmtwin-config*(8) gives each fence device a failure-timeout, so that Pacemaker restarts a device that has failed because it
lost power. With a *witness*, it puts *fence_vmtwin*(8) behind all other devices, as the last level. It then limits each other device to one
attempt of at most 20 s. If there is a quorum device, an attempt to switch off may take 30 s. Values that you have set for a device are kept,
such as pcmk_reboot_timeout=40s for a slow BMC.

# KEYS

*hosts*
	The two hosts' names in the cluster. Required.

*timing*
	normal or fast, as in *vmtwin-unit*(5): for corosync, and for each unit that *vmtwin protect* makes. Default: normal.

*cluster*
	The cluster's name, at most 15 letters, digits, '-' and '\_'. Default: vmtwin.

*ring0* ... *ring7*
	The two hosts' addresses in one network, both IPv4 or both IPv6, in the order of *hosts*. The data uses the ring with the lowest
	number that works, so give the network made for it the lowest number. After a failure the data returns to that ring when it has
	worked for 10 seconds. The wait is longer, up to 10 minutes, if the ring keeps failing. The VM does not notice. At least ring0
	is needed for corosync.conf.

*token_ms*
	corosync's token timeout, 1000 to 30000: a host that is silent for this time counts as gone. Default: 3000, or 1000
	with *timing* = fast.

*witness*
	How the cluster finds out which host is cut off when the two hosts lose contact. *qdevice:*_HOST_ is a quorum device on the machine _HOST_
	(recommended). A list of *ping:*_ADDRESS_ and *tcp:*_ADDRESS_*:*_PORT_ is also possible, see *vmtwind.conf*(5), or none. With a witness,
	*fence_vmtwin*(8) is configured: alone, or after *fence.*_HOST_. Default: none.

*witness_need*
	any: one of the addresses must answer. all: every address must answer. Default: any.

*fence.*_HOST_
	How that host is switched off: an agent and its options, as in *pcs stonith create*. Example: fence_ipmilan ip=10.0.0.101
	username=admin password_script=/etc/vmtwin/ipmi-host1 lanplus=1. Separate the options with spaces. A value that contains a space
	must be in quotes (plug="Outlet 3"). A ',' or ';' after a value is ignored. Within quotes each character is kept, except that a tab
	becomes a space.

	A password in these options is refused, because everybody on the hosts could read it in the CIB. A cluster without any way to fence is
	refused, unless all units have *allow_unfenced*.

	An agent for management boards (fence_ipmilan, fence_idrac, fence_ilo and similar ones, fence_imm, fence_redfish) needs the
	board's address, and each host needs a different one. If there is a pcmk_host_list or pcmk_host_map, the host must be in it.
	Without a quorum device, the two hosts could fence each other at the same moment. So if the site has this file or several units, the
	fencing of the first host is delayed by 2 s (pcmk_delay_base), unless an option of any device already sets a delay.

*fence2.*_HOST_
	The same for a second device, used when the first one fails. Do not use it for the power strip of a second power supply: both
	strips must be switched off to stop the host.

# EXAMPLE

```
hosts = host1 host2
timing = fast
witness = qdevice:192.0.2.9
```

# SEE ALSO

*vmtwin*(8), *vmtwin-config*(8), *vmtwin-unit*(5), *vmtwind.conf*(5)
