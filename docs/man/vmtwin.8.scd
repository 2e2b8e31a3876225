vmtwin(8)

# NAME

vmtwin - create and manage virtual machines that are mirrored between two hosts

# SYNOPSIS

*vmtwin setup* [_HOST1_ _HOST2_] [options]++
*vmtwin protect* _VM_ | --all [--dry-run] [options]++
*vmtwin new* _NAME_ [--stay-off] [options] -- _VIRT-INSTALL-OPTION_...++
*vmtwin clone* _UNIT_ _NAME_ [options]++
*vmtwin unprotect* _UNIT_ [--dry-run]++
*vmtwin delete* _UNIT_ [--dry-run] [--yes]++
*vmtwin start* _UNIT_++
*vmtwin stop* | *restart* _UNIT_ [--now] [--force]++
*vmtwin screen* _UNIT_ [--serial]++
*vmtwin set* _UNIT_ [_KEY_=_VALUE_...] [--dry-run] [--restart]++
*vmtwin edit* _UNIT_ [--dry-run] -- _OPTION_...++
*vmtwin rename* _UNIT_ _NAME_++
*vmtwin standby* [_HOST_] [--live | --restart] [--dry-run]++
*vmtwin unstandby* [_HOST_...]++
*vmtwin update* [--dry-run] [--yes] [--restart] [--reboot] [--boot-time _TIME_] | --cancel++
*vmtwin add-disk* _UNIT_ _SIZE_++
*vmtwin remove-disk* _UNIT_ _DISK_ [--yes]++
*vmtwin grow-disk* _UNIT_ _DISK_ [+]_SIZE_++
*vmtwin import-disk* _UNIT_ _DISK_++
*vmtwin tune-disks* _UNIT_++
*vmtwin snapshot* _UNIT_ [_NAME_] [--note _TEXT_] [--no-freeze]++
*vmtwin snapshot* _UNIT_ [_NAME_] --delete++
*vmtwin snapshot* [_UNIT_] --list++
*vmtwin revert* _UNIT_ [_NAME_] [--yes]++
*vmtwin restore* _UNIT_ [_POINT_ | --from _DIR_] [--as _NAME_] [--directory _DIR_] [--yes]++
*vmtwin view* _UNIT_ [--freeze] [--rate _SIZE_] -- _COMMAND_...++
*vmtwin view* _UNIT_ --backup [_POINT_] -- _COMMAND_...++
*vmtwin drill* _UNIT_ | --all [--keep | --end] [options]++
*vmtwin shutdown* --site [--within _TIME_] [--force] [--dry-run]++
*vmtwin backup* [_UNIT_] | --init | --check | --delete-damaged | --due | --probe++
*vmtwin backup* --frequent [_UNIT_] | --hash _UNIT_++
*vmtwin backup* --repair [--shared] [--yes]++
*vmtwin backup* --list [_UNIT_] [--json]++
*vmtwin check* [options] [_UNIT_...]++
*vmtwin help* [_COMMAND_ | --all]++
*vmtwin create* _UNIT_ --directory _DIR_ --hosts _A_,_B_ --good-host _A_ [options]++
*vmtwin adopt* _VM_ [--dry-run] [options]++
*vmtwin status* [_UNIT_] [--json] [--watch]++
*vmtwin status* [_UNIT_] --nagios++
*vmtwin metrics* [--output _FILE_]++
*vmtwin drill-picture* _UNIT_ >_FILE_++
*vmtwin alert* --test++
*vmtwin on* _HOST_ _COMMAND_ _UNIT_ [--yes|--verbose]++
*vmtwin explain* _UNIT_ [--verbose] [--json]++
*vmtwin follow* [_UNIT_]++
*vmtwin log* [_UNIT_] [-n _LINES_] [-f] [--local] [--json]++
*vmtwin move* _UNIT_ [_HOST_] [--live | --restart | --cancel]++
*vmtwin mode* _UNIT_ sync|semi|flush|async++
*vmtwin verify* _UNIT_ [--repair] [--json]++
*vmtwin verify* _UNIT_ --list | --undo _NAME_ | --delete _NAME_ [--yes]++
*vmtwin verify* --due++
*vmtwin seed* _UNIT_ _DIRECTORY_ [--move]++
*vmtwin lost* _HOST_ [--yes] [--dry-run]++
*vmtwin force-primary* _UNIT_ [--yes]++
*vmtwin force-start* _UNIT_ [--image _FILE_]... [--dry-run] [--yes]++
*vmtwin discard-fork* _UNIT_ [--yes] [--even-so]++
*vmtwin discard-fork* _UNIT_ --list [--brief | --ranges]++
*vmtwin discard-fork* _UNIT_ --export _BRANCH_/_PATH_ --output _FILE_++
*vmtwin discard-fork* _UNIT_ --delete _NAME_ [--yes]++
*vmtwin support* _UNIT_ [--output _FILE_] [--local | --peer-archive _FILE_]++
*vmtwin release* _UNIT_ [--dry-run] [--force] [--copy older|incomplete]++
*vmtwin destroy* _UNIT_ --keep-data [--force] [--copy older|incomplete]

# DESCRIPTION

A unit is one virtual machine whose directory is mirrored to a second host, write by write. *vmtwin* creates units, shows their state,
and turns them back into ordinary VMs. Pacemaker starts and stops the VM, and decides where it runs.

Where a command takes an existing _UNIT_, the name of its VM is accepted too. If a word is both, it means the unit.

*vmtwin help* lists the everyday commands. With *--all* it also lists the rarer ones, and the single steps.

# CLUSTER AND FENCING

*setup* [_HOST1_ _HOST2_]
	Creates the cluster and its fencing, and sets up a quorum device or a witness if you choose one. In an existing cluster, it adds what is
	missing. It also joins a newly installed host to the cluster. Type it on both hosts. On a terminal it asks for each setting that you have not
	given as an option. It exits with 0 when this host's part is done. /usr/share/doc/vmtwin/docs/guide/INSTALL.md explains the choices.

	*--quorum-device* _MACHINE_ | *--witness* _ADDRESS_ | *--bmc-alone*
		Chooses how the cluster decides which host is cut off. A quorum device is a machine with corosync-qnetd and ssh. A witness is an address
		that answers a ping. With *--bmc-alone*, the cluster has neither.

	*--ssh-user* _NAME_
		An account that may use sudo on that machine, or on the remaining host when a new one joins. Default: root.

	*--bmc* _HOST_=_ADDRESS_, *--bmc-user* _NAME_, *--bmc-password-file* [_HOST_=]_FILE_
		A host's BMC, and the login there. The password is the file's first line.

	*--bmc-agent* _AGENT_, *--bmc-option* _NAME_=_VALUE_
		The fence agent, and further options for it. An empty value removes an option. Default: fence_ipmilan with lanplus=1.

	*--password-file* _FILE_
		For a new pair in a script: a password that is the same on both hosts. The account hacluster has it until the cluster runs.

	*--cluster* _NAME_, *--ring* _ADDRESS_,_ADDRESS_
		*--cluster* names a new cluster. *--ring* gives the two hosts' addresses in a further network, which is preferred to the
		network of the hosts' names.

	*--timing* fast|normal
		See *vmtwin-unit*(5). Default: fast, or what an existing cluster has. On a running site, type it on one host: it changes
		corosync, the quorum device and all units, and moves each VM live to the other host and back.

	*--test-fencing*, *--no-test-fencing*
		*--test-fencing* ends the setup with a test that fences and reboots the other host. No VM may run there. With
		*--no-test-fencing*, the test is not offered.

	*--ups*
		Does nothing else, and is run on one host. It has NUT or apcupsd on both hosts run *vmtwin shutdown --site --within 5min* when the
		battery runs out. Replaced lines stay as comments.

	*--dry-run*, *--yes*
		*--dry-run* only checks, and prints the plan. With *--yes*, the command asks only for what lets it log in.

