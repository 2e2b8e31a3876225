vmtwin-backup.conf(5)

# NAME

vmtwin-backup.conf - where and when vmtwin saves its VMs

# DESCRIPTION

If /etc/vmtwin/backup.conf exists, each VM is saved once a night. Write the same file on both hosts. *vmtwin backup*, *vmtwin restore* and
*vmtwin drill* read it each time they run. /usr/share/doc/vmtwin/docs/guide/BACKUP.md is the guide.

The file must belong to root, and nobody else may write to it. If it has a password or an *environment* line, nobody else may read it
either. Each line is _key_ = _value_, in UTF-8. Empty lines and lines starting with # are ignored. A file with an error is not used, and
*vmtwin check* shows the line.

vmtwind.service starts *vmtwin-backup.timer*, which runs *vmtwin backup --due* every hour.

# KEYS

Keys and fixed words may be in any letter case, and have the other spellings that *vmtwin-unit*(5) describes.

Exactly one of the first three is needed.

*borg*
	A repository of borg 1.2 or 1.4: a full path, or an address such as ssh://backup@nas/./vms.

*restic*
	A repository of restic 0.14 or later: a full path, or an address such as sftp:backup@nas:vms. Both programs are looked for in
	/usr/local/bin, then in /usr/bin.

*command*
	A program of your own, with its full path and arguments. There is no shell, and no quoting. It runs as root, in a folder with the
	unit's files in _files/_ and the unit's file as _unit.conf_. *VMTWIN_UNIT* has the unit, and *VMTWIN_POINT* a name for this
	backup. The backup is good if the exit code is 0 and the view has lasted to the end. The beginning of its error output is shown if
	it fails, also to accounts other than root.

*password_file*
	The file with the repository's password. Only root may read it. Default: /etc/vmtwin/backup.password.

*environment*
	_NAME_=_VALUE_: a variable for the program, such as a bucket's keys or BORG_RSH. Up to 16 lines. The program does not get the
	environment of your shell, so what works by hand also works at night.

*keep*
	For how many days, weeks, months and years the last point is kept, as in *7d 4w 6m 1y* or *7 days, 4 weeks*. The points of
	the last two days are always kept. *all* switches pruning off. Default: 7d 4w 6m.

*skip*
	Units or VMs that are saved only if you name them, with blanks or commas between them: *test1, "Windows 10"*. They raise no
	alarm. Letter case matters only between names that differ in nothing else. An unknown name is ignored.

*hour*
	The hour of local time at which a night begins, from 0 to 23, or as *02:00* or *10pm*. A VM is due when it has no good backup
	since then. Default: 1.

*freeze*
	*yes*: the guest agent freezes the guest's file systems for the moment of the backup. If it does not, the VM is saved without
	that. In a Windows guest with backups of its own, set the registry value VssOption to 5: see
	/usr/share/doc/vmtwin/docs/reference/BACKUP-DETAILS.md. Default: no.

*rate_mib*
	How much of a VM is read in a second at most, in MiB or as a size such as 1G. Default: 0, which keeps the backup to half of the
	disk's time.

*patience_s*
	A program that reads, writes and computes next to nothing for so long is stopped. vmtwin waits no longer for somebody else's lock
	either. borg's server gets a day more for compacting or checking, of which it tells nothing. In seconds or as a time such as 30min, from 5 seconds to a day. Default: 10min.

*alarm_after_s*
	A VM without a good backup for so long is an alarm. From 10 seconds to a year. Default: 36h.

# FILES

/var/cache/vmtwin
	The caches of borg and restic. They may be deleted while no backup runs.

# EXAMPLES

A server with ssh:

```
borg = ssh://backup@nas/./vms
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
