vmtwin-backup.conf(5)

# NAME

vmtwin-backup.conf - where and when vmtwin saves its VMs

# DESCRIPTION

If /etc/vmtwin/backup.conf exists, each VM is saved once a night, and as often as *every* says. The hosts share this file. *vmtwin backup*, *vmtwin restore* and
*vmtwin drill* read it each time they run. /usr/share/doc/vmtwin/docs/guide/BACKUP.md is the guide.

The file must belong to root, and nobody else may write to it. If it has a password or an *environment* line, nobody else may read it
either. Each line is _key_ = _value_, in UTF-8. Empty lines and lines starting with # are ignored. A file with an error is not used, and
*vmtwin check* shows the line.

vmtwind.service starts *vmtwin-backup.timer*, which runs *vmtwin backup --due* every hour, and *vmtwin-backup-frequent.timer*.

# KEYS

Keys and fixed words may be in any letter case, and have the other spellings that *vmtwin-unit*(5) describes.

Set exactly one of the keys *borg*, *restic* and *command*, or *backups = no*.

*borg*
	A repository of borg 1.2 or 1.4: a full path, or an address such as ssh://vms@nas/./repository.

*restic*
	A repository of restic 0.14 or later: a full path, or an address such as sftp:vms@nas:repository. Both programs are looked for in
	/usr/local/bin, then in /usr/bin.

*command*
	A program of your own, with its full path and arguments. There is no shell, and no quoting. It runs as root, in a folder with the
	unit's files in _files/_ and the unit's file as _unit.conf_. The variable *VMTWIN_UNIT* holds the unit's name, and *VMTWIN_POINT* holds a
	name for this backup. The backup is good if the program exits with 0 and the view of the files has not ended early. If the program fails, its
	error output goes to the terminal or the journal, and only its exit code to status and alerts.

*password_file*
	The file with the repository's password. Only root may read it. Default: /etc/vmtwin/backup.password, which the hosts share
	too. Any other file has to be copied.

*environment*
	_NAME_=_VALUE_: a variable for the program, such as a bucket's keys or BORG_RSH. Up to 16 lines. The program does not get the
	environment of your shell, so a backup that works by hand also works at night.

*every*
	The time between frequent backups, in whole minutes from 5min to 12h. A time alone counts for all VMs, and _UNIT_/_TIME_ for one:
	*30min, vm1/5min, "Windows 10"/nightly*. A number alone is minutes. *vmtwin check* reports a name that no unit or VM has. Default: nightly,
	which means no frequent backups.

*keep*
	How many daily, weekly, monthly and yearly backups are kept, for example *7d 4w 6m 1y* or *7 days, 4 weeks*. The last backup of each such
	day, week, month or year is kept. The backups of the last two days are always kept. Frequent backups do not count, and are thinned instead.
	*all* switches pruning off. Default: 7d 4w 6m.

*skip*
	Units or VMs that get no nightly or frequent backup. They are saved only if you name them in the command. Separate them with blanks or commas: *test1,
	"Windows 10"*. They raise no alarm. Letter case matters only between names that differ in nothing else. An unknown name is ignored.

*skip_disks*
	Disks outside their units that are saved in another way, such as *vm1/vdb vm2/sda*. A backup that lacks them is not partial.

*backups*
	*no*: vmtwin makes no backups, and *vmtwin check* does not warn of that. Default: yes.

*hour*
	The hour of local time at which a night begins, from 0 to 23, or as *02:00* or *10pm*. A VM is due when it has no good backup
	since then. Default: 1.

*freeze*
	*yes*: the guest agent freezes the guest's file systems for the moment of the backup. If the agent does not freeze them, the VM is saved all
	the same. In a Windows guest with backups of its own, set the registry value VssOption to 5: see
	/usr/share/doc/vmtwin/docs/guide/BACKUP.md. Default: no.

*rate_mib*
	The highest rate at which a VM is read, in MiB per second or as a size such as 1G. Default: 0, which lets the backup use at most half of the
	disk's time.

*patience_s*
	The backup program is stopped if it reads, writes and computes almost nothing for this time. This is also the longest time that vmtwin waits
	for a lock that somebody else holds. borg's server gets one day more while it compacts or checks, because it reports no progress then. Give
	seconds, or a time such as 30min, from 5 seconds to a day. Default: 10min.

*alarm_after_s*
	An alarm is raised if a VM has had no good backup for this time. From 10 seconds to a year. Default: 36h. For a VM with frequent
	backups it comes after three times their interval, or one hour if that is longer, unless this time is shorter still.

# FILES

/var/cache/vmtwin
	The caches of borg and restic, and the UUIDs of old backups. They may be deleted while no backup runs.

# EXAMPLES

A server with ssh:

```
borg = ssh://vms@nas/./repository
```

A bucket, from 22:00 on, without the VM test1:

```
restic = s3:https://s3.example.org/vms
environment = AWS_ACCESS_KEY_ID=...
environment = AWS_SECRET_ACCESS_KEY=...
hour = 22
skip = test1
```

# SEE ALSO

*vmtwin*(8), *borg*(1), *restic*(1)