# JOBS

Each of these commands does a whole job and waits until it is done. You can type it on either host. They show progress as a bar on a terminal,
and as lines in a pipe. A job that needs the other host changes nothing if that host is unreachable.
/usr/share/doc/vmtwin/docs/guide/VMS.md has examples.

A job runs in a process of its own, so it goes on without its terminal. Ctrl-C cancels it while that is safe. Later Ctrl-C ends only the command
that shows it. If a job was killed, *status* names the command that finishes it, and any command that takes it back. A minute later vmtwin
finishes these by itself, and tries again every ten minutes: a restart, the deletion of a snapshot, an addition, import or repair of disks, and a
revert or restore that has begun to replace files.

*follow* [_UNIT_]
	Shows the output of the unit's job from its beginning, on whichever host it runs, and exits with the job's exit code. If no job runs, it
	shows the last one since the host's boot. Without _UNIT_ it shows a *standby*, or a *backup* of all units.

*protect* _VM_
	Checks whether both hosts could run the VM, and whether the cluster would be safe. If not, it says why and changes nothing.
	Otherwise it starts the VM's libvirt networks on both hosts, and sets their autostart. It creates the unit on the other host, and shuts the
	VM down. Then it does what *adopt* and *vmtwin-config apply* do, and waits until both hosts are green. The guest has 20 minutes to shut down,
	and is never ended by force. If libvirt on this host has no VM of that name, the command protects the other host's VM.

	A VM that was off stays off until *start*, also after *adopt* or *create*. One that an interrupted *protect* has shut down is started again,
	and so is a unit on DRBD.

	If *adopt* would have to copy files, *protect* first checks that both hosts have room. It then copies them before the shutdown, while the VM
	runs. If the VM writes to a copied disk, it switches to the copy. Such a disk is copied after the shutdown only if a live copy would lose
	snapshots, checkpoints or encryption, or would take much more space.

	*--all*
		Protects every VM of this host, one after the other, and then prints a summary. If one VM fails, the command continues with the others.

	*--to* _HOST_
		The other host. Default: the host that the other units are mirrored to, or the other node of a cluster with two nodes.

	*--dry-run*, *--unit* _NAME_, *--directory* _DIR_, *--port* _N_
		As for *adopt*.

*new* _NAME_ -- _VIRT-INSTALL-OPTION_...
	Makes a protected VM on this host with *virt-install*(1), and starts it when both hosts are green. Each disk becomes a single image in the
	unit. An image or device that exists already is copied, and stays as it is. The installer, or the seed of cloud-init, is used for the first
	start only. The options that name or start the VM, such as *--name*, *--connect* and *--noreboot*, are refused. Without any options of
	virt-install, the command finishes an interrupted job.

	*--stay-off*
		Does not start the VM.

	*--directory* _DIR_
		The VM's directory. Default: _NAME_ in the directory in which virt-install makes a disk, or else in /var/lib/libvirt/images.

	*--dry-run*
		Checks the options and both hosts, and makes no disk and no VM.

*clone* _UNIT_ _NAME_
	Makes the protected VM _NAME_ as a copy of _UNIT_, which may run meanwhile. The clone has its own disks and NVRAM, a new TPM, UUID, MAC
	addresses and generation id, and no snapshots. It stays off. The command says if the new TPM will lock BitLocker.

	*--snapshot* _SNAPSHOT_
		Copies the disks, the definition and the NVRAM as this snapshot has them.

	*--no-freeze*
		Does not ask the guest's agent to freeze its file systems.

	*--directory* _DIR_
		The clone's directory. Default: _NAME_ beside the original's.

*unprotect* _UNIT_
	Does what *vmtwin-config remove* does, then *release* on the host with the newest copy and *destroy* on the other one. The VM is
	off afterwards. No file of the VM is deleted; the command prints how to delete the outdated copy. It is refused while a restore
	or revert is half done, while the VM has a snapshot, during a fork, and while another unit starts after this one.

*delete* _UNIT_
	Shuts the VM down, takes it out of the cluster, and deletes on both hosts: the unit's store with all files of the VM, the branches
	that *discard-fork* has kept, libvirt's definition with NVRAM and TPM, and the unit's file. Backups, the unit's log and images
	outside of the unit stay. The command first shows what it will delete. It then asks you to type the unit's name, unless *--yes* is given. It
	is refused if a host is away, if another VM of libvirt on either host needs one of the files, or if another unit starts after this one.

*start*, *stop*, *restart* _UNIT_
	Set the *target-role* of the VM's resource, and wait. *start* also clears the VM's earlier failures. If nothing has changed for
	30 seconds and Pacemaker has nothing left to do, the command fails with the reason that *status* shows. It also fails if the VM's
	start or a resynchronisation has been repeated ten times while it waits. If the VM was started without Pacemaker, for example by *virsh
	start*, *start* takes it over without a restart, and *stop* shuts it down.

	*stop* and *restart* are refused if the stop would lose data. That is the case if a file of the VM was deleted or replaced while QEMU has it
	open. They are refused too while libvirt does not answer, because the guest could not be shut down.
	*restart* is also refused if the host lacks something that the VM needs, if a trial start fails, or if the host cannot be asked.

	*--force*
		Skip these checks. If another command refuses for these reasons, run *stop --force* before it.

	*--now*
		End the guest at once, without a shutdown. It loses what it has not written to its disks. Pacemaker counts no failure.
		This also works while another job waits for the guest's shutdown. After *restart --now* that job goes on, and after
		*stop --now* the VM stays off. A start or a live move that is under way ends first.

*screen* _UNIT_
	Offers the VM's screen, VNC or SPICE, at the socket /run/vmtwin/_UNIT_.screen, which only root can use. It prints the commands
	that show the screen on your computer, and runs until you press Ctrl-C. Each connection goes to the host that has the VM at that
	moment. A password in the VM's definition still applies. From the other host, the unit's data link must be up.

	*--serial*
		Open the VM's first console in this terminal instead, by *virsh console*. Ctrl-] leaves it.

*set* _UNIT_ [_KEY_=_VALUE_...]
	Changes keys of *vmtwin-unit*(5) in the unit's file on both hosts, and runs *vmtwin-config apply*. Comments in the file are kept.
	_KEY_= without a value removes the key, so that its default applies. The command says which changes do not take effect at once. It
	is refused if the two files would still differ, and for the keys that say where the VM is: *directory*, *hosts*, *store*, *domain*,
	*port*, *storage* and those of DRBD. If you give no setting, it shows the settings in the unit's file on this host.

	*--restart*
		Proceed even if Pacemaker restarts or moves the VM for the change.

	Three more keys change the VM itself, whether it runs or is off. They cannot share a command with those of the unit's file.

	*memory*=_SIZE_, *processors*=_N_
		A running guest follows at once up to the maximum with which it was started, if it has a balloon driver or can plug
		processors. Otherwise the change waits for its next start. A maximum above the present size stays, and any other follows the
		size. A topology gets another number of cores. The change is refused if a host would lack the memory to run all VMs, and for a
		VM with NUMA cells or memory modules. *vcpus* means *processors*.

	*cd*=[_FILE_]
		Puts the image into the first CD drive, or empties that. A VM without a drive gets one at its next start. _FILE_ is looked for on
		this host, and then on the other one. Unless it is in the unit or on a network share, it is copied to *vmtwin-cd* in the unit's directory. A copy that is no
		longer in a drive is set aside, unless a snapshot has it; see *leftovers*.

