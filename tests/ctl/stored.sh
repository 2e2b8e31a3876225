# shellcheck shell=bash disable=SC2016,SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The configuration, records and backups that each release has made (tests/stored/README.md), read by this one. Sourced by run.sh.

# for_each_site FILE COMMAND: for each release that has stored that file. This host gets its files, which are also in $site.
for_each_site() {
	local archive site name=$VT_TEST
	private_system || { skip "no overlay file system"; return; }
	for archive in tests/stored/*/site.tar.xz; do
		site=$work/$(basename "${archive%/*}") VT_TEST="$name of ${site##*/}"
		mkdir "$site" && tar -x -C "$site" -f "$archive" || fail "it is not unpacked" || return
		[ -e "$site/$1" ] || continue
		rm -rf /etc/vmtwin /var/lib/vmtwin /var/cache/vmtwin
		cp -a "$site"/etc/{vmtwin,corosync} /etc/
		[ ! -e "$site/var/lib/vmtwin" ] || cp -a "$site/var/lib/vmtwin" /var/lib/
		"$2"
	done
}

stored_configuration_is_current() {
	local config=$build/vmtwin-config
	expect 0 'fence_lab port=host2' "$config" generate pcs
	check "it has no error" with_line '^0 errors' "$config" check --no-host --cib "$site/cib.xml"
	export CIB_file=$site/cib.xml
	check "applying it neither stops nor moves the VM" lacks '(Stop|Restart|Recover|Move|Migrate|Demote) +vm1' "$config" apply --live
	expect 0 "Nothing to change" "$config" apply
}
test_stored_configuration() { for_each_site cib.xml stored_configuration_is_current; }

has_other_inode() { [ "$(stat -c %i "$1")" != "$2" ]; } # FILE INODE

# vmtwin-watch writes all that it has read into a new file.
stored_history_is_kept() {
	local events=/var/lib/vmtwin/events.json inode watch
	inode=$(stat -c %i $events)
	"$build/vmtwin-watch" 2>"$work/log" &
	watch=$!
	holders+=("$watch")
	check "the history is written anew" wait_for 30 has_other_inode $events "$inode"
	kill "$watch" && wait "$watch"
	check "it has the move" json_says 'any(.events[]; .cause == "move" and .text == "vm1 was moved from host1 to host2.")' <$events
	check "it has all of each event" json_says --slurpfile old "$site$events" '.events | contains($old[0].events)' <$events
}
test_stored_history() { for_each_site var/lib/vmtwin/events.json stored_history_is_kept; }

stored_backups_are_whole() {
	local engine uuid
	uuid=$(tests/guest/mkxml --sector vm1 qemu disk console | sed -n 's|.*<uuid>\(.*\)</uuid>|\1|p')
	mount --bind "$site" /srv && mount -t tmpfs none /var/cache && mkdir -p /var/lib/libvirt/images || fail "no /srv/nas" || return
	for engine in borg restic; do
		install -m 600 "$site/backup.conf.$engine" /etc/vmtwin/backup.conf
		check "$engine: its point is listed" json_says --arg uuid "$uuid" '[.points[].uuid] == [$uuid]' < <("$vmtwin" backup --list vm1 --json)
		check "$engine: it has the VM's files" "$vmtwin" view vm1 --backup -- sha256sum -c "$site/files.sha256"
		expect 0 "55 aa" "$vmtwin" view vm1 --backup -- qemu-io -r -c 'read -v 510 2' vda
	done
	umount /srv /var/cache
}
test_stored_backups() { for_each_site nas stored_backups_are_whole; }

stored_update_is_shown() {
	export CIB_file=$site/cib-updating.xml
	replay_start || return
	printf '%s\n' rc=0 unit0.name=vm1 unit0.host=host1 unit0.state=PRIM unit0.colour=green unit0.uptodate=1 unit0.peer.host=host2 \
		unit0.peer.state=SECOND unit0.peer.colour=green unit0.peer.uptodate=1 >"$replay_dir/status"
	check "status has the update" json_says '.update | .host == "host2" and .step == "begin"' < <("$vmtwin" status --json)
	check "... and the last backup" json_says '.units[0].backups.good.time > 0' < <("$vmtwin" status --json)
	replay_stop
}
test_stored_update() { for_each_site cib-updating.xml stored_update_is_shown; }

stored_job_is_shown() {
	replay_start || return
	echo rc=0 >"$replay_dir/status"
	check "status has the job" json_says '.jobs[] | select(.unit == "half").job |
		.kind == "new" and .phase == "making" and .host == "host1" and .began > 0 and (.command | startswith("vmtwin new half"))' \
		< <("$vmtwin" status --json)
	replay_stop
}
test_stored_job() { for_each_site var/lib/vmtwin/jobs/half.json stored_job_is_shown; }

# Without a record, a file counts as settled whatever it says.
stored_settings_tell_an_edit() {
	check "the files are as recorded" lacks 'last change' "$vmtwin" settings
	echo 'keep = 3d' >>/etc/vmtwin/backup.conf
	expect 0 "does not have the last change of /etc/vmtwin/backup.conf" "$vmtwin" settings
}
test_stored_settings() { for_each_site var/lib/vmtwin/settings/record.json stored_settings_tell_an_edit; }

stored_former_unit_is_searched() {
	local images=/var/lib/libvirt/images
	mkdir -p $images/former/unused/disk $images/.vmtwin/former/data.old-1
	expect 0 "$images/former/unused/disk" "$vmtwin" leftovers former
	expect 0 "$images/.vmtwin/former/data.old-1" "$vmtwin" leftovers former
}
test_stored_former_unit() { for_each_site var/lib/vmtwin/former stored_former_unit_is_searched; }
