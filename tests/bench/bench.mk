# SPDX-License-Identifier: GPL-2.0-or-later
# The benchmarks, each in one run with what it is compared with (README.md beside this file). The Makefile reads this file.

help::
	@echo
	@echo 'bench        vmtwin beside raw disks, QEMU and GlusterFS, on four links; BENCH_SECONDS=1: one short round'
	@echo 'bench-guest  what a VM gets of it: fio in the test guest'
	@echo 'bench-floor  vmtwin beside a FUSE server that does nothing: what belongs to the kernel'
	@echo 'bench-drbd   vmtwin beside DRBD, in two machines of QEMU; BENCH_SECONDS=1: one short round'
	@echo 'bench-backup what a backup costs the guest, and its time, memory and size; needs 50 GiB of space'
	@echo 'bench-snapshot what a snapshot costs the guest, beside an internal one of qcow2'
	@echo "bench-jobs   what each command costs, and how that grows with data, VMs, backups and snapshots"
	@echo "bench-move   a live move beside QEMU's own migration, and what it costs another VM"

# BENCH_SECONDS=1: one short round, to see that all of it works.
.PHONY: bench bench-guest check-bench
bench:
	@packaging/deps bench
	@$(MAKE) --no-print-directory -s -j2 lab-tree $(BUILD)/tests/link-bench $(BUILD)/tests/slow-link
	@VT_BUILD=$(abspath $(BUILD)) tests/bench/run
bench-guest:
	@packaging/deps bench
	@$(MAKE) --no-print-directory -s -j2 lab-tree guest
	@VT_BUILD=$(abspath $(BUILD)) tests/bench/guest
.PHONY: bench-backup bench-snapshot bench-jobs bench-move bench-drbd bench-floor
bench-move: lab-tree guest $(BUILD)/tests/slow-link
	@packaging/deps bench
	@VT_BUILD=$(abspath $(BUILD)) tests/lab/run --soak --token 3000 live_cost
bench-snapshot: lab-tree guest $(BUILD)/tests/slow-link
	@packaging/deps bench
	@VT_BUILD=$(abspath $(BUILD)) tests/lab/run --soak --token 3000 snapshot_cost
bench-jobs: lab-tree guest $(BUILD)/tests/slow-link
	@packaging/deps bench && packaging/deps console && $(MAKE) --no-print-directory -s build-npm
	@VT_BUILD=$(abspath $(BUILD)) VMTWIN_LAB_DISK=$${VMTWIN_LAB_DISK:-40G} tests/lab/run --soak --guest sector job_cost
bench-backup: lab-tree guest
	@packaging/deps bench
	@VT_BUILD=$(abspath $(BUILD)) VMTWIN_LAB_DISK=$${VMTWIN_LAB_DISK:-20G} VT_GUEST_WORDS='vmtwin.rate=5 vmtwin.ring_mib=4' \
		tests/lab/run --soak --token 3000 backup_cost
bench-floor:
	@packaging/deps bench
	@$(MAKE) --no-print-directory -s -j2 all $(BUILD)/tests/worker-pair $(BUILD)/tests/fuse-floor
	@BUILD=$(BUILD) tests/bench/floor
bench-drbd: lab-tree guest $(BUILD)/vmtwin-config $(BUILD)/tests/slow-link
	@VT_BUILD=$(abspath $(BUILD)) tests/bench/drbd
	@VT_BUILD=$(abspath $(BUILD)) tests/bench/drbd --instructions
# Not for their figures: that they still work.
.PHONY: soak-bench
soak-bench:
	@for bench in bench bench-guest bench-floor bench-drbd; do $(MAKE) --no-print-directory $$bench BENCH_SECONDS=1 || exit 1; done
check-bench:
	@tests/bench/check