*edit* _UNIT_ -- _OPTION_...
	Changes the definition with the options of *virt-xml*(1), whether the VM runs or is off. A running guest gets the change at its next
	start. It is refused if one of the hosts would lack something for the VM, if a new disk would not be mirrored, and if the name or the
	UUID would change. It makes no image, and takes no password, because its words are logged. *--dry-run* shows the difference.

*rename* _UNIT_ _NAME_
	Calls the VM _NAME_ on both hosts, and names its unit after it. A VM that runs is shut down and started again. Its directory, store,
	port and UUID stay, and so do its settings, snapshots, backups and log. *start_after* of other units, and *every*, *skip* and
	*skip_disks* of *vmtwin-backup.conf*(5), get the new name. The unit's resources in the cluster are made anew, so the command is refused
	while a group, tag or constraint of your own names them, and options that you gave them with pcs are not kept.

*standby* [_HOST_]
	Moves the host's VMs one after the other, as *move* does, and puts the host into Pacemaker's standby. It waits until nothing runs
	there. It is refused if a VM's other host is not ready or not up to date, or if the VM has *failover* = manual. If a live move
	fails, the host stays in service. Default: this host. *--live* and *--restart* are as for *move*. The command is also refused while the host
	runs a unit's VM that was started without Pacemaker. It lists the running VMs that belong to no unit; these stay on the host.

*unstandby* [_HOST_...]
	Ends the standby, and waits until the host's units are green. A host that is rebooting gets 10 minutes to return. After a
	reboot, or a change of its packages or of libvirt, a trial start of each VM must pass there too.

*update*
	Updates one host after the other. It puts the host into standby, and runs *apt-get upgrade* or that host's program _/etc/vmtwin/update_. It
	reboots the host if that is needed. Then it waits for the resync and for the trial starts. It shows its plan and asks, unless *--yes* is
	given. Each host works in the service vmtwin-update, so the update goes on without the terminal. If anything goes wrong, the update stops and
	raises an alarm. Run the same command again to continue it. The update removes old kernels and apt's downloads. It lists the packages that
	were kept back, and the configuration files that have a new version.

	*--restart* accepts VMs that cannot move live or are not protected. *--reboot* reboots both hosts in any case. *--boot-time* is
	how long a reboot may take (default: 15min). *--cancel* ends the update after its present step, and leaves a standby as it is.

*add-disk* _UNIT_ _SIZE_
	Gives the VM an empty qcow2 image in the unit's directory, on the bus of its first disk. _SIZE_ is a number with M, G
	or T (powers of 1024), such as 100G or 1.5T. It must be a whole number of MiB, and at most 64T. Up to 15T, the image gets all of its tables
	at once, as from virt-install; they take 160 KiB for each GiB. The images of *new* and *clone* get them too, and so do those of
	*import-disk*, unless a running QEMU copies an image that lacks them.
	If the disk cannot be plugged in, it is only added to the definition, and the command says so.
	If the command has already added a disk of this size, and the guest has not written to it yet, no second disk is added. So it is
	safe to repeat an interrupted command. It warns of each host that has less free space than _SIZE_.

*remove-disk* _UNIT_ _DISK_
	Takes a disk, such as vdb, out of the VM, and sets its top image aside; see *leftovers*. A base below it, and an image outside the
	unit, stay where they are. A running guest has 30 s to let the disk go. A disk on SATA or IDE can only be removed while the VM is off.
	It is refused for the last disk, for one that a snapshot has, and if another VM uses the image. *--yes* skips the question.

*grow-disk* _UNIT_ _DISK_ [+]_SIZE_
	Enlarges a disk, such as vdb, to a total of _SIZE_, or with + by that much, whether the VM runs or not. A smaller size is refused. The
	new part takes no space until the guest writes to it. While the VM is off and has no snapshot, that part gets its tables as with
	*add-disk*. The command warns if a host could not hold it.

*import-disk* _UNIT_ _DISK_
	Copies the disk, such as vdb, into the unit's directory while the VM runs, switches the VM to the copy, and enters it in the
	definition with the settings of *tune-disks*. If the disk is an overlay on one of the unit's images, only the overlay is copied.
	No existing image is changed or deleted. It is refused
	while another block job runs on the disk, and for an image with internal snapshots. The running VM keeps the disk's old settings
	until *vmtwin restart*.

	It is refused unless both hosts have room for the copy, and for 1% of the file system besides, at most 512 MiB. With QEMU 9.1 or
	later, a raw disk without discard='unmap' needs its full size. If the copy fails, or this host becomes full meanwhile,
	the copy is removed.

	If the disk is in the unit already, the command only makes the definition name the image that the guest writes to.

*tune-disks* _UNIT_
	Gives the mirrored disks of the running VM the settings that let several writes run in parallel. *protect*, *add-disk*, *import-disk* and
	*restore* choose the same *io*. A disk that names no cache mode gets cache='none'. With that mode, a virtio disk gets io='native' and an I/O
	thread, and so do the disks of a virtio-scsi controller that has no CD drive or shared disk. SATA and IDE can have no I/O thread, and keep
	QEMU's default. With a QEMU before 9.0, as on Debian 12, all disks keep the default. The reason is that such a QEMU crashes at the end of a
	backup by NBD if the disk has an I/O thread. An *io* that you have set stays, so io='threads' keeps a disk as it is. The settings take effect
	at the VM's next start.

*repair-disks* _UNIT_
	Repairs the reference counts of the qcow2 images below the VM's disks that a crash has left dirty. Each start does that too, but gives up
	if it takes too long. If there is such an image, a running VM is shut down for the repair and then started. Otherwise nothing changes. An
	image that only a person may repair is named with the command for that. See /usr/share/doc/vmtwin/docs/reference/VM-DETAILS.md.

*snapshot* _UNIT_ [_NAME_]
	Saves the present state of the VM's disks, definition, NVRAM and TPM. The VM may run or be stopped.
	From then on, the guest writes to an overlay on each image.
	During the switch to the overlays the guest is suspended, and its file systems are frozen if it has an agent. If the command is killed at
	that moment, the cluster's next monitor operation resumes the guest and thaws its file systems.

	A VM has at most eight snapshots. _NAME_ has up to 32 letters, digits, dots, dashes and underscores, and begins with a letter or a digit.
	Without it the snapshot is called *unnamed*, and is refused if the VM has one already.
	/usr/share/doc/vmtwin/docs/reference/VM-DETAILS.md has the other limits.

	If the agent has not frozen the file systems within 70 seconds, the snapshot is made without that. The guest is thawed as soon as its
	agent answers again. Until then it cannot be frozen again or move live.

	*--note* _TEXT_
		Keep one line of at most 120 bytes with the snapshot.

	*--no-freeze*
		Do not ask the guest's agent to freeze. The snapshot is then what a power cut would leave.

	*--delete*
		Merge the snapshot's overlays into the images below them. The VM and its other snapshots keep their content. _NAME_ is needed if the VM
		has several. It also removes what an interrupted command has left.

	*--list*
		Show the name, age, size and note of each snapshot, and how many libvirt has of its own.

*revert* _UNIT_ [_NAME_]
	Takes the VM back to the snapshot _NAME_, or to its newest. That snapshot is kept.
	All newer ones, and everything that the guest has written since, are deleted, so the unit's
	name must be typed unless *--yes* is given. A running VM is switched off without a shutdown, and started again with a new genid. While a
	revert is half done, neither host starts the VM.

