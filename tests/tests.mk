# SPDX-License-Identifier: GPL-2.0-or-later
# The tests and the demo. The Makefile reads this file.

help::
	@echo
	@echo 'deps         install what the build and all tests need (apt), without starting services'
	@echo 'docs         the pages that are written from the code'
	@echo 'demo         two hosts, a real VM, a live move, a power cut, nothing lost: about three minutes'
	@echo 'demo-console the web console of these two hosts, in your browser'
	@echo
	@echo 'Tests, with their times on two processors (tests/README.md):'
	@echo 'check-quick    5 min  unit tests, a short simulation, the commands, lint of what changed'
	@echo 'check         15 min  the core: does it work on this machine? One topic on a real cluster for each main promise'
	@echo 'check-changed varies  what a change can break, with its linters and deliberate faults; SINCE=COMMIT or CHANGED="FILE..."'
	@echo 'check-lint     7 min  all linters, and tsc'
	@echo 'check-share   33 min  one share of the other short forms, chosen by the commit or by SHARE=N'
	@echo 'check-all        5 h  every short form; continues where it was stopped'
	@echo 'check-topics   4.5 h  the topics of lab and machines that check leaves out'
	@echo 'soak            12 h  the long forms; continues where it was stopped'
	@echo 'DRY_RUN=yes only prints the plan. CHECK_PARTS="unit lab/iso_*" runs these parts of tests/budget (QUICK_PARTS, SOAK_PARTS).'
	@echo 'Parts that are targets too:'
	@sed -nE 's/^((check|soak|lint)(-[a-z]+)+|lint|fuzz):.*/\1/p' $(TEST_MAKEFILES) | grep -vx check-quick | sort -u | xargs | fold -sw 110 | sed 's/^/    /'

