fence_vmtwin(8)

# NAME

fence_vmtwin - fence agent of vmtwin: confirms that a silent host has stopped its virtual machines

# SYNOPSIS

*fence_vmtwin* *-o* _ACTION_ [*-n* _HOST_] [_OPTION_...]

*fence_vmtwin* < _OPTIONS_

# DESCRIPTION

*fence_vmtwin* lets Pacemaker fence hosts of vmtwin if there is no power switch. If there is one, but it may fail together with its
host, use *fence_vmtwin* as the second level. The agent switches nothing off. It asks *vmtwind*(8) on its own host until vmtwind is sure
that the other host has paused or ended its VMs. Only then does it report success:

- *The host is not heard.* It may use vmtwin's data only until its lease runs out (lease_ms, *vmtwin-unit*(5)). The agent reports
  success when the lease and a margin have passed in silence. During all that time this host must have had quorum, and must have reached
  its witnesses if it has any (*vmtwind.conf*(5)). The wait starts again after an interruption, after this host itself hung, and after any
  change of votes or of corosync's times. So a side without the vote never succeeds. If this host was cut off itself, the other one
  has at least 60 s to return.
- *The host is a member, and its vmtwind answers.* The usual reason is a resource that did not stop there. The host is ordered to kill
  its workers and VMs. It confirms this, and resets itself through the kernel (sysrq). The agent succeeds when the host has left the
  cluster.
- *The host is a member, but its vmtwind does not run or hangs.* Its units get no proofs of quorum, so the agent waits as if the host were
  not heard. A vmtwind that hangs is still sent the order, and obeys when it wakes up.
- *The host came back during the fencing, or within the last 20 s.* The agent refuses, so that a request that was made during the network break
  does not kill a healthy host. Pacemaker requests the fencing again if it is still needed. An order that was sent just before the break, and
  that corosync delivers only now, is ignored.
- *Nothing shows which side is cut off* (plain two_node without a witness). Both sides would succeed, so the agent refuses, and its device
  does not start, unless all units have allow_unfenced = yes.
- *The host is this host itself.* The agent refuses.

Two kinds of VM may still run on a host whose fencing was confirmed. Neither can be started twice:

- A unit that is ALONE continues to run. Its other copy is outdated and cannot start anywhere.
- A VM may run because this host has promised not to take it (*vmtwind*(8), MAINTENANCE). The promise is not renewed during a fencing, so
  that VM ends within about one lease after the request. This host does not start it before the promise has ended.

If vmtwind does not run or does not answer, the agent waits for it, because systemd starts it again. No answer, or an answer that makes
no sense, never counts as success. The agent may be killed at any time. An order that a member has received is not cancelled by that.

Other resources of the cluster know nothing of leases. If there are such resources, hosts must reset themselves: see self_fence and
watchdog in *vmtwind.conf*(5).

The agent must run as root.

# OPTIONS

Options are given on the command line as below, or as lines of _name_=_value_ on standard input. Pacemaker's fencer uses standard input.
The names there are action, plug, before, delay, wait_timeout, verbose, quiet and debug_file. *option* and *port* are older names of action
and plug. *nodename* is added by Pacemaker: it is the host if there is no plug.

On standard input, unknown names are logged and ignored, and lines starting with # are ignored. If a name has several values, the last one
is used. An empty value is treated as not given.

*-o*, *--action* _ACTION_
	What to do, see below. Default: reboot.

*-n*, *--plug* _HOST_
	The host to fence or to ask about, by its name in the cluster.

*--before* _DEVICE_
	With this option the agent fences nothing. It only delays the power device _DEVICE_. *vmtwin setup* configures this as a device named
	wait-_DEVICE_, which comes before _DEVICE_ in the same fencing level. Without such a level, the actions off and reboot fail.

	The two actions succeed when the host has been missing for 10 s, or for 60 s after an outage of this host. They succeed at once if the host
	is a member, if there is no quorum device, or if vmtwind does not run. They fail if the host returns, or if _DEVICE_ does not answer.

*--delay* _SECONDS_
	Waits for this time before off and reboot begin.

*--wait-timeout* _SECONDS_
	Ends off and reboot with a failure after this time. It must be longer than the time that fencing needs. Otherwise monitor and
	validate-all fail and say so. Pacemaker ends the agent after its own time, see CONFIGURATION. 0: waits until vmtwind refuses.
	Default: 900, longer than any configuration needs.

*-v*, *--verbose*
	Prints more on standard error: each answer of vmtwind.

*-q*, *--quiet*
	Prints nothing on standard error.

*-D*, *--debug-file* _FILE_
	Appends all messages to _FILE_, with times.

*-h*, *--help*; *-V*, *--version*
	Prints the help, or the version.

# ACTIONS

*off*, *reboot*
	Waits until the host has certainly ended its VMs, as described above. The two actions differ only for a member: it is ordered to
	switch off, or to reboot. For this host itself they are refused at once. If vmtwind does not answer, the agent waits up to 20 s.

*on*
	Succeeds if the host is a member. The agent cannot switch a host on.

*status*
	Shows whether the host is on (a member), off (has certainly ended its VMs), or not known.

*monitor*
	Checks whether fencing can work from this host. If vmtwind is just starting, the agent waits up to 8 s.

*list*, *list-status*
	Lists the cluster's hosts, one per line; list-status adds their status.

*validate-all*
	Checks the options. vmtwind does not have to run.

*metadata*
	Prints the agent's description in XML.

# EXIT STATUS

0: done. 1: failed; the reason is on standard error. *status*: 0 on, 2 off, 1 not known.

# CONFIGURATION

One device serves both hosts:

```
pcs stonith create twin fence_vmtwin pcmk_host_check=static-list pcmk_host_list="host1 host2" \\
    pcmk_reboot_timeout=90s pcmk_off_timeout=90s op monitor interval=60s timeout=20s
```

pcmk_reboot_timeout and pcmk_off_timeout must be longer than the agent's wait, which the first line of its output shows.
/usr/share/doc/vmtwin/docs/reference/FENCING-DETAILS.md explains the sum, and *vmtwin check* verifies it.
If you set wait_timeout to the same
value as pcmk_reboot_timeout, monitor fails when that value is too short.

To test it by hand, cut the network of host2 and run this on the other host:

```
fence_vmtwin -o off -n host2 -v
```

# SEE ALSO

*vmtwind*(8), *vmtwind.conf*(5), *vmtwin-unit*(5), *vmtwin*(8), *stonith_admin*(8), *pacemaker-fenced*(7)