*shutdown* --site
	Shuts the whole site down, for example when a UPS runs out. It puts both hosts into a standby that ends when they are off. It asks all their
	guests to shut down, including those that vmtwin does not protect. Then it powers both hosts off. You need not type anything when they are on
	again. Ctrl-C does not cancel the shutdown. If the other host is not in the cluster, or the cluster does not run, only this host is shut
	down. Other nodes of the cluster stay on.

	On a terminal and without *--within*, the shutdown is planned work. The command asks first, unless *--yes* is given. It waits up to a day for
	the guests, and leaves the UPS alone.

	Otherwise, on each host on which apcupsd runs, or NUT's upsmon as a primary, the command tells the UPS to cut the power at the end. The UPS
	restores the power as soon as there is mains power, even if the mains never failed. The cut affects every device that is plugged into the UPS.

	*--force*
		Proceed even if a unit's VM runs on a deleted file. The data in that file is then lost. This option is needed only on a terminal. Without
		a terminal, for example when a UPS calls it, the command prints a warning and continues.

	*--stay-off*
		The UPS is not told to cut the power, so the hosts stay off.

	*--within* _TIME_
		The time after which both hosts must be off, from 1min to 24h, such as 90s or 2.5min. A bare number means seconds.
		Default without a terminal: 5min. Guests that still run one minute before the
		end are switched off by force. If _TIME_ is shorter than two minutes, that happens after half of it. Ten seconds before the
		end a host that is still on is powered off without waiting for its services; with apcupsd, twenty seconds before.

*restore* _UNIT_ [_POINT_]
	Restores the newest backup, or the backup whose name or time is _POINT_. The backup is fetched and checked while the VM runs. Then the VM is
	shut down, and its files are moved to unused/before-restore-_TIME_ in its directory. The VM is started from the backup's files. A VM that was
	stopped stays off. Both hosts need room for the backup. The command asks for the unit's name. If it is interrupted while it
	replaces the files, no host starts the VM until the job is finished.

	If the pair has no such unit, the VM is made with its old name, UUID and MAC addresses, protected with its old settings, and started.
	/usr/share/doc/vmtwin/docs/guide/BACKUP.md has examples.

	*--from* _DIR_
		Copy the VM's files from this directory instead of the repository. The directory holds either the VM's files themselves, or a whole
		backup: what borg or restic has extracted, with the file unit.conf. To restore over the existing VM, type the command on the VM's host, unless
		_DIR_ is inside the unit's directory.

	*--as* _NAME_
		Make a new VM and unit of this name, with its own UUID and MAC addresses, and leave it off. The original is not touched.

	*--directory* _DIR_
		The directory of a new VM. Default: named after its unit, beside the original's or in /var/lib/libvirt/images.

	*--yes*
		Do not ask. Without a terminal this option is required, except with *--as*.

*check*
	Checks the cluster's timeouts and fencing, this host and the network, and makes a trial start of each VM that does not run here.
	On a terminal it shows only warnings and errors, and *--verbose* adds the rest. *vmtwin-config*(8) describes the checks, the options and the
	exit codes, which differ from those below. *vmtwin-config check* is another name for this command.

# BACKUPS

*backup* [_UNIT_]
	Saves the VM now to the repository that *vmtwin-backup.conf*(5) names. Without _UNIT_ it saves all VMs that the file does not skip,
	one after the other, and goes on if one fails. Type it on either host: the secondary does the work, or else the host that runs the unit
	alone. The command waits while another backup runs. After a good backup it prunes the VM's old backups. If the pruning fails, the command
	says so and still exits with 0. Ctrl-C ends the backup, but without _UNIT_ not one that runs on the other host. A timer makes the nightly
	backups; /usr/share/doc/vmtwin/docs/guide/BACKUP.md explains them.

	*--list* [*--json*]
		Shows the good backups of the unit's VM, or of all VMs, the oldest first. The column PAIR says whether this pair of hosts has made the
		backup. The column UUID has the first digits of the VM's UUID, which tell VMs of the same name apart.
		The command needs no cluster, and the unit need not exist.

	*--init* [*--borg* _ADDRESS_ | *--restic* _ADDRESS_] [*--existing*]
		Writes the address into *vmtwin-backup.conf*(5) of both hosts, and makes an encrypted repository, and a random password if there is
		none. Keep a copy of the password away from both hosts. The address *-* is read from the input. With *--existing* it makes no
		repository, and reads the password of that one from the input. If it fails, the settings stay as they were.

	*--decline*
		Records that the site wants no backups from vmtwin, so that *vmtwin check* does not warn.

	*--delete* _POINT_|_UUID_|*missing* [*--yes*]
		Deletes one backup, or all of the VM whose UUID begins with these eight or more digits, and frees their space. *missing* gives up
		the backups that have vanished from a restic repository. It asks first, unless *--yes* is given.

	*--check*
		Reads the whole repository back. (The nightly check reads only a part of it.) The command changes nothing there. It lists the damaged
		backups, records its result for status and alarms, and exits with 1 if there is damage. Backups wait meanwhile.

	*--repair* [*--shared*] [*--copied*] [*--yes*]
		On a local path or a share, it first offers to take out the files that the disk cannot read.
		Then it reads all of the repository twice. If both readings find the same damage, it shows what would be lost, and asks for confirmation unless
		*--yes* is given. Then it removes the unreadable data. It deletes no backup, and it keeps the files that it replaces. Where it
		cannot, it needs *--copied*, which says that you have a copy of the repository.
		Without *--shared*, it refuses a repository that holds archives which this pair of hosts has not made. It exits with 1 if backups still
		lack data.

	*--delete-damaged*
		Reads all of the repository again. Then it deletes each backup of this pair that still lacks data, but only if the same VM has a later
		backup that is complete. It exits with 1 if damage is left.

	*--probe*
		Tests the repository, and prints a digest of the settings and any problems. *vmtwin check* runs this on the other host.

	*--due*
		Saves the VMs that this host is responsible for and that have no good backup from this night, apart from frequent ones. The
		other VMs are hashed. A timer runs this.

	*--frequent*
		Makes the frequent backups that are due, as *every* in *vmtwin-backup.conf*(5) defines them. A timer runs this. With _UNIT_ it makes
		one now or, if the other host saves that unit, hashes it.

	*--hash*
		Reads what has changed in this host's copy, and saves nothing. A backup here then need not read it after a move.

# DRILLS

*drill* _UNIT_ | *--all*
	Boots a copy of the VM beside the real one, without a network, and throws away what it writes. The result is _booted_ (exit code 0)
	if the guest agent answers, _unproven_ (5) if the VM has no channel for an agent, and otherwise _failed_ (2). A drill has no result if it is
	refused or meets an error (1). Nor does it have one if it is interrupted, or if a real VM needs the host (6). Type the command on either
	host. Without an option it boots the secondary's copy, or the copy of a host that runs the unit alone.
	/usr/share/doc/vmtwin/docs/guide/BACKUP.md says what a drill does not prove, and /usr/share/doc/vmtwin/docs/reference/BACKUP-DETAILS.md how
	the copy differs from the VM.

	*--backup*, *--point* _POINT_
		*--backup* boots the newest backup. *--point* boots the backup _POINT_.

	*--from* _DIR_
		Boot a directory on this host that holds the unit's files, or a whole backup that was extracted there.

	*--branch* _BRANCH_, *--side* _HOST_
		*--branch* boots a branch that *discard-fork* has kept. *--side* boots _HOST_'s side of a fork that you have not resolved yet.

	*--keep*, *--end*
		*--keep* leaves the guest running as the domain vmtwin-drill-_UNIT_, for a day at most. Ctrl-C or *--end* ends it.

	*--timeout* _TIME_
		How long the guest may take to boot, from 1s to 24h. The default is 10min, or 2min without a channel for an agent.

	*--space* _SIZE_
		How much the guest may write. The default is 10G.

	*--all*
		Drill each unit, one after the other. The exit code is that of the worst result.

	*--here*
		Drill on this host. With *--all*, leave out the units that the other host would drill. *vmtwin-drill.timer* runs
		*vmtwin drill --all --here* once a month, if it is enabled.

# COMMANDS