# ---- the programs of the tests --------------------------------------------------------------------
UNIT_SRC := $(sort $(shell find tests/unit -name 'test_*.c'))
UNIT_TESTS := $(patsubst %.c,$(BUILD)/%,$(UNIT_SRC))
TOOLS := $(patsubst tests/tools/%.c,$(BUILD)/tests/%,$(wildcard tests/tools/*.c))
# The programs without their main(), and what unit tests share.
TEST_LIB := $(BUILD)/libvmtwin-tests.a
$(TEST_LIB): $(call obj,$(filter-out $(UNIT_SRC) %/main.c,$(call sources,tests/unit tests/sim) $(PROGRAM_SRC)))
	$(Q)$(ARCHIVE)
$(BUILD)/tests/sim: $(call objects_in,tests/sim)
$(BUILD)/tests/model: $(call objects_in,tests/model)
$(TOOLS): $(BUILD)/tests/%: $(BUILD)/obj/tests/tools/%.o
$(UNIT_TESTS): $(BUILD)/%: $(BUILD)/obj/%.o $(TEST_LIB)
$(TOOLS) $(UNIT_TESTS) $(BUILD)/tests/sim $(BUILD)/tests/model: $(LINKED)
	$(Q)$(LINK)
# Unit tests are many, and each runs for a moment: optimising and linking them must not take longer than that.
$(call obj,$(UNIT_SRC)): private OWN_FLAGS := -O0 -U_FORTIFY_SOURCE
$(UNIT_TESTS): private OWN_LIBS := -lcmocka $(if $(wildcard /usr/bin/ld.lld),-fuse-ld=lld)

# ---- the packages -----------------------------------------------------------------------------------
.PHONY: check-packages
check-packages: $(BUILD)/vmtwin $(BUILD)/vmtwin-config
	tests/packages/run $(BUILD)

# ---- unit tests and the agents' contract tests ----------------------------------------------------
.PHONY: check-unit check-ocf check-ocf-images
check-unit: $(UNIT_TESTS)
	@tests/unit/run $(UNIT_TESTS)
.PHONY: check-schemas
check-schemas: $(BUILD)/tests/unit/vm/definition/test_kinds
	@tests/unit/schemas $(BUILD)
OCF_NEEDS := $(BUILD)/vmtwin $(BUILD)/ra/mirror $(BUILD)/ra/vm $(BUILD)/fence_vmtwin $(BUILD)/tests/ctl-standin $(BUILD)/tests/slow-shutdown.so
.PHONY: ocf-needs
ocf-needs: $(OCF_NEEDS)
$(BUILD)/tests/slow-shutdown.so: ocf-tester/slow-shutdown.c
	@mkdir -p $(@D)
	$(Q)$(CC) $(STANDARD) -O2 $(WARN) -D_GNU_SOURCE -shared -fPIC -o $@ $< -ldl
check-ocf: $(OCF_NEEDS)
	ocf-tester/run $(abspath $(BUILD)) agents
.PHONY: soak-ocf
soak-ocf: $(OCF_NEEDS)
	ocf-tester/run $(abspath $(BUILD)) soak
check-ocf-images: $(OCF_NEEDS)
	ocf-tester/run $(abspath $(BUILD)) images

# ---- simulation of the decision core (docs/internals/SIMULATION.md) -------------------------------------------
SIM_SEEDS ?= 20000
SOAK_SEEDS ?= 1000000
.PHONY: check-sim check-sim-short
check-sim: $(BUILD)/tests/sim
	$(BUILD)/tests/sim --async --seeds $(SIM_SEEDS) --coverage
check-sim-short: $(BUILD)/tests/sim
	$(BUILD)/tests/sim --async --seeds 2000 --coverage
.PHONY: soak-sim
soak-sim: build-unit
	$(BUILD)/tests/sim --async --seeds $(SOAK_SEEDS)
	BUILD=$(BUILD) tests/mutants/run --sim

# ---- the model: exhaustive exploration of the decision core ---------------------------------------
SOAK_SCOPE_S ?= 200
.PHONY: check-model soak-model
check-model: $(BUILD)/tests/model
	@while read -r trace what; do $(BUILD)/tests/model --replay $$trace >$(BUILD)/tests/model.found || \
		{ echo "FAILED: again: $$what"; exit 1; }; done <tests/model/found
	$(BUILD)/tests/model $(MODEL_OPTIONS) -j 2
soak-model: $(BUILD)/tests/model
	$(BUILD)/tests/model --soak --partial --seconds $(SOAK_SCOPE_S) --mib 3072 -j 2

# ---- deliberate faults: each must be noticed by a test ---------------------------------------------
.PHONY: check-mutants check-mutants-changed soak-mutants soak-check
check-mutants: build-unit
	@BUILD=$(BUILD) tests/mutants/run --sample
check-mutants-changed: build-unit
	@BUILD=$(BUILD) tests/mutants/run --changed
soak-mutants: build-unit
	@BUILD=$(BUILD) tests/mutants/run
soak-check: build-unit build-lab
	@BUILD=$(BUILD) tests/mutants/promises

# ---- fuzzing: every decoder against any bytes ------------------------------------------------------
FUZZ_SECONDS ?= 10
.PHONY: fuzz
fuzz:
	@BUILD=$(BUILD) tests/fuzz/run -t $(FUZZ_SECONDS)

# ---- the commands' tests --------------------------------------------------------------------------
.PHONY: check-ctl check-alerts soak-alerts check-config check-plan check-import
check-ctl: $(BUILD)/vmtwin $(BUILD)/vmtwin-setup $(BUILD)/vmtwin-alert $(BUILD)/vmtwin-watch $(BUILD)/vmtwin-config $(BUILD)/vmtwind $(BUILD)/vmtwin-worker $(BUILD)/fence_vmtwin $(BUILD)/ra/mirror $(BUILD)/tests/ctl-replay $(BUILD)/tests/ctl-call $(BUILD)/tests/resync-begins
	tests/ctl/run.sh $(BUILD)
ALERTS_NEEDS := $(addprefix $(BUILD)/,vmtwin vmtwin-alert vmtwin-watch vmtwin-config tests/failover-history)
check-alerts: $(ALERTS_NEEDS)
	tests/alerts/run $(BUILD) failover largest permanent proxy exim postfix ups
soak-alerts: $(ALERTS_NEEDS)
	tests/alerts/run $(BUILD)
check-config: $(BUILD)/vmtwin-config
	tests/config/run.sh $(abspath $(BUILD))
check-plan: $(BUILD)/vmtwin-config $(BUILD)/tests/cib-normal $(BUILD)/tests/places $(BUILD)/ra/mirror $(BUILD)/ra/vm $(BUILD)/fence_vmtwin
	tests/plan/run.sh $(abspath $(BUILD))
check-import: $(BUILD)/vmtwin-config
	tests/import/run.sh $(abspath $(BUILD))

# ---- the lab: two hosts on this machine -------------------------------------------------------------
TREE := $(BUILD)/tree
.PHONY: lab-tree guest lab-tools check-lab-self check-lab-xfs soak-cuts soak-drbd soak-isolation soak-iso-random soak-iso-scenarios
# Made anew only if something is newer: labs side by side copy it.
lab-tree: $(TREE).made $(BUILD)/tests/follow $(BUILD)/tests/store-whole
$(TREE).made: $(PROGRAMS) $(MAN) $(addprefix packaging/,$(SERVICES) $(SYSTEMD_FILES)) $(CONSOLE) $(wildcard crm-config/examples/*.pcs) Makefile
	@$(MAKE) --no-print-directory -s install DESTDIR=$(TREE)
	@rm -rf $(TREE).cache
	@touch $@
guest: $(BUILD)/guest/type
$(BUILD)/guest/type: $(wildcard tests/guest/*)
	tests/guest/build $(BUILD)/guest
	@tests/guest/probe-kvm $(BUILD)/guest >$@.new && mv $@.new $@
# Programs of "another release": the same but for the version of one protocol.
LAB_TOOLS := $(BUILD)/lab-tools
define other_version # PROGRAM FOLDER MACRO
$(LAB_TOOLS)/$(3)/%.o: %.c $(BUILD)/flags/COMPILE_FLAGS
	@mkdir -p $$(@D)
	$$(Q)$$(COMPILE) -D$(3)=99 -c -o $$@ $$<
$(LAB_TOOLS)/$(1): $(patsubst %.c,$(LAB_TOOLS)/$(3)/%.o,$(shell grep -lw $(3) $(PRODUCT_SRC))) $(call obj,$(call sources,$(2))) $(LINKED)
	$$(Q)$$(LINK)
endef
$(eval $(call other_version,worker-core,replicator/mirror/worker,COREMSG_VERSION))
$(eval $(call other_version,worker-link,replicator/mirror/worker,FRAME_VERSION))
$(eval $(call other_version,vmtwind-group,replicator/cluster/master,GROUP_VERSION))
$(LAB_TOOLS)/%.so: tests/lab/%.c
	@mkdir -p $(@D)
	$(Q)$(CC) $(STANDARD) -O2 $(WARN) -D_GNU_SOURCE -shared -fPIC -o $@ $< -ldl
lab-tools: $(LAB_TOOLS)/worker-core $(LAB_TOOLS)/worker-link $(LAB_TOOLS)/vmtwind-group $(LAB_TOOLS)/clockshift.so $(LAB_TOOLS)/softdog.so $(LAB_TOOLS)/step.so
# With default times: the 50 random rounds take as long as all the rest, so they run beside it.
soak-isolation: lab-tree guest lab-tools
	@$(MAKE) --no-print-directory -j2 soak-iso-random soak-iso-scenarios
soak-iso-random: lab-tree guest lab-tools
	@VT_BUILD=$(abspath $(BUILD)) tests/lab/run --soak --token 3000 iso_random
	@VT_BUILD=$(abspath $(BUILD)) VT_SHORT_LEASE=yes tests/lab/run --soak pause_random
# With timing = fast.
.PHONY: soak-iso-fast
soak-iso-fast: lab-tree guest lab-tools
	@VT_BUILD=$(abspath $(BUILD)) VT_SHORT_LEASE=yes tests/lab/run --soak iso_random iso_busy iso_faster iso_faster_device
soak-iso-scenarios: lab-tree guest lab-tools
	@VT_BUILD=$(abspath $(BUILD)) tests/lab/run --soak --token 3000 $(addprefix iso_,qdevice vote agent other power rings witness unfenced)
check-lab-self: guest
	@GUEST=$(abspath $(BUILD)/guest) tests/lab/selftest ext4
check-lab-xfs: lab-tree guest
	@VT_BUILD=$(abspath $(BUILD)) tests/lab/run --fs xfs failover both_off
soak-cuts: lab-tree guest
	@VT_BUILD=$(abspath $(BUILD)) tests/lab/run --soak failover modes flush early_flush async
.PHONY: soak-promise
soak-promise: lab-tree guest
	@VT_BUILD=$(abspath $(BUILD)) tests/lab/run --soak promise
# DRBD needs its kernel module: two machines of QEMU have it.
soak-drbd: lab-tree guest $(BUILD)/vmtwin-config
	@tests/drbd/run $(abspath $(BUILD))

# ---- the console's tools: a browser's driver, axe, tsc and ESLint. No package needs them -----------------
NODE_TOOLS := $(BUILD)/npm/installed
$(NODE_TOOLS): tests/console/package.json tests/console/package-lock.json
	@mkdir -p $(@D) && cp $^ $(@D)
	@cd $(@D) && npm ci --engine-strict --ignore-scripts --no-audit --no-fund --loglevel=error
	@touch $@

# ---- two machines with systemd and packages (tests/machines) -------------------------------------------
.PHONY: build-machines soak-machines
build-machines: build-lab $(NODE_TOOLS) $(BUILD)/test-deb/made
$(BUILD)/test-deb/made: $(TREE).made $(shell find packaging -type f)
	@packaging/deps machines
	@packaging/deb --compiled $(BUILD)
	@touch $@
# The soak installs the packages as users build them.
soak-machines soak-hardware: export VT_DEBS = $(abspath $(BUILD))/$@/deb
soak-machines: build-machines
	@packaging/deb $(BUILD)/$@
	@VT_BUILD=$(abspath $(BUILD)) tests/machines/run --soak --release bookworm --release trixie
	@VT_BUILD=$(abspath $(BUILD)) tests/machines/run --soak no_harm
	@for topic in setup grow years; do VT_BUILD=$(abspath $(BUILD)) tests/machines/run --soak --release bookworm --release trixie $$topic || exit 1; done
	@VT_BUILD=$(abspath $(BUILD)) tests/machines/run --soak --release bookworm+trixie mixed
	@VT_BUILD=$(abspath $(BUILD)) tests/machines/run --release bookworm --release trixie readme backup
	@VT_BUILD=$(abspath $(BUILD)) tests/machines/run --release bookworm --release trixie update
	@VT_BUILD=$(abspath $(BUILD)) tests/machines/run clones bmc vmware

# ---- two hosts with their own kernel, AppArmor and BMCs (tests/hardware) -----------------------------
.PHONY: soak-hardware
soak-hardware: build-machines
	@packaging/deb $(BUILD)/$@
	@VT_BUILD=$(abspath $(BUILD)) tests/hardware/run

# ---- the watchdog on a real kernel ------------------------------------------------------------------
.PHONY: check-watchdog
$(BUILD)/watchdog-guest: $(call objects_in,tests/watchdog) $(LIB)
	$(Q)$(CC) -static -o $@ $^
check-watchdog: $(BUILD)/watchdog-guest guest
	@tests/watchdog/run $(BUILD)

# ---- the data path ------------------------------------------------------------------------------------
.PHONY: check-dp
check-dp: $(TOOLS) $(BUILD)/vmtwin $(BUILD)/vmtwin-worker
	BUILD=$(BUILD) tests/dp/run.sh
SOAK_OPS ?= 5000000
.PHONY: soak-dp soak-dp-suite
soak-dp-suite: $(TOOLS) $(BUILD)/vmtwin $(BUILD)/vmtwin-worker
	VT_SOAK=yes BUILD=$(BUILD) tests/dp/run.sh
soak-dp: $(TOOLS)
	export BUILD=$(BUILD) OPS=$(SOAK_OPS); \
	SEED=1 tests/dp/run.sh test_like_a_plain_directory & other=$$!; \
	SEED=2 tests/dp/run.sh test_like_a_plain_directory; rc=$$?; wait $$other && exit $$rc
.PHONY: soak-resync
soak-resync: $(TOOLS) $(BUILD)/vmtwin $(BUILD)/vmtwin-worker
	BUILD=$(BUILD) tests/dp/large
.PHONY: check-kernel
check-kernel: $(BUILD)/tests/dp-pair $(BUILD)/tests/dp-rights guest
	@tests/dp/kernel $(BUILD)

# ---- unit tests once more, with sanitizers and under valgrind --------------------------------------------
# Not those that use io_uring or a pidfd: valgrind does not see what the kernel writes there, and Debian 12's lacks pidfd_open().
VALGRIND_TESTS := $(filter $(foreach folder,base protocol/core protocol/wire stonith crm-config,$(BUILD)/tests/unit/$(folder)/%),$(filter-out %/test_spawn,$(UNIT_TESTS)))
SANITIZED = $(MAKE) --no-print-directory SAN=1 BUILD=$(BUILD)/asan
.PHONY: build-san check-san check-valgrind
build-san:
	@+$(SANITIZED) $(patsubst %.c,$(BUILD)/asan/%,$(UNIT_SRC))
check-san:
	@+$(SANITIZED) check-unit
check-valgrind: $(UNIT_TESTS)
	@tests/unit/run --valgrind $(VALGRIND_TESTS)

# ---- documents written from the code ------------------------------------------------------------------
# tests/tools/page-NAME.c prints docs/internals/NAME.md.
PAGES := $(patsubst $(BUILD)/tests/page-%,%,$(filter $(BUILD)/tests/page-%,$(TOOLS)))
.PHONY: docs check-docs
docs: $(PAGES:%=$(BUILD)/tests/page-%)
	for page in $(PAGES); do $(BUILD)/tests/page-$$page >docs/internals/$${page^^}.md || exit 1; done
check-docs: $(PAGES:%=$(BUILD)/tests/page-%)
	@set -o pipefail; for page in $(PAGES); do $(BUILD)/tests/page-$$page | diff -u docs/internals/$${page^^}.md - || \
		{ echo "FAILED docs/internals/$${page^^}.md is not what the code says: make docs"; exit 1; }; done
	@rm -rf $(BUILD)/manual && $(MAKE) --no-print-directory -s install-docs DESTDIR=$(BUILD)/manual PREFIX=/usr
	@tests/lint/links $(BUILD)/manual docs/man $(PRODUCT)

# ---- everything (tests/budget) ---------------------------------------------------------------------------
# Less than the parts do when they are asked for by name.
QUICK_SIZES ?= VT_QUICK=yes
CHECK_SIZES ?= SIM_SEEDS=8000 FUZZ_SECONDS=5 MODEL_OPTIONS=--brief VMTWIN_PLAN_SHORT=1 DEB_BUILD_OPTIONS=noautodbgsym
SOAK_SIZES ?= SOAK_SEEDS=50000 SOAK_SCOPE_S=30 SOAK_OPS=500000 VT_ROUNDS=32
.PHONY: check-quick check check-changed check-lint check-share check-topics check-all soak check-fuzz check-suite check-queue check-budget
.PHONY: deps deps-core demo demo-console soak-demo build-product build-unit build-lab build-npm build-release
# Parts run side by side, so each file is built by one of these before any part needs it.
build-product: all $(TOOLS) $(BUILD)/tests/sim $(BUILD)/tests/model $(OCF_NEEDS) $(BUILD)/watchdog-guest
build-unit: build-product $(UNIT_TESTS)
build-lab: build-product lab-tree lab-tools guest
build-npm: $(NODE_TOOLS)
build-release:
	@tests/lab/release $(BUILD) || [ $$? = 75 ]
# deps may bring pkg-config and the libraries' flags, which are asked for when the makefile is read: a new make after it.
deps:
	@packaging/deps check
deps-core:
	@packaging/deps core
demo:
	@packaging/deps lab
	@$(MAKE) --no-print-directory -s -j2 lab-tree guest
	@VT_BUILD=$(abspath $(BUILD)) tests/lab/demo $(TREE)
demo-console:
	@packaging/deps console
	@$(MAKE) --no-print-directory -s -j2 lab-tree guest
	@VT_BUILD=$(abspath $(BUILD)) tests/lab/demo --console $(TREE)
soak-demo: demo
# A recipe that names MAKE itself would run under `make -n` too.
RUN_PARTS = MAKE='$(MAKE)' tests/check $(BUILD)
check-quick:
	@$(QUICK_SIZES) $(RUN_PARTS) quick '$(QUICK_PARTS)'
check check-changed check-lint check-share check-topics check-all:
	@$(CHECK_SIZES) $(RUN_PARTS) $(@:check-%=%) '$(CHECK_PARTS)'
soak:
	@$(SOAK_SIZES) $(RUN_PARTS) soak '$(SOAK_PARTS)'
check-budget:
	@tests/lib/budget-test
check-queue:
	@tests/lib/queue-test
check-suite:
	@tests/lib/selftest
check-fuzz: fuzz
