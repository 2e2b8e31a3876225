vmtwin-watch(8)

# NAME

vmtwin-watch - keeps the state and history of vmtwin's units, and sends alerts

# DESCRIPTION

The service vmtwin-watch runs on both hosts. vmtwind.service starts it, and it has no options. Each second it asks *vmtwind*(8) about all
units, and it asks Pacemaker when something has changed. It writes what it finds to two files that every account may read. *vmtwin metrics*,
*vmtwin status --nagios* and the web console read them. It records events in a history that both hosts share, and sends the alarms among them to
the targets in *vmtwin-alert.conf*(5).

It also copies the outcomes of backups and drills to the other host, and reads *vmtwin-backup.conf*(5) to know when a backup is missing.
When a host's settings for alerts or backups have changed, it brings them to the other host.

It changes nothing in the cluster, and no VM depends on it. You may restart it at any time. Its log is in the journal:
*journalctl -u vmtwin-watch*.

/usr/share/doc/vmtwin/docs/reference/ALARMS.md lists the alarms. /usr/share/doc/vmtwin/docs/reference/STATE.md describes the files.

# FILES

/run/vmtwin-watch/state.json
	The state of all units, at most five seconds old.

/var/lib/vmtwin/events.json
	The history, with the messages that wait to be sent.

/var/lib/vmtwin/outcomes/
	How the last backups and the last drill of each unit have ended, and the drill's picture. Only root may read them.

/etc/vmtwin/alert.conf
	Where alerts are sent.

# SEE ALSO

*vmtwin*(8), *vmtwind*(8), *vmtwin-alert.conf*(5)