*create* _UNIT_
	Creates the unit on this host. Shut the VM down, then run the same command on both hosts. On the good host the directory is
	renamed into the store, and an empty, immutable directory is created in its place. Nothing is copied. On the other host the
	directory must be empty or absent. All checks are done before anything is changed. One of them is that no process has a file of
	the directory open. If the command was interrupted, run it again.

	If the host's disk was replaced, the unit file may be left without its store. Then run *vmtwin destroy* _UNIT_ *--keep-data*
	first.

	*--from* _FILE_
		A unit file, see *vmtwin-unit*(5). It replaces all options except *--good-host* and *--host*, and becomes the unit's
		file unchanged.

	*--directory* _DIR_
		The VM's directory: an absolute path without symbolic links, and not a mount point. The VM's definition must be in it,
		as _DOMAIN_.xml. If it is missing, *create* offers on a terminal to save libvirt's definition there.

	*--hosts* _A_,_B_
		The cluster node names of the two hosts, as *crm_node -l* lists them.

	*--good-host* _A_
		The host whose files become the unit's.

	*--store* _DIR_
		Where the files are really stored. Default: .vmtwin/_UNIT_ beside the directory. On the good host it must be on the same
		file system as the directory.

	*--domain* _NAME_
		The libvirt domain. Default: the unit's name.

	*--port* _N_
		TCP port of the mirror. Each unit needs its own port. Default: 7790.

	*--host* _NAME_
		The name of this host, one of the two. Default: its host name.

	*--dry-run*
		Only checks whether the unit can be created.

	*--unit-dir* _DIR_
		Directory of the unit files. Default: /etc/vmtwin/units. For tests.

*adopt* _VM_
	Makes a unit from an existing libvirt VM. Run it on the host that has the VM, while the VM is shut down. The command first
	prints its plan: which images it moves into the VM's own directory, what it changes in the definition (paths, NVRAM, the
	settings of *tune-disks*), that it switches autostart off, and the unit file. Files on the same file system are moved by a rename,
	so this takes no time and no space. Other files, block devices and the state of an emulated TPM are copied, and the original is kept.
	Snapshots get the new paths. Shareable devices, and read-only and network disks stay where they are. Afterwards, run *protect* to
	finish the job, or follow the steps that the command prints.

	If a step fails, the earlier steps are undone. If the command is killed, run it again to finish. Until then one of two things is
	true. Either the VM still belongs to libvirt and its data is untouched, but its autostart may be off. Or the VM already belongs
	to the unit.

	The command refuses a VM that is running. It also refuses a VM that writes to an image which another VM on this host uses, either directly or
	as a base, as a linked clone does. It does not matter whether the other VM names the image as a file or as a volume, or whether it runs. In
	each case it prints the command that helps.

	*--copy-bases*
		Copies the images outside the VM's directory that a disk is based on, and makes the images above them refer to the copies. The originals
		stay. Without this option such a VM is refused. *protect* always uses this option.

	*--dry-run*
		Prints the plan and changes nothing.

	*--hosts* _A_,_B_
		The cluster node names of the two hosts. Default: the cluster's nodes, if there are two.

	*--directory* _DIR_
		The VM's directory. For a VM on block devices alone, the default is in /var/lib/libvirt/images. For others it is
		the directory of its first image if that directory is named after the VM, otherwise a new
		directory beside that image. If the directory exists, everything in it becomes part of the unit.

	*--unit* _NAME_
		The unit's name. Default: the VM's name in lower case, starting at its first letter. Characters that a unit's name cannot have become
		'-'. A number is added if that name is taken.

	*--port* _N_, *--host* _NAME_, *--unit-dir* _DIR_
		As for *create*. Default port: the first one from 7790 that no unit on this host uses.

*release* _UNIT_
	Undoes *adopt*. Run it on the host whose copy you want to keep. The VM must no longer be in the cluster: run *vmtwin-config
	remove* _UNIT_ first. The command moves the files back to the VM's directory. It defines the VM in libvirt with the unit's definition, unless
	libvirt's definition on this host is newer. Then it removes the unit file. *--dry-run* works as for *adopt*, *--force* and *--copy* as for
	*destroy*. *--force* is also needed if the cluster does not answer, because it is gone for good, and to take the files as they
	are while a restore or revert is half done.

*status* [_UNIT_]
	Shows the state of both hosts (STOP, WAIT, PRIM, SECOND or ALONE), its colour, whether the data is up to date, and the progress
	of a resynchronisation. The colour is written as a word, and also shown as a colour on a terminal. *--json* is for programs; it
	also names the ring that the data link uses. If vmtwind does not answer within 5 seconds, the command says so. It then shows
	what the units' workers on this host know. Without _UNIT_, it also names the running VMs that belong to no unit.

	On a terminal, or if *COLUMNS* is set, notes that do not fit into their row follow it on lines of their own. In a pipe or a file each
	row is one line.

	A job that runs or is half done has a line below the table, and so have changes that wait for a VM's restart. With _UNIT_, it also
	shows the VM's memory and processors, each disk with its size and the room that it takes, and each CD drive.

	Below the table it also shows each unit's last good backup and last drill, and a backup, restore or drill that runs on either host. They
	change neither a colour nor the exit code.

	During a resynchronisation the line of the host that receives it shows how much of the data has been compared, the rate of the last
	half minute, and the time that is left at this rate. Holes of sparse images do not count. After an orderly stop or a broken link,
	only what has changed since is compared. After a crash of a host or its worker, the recently written regions are compared too, usually
	at most 32 GiB. If they are not known, everything is compared, and the log says why. If the receiving host keeps an older copy, the
	line also shows the age of that copy.

	*--watch*
		Shows the state every 2 seconds, until Ctrl-C. With *--json* each update is one line.

	Green on both hosts means that the VM would survive the loss of either one with all its data, except for the last writes that the
	modes flush and async allow to be lost. A host that could not run the VM is orange and "not ready". For example, it lacks a bridge or a
	secret, a disk is outside of the unit, fencing does not work, or the cluster would not start the VM there. The cause and the command that
	helps follow. /usr/share/doc/vmtwin/docs/reference/READINESS.md lists what is judged.

	The column VM shows whether the VM runs. If the VM should run but does not, its host is red. The reason and the command that
	helps follow. While the cluster stops the VM, the time that its guest has left is shown.

	A line below the table names the keys in which the hosts' unit files differ. Another line reports a spare network or fence device that has
	failed. Neither line changes a colour. But if a spare part has failed, *status* without _UNIT_ exits with 1.

*status* [_UNIT_] *--nagios*
	Prints one line with performance data, as a plug-in of Nagios, Icinga and the like. Any account may run it. The exit code is 0 if all units
	are green. It is 1 if a unit is orange, an alarm is open, a spare part has failed, or alerts cannot be sent. It is 2 if a unit is red, or
	vmtwind does not answer. It is 3 if there is no such unit, the state is old, or the usage is wrong.

*metrics* [*--output* _FILE_]
	Prints this host's metrics in Prometheus's text format, or replaces _FILE_ with them in one step. Any account may run it. The
	timer *vmtwin-metrics.timer* does that every 15 seconds for the textfile collector of node_exporter.

*drill-picture* _UNIT_
	Prints the guest's screen at the end of its last drill, as a PNG file. The picture stays on the host that made the drill, and is
	fetched from there through the cluster. It may show secrets, so only root may run this.

*alert --add* _ADDRESS_
	Sends a test message to _ADDRESS_, which has one of the forms in *vmtwin-alert.conf*(5), and adds it to that file of both hosts if it was
	delivered. Both hosts test the other targets too. The address *-* is read from the input.

*alert --test*
	Sends a test message to each target of *vmtwin-alert.conf*(5), and one heartbeat, in the same way as real ones. The message is as
	large as the largest alarm, and each server's answer is shown. It fails if one could not be sent, or if no target is configured.

