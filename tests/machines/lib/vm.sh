# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # session.sh's
# The VM that a user has before vmtwin comes: tests/guest, whose writes the oracle judges.

# Writes a second: enough to see a stall, few enough for an emulated guest on a busy machine.
VT_GUEST_WORDS=vmtwin.rate=5

# There is no AppArmor in a container, and maybe no KVM.
libvirt_in_container() { # HOST
	install -m 755 "$repo/tests/guest/emulator" "$lab_dir/$1$VT_EMULATOR" &&
		host "$1" 'mkdir -p /etc/vmtwin && touch /etc/vmtwin/unsafe-live-moves' &&
		echo "host_uuid = \"$(bmc_uuid "$(bmc_address "$1")")\"" >>"$lab_dir/$1/etc/libvirt/libvirtd.conf" && # it has no firmware
		host "$1" 'echo "security_driver = \"none\"" >>/etc/libvirt/qemu.conf && systemctl restart libvirtd'
}

# What the test guest needs of virt-install: its kernel, and a console that outlives hosts. As words for a shell.
guest_options() { # NAME
	echo "--virt-type $(cat "$guest/type") --serial file,path=/run/world/console/$1.log --xml ./devices/serial/source/@append=on" \
		"--xml ./devices/serial/source/seclabel/@model=dac --xml ./devices/serial/source/seclabel/@relabel=no" \
		"--boot 'kernel=/run/world/guest/vmlinuz,initrd=/run/world/guest/initrd,kernel_args=$("$repo/tests/guest/kernel-words") $VT_GUEST_WORDS'"
}
image_put() { cp "$guest/vm1.qcow2" "$lab_dir/host1/var/lib/libvirt/images/$1.qcow2"; } # NAME

# of NAME COMMAND...: a word about the guest's oracle, for another VM than vm1.
of() {
	local console=$world/console/$1.log
	"${@:2}"
}
host_of() { # NAME
	local host
	for host in host1 host2; do
		[ "$(quiet_on "$host" timeout 10 virsh -q domstate "$1")" != running ] || { echo "$host"; return; }
	done
	return 1
}

# By virt-install with its defaults: the image in libvirt's own directory, no cache mode, the network `default`.
vm_make() { # NAME OPTION...
	image_put "$1" &&
		host host1 "timeout 300 virt-install --name $1 --memory 192 --vcpus 1 --osinfo debian11 --import --disk /var/lib/libvirt/images/$1.qcow2 \
			--autostart --noautoconsole $(guest_options "$1") ${*:2}" && of "$1" read_back 1 300
}

# libvirtd looks for swtpm's account only when it starts. Without it, root would make the local CA, which that account cannot use later.
tpm_install() { type_step packages both "apt-get install $operations_packages && systemctl restart libvirtd"; }
tpm_certificate() { # HOST VM: of its endorsement key, which swtpm makes once
	on "$1" bash -c 'grep -m1 -aoP "[0-9]{12}Z" /var/lib/libvirt/swtpm/"$(virsh -q domuuid "$1")"/tpm2/tpm2-00.permall | head -n1' - "$2"
}

# A viewer connects, and then Ctrl-C ends the command. virt-install chooses SPICE where QEMU has that.
screen_answers() { # HOST UNIT
	cp "$repo/tests/lab/viewer.py" "$world/" &&
		says 0 'a whole picture|channels are linked' host "$1" "timeout --preserve-status --signal INT 40 vmtwin screen $2 >screen.said &
			while kill -0 \$! && ! grep -q Ctrl-C screen.said; do sleep 0.2; done
			timeout 30 python3 /run/world/viewer.py \$(grep -om 1 'spice\|vnc' screen.said) /run/vmtwin/$2.screen && wait \$!"
}

libvirt_prepare() {
	libvirt_in_container host1 && libvirt_in_container host2 && type_line host1 "apt-get install virtinst" &&
		mkdir -p "$world/guest" && cp "$guest/vmlinuz" "$guest/initrd" "$world/guest/" && on host1 virsh net-start default
}
vm_install() { libvirt_prepare && vm_make vm1; }

# As the first release's README wants it: in a directory of its own, with cache='none'.
vm_put() {
	libvirt_in_container host1 && libvirt_in_container host2 && put_vm &&
		host host1 "cd $vm_dir && virsh define vm1.xml && rm vm1.xml && virsh autostart vm1 && virsh start vm1" && read_back 1 120
}
vm_is_off() { [ "$(quiet_on "$1" timeout 10 virsh -q domstate vm1)" = "shut off" ]; } # HOST

# The name in libvirt of the unit vm2, in the topics console and alerts.
readonly markup='<img src=x onerror=alert(1)> "&'

# One without a system, which costs no processor time. It ignores a shutdown, so its unit needs a short time for that.
idle_vm_make() { # NAME DIRECTORY
	host host1 "qemu-img create -q -f raw '$2/idle.raw' 64M && dd if=/dev/urandom of='$2/idle.raw' bs=1M count=4 seek=1 conv=notrunc status=none &&
		virt-install --name '$1' --memory 32 --osinfo generic --virt-type $(cat "$guest/type") --import --disk '$2/idle.raw' \
			--graphics none --noautoconsole --print-xml >idle.xml && virsh define idle.xml"
}
