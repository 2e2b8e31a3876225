# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # bash -c gets its own variables; others are run's
# What others offer, on the same hosts and disks. Each function prints nothing, or why that peer is left out.

readonly nbd_port=10809 nbd_uri='nbd+unix:///disk?socket=/run/bench.nbd' gluster=/srv/gluster

qemu_up() {
	local node="driver=file,node-name=file,filename=$file,cache.direct=on,aio=io_uring" qmp
	command -v qemu-storage-daemon >/dev/null || { echo "no qemu-storage-daemon here"; return; }
	fio --enghelp 2>/dev/null | grep -q '^[[:space:]]*nbd$' || { echo "this fio has no nbd engine"; return; }
	on host2 qemu-storage-daemon --blockdev "$node" --blockdev driver=raw,node-name=disk,file=file \
		--nbd-server addr.type=inet,addr.host=0.0.0.0,addr.port=$nbd_port \
		--export type=nbd,id=e,node-name=disk,name=disk,writable=on >"$out/qemu-host2.log" 2>&1 &
	wait_for 10 on host1 bash -c ": </dev/tcp/host2/$nbd_port" || { echo "QEMU's NBD server doesn't come up on host2"; return; }
	mkfifo "$lab_dir/world/qmp" || return
	exec {qmp}<>"$lab_dir/world/qmp"
	"$lab" run "$name" host1 qemu-storage-daemon --chardev stdio,id=m --monitor chardev=m --blockdev "$node" \
		--blockdev driver=raw,node-name=disk,file=file \
		--blockdev "driver=nbd,node-name=remote,server.type=inet,server.host=host2,server.port=$nbd_port,export=disk" \
		--nbd-server addr.type=unix,addr.path=/run/bench.nbd \
		--export type=nbd,id=e,node-name=disk,name=disk,writable=on <&"$qmp" >"$out/qemu-host1.log" 2>&1 &
	cat >&"$qmp" <<-'TEXT'
		{"execute": "qmp_capabilities"}
		{"execute": "blockdev-mirror", "arguments": {"job-id": "m", "device": "disk", "target": "remote", "sync": "none", "copy-mode": "write-blocking"}}
	TEXT
	wait_for 10 grep -q BLOCK_JOB_READY "$out/qemu-host1.log" || echo "blockdev-mirror doesn't get ready, see $out/qemu-host1.log"
}

# With the options that GlusterFS itself names for images of VMs.
gluster_up() {
	local host
	command -v glusterd gluster >/dev/null || { echo "glusterfs-server is not installed"; return; }
	cp -r /var/lib/glusterd/groups "$lab_dir/world/gluster-groups" || { echo "no groups of options in /var/lib/glusterd"; return; }
	for host in host1 host2; do
		on "$host" bash -c 'mkdir -p /var/lib/glusterd /var/log/glusterfs /srv/brick "$1" &&
			cp -r /run/world/gluster-groups /var/lib/glusterd/groups && glusterd' - "$gluster" >>"$out/gluster.log" 2>&1 ||
			{ echo "glusterd doesn't start on $host, see $out/gluster.log"; return; }
	done
	on host1 timeout 120 bash -c 'try() { for i in {1..40}; do "$@" && return; sleep 0.5; done; return 1; }
		set -x
		try gluster --mode=script peer probe host2 && try eval "gluster pool list | grep \"host2.*Connected\"" &&
			try gluster --mode=script volume create bench replica 2 host1:/srv/brick host2:/srv/brick force &&
			gluster --mode=script volume set bench group virt && gluster volume start bench &&
			try mount -t glusterfs host1:/bench "$1"' - "$gluster" >>"$out/gluster.log" 2>&1 && fill host1 "$gluster/disk.raw" ||
		echo "no volume of two hosts, see $out/gluster.log"
}
