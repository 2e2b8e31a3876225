vmtwind(8)

# NAME

vmtwind - daemon of vmtwin, one on each host

# SYNOPSIS

*vmtwind* [--foreground] [--debug]++
*vmtwind* --version

# DESCRIPTION

*vmtwind* connects a host's units with the cluster. It watches membership, quorum and fencing. It starts one worker process for each
unit that Pacemaker starts, and passes the workers' messages to the other host. It answers the agents and *vmtwin*(8). It also publishes
promotion scores and the node attribute vmtwin-_UNIT_, which *crm_mon -A* shows. While a host is
resynchronised, its attribute vmtwin.resync-_UNIT_ has the progress: "40%, ETA 12 min, 4.0 of 10.0 GiB, 8.5 MiB/s". Each change of an
attribute makes Pacemaker run its scheduler, so the progress is updated only every 10 % or every 5 minutes. *vmtwin status* shows the
current value. While the other host is a second or more behind (modes flush and async), vmtwin.lag-_UNIT_ says how far: 1s, 2s, 4s and so
on. Changes of these attributes should not interrupt Pacemaker. So *crm_mon* gets them together, a few seconds after the cluster has become idle,
or after about 30 s if it stays busy. *attrd_updater --query* shows them at once.

Its helper *vmtwin-errands* carries out the steps that commands on either host need on this one, and logs each request. It serves *vmtwin
protect*, *unprotect*, *set*, *move*, *shutdown*, *log*, *on*, *support*, *setup* and the commands for disks.

Its helper *vmtwin-ready* judges all the time whether this host could run each unit's VM. If not, the host is orange, in *vmtwin status*
and in the node attribute. That changes no score.

Pacemaker does nothing else while one of its actions is under way. If a host is lost during that time, vmtwind requests the fencing itself,
and ends a slow start or stop early if another VM is down because of it. /usr/share/doc/vmtwin/docs/reference/FENCING-DETAILS.md has the rules.

systemd starts *vmtwind* (vmtwind.service). It waits for corosync as long as necessary. It does not start any VM by itself. If it ends, the
workers continue to serve their VMs, and connect to the next *vmtwind*. So you can restart or upgrade it while VMs run.

Each worker has a guard, the process *vmtwin-vmguard*. It pauses or kills the guest when the lease is over and the worker does not act,
for example because its disk hangs.

# WHILE VMTWIND IS AWAY

While *vmtwind* does not run, the agents ask the workers directly. The VM continues and is mirrored as long as the data link connects
the two hosts: the other host promises not to take the VM. Without that connection, the VM is paused or ended when its lease is over
(_lease_ms_ in *vmtwin-unit*(5)). While the connection works, what happens next depends on how long *vmtwind* has been away:

*1 minute*
	If vmtwind.service is enabled but was stopped or has failed, the agent starts it again and logs that. To keep it stopped for
	longer, use *systemctl disable --now vmtwind*. A secondary on this host is not promoted until *vmtwind* is back.

*2 minutes*
	A VM that runs on this host moves to the other host, if that host holds the same data and its own *vmtwind*
	runs. Otherwise the VM stays where it is. *crm_mon* shows the reason among the failed actions.

*5 minutes*
	If the VM has still not moved although the other host could take it, the monitor fails, and Pacemaker restarts the unit on the
	other host.

When *vmtwind* is back, it takes the workers over, and the hosts are mirrored again. The entry in *crm_mon* may stay, and has no
effect. Do not remove it with a plain *pcs resource cleanup*, which can restart the VM if the entry is for the VM's host: see
/usr/share/doc/vmtwin/docs/guide/FAILURES.md.

Only starting and promoting a unit need *vmtwind*. These actions wait for it within their time limit and then fail. Pacemaker tries the
other host, and tries this one again after the resource's failure-timeout (10 minutes, as *vmtwin-config apply* sets it).

# MAINTENANCE

Use these commands to stop or upgrade corosync and Pacemaker while VMs run, on one host or on both, for any length of time:

```
pcs property set maintenance-mode=true
pcs cluster stop --all          # or without --all, on one host
...
pcs cluster start --all --wait
pcs property set maintenance-mode=false
```

The VM stays where it is and is mirrored, as described above. Keep the data link up. If it is down for nine tenths of _lease_ms_, the VM
is ended, and starts again with the cluster.

After *pcs cluster start* the two copies are compared. Keep both hosts running until *vmtwin status* shows SECOND green. Before that,
the secondary cannot take over, and the primary may be unable to continue alone.

# REBOOT, SHUTDOWN AND RESTARTS

When a host reboots or is switched off, Pacemaker first moves its VMs to the other host: live if they can, otherwise by a shutdown and a
start. Until Pacemaker has ended, systemd keeps everything running that Pacemaker needs for that: *vmtwind*, libvirt and the VMs' processes.
This order is set by drop-ins for resource-agents-deps.target and virt-guest-shutdown.target. In maintenance mode Pacemaker leaves the VMs
alone. Then libvirt-guests.service shuts them down, if it is enabled.

The order applies only to a shutdown of the host. You can restart services in any order, and several at once, as in
*systemctl restart pacemaker libvirtd vmtwind*. Outside maintenance mode, the host's VMs move to the other host when you stop or restart
Pacemaker or corosync. They do not move when you restart *vmtwind* or libvirtd.

# HOSTS AND ADDRESSES

*vmtwind* reads the hosts, their names and their addresses from corosync's node list. It applies changes (*corosync-cfgtool -R*) while
VMs run.

*ring0_addr* and the others may be addresses or names, as *pcs cluster setup* writes them. Names are resolved again every 10 seconds, to
an address of the family that *ip_version* in *corosync.conf*(5) sets. Both hosts must get the same answer, so add the names to
/etc/hosts. While a name cannot be resolved, the last known address is used.

A node without *name* has the same name as in Pacemaker: ring0_addr if that is a name, otherwise the host's own name (*uname -n*).

corosync cannot change the address of its only link while it runs. To give the hosts other addresses while VMs run, first configure the
new addresses on both hosts, and keep the old ones. Then add a link that uses the new addresses, and remove the old link:

```
pcs cluster link add host1=10.0.1.1 host2=10.0.1.2
vmtwin status                # wait until both are green
pcs cluster link remove 0    # the number of the old link in /etc/corosync/corosync.conf
```

Then change the names on both hosts so that they resolve to the new addresses, and remove the old addresses from the interfaces. If site.conf or
a unit file has keys for the addresses (*ring0* and others in *vmtwin-site.conf*(5)), change them there too. That needs no restart.

# OPTIONS

*--foreground*
	Accepted for the service file. It has no effect, because *vmtwind* never runs in the background.

*--debug*
	Writes more messages to the log.

*--version*
	Prints the version.

*--run-dir*, *--unit-dir*, *--host-conf*, *--worker*, *--fencewatch*, *--witness*, *--vmdown*, *--sysrq*
	Use files and programs in other places. For tests.

# FILES

/etc/vmtwin/units/
	Unit files, *vmtwin-unit*(5).

/etc/vmtwin/vmtwind.conf
	Witnesses for a cluster without a quorum device, and whether the host resets itself, see *vmtwind.conf*(5). You need the file only for these
	settings.

/run/vmtwin/
	Sockets and pid files of the daemon and its workers. Only root has access. Agents and commands connect to the daemon at
	vmtwind.ctl, and to a worker at _UNIT_.ask.

/var/log/vmtwin/
	The units' logs, as *vmtwin log* prints them.

# SEE ALSO

*vmtwin*(8), *vmtwin-unit*(5), *vmtwind.conf*(5), *vmtwin-watch*(8), *corosync*(8)