*settings* [*--keep* _HOST_]
	Lists all settings of the site that differ from the defaults, without secrets, and says if the hosts disagree on those for alerts or
	backups. *--keep* decides such a conflict: both hosts get the files of _HOST_.

*leftovers* [_UNIT_] | *--delete* _NAME_ [*--yes*]
	Lists what vmtwin has set aside on both hosts. A name is _HOST_:_PATH_, or only the path of something that is mirrored. *--delete* deletes
	one for good, and asks first unless *--yes* is given. It refuses while a VM or a program uses it, and while the unit has a job.

*on* _HOST_ _COMMAND_ _UNIT_ [*--yes*|*--verbose*]
	Runs *explain*, *verify*, *force-primary* or *discard-fork* on _HOST_, through the cluster. The last two need *--yes*. *explain* shows
	everything, with or without *--verbose*. No other option is possible. Ctrl-C does not stop the command on the other host.

*explain* _UNIT_
	First says, in one sentence for each host, what becomes of the VM if that host fails now, and after what time.

	Then it shows whether this host's data may be used, why, and since when. If something is wrong, it also shows what would change
	this, and what *force-primary* on this host would lose. If the unit or its VM does not run, the
	command also shows why the cluster does not start it (disabled, banned, no quorum, no fencing, a failed start, a resource that it
	is tied to), and the command that helps. *--json* is for programs: see /usr/share/doc/vmtwin/docs/reference/JSON.md.

	*--verbose*
		Also shows the rule that decides, the facts behind it (such as eras, token and quorum), and how long a move takes. Output into a pipe or
		a file always includes these. On a terminal, the rule and the facts are also shown without this option if vmtwind does not answer.

*log* [_UNIT_]
	Without _UNIT_, prints the beginning and end of each job. Otherwise it
	prints what happened to the unit and its VM on both hosts: starts, stops, crashes and restarts with their reasons, each change of
	readiness, and after a failover whether anything was lost. Each line has its time in UTC and its host. The order is by time, so the
	hosts' clocks should agree. It prints the last 50 lines, or the number given with *-n*. At most 256 KiB are fetched from the other
	host. With *-f* it waits for new lines. If the other host does not answer, the command says so and prints this host's lines.

	*--local*
		Only this host's lines, as time and text.

	*--json*
		For programs.

*move* _UNIT_ [_HOST_]
	Moves the VM to _HOST_. Default: the other host. Its guest keeps running if that is possible; *status* says beforehand if not, and
	why. Otherwise the VM is shut down, and started on the other host. A live move that fails, or that Ctrl-C cancels, leaves the guest running
	where it was. The command returns when the VM runs there. Resources that are in a group with the VM, or colocated with it, go along.
	A VM that was stopped stays off, and has its next start on _HOST_.
	/usr/share/doc/vmtwin/docs/guide/VMS.md is the guide, and /usr/share/doc/vmtwin/docs/reference/LIVE-MOVES.md has the details.

	The move is refused, and nothing is changed, if that host's copy is not up to date, if that host lacks something that the VM needs,
	if a disk is not mirrored, if the cluster would not start the VM there, or if another VM or process has a file of the unit open. If
	the start fails all the same, the VM returns to its host, and the exit code is 1.

	*--live*
		Refuse if the VM cannot move live.

	*--restart*
		Move it by a shutdown and a start. This also moves a VM that is paused, for example because its host is full.

	*--cancel*
		Cancel the live move that another *move* or *standby* has begun. One that Pacemaker has begun cannot be cancelled.

	*pcs resource move* _UNIT_ moves the VM live too. For a unit without *allow-migrate*, pcs refuses it and changes
	nothing: it checks whether the VM would stay there, and cannot know that the mirror's scores change with the move.

*mode* _UNIT_ sync|semi|flush|async
	Changes when a write of the VM is acknowledged (*vmtwin-unit*(5), *mode*). The command writes the mode into the unit's file on
	this host; *set* changes both. While the files differ, the stricter of the two modes is used. No restart is needed. To leave mode
	flush or async, the command waits until the other host has received everything. *vmtwin status* shows a mode other than sync while
	both hosts use it; while they are apart, it shows what the host's own file says. In modes flush and async it also shows how far the
	other host is behind, if that is a second or more, and after a failover how much may be missing.

*verify* _UNIT_
	Compares the names, attributes and content of both copies while the VM runs. It goes to the VM's host by itself, and names each
	file and range that differs. Writes in flight cause no false alarm: a range that differs is compared again when both hosts have
	applied exactly the same writes, and is reported only if it still differs. Times of files are not compared. A resynchronisation
	looks only at what was written, so it does not find what a failing disk has changed.

	The VM's reads and writes come first: while there are any, the comparison pauses most of the time. Progress is shown on a
	terminal. To stop it, press Ctrl-C. If the other host or the link fails meanwhile, only the comparison ends, with exit code 1.

	Each difference is repaired with the data of this host's copy, because that is what the VM reads. If you suspect this host's disk, move the
	VM first. From the first finding until the repair is durable, the other host is not green and cannot take over, also after a restart. If this
	host is lost meanwhile, *force-primary* uses the other copy as it is.

	Where the hashes of the backups show which copy has decayed, the report says so. A complete comparison ends the alarm _doubt_.

	Ranges whose content differs, and ranges that the other host cannot read, are written again at once. Before that, the bytes that will be
	replaced are saved on both hosts in _STORE_/replaced/_DATE_-_TIME_. There is one file for each range, and the file _list_ has their
	positions.

	Names and attributes are repaired by a resynchronisation of everything, which begins when the comparison ends or is stopped. Files
	that it would delete or overwrite are first moved to _STORE_/replaced/_DATE_-_TIME_ on the other host: a file that only that host
	has, a different file under the same name, and a file of another size. A file with different content is moved there too if 1000
	differences have been found already, or if this host cannot save the replaced bytes. Such a file is copied anew and needs its
	space again. If it cannot be moved, no resynchronisation begins: correct the error and run the command again. If you stop the comparison
	early, the resynchronisation also replaces the differences that were not found yet, and does not keep their old data.

	Ranges that this host cannot read are taken from the other host.

	*--repair*
		Has no effect: differences are always repaired.

	*--json*
		For programs.

	*--list*
		Shows the replaced bytes and files that are kept on this host. The list also has files that a resync has set aside. A resync does that if
		a file is missing on the other host although nobody has deleted it in the unit's directory.

	*--due*
		Compares each unit whose VM is on this host and that was not compared for 30 days. It takes one unit after the other, with long pauses.
		It refuses if this host's disk is sick and the other host's is not. *vmtwin-verify.timer*, which *vmtwin setup* enables, runs this every
		night.

	*--undo* _NAME_
		Writes the replaced bytes of one repair back into both copies. Ranges that were written since, and files that were set aside,
		stay as they are. Stop the VM first. It asks as *--delete* does, and can be repeated.

	*--delete* _NAME_
		Permanently deletes the replaced bytes of one repair. *--list* shows the names. The command asks for the unit's name,
		unless *--yes* is given.

	Each unit also has its own timer, so that you can give it its own schedule. Enable it on both hosts; the host that has the VM compares:

		systemctl enable --now vmtwin-verify@_UNIT_.timer

	If there is a difference, or the comparison could not finish, the service fails: *systemctl --failed* lists it, and
	*journalctl -u vmtwin-verify@*_UNIT_ shows the result.

