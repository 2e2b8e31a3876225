/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * All commands of vmtwin, in the order of its help. Dispatch, the reading of options, completion
 * and what the other host may ask for come from here. See struct vt_command in base/command.h.
 *
 *   COMMAND(ID, name, group, arguments, options, summary, other members)
 *       Its file defines ID_command() and ID_help.
 *   ELSEWHERE(name, group, program, summary)
 *       Another program has it.
 *
 * A relayed command is about its argument UNIT, or its option unit=NEW_UNIT, and only that unit's
 * hosts may ask for it. One that has neither is about the host.
 *
 * Its readers define the two macros, so this file has no include guard.
 */
/* clang-format off */
#define GROUP_SET_UP "Setting up"
ELSEWHERE("setup", GROUP_SET_UP, "vmtwin-setup",
	"make the cluster and its fencing, or add what they lack")
COMMAND(protect, "protect", GROUP_SET_UP, "[VM]",
	"all dry-run to=HOST unit=NEW_UNIT directory=DIR port=NUMBER",
	"mirror a VM to the other host, and let the cluster run it", .root = true, .relayed = true)
COMMAND(new, "new", GROUP_SET_UP, "NEW_UNIT [OPTION...]", "stay-off directory=DIR dry-run",
	"make a protected VM with the options of virt-install", .root = true, .relayed = true,
	.miscount = "name the VM, and give virt-install's options; see `vmtwin new --help`")
COMMAND(clone, "clone", GROUP_SET_UP, "UNIT NEW_UNIT", "snapshot=SNAPSHOT no-freeze directory=DIR",
	"make a protected copy of a VM", .root = true, .relayed = true,
	.miscount = "name a unit and its clone, as in `vmtwin clone vm1 vm2`")
ELSEWHERE("check", GROUP_SET_UP, "vmtwin-config",
	"check times, fencing, quorum and this host")
ELSEWHERE("alert", GROUP_SET_UP, "vmtwin-alert",
	"add an address for alerts, or send a test")
COMMAND(settings, "settings", GROUP_SET_UP, "", "keep=HOST",
	"list all settings of the site", .root = true, .relayed = true)
COMMAND(unprotect, "unprotect", GROUP_SET_UP, "UNIT", "dry-run",
	"make it an ordinary VM on one host again", .root = true, .dangerous = true)
COMMAND(delete, "delete", GROUP_SET_UP, "UNIT", "dry-run yes",
	"delete a VM and its files on both hosts; backups are kept", .root = true,
	.dangerous = true)

#define GROUP_INSPECT "Looking"
COMMAND(status, "status", GROUP_INSPECT, "[UNIT]", "json|j watch|w nagios",
	"show the state of all units, or of one, on both hosts", .runs_if_wrong = true)
COMMAND(explain, "explain", GROUP_INSPECT, "UNIT", "json verbose",
	"why the unit is in its state on this host, and what it waits for")
COMMAND(follow, "follow", GROUP_INSPECT, "[UNIT]", "",
	"show the output of a job again, and wait for its end", .root = true, .relayed = true)
COMMAND(log, "log", GROUP_INSPECT, "[UNIT]", "lines|n=NUMBER follow|f json local",
	"what happened to the unit on both hosts, when and why")
COMMAND(metrics, "metrics", GROUP_INSPECT, "", "output=FILE",
	"print this host's metrics for Prometheus", .rare = true)
COMMAND(leftovers, "leftovers", GROUP_INSPECT, "[UNIT]", "delete=TEXT yes",
	"list what was set aside, or delete one such thing", .root = true)
COMMAND(verify, "verify", GROUP_INSPECT, "[UNIT]",
	"repair json due list delete=REPAIR undo=REPAIR yes unit-dir=DIR",
	"compare both copies while the VM runs", .root = true, .relayed = true)

#define GROUP_VMS "Running VMs"
COMMAND(start, "start", GROUP_VMS, "UNIT", "",
	"start a VM, and wait until it runs", .root = true)
COMMAND(stop, "stop", GROUP_VMS, "UNIT", "now force",
	"shut a VM down, and keep it off; --now switches it off at once", .root = true)
COMMAND(restart, "restart", GROUP_VMS, "UNIT", "now force",
	"shut a VM down and start it again; --now resets it", .root = true, .relayed = true)
COMMAND(screen, "screen", GROUP_VMS, "UNIT", "serial",
	"reach a VM's screen or its serial console", .root = true)
COMMAND(move, "move", GROUP_VMS, "UNIT [HOST]", "live restart cancel",
	"move the VM to the other host, live if it can")
COMMAND(set, "set", GROUP_VMS, "UNIT [SETTING...]", "dry-run restart",
	"change a VM's memory, processors, CD or settings", .root = true, .relayed = true,
	.miscount = "a unit is needed, and KEY=VALUE to change a setting; see `vmtwin set --help`")
