# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Lab: --no-autoboot
# Alerts and backups are set up on one host, and both have them: also after an edit, a removal, an absence and a conflict.

# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"

alerts=/etc/vmtwin/alert.conf backups=/etc/vmtwin/backup.conf
target='/usr/bin/tee -a /run/world/sent'
job() { on "$1" timeout 300 vmtwin "${@:2}" </dev/null; } # HOST WORD...
append() { on "$1" bash -c 'echo "$2" >>"$1" && sync -f "$1"' - "$2" "$3"; } # HOST FILE LINE
has() { wait_for 60 on "$1" grep -qxF -- "$3" "$2"; } # HOST FILE LINE
is_equal() { are_equal "$(quiet_on host1 cat "$1")" "$(quiet_on host2 cat "$1")"; } # FILE
# A host that boots before it is fenced would be switched off again.
comes_back() { # HOST
	wait_for 90 shows "$second" "$second +ALONE" && lab boot "$lab_name" "$1" && becomes_green 200 &&
		on "$1" bash -c 'setsid /usr/libexec/vmtwin/vmtwin-watch >>/var/log/vmtwin-watch.out 2>&1 </dev/null &'
}

first=$(vm_host) second=$(second)
for file in sent too; do install -m 666 /dev/null "$world/$file"; done
need "alerts are written on one host, by hand" eval 'append "$first" $alerts "alert = $target" && append "$first" $alerts "patience_s = 20" && watch_begins'
check "the other host gets them" has "$second" $alerts "alert = $target"
check "... for root only" are_equal 600 "$(quiet_on "$second" stat -c %a $alerts)"
need "the first host loses its power" lab power-cut "$lab_name" "$first"
check "the other one sends the alarm" sent_once 'ALARM.*failover'

need "a share" eval 'mkdir -p "$world/nas" && on "$second" ln -sfn /run/world/nas $nas'
check "backups are set up while a host is away" says 0 'gets these settings by itself' job "$second" backup --init --borg "$repository"
need "that host returns" comes_back "$first"
check "it gets the settings" has "$first" $backups "borg = $repository"
check "... and the password" is_equal /etc/vmtwin/backup.password
need "it gets the share" nas_begins
check "it can back the VM up" says 0 "saving the copy on $first" job "$second" backup vm1
check "an address that fails is not added" says 1 'nothing was changed' job "$first" alert --add /bin/false
check "one that works is tested from both hosts" says 0 "testing the alerts from $second" job "$first" alert --add '/usr/bin/tee -a /run/world/too'
check "... and both have it" eval 'is_equal $alerts && on "$second" grep -q world/too $alerts && ! on "$second" grep -q /bin/false $alerts'

need "a secret is added" append "$second" $backups 'environment = TOKEN=hush-hush'
check "the other host gets it" has "$first" $backups 'environment = TOKEN=hush-hush'
listing=$(job "$first" settings)
check "the listing has alerts, backups and units" says 0 "alert = /usr/bin/tee.*borg = $repository.*environment = TOKEN=.*Unit vm1" echo "${listing//$'\n'/ }"
check "... and no secret" lacks "hush-hush|$(quiet_on "$first" cat /etc/vmtwin/backup.password)" echo "$listing"
check "no log has it either" denies grep -rl hush-hush "$lab_dir"/hosts/host[12]/log

need "a file with an error" append "$first" $backups 'kepp = 3d'
check "... is not shared" says 0 'has an error' job "$first" settings
need "the hosts compare" job "$second" share now
check "... and the other host keeps its own" denies on "$second" grep -q kepp $backups
need "it is corrected" on "$first" sed -i s/kepp/keep/ $backups
check "then it is shared" has "$second" $backups 'keep = 3d'

need "each host gets a change of its own" eval 'on_both pkill -STOP -x vmtwin-watch; append host1 $backups "hour = 2" &&
	append host2 $backups "hour = 3" && on_both pkill -CONT -x vmtwin-watch'
check "that is an alarm" sent_once 'ALARM.*settings differ'
check "each host keeps its own" eval 'has host1 $backups "hour = 2" && has host2 $backups "hour = 3"'
check "no command builds on it" says 1 'settings --keep' job host1 backup --decline
need "a person decides" job host1 settings --keep host2
check "both have that version" eval 'has host1 $backups "hour = 3" && is_equal $backups'
check "the other one is kept" on host1 grep -rqx 'hour = 2' /var/lib/vmtwin/settings
check "the alarm ends" sent_once '.*clear.*settings differ'

need "a host is away" lab power-cut "$lab_name" "$first"
need "the backups' settings are removed" on "$second" bash -c 'rm "$1" && sync -f /etc/vmtwin' - $backups
need "it returns" comes_back "$first"
check "it removes them too" wait_for 60 on "$first" test ! -e $backups
check "... and they do not come back" on "$second" test ! -e $backups
check "check warns that no backups are made" says 0 '^warning +backups: none are made' with_line . on "$second" vmtwin check
need "they are declined" job "$second" backup --decline
check "... and neither host warns" lacks 'backups:' with_line alerts on "$first" vmtwin check

need "a host loses its settings and their record, as a new one" on "$first" bash -c 'pkill -STOP -x vmtwin-watch; rm -r "$@"; pkill -CONT -x vmtwin-watch' - \
	$alerts $backups /etc/vmtwin/backup.password /var/lib/vmtwin/settings
check "it uses the other one's" eval 'has "$first" $alerts "alert = $target" && has "$first" $backups "backups = no" && has "$second" $alerts "alert = $target"'

need "a test site's exception" on host1 touch /etc/vmtwin/unsafe-live-moves
check "... is listed" says 0 'unsafe-live-moves allows' job host1 settings
