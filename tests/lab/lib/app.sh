# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by tests after lib/test.sh
# A second unit, app. Its guest is firmware alone: it runs, and ignores every request to shut down.

app_dir=/srv/app

app_xml() {
	cat <<-END
		<domain type='qemu'>
		  <name>app</name><memory unit='MiB'>24</memory>
		  <os><type arch='x86_64' machine='pc'>hvm</type></os>
		  <devices>
		    <emulator>$(on host1 sh -c 'command -v qemu-system-x86_64')</emulator>
		    <disk type='file' device='disk'><driver name='qemu' type='qcow2' cache='none'/><source file='$app_dir/app.qcow2'/><target dev='vda' bus='virtio'/></disk>
		    <controller type='usb' model='none'/>
		  </devices>
		</domain>
	END
}

app_up() { # HOST [LINE...]: HOST has its data; the lines are added to its unit file
	local host
	on "$1" bash -c 'mkdir -p "$1" && qemu-img create -q -f qcow2 "$1/app.qcow2" 16M && cat >"$1/app.xml"' - "$app_dir" <<<"$(app_xml)" || return 1
	for host in host1 host2; do
		on "$host" vmtwin create app --directory "$app_dir" --hosts host1,host2 --good-host "$1" --port 7791 || return 1
		on "$host" bash -c 'printf "%s\n" "$@" >>/etc/vmtwin/units/app.conf && sync /etc/vmtwin/units/app.conf' - "${@:2}" || return 1
	done
	on host1 timeout 120 vmtwin-config apply app
}

app_runs_on() { domain_runs_on "$1" app; } # HOST
app_host() {
	local host
	for host in host1 host2; do
		! app_runs_on "$host" || echo "$host"
	done
}
app_runs() { [ -n "$(app_host)" ]; }
app_green() { [ "$(quiet_on host1 timeout 15 vmtwin status app | grep -c green)" = 2 ]; }
app_said() { quiet_on "$1" grep -qE -- "$2" /var/log/vmtwin/app.log; } # HOST PATTERN

# After `vmtwin-config remove app`.
app_forget() {
	local host
	for host in host1 host2; do
		on "$host" timeout 60 vmtwin destroy app --keep-data --force >/dev/null
		quiet_on "$host" bash -c 'virsh undefine app; rm -rf "$1" /srv/.vmtwin/app' - "$app_dir" >/dev/null
	done
}