COMMAND(edit, "edit", GROUP_VMS, "UNIT OPTION...", "dry-run",
	"change a VM's definition with the options of virt-xml", .root = true, .relayed = true,
	.miscount = "name a unit and options of virt-xml, as in "
		    "`vmtwin edit vm1 -- --edit --boot hd`")
COMMAND(rename, "rename", GROUP_VMS, "UNIT NAME", "",
	"give a VM another name", .root = true, .relayed = true)
COMMAND(add_disk, "add-disk", GROUP_VMS, "UNIT SIZE", "",
	"give a VM another disk", .root = true, .relayed = true)
COMMAND(remove_disk, "remove-disk", GROUP_VMS, "UNIT DISK", "yes",
	"take a disk out of a VM, and set its image aside", .root = true, .relayed = true,
	.dangerous = true)
COMMAND(grow_disk, "grow-disk", GROUP_VMS, "UNIT DISK SIZE", "",
	"make a disk larger", .root = true, .relayed = true,
	.miscount = "name a unit, a disk and its new size, as in `vmtwin grow-disk vm1 vda 200G`")
COMMAND(import_disk, "import-disk", GROUP_VMS, "UNIT DISK", "",
	"bring a disk that is not mirrored into the unit", .root = true, .relayed = true,
	.rare = true)
COMMAND(tune_disks, "tune-disks", GROUP_VMS, "UNIT", "",
	"give a VM's disks the settings for parallel writes", .root = true, .relayed = true,
	.rare = true)
COMMAND(repair_disks, "repair-disks", GROUP_VMS, "UNIT", "",
	"repair images that a crash has left dirty", .root = true, .relayed = true, .rare = true)

#define GROUP_SNAPSHOT "Snapshots"
COMMAND(snapshot, "snapshot", GROUP_SNAPSHOT, "[UNIT] [SNAPSHOT]",
	"list delete no-freeze note=TEXT",
	"keep a VM's present state, as before an update of its guest",
	.root = true, .relayed = true,
	.miscount = "name the unit, and the snapshot in one word. A longer text goes into --note")
COMMAND(revert, "revert", GROUP_SNAPSHOT, "UNIT [SNAPSHOT]", "yes",
	"take a VM back to a snapshot", .root = true, .relayed = true, .dangerous = true)

#define GROUP_BACKUP "Backups"
COMMAND(backup, "backup", GROUP_BACKUP, "[UNIT]",
	"list json init borg=TEXT restic=TEXT existing decline due check repair shared copied yes "
	"frequent hash delete=POINT delete-damaged probe",
	"save VMs with borg or restic, or list the backups", .root = true, .relayed = true)
COMMAND(view, "view", GROUP_BACKUP, "UNIT COMMAND...", "freeze rate=SIZE backup",
	"run a command in a folder that shows the unit at one moment", .root = true,
	.miscount = "name a unit and a command, as in `vmtwin view vm1 -- ls -l`", .rare = true)
COMMAND(restore, "restore", GROUP_BACKUP, "UNIT [POINT]", "from=DIR as=NEW_UNIT directory=DIR yes",
	"bring a backup back, in place or as a new VM", .root = true, .relayed = true,
	.dangerous = true)
COMMAND(drill_picture, "drill-picture", GROUP_BACKUP, "UNIT", "",
	"print the screenshot of the last drill, as PNG", .root = true, .rare = true)
COMMAND(drill, "drill", GROUP_BACKUP, "[UNIT]",
	"all backup point=POINT from=DIR branch=BRANCH side=HOST "
	"keep end timeout=TIME space=SIZE here",
	"boot a copy or a backup beside the VM, without a network", .root = true, .relayed = true)

#define GROUP_HOSTS "Working on hosts"
COMMAND(update, "update", GROUP_HOSTS, "", "dry-run yes restart reboot boot-time=TIME cancel",
	"update one host after the other while the VMs run", .root = true,
	.miscount = "this updates both hosts, and takes no argument")
COMMAND(standby, "standby", GROUP_HOSTS, "[HOST]", "dry-run live restart",
	"move all VMs off a host, so that you can work on it", .root = true)
COMMAND(unstandby, "unstandby", GROUP_HOSTS, "[HOST...]", "",
	"take that host into service again", .root = true)
COMMAND(shutdown, "shutdown", GROUP_HOSTS, "", "site within=TIME stay-off dry-run force yes",
	"shut all guests down, and power both hosts off", .root = true, .relayed = true,
	.miscount = "this powers both hosts off, and needs --site and no other argument. "
		    "To shut one VM down, run `vmtwin stop UNIT`", .dangerous = true)
COMMAND(on, "on", GROUP_HOSTS, "HOST explain,verify,force-primary,discard-fork UNIT", "yes verbose",
	"run explain or a decision on the other host", .root = true, .relayed = true,
	.miscount = "name a host, a command and a unit; see `vmtwin on --help`", .rare = true)