*seed* _UNIT_ _DIRECTORY_
	Accepts a copy of the VM's files that was brought on a disk or by rsync, so that the first resynchronisation sends only hashes
	and differences. Run it on the host that is to get a copy, after *create*. The files may be old, and may have been copied while
	the VM ran. For example, on the host that has the VM (root must be able to log in on host2 by ssh):

		rsync -aSHAX /var/lib/libvirt/images/vm1/ host2:/var/lib/libvirt/images/vm1.brought/

	Then on host2:

		vmtwin seed vm1 /var/lib/libvirt/images/vm1.brought

	The files are copied into the store, and _DIRECTORY_ stays as it is. Directories of other units are refused, and so is a directory
	whose subdirectory holds the VM's definition: name that subdirectory instead. A complete copy on this host is never replaced. An
	incomplete one is kept as _STORE_/data.old-_DATE_-_TIME_. The new copy counts as complete only when it has been compared with the
	other host's.

	If the command was interrupted, run it again. If the earlier run had already brought its copy into the store, that copy is used,
	and _DIRECTORY_ is not read.

	*--move*
		Moves _DIRECTORY_ into the store, which needs no space and no time. The resynchronisation then deletes all files that the
		other host lacks. So the directory is refused unless it has the VM's definition, _DOMAIN_.xml, and no other XML files
		except those of its snapshots and checkpoints. Any other XML file might define another VM. Images of other VMs are not
		recognised: take them out first. The directory is copied all the same if it is on another file system, or beside a unit's
		store, where branches of forks are kept.

*lost* _HOST_
	Lets this host continue without _HOST_. Use it only if you know that _HOST_ is off. The command shows what each VM would lose, and asks you
	to type the host's name. Without a terminal it is refused unless *--yes* is given. With *--dry-run* it stops after showing that. Otherwise it
	confirms the fencing to Pacemaker, gives this host quorum, does what *force-primary* does for each unit that needs it, and waits until the
	VMs run. That includes units with failover = manual. If Pacemaker has already begun a fencing, the command waits for its end. The command can
	be repeated.

	It is refused while _HOST_ is a member of the cluster, has a data link, or answers a ping, ssh or pcsd at one of its cluster
	addresses. It is also refused if the quorum device answers but withholds its vote, or if this host has no quorum and a third node is missing
	too. A host that is cut off completely looks like one that is off: only you can tell them apart.

	The command does not force a copy that is incomplete or known to be damaged, unless there is an older copy to return to. If it leaves such a
	copy out, the exit code is 1. A VM whose writes are held goes on without a restart, unless vmtwind was restarted meanwhile.

*force-primary* _UNIT_
	Makes this host use its data although it may not be the newest. The command shows what may be lost, and asks you to type the
	unit's name. Without a terminal it is refused unless *--yes* is given. The host then runs the unit alone and is marked as
	forced, also after a restart. Pacemaker promotes it and starts the VM. Nothing is changed on the other host.

	If a resynchronisation of this host was interrupted, its copy is partly old and partly new. The host then returns to its older
	copy, which is consistent, if it has kept one (_undo_ in *vmtwin-unit*(5)). The command shows how old that copy is before it asks.

	The command is refused in these cases: the two hosts are connected; the other host has the VM; the other host runs the unit, so
	that the copies can be compared; this host may run the VM already.

*force-start* _UNIT_
	Lets the VM start although only the other host has the newest data of a disk, or although the state of its TPM or its NVRAM is
	lost. Type it on either host. It lists what is missing and, without *--dry-run*, asks you to type the unit's name. Without a terminal
	it is refused unless *--yes* is given. It is also refused if nothing is missing, or if the unit has no image of any disk.

	Each such disk gets the newest image that the unit has of it. A disk of which the unit has no image is taken out of the definition.
	The definition from before is kept as _DOMAIN_.xml.before-force-_TIME_, and Pacemaker is told to try again. No file is deleted. But
	once the VM has written to an image, an overlay of that image on the other host no longer fits it.

	If two images of a disk may be the right one, the command names them, and changes nothing.

	*--image* _FILE_
		Start the disk that has this image from it, as it is now, and from no image above it. Give it once for each disk that is unclear.

*discard-fork* _UNIT_
	Resolves a fork, in which each host has written data that the other lacks. The command gives up this host's version of the data, its branch.
	The whole store is kept as _STORE_.fork-_DATE_-_TIME_ beside a new, empty store. Then all data is copied from the other host. The command
	asks for the unit's name, like *force-primary*. The unit restarts, but Pacemaker does not notice it. If the command was interrupted, run it
	again.

	The command is refused in these cases: this host is the primary; no fork is known; there may not be enough space for the other
	host's data beside the branch.

	*--even-so*
		Proceed even if no fork is known or space is low.

	*--list*
		Lists the branches kept on this host: name, size, the state they were in, and how old they are. Each branch is then
		compared with the live copy, the unit's present data on this host. The list names the files that differ, and where: the
		range 1048576+65536 has 65536 bytes and begins at byte 1048576. Ranges are multiples of 64 KiB. If the VM runs, its
		files change meanwhile.

		All data of both copies is read, but not the holes of sparse images. The VM's own disk accesses go first if the disk's
		scheduler knows priorities. Ctrl-C ends the comparison; what was found so far is printed.

	*--brief*
		With *--list*: do not compare, only list the branches.

	*--ranges*
		With *--list*: list all ranges. Without it only the first 8 of each file are listed.

	*--export* _BRANCH_/_PATH_ *--output* _FILE_
		Copies one file of a kept branch. _PATH_ is the name that *--list* shows. _FILE_ must not exist, and appears when the copy
		is complete. Sparse files stay sparse. The new file belongs to root, only root can read it, and its time is that of the
		last change. It is in the state that a power failure leaves, unless the command notes that the branch is incomplete:

			vmtwin discard-fork vm1 --export vm1.fork-20260131-030000/disk.qcow2 --output /root/disk.qcow2

	*--delete* _NAME_
		Deletes a kept branch permanently. The command asks for the unit's name.

