# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lab: --sick-disks
# Guest: sector
# What a repair costs its reader, and the monthly verification a database. It only measures.

# shellcheck source=SCRIPTDIR/lib/sick.sh
. "$test_home/lib/sick.sh"
job() { on "$primary" fio --name=job --filename="$vm_dir/$cold" --direct=1 --output-format=json "${@:2}" | jq ".jobs[0].$1 | round"; } # VALUE OPTION...
read_us() { job 'read.clat_ns.percentile."50.000000" / 1000' --rw=read --bs="$1" --number_ios=20; }                                    # BYTES
commits() { job write.iops --rw=randwrite --bs=8k --fdatasync=1 --time_based --runtime=5; }

sick_begins
need "vmtwin-watch runs" watch_begins
need "an image" put_cold
for bytes in 4096 1048576; do
	# shellcheck disable=SC2046 # words
	need "sectors go bad" spoil_file "$primary" $cold $(seq 0 $bytes $((19 * bytes)))
	note "a read of $bytes bytes takes $(read_us $bytes) us with a repair, and $(read_us $bytes) us without"
done

need "the VM moves to the healthy disk" on "$primary" timeout 120 vmtwin move vm1
sick_begins
need "a large image" on "$primary" dd if=/dev/urandom of="$vm_dir/large" bs=1M count=700 oflag=direct status=none
for round in 1 2 3 4; do
	alone=$(commits)
	on "$primary" timeout -s INT 6 vmtwin verify --due >"$world/verify" 2>&1 &
	note "round $round: $alone commits a second, and $(commits) during the verification"
	wait $!
	check "$(head -n 1 "$world/verify")" grep -q 'so far' "$world/verify"
done