#define GROUP_FAILURE "After a failure"
COMMAND(lost, "lost", GROUP_FAILURE, "HOST", "yes dry-run",
	"the other host is off: go on without it", .root = true,
	.miscount = "name the one host that is lost; `crm_node -l` lists the hosts",
	.dangerous = true)
COMMAND(force_primary, "force-primary", GROUP_FAILURE, "UNIT", "yes",
	"use this host's data although it may not be the newest", .root = true,
	.rare = true, .dangerous = true)
COMMAND(force_start, "force-start", GROUP_FAILURE, "UNIT", "yes image=FILE dry-run",
	"start the VM although some of its data is not in the unit", .root = true,
	.rare = true, .dangerous = true, .relayed = true)
COMMAND(discard_fork, "discard-fork", GROUP_FAILURE, "UNIT",
	"even-so yes list brief ranges delete=BRANCH export=BRANCH output=FILE unit-dir=DIR",
	"discard this host's branch of a fork; it is kept until you delete it", .root = true,
	.rare = true, .dangerous = true)
COMMAND(support, "support", GROUP_FAILURE, "UNIT",
	"output=FILE peer-archive=FILE local unit-dir=DIR",
	"collect information from both hosts for a support ticket, without secrets", .root = true)

#define GROUP_STEPS "Single steps, on this host only"
COMMAND(adopt, "adopt", GROUP_STEPS, "VM",
	"dry-run directory=DIR hosts=HOSTS unit=NEW_UNIT port=NUMBER host=HOST unit-dir=DIR "
	"copy-bases ahead plan-into=DIR",
	"a step of protect: make a unit from a VM that libvirt knows", .root = true, .rare = true)
COMMAND(create, "create", GROUP_STEPS, "NEW_UNIT",
	"directory=DIR hosts=HOSTS good-host=HOST from=FILE store=DIR domain=VM port=NUMBER "
	"host=HOST dry-run unit-dir=DIR",
	"make a unit from a VM's directory (run it on both hosts)", .root = true, .rare = true)
COMMAND(seed, "seed", GROUP_STEPS, "UNIT DIR", "move unit-dir=DIR",
	"accept a copy that was brought by hand", .root = true,
	.miscount = "give the unit and the directory with the copy; see `vmtwin seed --help`",
	.rare = true, .dangerous = true)
COMMAND(mode, "mode", GROUP_STEPS, "UNIT [MODE]", "",
	"choose when a write is acknowledged: sync, semi, flush or async", .root = true,
	.rare = true)
COMMAND(release, "release", GROUP_STEPS, "UNIT", "dry-run force copy=older,incomplete unit-dir=DIR",
	"undo adopt: give a unit's VM back to libvirt", .root = true,
	.rare = true, .dangerous = true)
COMMAND(destroy, "destroy", GROUP_STEPS, "UNIT",
	"keep-data force copy=older,incomplete unit-dir=DIR",
	"remove a unit from this host and give the VM's files back", .root = true,
	.rare = true, .dangerous = true)

/* Parts of other commands that the other host asks for. */
COMMAND(live, "live", NULL, "STEP UNIT COMMAND RESOURCE", "",
	NULL, .root = true, .relayed = true)
COMMAND(freeze, "freeze", NULL, "UNIT TICKET", "end",
	NULL, .root = true, .relayed = true)
COMMAND(update_host, "update-host", NULL, "STEP", "",
	NULL, .root = true, .relayed = true)
COMMAND(delete_here, "delete-here", NULL, "UNIT", "dry-run yes",
	NULL, .root = true, .relayed = true)
COMMAND(send_file, "send-file", NULL, "UNIT FILE [TICKET] [ADDRESS]", "",
	NULL, .root = true)
COMMAND(rename_here, "rename-here", NULL, "STEP UNIT NEW_UNIT NAME", "",
	NULL, .root = true, .relayed = true)
COMMAND(peer_archive, "peer-archive", NULL, "UNIT", "",
	NULL, .root = true, .relayed = true)
COMMAND(leftovers_here, "leftovers-here", NULL, "STEP [TEXT]", "",
	NULL, .root = true, .relayed = true)
COMMAND(share, "share", NULL, "STEP", "",
	NULL, .root = true, .relayed = true)
/* For the errand "screen". */
COMMAND(screen_here, "screen-here", NULL, "UNIT screen,serial [TICKET] [ADDRESS]", "",
	NULL, .root = true)
/* For vmtwin-ready. */
COMMAND(finish, "finish", NULL, "UNIT", "",
	NULL, .root = true)
COMMAND(take_over, "take-over", NULL, "UNIT", "",
	NULL, .root = true)
/* clang-format on */
#undef COMMAND
#undef ELSEWHERE
