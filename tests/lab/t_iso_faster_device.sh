# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --qdevice --token 3000
# Fencing: vmtwin
# From the default times to timing = fast, with a quorum device: for its times the cluster is stopped under the VM.

# shellcheck source=SCRIPTDIR/lib/faster.sh
. "$test_home/lib/faster.sh"

# What `pcs quorum device update` does where pcsd runs.
device_is_changed() {
	local host
	for host in host1 host2; do
		on "$host" pcs quorum device update timeout=2000 sync_timeout=2000 --corosync_conf /etc/corosync/corosync.conf || return 1
	done
}

starts=$(boots) hosts="host1 host2"
check "the key is refused at first" says 1 'vmtwin setup --timing fast' on host1 timeout 120 vmtwin set vm1 timing=fast
need "maintenance mode" maintenance true
need "the cluster is stopped" each "$hosts" stop pacemaker qdevice corosync
need "the device's times are changed" device_is_changed
check "the guest goes on" goes_on
need "the cluster is started" each "$hosts" start corosync qdevice pacemaker
need "maintenance mode ends" wait_for 90 maintenance false
need "PRIM and SECOND green" becomes_green
goes_faster "quorum device"