*support* _UNIT_
	Collects information for a support ticket in one compressed tar archive, and prints its name. The archive contains these files
	in vmtwin-support-_UNIT_-_DATE_/_HOST_/: MANIFEST (the source of each file), story.log, vmtwind.journal, unit.conf, status.json,
	explain.txt, kept-forks.txt, eras.txt (the unit's metadata in readable form), store.txt, files.txt, corosync.conf, quorum.txt,
	links.txt, site.conf, vmtwind.conf, events.json, crm_mon.txt, cib.xml, domain.xml, versions.txt, os-release, and the lines about this VM from the logs of
	other programs: pacemaker.log, libvirt.log, qemu.log.

	Comments and values that may be secret are removed from corosync.conf, the CIB, the unit files and vmtwind.conf. The VM's
	definition lacks passwords, descriptions, metadata, SMBIOS data and command lines. Keys are never read.
	Only root can read the archive. Look through it before you send it.

	*--output* _FILE_
		The archive's name. The file must not exist. *-* means standard output. Default: vmtwin-support-_UNIT_-_DATE_.tar.gz in
		the current directory.

	*--local*
		Collects only this host's part. Without this option the other host's part is fetched through the cluster, or else by
		ssh if root can log in there without a password. If neither works, the command prints what to run there, and makes the archive without that part.

	*--peer-archive* _FILE_
		The other host's part, made there with *--local*.

*destroy* _UNIT_ *--keep-data*
	Removes the unit from this host and gives back the VM's files. The files are moved back to the VM's directory, the metadata is
	kept in the store under another name, and the unit file is removed. The state of an emulated TPM is copied back to libvirt. An
	earlier state on this host is kept beside it, with the suffix _.replaced_. The command is refused while a worker of the unit runs.
	On a host whose files are outdated or incomplete it is refused unless *--force* is given.

	*--copy* older|incomplete
		With *--force*, on a host that was being resynchronised and has an older copy (*undo*, vmtwin-unit(5)): which files to give
		back. Default: _older_, the consistent ones from before the resynchronisation. The other ones stay in the store as
		data.old-_DATE_. If the older copy was made without reflinks, only one copy can be given back and the other
		one is lost, so the command asks for this option. It also does so if the metadata is damaged. Example:

		*vmtwin destroy vm1 --keep-data --force --copy older*

*view* _UNIT_ -- _COMMAND_...
	Runs _COMMAND_ in a read-only folder that shows all of the unit's files as they are at one moment, while the VM goes on. The
	disks are as a power cut would have left them. Type it on the secondary, or on the primary while the other host has no copy that
	is up to date. It is refused during a resynchronisation, and while some of the VM's data is not in the unit. Only root can enter
	the folder. It has no extended attributes, sockets or pipes.

	When the VM overwrites data meanwhile, the view saves the old data on the store's disk. The view ends early if less than 2 GiB or a twentieth
	of that disk is free. It also ends if a write would have to wait for more than two seconds (a large discard, for example), or if writes keep
	waiting long. And it ends if the mirror stops or is resynchronised. From then on _COMMAND_ gets errors; it never gets data from another
	moment. The view's reads take at most half of the disk's time. A unit can have four views at once, and up to 4096 files and folders.

	The exit code is that of _COMMAND_. It is 1 if no view was made, or if the view has ended early although _COMMAND_ has succeeded.

	*--freeze*
		The guest agent freezes the guest's file systems for that moment, usually for less than a second. The VM's host thaws them
		at most 20 seconds after the agent has reported the freeze. If that process is killed, the cluster's next monitor thaws them.
		If the freeze takes more than 70 seconds, no view is made, and the guest is thawed as soon as its agent answers again.

	*--rate* _SIZE_
		Read at most _SIZE_ per second, for example 50M.

	*--backup* [_POINT_]
		Show the newest backup, or the backup _POINT_, instead of the present files. This works on either host. Beside its files, the folder has
		a read-only image for each disk, named as the disk is: vda, vdb. For _COMMAND_, the backup also takes the place of the unit's directory,
		so that no image leads to a file of the running VM. If that directory does not exist, it is made, and stays empty.
		Damaged data gives the command an input/output error. The view fails if one of its disks cannot be shown, or if the directory is removed or replaced meanwhile.

# EXIT STATUS

[[ code
:[ meaning
|  0
:  done; *status*: all hosts are green, and the VMs run
|  1
:  refused, not confirmed, or failed; *status*: a host is orange, its state is not known, or a VM is starting, stopping, paused or switched off; or, without _UNIT_, a spare part has failed
|  2
:  *status*: a host is red, or a VM that should run does not run; *verify*: differences were found, even if they were repaired; *drill*: failed
|  3
:  vmtwind is not running on this host
|  4
:  the unit does not exist, or vmtwind did not answer
|  5
:  *verify*: no host that can be asked has the VM; *drill*: unproven
|  6
:  *drill*: it was interrupted, or ended for a VM
|  64
:  wrong options or arguments; nothing was changed

# EXAMPLES

Make the cluster and its fencing, on both hosts:

	vmtwin setup host1 host2

Mirror the VM vm1, look at its state, and move it to the other host:

	vmtwin protect vm1++
vmtwin status++
vmtwin move vm1

Let only the guest's flushes wait for the other host:

	vmtwin set vm1 mode=flush

/usr/share/doc/vmtwin/docs/reference/BY-HAND.md shows the single steps of *setup* and *protect*.

# DECISIONS

vmtwin never chooses between two versions of a unit's data by itself, and never uses a copy that may be old. If it cannot know which
data is right, you decide. First run *vmtwin explain* _UNIT_ on each host. It shows what that host holds.

## Both hosts wrote without each other (a fork)

This also applies if both hosts were created as the good host. Compare *vmtwin explain --verbose* and *vmtwin log* of both hosts, and decide whose
data you keep. Run this on the host whose data you discard:

	vmtwin discard-fork _UNIT_

That host then copies all data from the host whose data you keep. Its own branch is kept until you delete it:

	vmtwin discard-fork _UNIT_ --list++
vmtwin discard-fork _UNIT_ --delete _NAME_

On the host that runs the VM, *discard-fork* is refused. To give up that host's data, stop the unit on both hosts first:

	pcs resource disable _UNIT_-mirror-clone --wait++
vmtwin discard-fork _UNIT_++
pcs resource enable _UNIT_-mirror-clone

It can happen that neither host starts the VM, because each one knows of the other's branch. Then run *vmtwin force-primary* _UNIT_ on
the host whose data you keep. This starts the VM before you discard the other branch.

## You need a discarded branch again

You can put a kept branch back, to look at it or to keep it. _STORE_ is the unit's store, for example
/var/lib/libvirt/images/.vmtwin/vm1.

	pcs resource ban _UNIT_-mirror-clone _HOST_++
mv _STORE_ _STORE_.aside++
mv _STORE_.fork-_DATE_-_TIME_ _STORE_++
pcs resource clear _UNIT_-mirror-clone

Now the fork exists again, and you can decide the other way: run *discard-fork* on the other host.

A branch that was discarded during a resynchronisation is incomplete: its files may be partly old and partly new. *--list* says so, and
whether the branch has kept a consistent older copy. If the other host is lost before this host has a complete copy again, put the
branch back as above, and run *vmtwin force-primary* _UNIT_. That returns to the older copy.

If you need only some files of a branch, list what differs from the live copy, and export them:

	vmtwin discard-fork _UNIT_ --list++
vmtwin discard-fork _UNIT_ --export _BRANCH_/_PATH_ --output _FILE_

If *discard-fork* says that the file system cannot exchange two directories, stop the unit on that host as above, rename the store, and
run *vmtwin create* again.

## The other host is lost for good

This host waits for the other one. The last writes that the other host acknowledged may be missing here. *lost* shows which
data may be missing, and asks before it continues. Make sure that the other host is really off: if it still runs the VM, both hosts will
write.

	vmtwin lost _HOST_

The command does the work of *pcs stonith confirm* _HOST_, *pcs quorum unblock* and *vmtwin force-primary* _UNIT_. If a quorum device is
away too, corosync counts only this host's vote, until the other host is back or corosync is restarted.

If this host was being resynchronised when the other one was lost, *vmtwin status* shows whether it has kept an older copy, and how old
that is. *force-primary* returns to it. Without an older copy, the VM will probably not start from this host's data.
If the older copy is damaged or cannot be read, *force-primary* fails and says what to do. If it finds damage, it changes no file.

To put a new machine in the place of the lost host, follow /usr/share/doc/vmtwin/docs/guide/FAILURES.md.

If the other host returns later, the two copies are compared. If the other host did not continue in the meantime, it copies what it
missed. If it did, a fork is reported.

# FILES

/etc/vmtwin/units/_UNIT_.conf
	The unit file, see *vmtwin-unit*(5).

/var/log/vmtwin/_UNIT_.log
	The unit's log, as *vmtwin log* prints it; JOBS.log is that of all jobs. logrotate starts a new one after 4 MiB and keeps five: /etc/logrotate.d/vmtwin.

_PARENT_/.vmtwin/_UNIT_/
	The store, beside the VM's directory.

_PARENT_/.vmtwin/_UNIT_.fork-_DATE_-_TIME_/
	A complete branch that was discarded. If there is _UNIT_.discard-new beside it, a *discard-fork* was interrupted: run it again.

# SEE ALSO

*vmtwind*(8), *vmtwin-config*(8), *vmtwin-unit*(5), *vmtwin-site.conf*(5), *vmtwin-alert.conf*(5), *vmtwin-backup.conf*(5), *pcs*(8), *crm_mon*(8)

The index of the manual is /usr/share/doc/vmtwin/docs/README.md. If something is wrong, begin with
/usr/share/doc/vmtwin/docs/guide/FAILURES.md.
