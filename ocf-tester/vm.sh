# shellcheck shell=bash disable=SC2154 # variables of run and lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# ocf:vmtwin:vm against a libvirtd of its own with real QEMU guests (firmware only: they run, and are
# deaf to shutdown requests) and with libvirt's test driver (whose guests obey).

if ! command -v libvirtd >/dev/null || ! command -v qemu-system-x86_64 >/dev/null; then
	skip "vm: all checks: libvirtd or qemu-system-x86_64 is not installed"
	return 0
fi

unit vm1
vmdir=$work/images/vm1
story=/var/log/vmtwin/vm1.log # vmtwin log vm1
vm() { agent vm "$1" domain=vm1 unit=vm1 "${@:2}"; }
slow=/run/built/slow-shutdown.so
fast=(start_tries=2 start_interval=1 stop_tries=1 stop_interval=1)
virt() { timeout 20 virsh -q -c qemu:///system "$@"; }
vm_state() { virt domstate vm1 2>/dev/null | head -1; }
is_state() { [ "$(vm_state)" = "$1" ]; }
qemu_pid() { cat /run/libvirt/qemu/vm1.pid 2>/dev/null; }

mkdir -p /etc/libvirt /var/lib/libvirt /var/log/libvirt/qemu /var/cache/libvirt
rm -f /etc/libvirt/qemu/networks/autostart/* /etc/libvirt/qemu/autostart/*
cat >/etc/libvirt/qemu.conf <<-'END'
	security_driver = "none"
	user = "root"
	group = "root"
	cgroup_controllers = []
	namespaces = []
	stdio_handler = "file"
	remember_owner = 0
END
: >/etc/libvirt/libvirtd.conf
libvirtd_start() {
	rm -f /run/libvirtd.pid
	libvirtd >"$work/libvirtd.log" 2>&1 &
	libvirtd_pid=$!
	wait_for 20 virt list || fail "a private libvirtd starts" "$(tail -5 "$work/libvirtd.log")"
}
libvirtd_kill() { kill -9 "$libvirtd_pid" && wait "$libvirtd_pid" 2>/dev/null; }

uuid=5b5f0e7c-8c52-4b8e-9d5a-3f2a1c6d7e80
# vm_up: a start that is preparation
vm_up() {
	vm start "${fast[@]}"
	[ "$rc" = 0 ] || fail "vm: start as a preparation" "$output"
}
vm_xml() { # vm_xml NAME DISK [UUID]
	cat <<-END
		<domain type='qemu'>
		  <name>$1</name>${3:+<uuid>$3</uuid>}
		  <memory unit='MiB'>24</memory>
		  <os><type arch='x86_64' machine='pc'>hvm</type></os>
		  <devices>
		    <emulator>$(command -v qemu-system-x86_64)</emulator>
		    <disk type='file' device='disk'><driver name='qemu' type='qcow2'/>
		      <source file='$2'/><target dev='vda' bus='virtio'/></disk>
		    <controller type='usb' model='none'/>
		  </devices>
		</domain>
	END
}
qemu-img create -q -f qcow2 "$vmdir/disk.qcow2" 16M
vm_xml vm1 "$vmdir/disk.qcow2" $uuid >"$vmdir/vm1.xml"

# --- without libvirt ---
agent vm monitor domain=vm1; ended "vm: monitor without libvirt, no QEMU: not running" 7
# whoever started the agent may have ignored SIGCHLD, which is inherited: no result may be taken for success
ignored=CHLD agent vm monitor domain=vm1; ended "vm: the same with SIGCHLD ignored" 7
vm stop; ended "vm: stop without libvirt, no QEMU" 0 '' 8000
vm start; ended "vm: start without libvirt says what to do" 1 'systemctl start libvirtd' 8000
agent vm monitor domain=vm1 uri=qemu+unix:///session
ended "vm: monitor, another URI without libvirt can't be told" 1 "can't find out"

# libvirt's test driver needs no daemon for a domain in a file. Its guests obey; this one is paused.
cat >"$work/paused.xml" <<-END
	<node xmlns:test='http://libvirt.org/schemas/domain/test/1.0'><domain type='test'><name>one</name><uuid>$uuid</uuid>
	<memory>8192</memory><os><type>hvm</type></os><test:runstate>3</test:runstate></domain></node>
END
agent vm stop domain=one config=/one.xml uri="test://$work/paused.xml"; ended "vm: stop of a paused guest" 0 '' 8000
check "vm: ... which is resumed, and shuts down in order" test -z "$output"

# --- parameters ---
agent vm start; ended "vm: start without domain is a configuration error" 6 'parameter domain'
agent vm validate-all; ended "vm: validate-all without domain" 6 'parameter domain'
agent vm validate-all domain=vm1; ended "vm: neither config nor unit" 6 'config nor parameter unit'
agent vm validate-all domain=vm1 config=relative.xml; ended "vm: config must be absolute" 6 'absolute'
agent vm validate-all domain=a/b config=/x.xml; ended "vm: a name that can't be a domain's" 6 "a/b"
for p in start_tries start_interval stop_tries stop_interval; do
	vm validate-all $p=0; ended "vm: $p=0 is refused" 6 "$p"
	vm start $p=5x; ended "vm: $p=5x is refused" 6 "$p"
done
vm validate-all; ended "vm: validate-all" 0
agent vm validate-all unit=vm1; ended "vm: the domain's name comes from the unit" 0
agent vm validate-all unit=absent domain=vm1; ended "vm: a unit without file" 5 'absent.conf'
agent vm stop unit=absent; ended "vm: stop with an unknown name never claims success" 5 'absent.conf'
vm reload-agent stop_tries=3; ended "vm: reload-agent" 0
vm validate-all OCF_CHECK_LEVEL=10; ended "vm: validate-all reads the XML if asked to" 0

# --- the plain life ---
libvirtd_start
vm monitor; ended "vm: monitor before start" 7 'vm1 is not defined'
vm monitor OCF_RESKEY_CRM_meta_interval=0; ended "vm: probe before start" 7
vm stop; ended "vm: stop when never started" 0 '' 5000
vm start "${fast[@]}"; ended "vm: start" 0
check "vm: ... it runs" is_state running
vm start "${fast[@]}"; ended "vm: start again" 0
vm monitor; ended "vm: monitor" 0
virt suspend vm1 >/dev/null
vm monitor; ended "vm: paused by a user: it runs, and Pacemaker shows why it doesn't" 190 "vm1 is paused by a user; to continue: virsh resume $uuid"
vm monitor; vm monitor
check "vm: ... the unit's log has it once" test "$(grep -c 'the VM is paused by a user' "$story")" = 1
vm monitor OCF_RESKEY_CRM_meta_interval=0; ended "vm: ... a probe finds it running" 0
vm stop "${fast[@]}"; ended "vm: stop of a paused one" 0 '' 10000
vm monitor; ended "vm: monitor after stop tells why" 7 'vm1 is off: it was destroyed'
vm stop; ended "vm: stop again" 0
vm_up
pid=$(qemu_pid)
vm stop timeout=10000; ended "vm: a deaf guest is destroyed inside the time limit" 0 '' 10000
check "vm: ... not before four fifths of it less vmtwind's share" test "$took_ms" -gt 5500
check "vm: ... the unit's log says why" grep -q 'stopped by force: it is running, and it was asked 2 times' "$story"
check "vm: ... and so does Pacemaker's" grep -Eq 'destroying it without a shutdown.*asked 2 times .* not do so within' <<<"$output"
check "vm: ... QEMU is gone" gone "$pid"
vm_up
vm stop "${fast[@]}"; ended "vm: stop_tries and stop_interval end the asking" 0 '' 8000
vm_up
vm stop timeout=12000 LD_PRELOAD=$slow SLOW_SHUTDOWN_S=60; ended "vm: a request that lasts a minute does not keep stop" 0 '' 12000
check "vm: ... the guest was asked again meanwhile, by ACPI" grep -q 'asked by the power button: 1' <<<"$output"

# --- the file and the domain ---
virt autostart vm1 >/dev/null
vm_up
check "vm: start switches autostart off" grep -q 'Autostart: *disable' <<<"$(virt dominfo vm1)"
rm "$vmdir/vm1.xml" /etc/vmtwin/units/vm1.conf
vm monitor; ended "vm: monitor without its files" 0
vm stop "${fast[@]}"; ended "vm: stop without its files" 0 '' 8000
check "vm: ... it is off" is_state 'shut off'
vm start; ended "vm: start without the unit's file tells it, and leaves the other host alone" 5 'vm1.conf'
unit vm1
rm "$vmdir/vm1.xml" # the definition was saved again
vm start; ended "vm: start without XML tells the file" 5 "$vmdir/vm1.xml"
echo '<domain' >"$vmdir/vm1.xml"
vm start; ended "vm: start with broken XML" 1 "does not accept $vmdir/vm1.xml"
vm_xml other "$vmdir/disk.qcow2" >"$vmdir/vm1.xml"
vm start; ended "vm: start with another domain's XML" 2 'describes the domain "other"'
vm_xml vm1 "$vmdir/missing.qcow2" $uuid >"$vmdir/vm1.xml"
vm start "${fast[@]}"; ended "vm: start of what can't start" 1 'missing.qcow2' 8000
check "vm: ... was tried start_tries times" test "$(grep -c 'does not run yet' <<<"$output")" = 2
vm start start_tries=1000 timeout=5000; ended "vm: ... ends inside the time limit" 1 'missing.qcow2' 5000
vm_xml vm1 "$vmdir/disk.qcow2" $uuid >"$vmdir/vm1.xml"
vm start "${fast[@]}"; ended "vm: the domain follows its XML" 0

vm stop "${fast[@]}"
vm_xml vm1 "$vmdir/disk.qcow2" >"$vmdir/vm1.xml"
vm start "${fast[@]}"; ended "vm: XML without uuid replaces a domain of that name" 0
check "vm: ... with a warning" grep -q 'Give .*vm1.xml a uuid' <<<"$output"
vm stop "${fast[@]}"
vm start "${fast[@]}"; ended "vm: ... at each start" 0
vm stop "${fast[@]}"
vm_xml vm1 "$vmdir/disk.qcow2" $uuid >"$vmdir/vm1.xml"
vm_up

# --- managed save, snapshots ---
virt managedsave vm1 >/dev/null
vm start "${fast[@]}"; ended "vm: start over a managed save" 0
check "vm: ... which is not resumed without a record of its disks" grep -q 'running (booted)' <<<"$(virt domstate vm1 --reason)"
check "vm: ... and gone" grep -q 'Managed save: *no' <<<"$(virt dominfo vm1)"
vm stop "${fast[@]}"
mkdir "$vmdir/snapshots"
for s in zz-parent aa-child; do
	virt snapshot-create-as vm1 $s >/dev/null
	virt snapshot-dumpxml vm1 $s >"$vmdir/snapshots/$s.xml"
done
for s in aa-child zz-parent; do virt snapshot-delete vm1 $s --metadata >/dev/null; done
echo nonsense >"$vmdir/snapshots/bad.xml"
vm start "${fast[@]}"; ended "vm: start with replicated snapshots, one of them bad" 0
check "vm: ... parent and child are known again" test "$(virt snapshot-list vm1 --name | sort | xargs)" = "aa-child zz-parent"
check "vm: ... the bad one is told" grep -q 'snapshots/bad.xml was not made known to libvirt' <<<"$output"

# --- vmtwind's part in stop ---
standin_start
: >"$standin_dir/log"
vm stop "${fast[@]}"; ended "vm: stop with vmtwind there" 0
check "vm: ... held writes are ended before destroy" grep -q 'cmd=fail-held unit=vm1' "$standin_dir/log"
vm_up
kill -STOP "$standin_pid"
vm stop timeout=12000 stop_tries=100; ended "vm: a vmtwind that hangs does not keep stop" 0 '' 12000
kill -CONT "$standin_pid"
mkdir -p /run/vmtwin
# a worker is known by its name and its last argument
bash -c 'exec 9>/run/vmtwin/vm1.pid; flock 9; echo $$ >&9; printf vmtwin-worker >/proc/$$/comm
	exec {p}<> <(:); read -r -u $p _' worker vm1 &
vm_up
pid=$(worker_pid vm1)
check "vm: a worker lives" alive "$pid"
fault "fail-held hang"
vm stop timeout=20000 stop_tries=100; ended "vm: stop with a worker that hangs" 0 "" 20000
check "vm: ... it is ended, so that no write hangs" gone "$pid"
no_fault
vm_up
fault "monitor refuse -110 it took too long"
vm stop timeout=60000 stop_tries=100; ended "vm: stop does not wait for a guest whose worker hangs" 0 "" 10000
no_fault
vm_up
fault "monitor failed its disk failed"
vm stop timeout=60000; ended "vm: stop does not wait for a guest whose writes fail" 0 "" 10000
check "vm: ... and says so" grep -q 'its disk no longer works' <<<"$output"
no_fault
vm_up
agent mirror start unit=vm1; ended "vm: a worker that answers agents" 0
umount -l "$vmdir" # nobody serves the stand-in's mount
vm stop timeout=60000; ended "vm: stop does not wait for a guest whose unit is not primary" 0 "" 10000
check "vm: ... and says so" grep -q 'its disk no longer works: the unit is no longer primary' <<<"$output"
agent mirror promote unit=vm1
vm_up
fault "monitor refuse -110 vmtwind is not in the cluster yet"
vm stop "${fast[@]}"
check "vm: a guest is asked if only vmtwind can't reach its worker" grep -q 'it was asked 1 times' <<<"$output"
no_fault
vm_up
pid=$(worker_pid vm1)
standin_kill
: >"$standin_dir/log"
vm monitor; ended "vm: monitor while vmtwind is away" 0
vm stop timeout=20000 stop_tries=100; ended "vm: stop while vmtwind is away" 0 '' 20000
check "vm: ... its guest gets its time" grep -q 'it was asked [0-9]* times' <<<"$output"
check "vm: ... the worker is told to end held writes" grep -q 'worker=vm1 cmd=fail-held' "$standin_dir/log"
check "vm: ... and lives on" alive "$pid"
agent mirror stop unit=vm1
vm_up
vm stop stop_tries=many stop_interval=1 timeout=12000
check "vm: a bad number does not keep stop from stopping" test "$rc" = 0

# --- libvirt hangs ---
vm_up
pid=$(qemu_pid)
kill -STOP "$libvirtd_pid"
vm monitor timeout=4000; ended "vm: monitor, libvirt hangs, QEMU there: degraded" 190 'does not answer' 4000
vm monitor timeout=2000 OCF_RESKEY_CRM_meta_interval=0; ended "vm: probe, libvirt hangs, QEMU there" 0 'does not answer' 2000
vm monitor timeout=2000 domain=other; ended "vm: monitor, libvirt hangs, no QEMU: never \"not running\"" 1 'does not answer' 2000
loading=0.4 vm monitor timeout=4000; ended "vm: monitor, libvirt hangs: the time to load it counts" 190 'does not answer' 4000
vm start timeout=4000; ended "vm: start, libvirt hangs" 1 'does not answer' 4000
vm stop timeout=5000; ended "vm: stop, libvirt hangs: in time, and no success" 1 'does not answer' 5000
check "vm: ... indeed it still runs" alive "$pid"
kill -CONT "$libvirtd_pid"
wait_for 10 virt list
vm monitor; ended "vm: monitor, libvirt is back" 0

# --- libvirt is gone ---
libvirtd_kill
vm monitor; ended "vm: monitor, libvirt gone, QEMU there: never \"not running\"" 0
check "vm: ... and the log says why little is known" grep -q 'libvirt does not run' <<<"$output"
vm monitor OCF_RESKEY_CRM_meta_interval=0; ended "vm: probe, libvirt gone, QEMU there" 0
vm stop timeout=16000; ended "vm: stop, libvirt gone: QEMU is ended" 0 '' 16000
check "vm: ... it is gone" gone "$pid"
vm monitor; ended "vm: monitor after that" 7
sleep 300 & bystander=$!
echo $bystander >/run/libvirt/qemu/vm1.pid
vm stop; ended "vm: stop, pid file left over with another's pid" 0
check "vm: ... the other process lives" alive $bystander
kill $bystander; wait $bystander 2>/dev/null; rm -f /run/libvirt/qemu/vm1.pid

libvirtd_start
vm start "${fast[@]}"; ended "vm: start after libvirt came back" 0
libvirtd_kill
(let_run 2; exec libvirtd >"$work/libvirtd.log" 2>&1) & libvirtd_pid=$!
vm stop "${fast[@]}"; ended "vm: stop waits while libvirt restarts" 0
check "vm: ... and stopped through it" is_state 'shut off'
vm_up
old=$libvirtd_pid
(let_run 2; kill -9 "$old"; let_run 1; exec libvirtd >"$work/libvirtd.log" 2>&1) & libvirtd_pid=$!
vm stop timeout=20000; ended "vm: stop goes on after a restart of libvirt in its midst" 0 '' 20000
check "vm: ... by a new connection" grep -q 'connecting again' <<<"$output"
check "vm: ... and the VM is off" is_state 'shut off'

# --- guests that obey: libvirt's test driver, kept alive by an open connection ---
test_uri="test+unix:///default?socket=/run/libvirt/libvirt-sock"
mkfifo "$work/keep"
virsh -q -c "$test_uri" <"$work/keep" >"$work/kept" 2>&1 & keeper=$!
exec 8>"$work/keep"
echo list >&8
wait_for 20 grep -q running "$work/kept" || fail "vm: test driver: a connection stays open" "$(cat "$work/kept")"
virsh -q -c "$test_uri" dumpxml --inactive test >"$work/test.xml"
obeys() { agent vm "$1" domain=test config="$work/test.xml" uri="$test_uri" "${@:2}"; }
obeys monitor; ended "vm: test driver: monitor" 0
obeys stop; ended "vm: test driver: an obedient guest shuts down at once" 0 '' 3000
check "vm: ... without being destroyed" test "${output/destroying/}" = "$output"
obeys monitor; ended "vm: test driver: monitor after stop tells why" 7 'its guest shut down'
obeys start; ended "vm: test driver: start" 0
obeys monitor; ended "vm: test driver: monitor after start" 0
obeys stop LD_PRELOAD=$slow SLOW_SHUTDOWN_S=60; ended "vm: test driver: off while the request still lasts" 0 '' 3000
obeys start; ended "vm: test driver: start again" 0
obeys validate-all start_delay=1h; ended "vm: start_delay=1h is refused" 6 'must be a number from 0 to 600'
cp /usr/sbin/cibadmin "$work/cibadmin" 2>/dev/null
program /usr/sbin/cibadmin <<-END
	#!/bin/sh
	case \$3 in *"'dc'"*) echo '<xpath-query><lrm_rsc_op operation="start" last-rc-change="'\$((\$(date +%s) - 1000))'"/><lrm_rsc_op last-rc-change="'\$(date +%s)'"/></xpath-query>' ;; *) exit 105 ;; esac
END
obeys stop
obeys start timeout=90000 start_after="sql dc" start_delay=4; ended "vm: start after dc" 0
check "vm: ... which has its time to boot" test "$took_ms" -ge 3000
obeys stop
obeys start timeout=90000 start_after=sql start_delay=600; ended "vm: start after one that does not run: no waiting" 0
rm /usr/sbin/cibadmin
[ ! -e "$work/cibadmin" ] || cp "$work/cibadmin" /usr/sbin/cibadmin
cp /usr/sbin/crm_resource "$work/crm_resource" 2>/dev/null
program /usr/sbin/crm_resource <<-END
	#!/bin/sh
	echo "\$*" >>$work/crm_resource.log
	exit \$(cat $work/crm_resource.rc)
END
echo 0 >"$work/crm_resource.rc"
obeys validate-all on_guest_shutdown=off; ended "vm: on_guest_shutdown=off is refused" 6 'must be restart or stay_off'
obeys validate-all guest_check=yes; ended "vm: guest_check=yes is refused" 6 'must be off, agent or watchdog'
obeys monitor guest_check=agent guest_timeout=1; ended "vm: a guest without an agent does not hang" 0
virsh -q -c "$test_uri" shutdown test >/dev/null
mkdir -p /run/vmtwin && exec {site_down}>/run/vmtwin/site-down && flock --shared "$site_down"
obeys monitor on_guest_shutdown=stay_off; ended "vm: shut down with the site, stay_off: it is not started again" 0
check "vm: ... and not disabled" denies grep -qs 'parameter-value Stopped' <(cat "$work/crm_resource.log" 2>/dev/null)
exec {site_down}>&-
obeys monitor; ended "vm: shut down from inside: it is to be started again" 7 'its guest shut down'
obeys monitor on_guest_shutdown=stay_off; ended "vm: shut down from inside, stay_off: no failure" 0
check "vm: ... the resource is disabled" grep -q 'resource rsc1 --meta --set-parameter target-role --parameter-value Stopped' "$work/crm_resource.log"
echo 1 >"$work/crm_resource.rc"
obeys monitor on_guest_shutdown=stay_off; ended "vm: ... that can't be disabled is a failure" 7 'its guest shut down'
obeys start; ended "vm: test driver: start once more" 0
echo 0 >"$work/crm_resource.rc"
virsh -q -c "$test_uri" destroy test >/dev/null
obeys monitor on_guest_shutdown=stay_off; ended "vm: destroyed, stay_off: it is to be started again" 7 'it was destroyed'
rm /usr/sbin/crm_resource
[ ! -e "$work/crm_resource" ] || cp "$work/crm_resource" /usr/sbin/crm_resource
exec 8>&-
wait "$keeper" 2>/dev/null
