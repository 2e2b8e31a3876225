# SPDX-License-Identifier: GPL-2.0-or-later
# One makefile for everything; `make help` lists the targets.
.DEFAULT_GOAL := all
# Objects are kept, whichever rule asked for them.
.SECONDARY:
SHELL := /bin/bash

BUILD ?= build
PREFIX ?= /usr
UNITDIR ?= /lib/systemd/system
DESTDIR ?=
SAN ?=
CC := gcc

PKGS := glib-2.0 fuse3 liburing gnutls libcrypto libqb libcpg libquorum libcmap libcfg libvotequorum libcorosync_common libvirt libvirt-qemu libxxhash liblz4 libzstd libxml-2.0 json-c libcurl libcrypt libarchive
system_includes = $(patsubst -I%,-isystem %,$(shell pkg-config --cflags $(1) 2>/dev/null))
WARN := -Wall -Wextra -Wshadow -Wstrict-prototypes -Wmissing-prototypes -Wpointer-arith \
	-Wwrite-strings -Wvla -Wformat=2 -Wundef -Wimplicit-fallthrough -Wnull-dereference
SANITIZE := -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer
# C23, under the name that Debian 12's compiler knows too: the packages are built with nothing but their release of Debian.
STANDARD := -std=gnu2x
# Since release 15, GCC leaves padding and the rest of a union unset. Messages and the model's states are sent and compared as bytes.
ZERO_PADDING := $(shell $(CC) -fzero-init-padding-bits=all -fsyntax-only -xc /dev/null 2>/dev/null && echo -fzero-init-padding-bits=all)
SOURCE_FLAGS := $(STANDARD) -D_GNU_SOURCE -D_FILE_OFFSET_BITS=64 -DFUSE_USE_VERSION=312 -Ireplicator -I. $(call system_includes,$(PKGS))
COMPILE_FLAGS := $(SOURCE_FLAGS) $(ZERO_PADDING) -O2 -g $(WARN) $(if $(SAN),-Og -g1 $(SANITIZE),-D_FORTIFY_SOURCE=2 -fstack-protector-strong -fPIE)
HARDEN_LINK := -pie -Wl,-z,relro,-z,now
# A program loads only the libraries that it calls.
LINK_FLAGS := $(if $(SAN),$(SANITIZE),$(HARDEN_LINK)) -Wl,--as-needed $(shell pkg-config --libs $(PKGS) 2>/dev/null)
FENCE_CFLAGS := $(call system_includes,pacemaker-fencing pacemaker glib-2.0) -isystem /usr/include/pacemaker
FENCE_LIBS := -lstonithd -lcrmcommon $(shell pkg-config --libs glib-2.0 2>/dev/null)
# How far the analyzer follows each function. Its own default takes three times as long: make soak-lint.
TIDY_STEPS ?= 30000
# It leaves out the unit tests, which run with sanitizers; make soak-lint does not.
TIDY_OF_TESTS ?= --checks=-clang-analyzer-*
TIDY_FLAGS := $(SOURCE_FLAGS) $(FENCE_CFLAGS) -Xclang -analyzer-config -Xclang max-nodes=$(TIDY_STEPS)

# What is made with flags depends on a file that has them, not on this one: another edit here rebuilds nothing.
REMEMBERED := $(addprefix $(BUILD)/flags/,COMPILE_FLAGS LINK_FLAGS TIDY_FLAGS)
differ = $(subst $(strip $(1)),,$(strip $(2)))$(subst $(strip $(2)),,$(strip $(1)))
.PHONY: $(foreach flags,$(REMEMBERED),$(if $(call differ,$(file <$(flags)),$($(notdir $(flags)))),$(flags)))
$(REMEMBERED):
	@mkdir -p $(@D)
	@echo '$($(@F))' >$@

# All files of a kind in folders, however deep: $(call sources,FOLDER...), $(call headers,FOLDER...).
sources = $(sort $(shell find $(1) -name '*.c'))
headers = $(sort $(shell find $(1) -name '*.h'))
obj = $(patsubst %.c,$(BUILD)/obj/%.o,$(1))
objects_in = $(call obj,$(wildcard $(1)/*.c))

# ---- what is built ------------------------------------------------------------------------------
# A folder with a main.c is a program. All other folders are the library, of which a program takes what it lacks.
PRODUCT := replicator ra stonith crm-config
PRODUCT_SRC := $(call sources,$(PRODUCT))
PROGRAM_SRC := $(wildcard $(patsubst %/main.c,%/*.c,$(filter %/main.c,$(PRODUCT_SRC))) ra/vm/*/*.c)
UNIT_SRC := $(sort $(shell find tests/unit -name 'test_*.c'))

LIB := $(BUILD)/libvmtwin.a
# For tests: the programs without their main(), and what unit tests share.
TEST_LIB := $(BUILD)/libvmtwin-tests.a
# Those that only other programs run.
HELPERS := $(addprefix vmtwin-,worker fencewatch witness vmdown vmguard vmpause ready errands setup watch alert)
PROGRAMS := $(addprefix $(BUILD)/,vmtwind vmtwin vmtwin-config fence_vmtwin ra/mirror ra/vm $(HELPERS))
UNIT_TESTS := $(patsubst %.c,$(BUILD)/%,$(UNIT_SRC))
TOOLS := $(patsubst tests/tools/%.c,$(BUILD)/tests/%,$(wildcard tests/tools/*.c))

.PHONY: all help clean
all: $(PROGRAMS)

help:
	@echo 'all          build everything into $(BUILD)/'
	@echo 'deps         install what the build and all tests need (apt), without starting services'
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
	@sed -nE 's/^((check|soak|lint)(-[a-z]+)+|lint|fuzz):.*/\1/p' Makefile | grep -vx check-quick | sort -u | xargs | fold -sw 110 | sed 's/^/    /'
	@echo
	@echo 'bench        vmtwin beside raw disks, QEMU and GlusterFS, on four links; BENCH_SECONDS=1: one short round'
	@echo 'bench-guest  what a VM gets of it: fio in the test guest'
	@echo 'bench-floor  vmtwin beside a FUSE server that does nothing: what belongs to the kernel'
	@echo 'bench-drbd   vmtwin beside DRBD, in two machines of QEMU; BENCH_SECONDS=1: one short round'
	@echo 'bench-backup what a backup costs the guest, and its time, memory and size; needs 50 GiB of space'
	@echo 'bench-snapshot what a snapshot costs the guest, beside an internal one of qcow2'
	@echo "bench-jobs   what each command costs, and how that grows with data, VMs, backups and snapshots"
	@echo "bench-move   a live move beside QEMU's own migration, and what it costs another VM"
	@echo 'docs         the pages that are written from the code'
	@echo 'repo         a signed apt repository for Debian 12 and 13, in $(BUILD)/repo (docs/guide/PACKAGES.md)'
	@echo 'deb rpm dist  a package or the source as a tarball, in $(BUILD)/deb/ ...'
	@echo 'install uninstall   honour DESTDIR and PREFIX'

V ?=
Q := $(if $(V),,@)
# What the compiler says is kept: a warning fails `make lint`, never somebody's build with another compiler.
$(BUILD)/obj/%.o: %.c $(BUILD)/flags/COMPILE_FLAGS
	@mkdir -p $(@D)
	$(Q)$(COMPILE) -c -o $@ $< 2>$@.said; status=$$?; cat $@.said >&2; exit $$status
COMPILE = $(CC) $(CPPFLAGS) $(CFLAGS) $(COMPILE_FLAGS) $(OWN_FLAGS) -MMD -MP
LINK = mkdir -p $(@D) && $(CC) $(LDFLAGS) -o $@ $(filter %.o,$^) $(filter $(TEST_LIB),$^) $(LIB) $(LINK_FLAGS) $(OWN_LIBS)
LINKED := $(LIB) $(BUILD)/flags/LINK_FLAGS

$(LIB): $(call obj,$(filter-out $(PROGRAM_SRC),$(PRODUCT_SRC)))
$(TEST_LIB): $(call obj,$(filter-out $(UNIT_SRC) %/main.c,$(call sources,tests/unit tests/sim) $(PROGRAM_SRC)))
# Files of the same name in several folders: added, not replaced.
$(LIB) $(TEST_LIB):
	@rm -f $@
	$(Q)ar qcs $@ $^

$(BUILD)/vmtwind: $(call objects_in,replicator/cluster/master)
$(BUILD)/vmtwin-worker: $(call objects_in,replicator/mirror/worker) | $(BUILD)/vmtwin-vmguard
$(BUILD)/vmtwin-fencewatch: $(call objects_in,replicator/cluster/fencewatch)
$(BUILD)/vmtwin-witness: $(call objects_in,replicator/cluster/witness)
$(BUILD)/vmtwin-vmpause: $(call objects_in,replicator/vm/vmpause)
$(BUILD)/vmtwin-vmguard: $(call objects_in,replicator/vm/vmguard)
$(BUILD)/vmtwin-vmdown: $(call objects_in,replicator/vm/vmdown)
$(BUILD)/vmtwin-errands: $(call objects_in,replicator/commands/errands)
$(BUILD)/vmtwin-watch: $(call objects_in,replicator/monitoring/watch)
$(BUILD)/vmtwin-alert: $(call objects_in,replicator/monitoring/alert)
$(BUILD)/vmtwin: $(call objects_in,replicator/commands)
$(BUILD)/vmtwin-config: $(call objects_in,crm-config/site/config)
$(BUILD)/vmtwin-setup: $(call objects_in,crm-config/site/setup)
$(BUILD)/vmtwin-ready: $(call objects_in,crm-config/site/ready)
$(BUILD)/ra/mirror: $(call objects_in,ra/mirror)
$(BUILD)/ra/vm: $(call obj,$(call sources,ra/vm))
$(BUILD)/fence_vmtwin: $(call objects_in,stonith)
$(BUILD)/tests/sim: $(call objects_in,tests/sim)
$(BUILD)/tests/model: $(call objects_in,tests/model)
$(TOOLS): $(BUILD)/tests/%: $(BUILD)/obj/tests/tools/%.o
$(UNIT_TESTS): $(BUILD)/%: $(BUILD)/obj/%.o $(TEST_LIB)
$(PROGRAMS) $(TOOLS) $(UNIT_TESTS) $(BUILD)/tests/sim $(BUILD)/tests/model: $(LINKED)
	$(Q)$(LINK)

$(call objects_in,replicator/cluster/fencewatch): private OWN_FLAGS := $(FENCE_CFLAGS)
$(BUILD)/vmtwin-fencewatch: private OWN_LIBS := $(FENCE_LIBS)
# Unit tests are many, and each runs for a moment: optimising and linking them must not take longer than that.
$(call obj,$(UNIT_SRC)): private OWN_FLAGS := -O0 -U_FORTIFY_SOURCE
$(UNIT_TESTS): private OWN_LIBS := -lcmocka $(if $(wildcard /usr/bin/ld.lld),-fuse-ld=lld)

-include $(shell find $(BUILD)/obj $(BUILD)/lint $(BUILD)/lab-tools -name '*.d' 2>/dev/null)

# ---- install ------------------------------------------------------------------------------------
COMPLETIONS := $(PREFIX)/share/bash-completion/completions
# Beside vmtwind.service: the first two order the services that a VM needs. The timers are not enabled by installing them.
SYSTEMD_FILES := resource-agents-deps.target.d/vmtwin.conf virt-guest-shutdown.target.d/vmtwin.conf corosync-qdevice.service.d/vmtwin.conf \
	vmtwin-verify@.service vmtwin-verify@.timer vmtwin-metrics.service vmtwin-metrics.timer vmtwin-backup.service vmtwin-backup.timer \
	vmtwin-backup-frequent.service vmtwin-backup-frequent.timer vmtwin-drill.service vmtwin-drill.timer vmtwin-verify.service vmtwin-verify.timer vmtwin-update.service
SERVICES := vmtwind.service vmtwin-watch.service
MONITORING := $(addprefix packaging/monitoring/,prometheus-rules.yml grafana-dashboard.json)
CONSOLE := $(addprefix console/,index.html manifest.json console.css) $(wildcard console/*.js)
.PHONY: install uninstall
install: all
	$(if $(DESTDIR),,@packaging/may-install)
	install -d $(DESTDIR)$(PREFIX)/sbin $(DESTDIR)$(PREFIX)/libexec/vmtwin \
		$(DESTDIR)$(PREFIX)/lib/ocf/resource.d/vmtwin $(DESTDIR)/etc/vmtwin/units
	install -m 755 $(BUILD)/vmtwind $(BUILD)/vmtwin $(BUILD)/vmtwin-config $(BUILD)/fence_vmtwin $(DESTDIR)$(PREFIX)/sbin/
	install -m 755 $(HELPERS:%=$(BUILD)/%) packaging/may-remove $(DESTDIR)$(PREFIX)/libexec/vmtwin/
	install -d $(DESTDIR)$(UNITDIR) $(DESTDIR)$(COMPLETIONS)
	install -m 644 $(SERVICES:%=packaging/%) $(DESTDIR)$(UNITDIR)/
	install -D -m 644 packaging/sysusers.conf $(DESTDIR)$(PREFIX)/lib/sysusers.d/vmtwin.conf
	install -D -m 644 -t $(DESTDIR)$(PREFIX)/share/vmtwin $(MONITORING)
	install -D -m 644 -t $(DESTDIR)$(PREFIX)/share/cockpit/vmtwin $(CONSOLE)
	for file in $(SYSTEMD_FILES); do install -D -m 644 packaging/$$file $(DESTDIR)$(PREFIX)/lib/systemd/system/$$file || exit 1; done
	install -m 644 packaging/bash-completion/vmtwin $(DESTDIR)$(COMPLETIONS)/
	install -D -m 644 packaging/needrestart.conf $(DESTDIR)/etc/needrestart/conf.d/vmtwin.conf
	install -D -m 644 packaging/apt.conf $(DESTDIR)/etc/apt/apt.conf.d/51vmtwin
	install -D -m 644 packaging/tmpfiles.conf $(DESTDIR)$(PREFIX)/lib/tmpfiles.d/vmtwin.conf
	install -D -m 644 packaging/logrotate $(DESTDIR)/etc/logrotate.d/vmtwin
	ln -sf vmtwin $(DESTDIR)$(COMPLETIONS)/vmtwin-config
	install -m 755 $(BUILD)/ra/mirror $(BUILD)/ra/vm $(DESTDIR)$(PREFIX)/lib/ocf/resource.d/vmtwin/
uninstall:
	$(if $(DESTDIR),,@packaging/may-remove)
	rm -f $(addprefix $(DESTDIR)$(PREFIX)/,sbin/vmtwind sbin/vmtwin sbin/vmtwin-config sbin/fence_vmtwin \
		$(HELPERS:%=libexec/vmtwin/%) libexec/vmtwin/may-remove lib/ocf/resource.d/vmtwin/mirror lib/ocf/resource.d/vmtwin/vm) \
		$(DESTDIR)/etc/needrestart/conf.d/vmtwin.conf $(DESTDIR)/etc/logrotate.d/vmtwin $(SERVICES:%=$(DESTDIR)$(UNITDIR)/%) $(DESTDIR)$(COMPLETIONS)/vmtwin $(DESTDIR)$(COMPLETIONS)/vmtwin-config \
		$(addprefix $(DESTDIR)$(PREFIX)/lib/systemd/system/,$(SYSTEMD_FILES)) $(DESTDIR)$(PREFIX)/lib/sysusers.d/vmtwin.conf \
		$(DESTDIR)/etc/apt/apt.conf.d/51vmtwin $(DESTDIR)$(PREFIX)/lib/tmpfiles.d/vmtwin.conf
	rm -rf $(DESTDIR)$(PREFIX)/share/vmtwin $(DESTDIR)$(PREFIX)/share/cockpit/vmtwin $(DESTDIR)$(PREFIX)/share/doc/vmtwin

# The manual keeps the layout of the source, so that its links work in both places.
MANUAL := README.md NEWS.md CONTRIBUTING.md $(wildcard docs/*.md docs/*.png docs/*/*.md) $(shell find $(PRODUCT) console -name README.md) \
	$(addprefix crm-config/examples/,first-cluster.pcs vm1.conf vmtwin-fencing.pcs)
.PHONY: install-docs
install: install-docs
install-docs:
	for file in $(MANUAL); do install -D -m 644 $$file $(DESTDIR)$(PREFIX)/share/doc/vmtwin/$$file || exit 1; done

clean:
	rm -rf $(BUILD)

# ---- packages -----------------------------------------------------------------------------------
.PHONY: deb repo dist rpm check-packages
deb:
	@packaging/deps deb
	@packaging/deb $(BUILD)
repo:
	@packaging/deps repo
	@packaging/repo $(BUILD)
dist:
	@packaging/dist $(BUILD)
rpm: dist
	@packaging/rpm $(BUILD)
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

# ---- the command's tests, manual pages ------------------------------------------------------------
MAN := $(patsubst docs/man/%.scd,$(BUILD)/man/%,$(wildcard docs/man/*.scd)) \
	$(patsubst $(BUILD)/ra/%,$(BUILD)/man/ocf_vmtwin_%.7,$(filter $(BUILD)/ra/%,$(PROGRAMS)))
.PHONY: check-ctl check-alerts soak-alerts check-config check-plan check-import man install-man uninstall-man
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
# The first line tells man that a page may have a table; scdoc leaves it out.
scdoc = (echo "'\\\" t" && scdoc <$(1)) >$@.new && mv $@.new $@
$(BUILD)/man/%: docs/man/%.scd
	@mkdir -p $(@D)
	$(Q)$(call scdoc,$<)
$(BUILD)/man/ocf_vmtwin_%.7: $(BUILD)/ra/% docs/man/agent.xsl
	@mkdir -p $(@D)
	$(Q)set -o pipefail; $< meta-data | xsltproc --nonet --novalid docs/man/agent.xsl - >$@.scd
	$(Q)$(call scdoc,$@.scd)
man: $(MAN)
installed_page = $(DESTDIR)$(PREFIX)/share/man/man$(subst .,,$(suffix $(1)))/$(notdir $(1))
install: install-man
install-man: man
	$(foreach page,$(MAN),install -D -m 644 $(page) $(call installed_page,$(page)) &&) true
uninstall: uninstall-man
uninstall-man:
	rm -f $(foreach page,$(MAN),$(call installed_page,$(page)))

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
$(LAB_TOOLS)/$(1): $(patsubst %.c,$(LAB_TOOLS)/$(3)/%.o,$(shell grep -lw $(3) $(PRODUCT_SRC))) $(call objects_in,$(2)) $(LINKED)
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

# ---- lint: shell, C, JavaScript----------------------------------------------------------------------
# LINT_ONLY: the slow linters read only these files.
linted = $(if $(LINT_ONLY),$(filter $(LINT_ONLY),$(1)),$(1))
SHELL_FILES = $(call linted,$(shell grep -rIlE '^.!/bin/(ba)?sh|^. shellcheck shell=' packaging tests ocf-tester crm-config .ci))
LINT_SRC := $(call sources,$(PRODUCT) ocf-tester tests)
LINT_HEADERS := $(call headers,$(PRODUCT) tests)
.PHONY: lint lint-rules lint-changed lint-js lint-shell lint-width lint-layers lint-definition lint-quoting lint-lifetime lint-statements lint-cppcheck lint-tidy lint-warnings
lint: lint-js lint-shell lint-statements lint-cppcheck lint-tidy lint-rules
lint-rules: lint-width lint-layers lint-definition lint-quoting lint-lifetime lint-warnings
lint-changed: build-unit
	@changed=$$(tests/changed $(BUILD)) && $(MAKE) --no-print-directory lint LINT_ONLY="Makefile $$(echo $$changed)"
lint-shell:
	@echo $(SHELL_FILES) | xargs -r shellcheck -x -P SCRIPTDIR
	@shellcheck -s sh tests/guest/init.in
lint-js: $(NODE_TOOLS)
	@$(BUILD)/npm/node_modules/.bin/tsc --project console
	@VT_BUILD=$(abspath $(BUILD)) $(BUILD)/npm/node_modules/.bin/eslint --config tests/console/eslint.config.js console tests/console
lint-layers: $(call obj,$(PRODUCT_SRC))
	@tests/lint/layers-test
	@tests/lint/layers docs/internals/ARCHITECTURE.md $(BUILD)/obj $(PRODUCT_SRC) $(call headers,$(PRODUCT))
lint-definition:
	@tests/lint/definition $(PRODUCT_SRC) $(call headers,$(PRODUCT))
lint-quoting:
	@tests/lint/quoting-test
	@tests/lint/quoting $(PRODUCT_SRC) $(call headers,$(PRODUCT))
# The texts of these macros end with their block, which no compiler sees through the call that fills them.
lint-lifetime:
	@! grep -nP '^\t\t+[*\w>.\[\]-]+ = ([^;(]* [?:] )?(VT_WORD|VT_SHELL|VT_ADVICE|VT_UNIT_\w+|ARGV)\(' $(PRODUCT_SRC) || \
		{ echo "these texts end with their block, before their variable does" >&2; false; }
# clang-format of another release may break lines elsewhere: only their width is checked.
lint-width:
	@awk -v limit=$$(sed -n 's/^ColumnLimit: //p' .clang-format) '{ parts = split($$0, part, "\t"); width = length(part[1]); \
		for (i = 2; i <= parts; i++) width += 8 - width % 8 + length(part[i]); \
		if (width > limit) { bad = 1; print FILENAME ":" FNR ": wider than " limit " columns: clang-format -i " FILENAME } } \
		END { exit bad }' $(LINT_SRC) $(LINT_HEADERS)
lint-statements:
	@tests/lint/statements-test
	@echo $(call linted,$(LINT_SRC)) | xargs -r -n 50 -P 2 sh -c 'tests/lint/statements "$$@" -- $(SOURCE_FLAGS) $(FENCE_CFLAGS)' -
lint-cppcheck:
	@mkdir -p $(BUILD)/lint/cppcheck
	@echo $(call linted,$(LINT_SRC)) | xargs -r cppcheck $(if $(LINT_ONLY),,--cppcheck-build-dir=$(BUILD)/lint/cppcheck) \
		--quiet --error-exitcode=1 --enable=warning,portability,performance --inline-suppr --std=c11 -j2 \
		--suppress=missingIncludeSystem --suppress=legacyUninitvar --suppress=normalCheckLevelMaxBranches -D_GNU_SOURCE -Ireplicator -I.
.PHONY: soak-lint
soak-lint:
	@$(MAKE) --no-print-directory BUILD=$(BUILD)/soak-lint TIDY_STEPS=225000 TIDY_OF_TESTS= lint-tidy
lint-tidy: $(patsubst %.c,$(BUILD)/lint/%.tidy,$(call linted,$(LINT_SRC)))
$(BUILD)/lint/%.tidy: %.c .clang-tidy $(BUILD)/flags/TIDY_FLAGS
	@mkdir -p $(@D)
	@clang-tidy --quiet $(if $(filter tests/unit/%,$<),$(TIDY_OF_TESTS)) $< -- $(TIDY_FLAGS) 2>$@.err || { cat $@.err >&2; false; }
	@$(CC) $(SOURCE_FLAGS) $(FENCE_CFLAGS) -MM -MP -MT $@ -MF $@.d $<
	@touch $@

lint-warnings: build-unit
	@release=$$($(CC) -dumpversion); (($${release%%.*} >= 16)) || \
		{ echo "FAILED lint needs the warnings of GCC 16, but $(CC) has release $$release: put GCC 16 first in PATH, and run make clean"; exit 1; }
	@failed=0; for said in $$(find $(BUILD)/obj -name '*.said' -size +0); do \
		source=$${said#$(BUILD)/obj/}; source=$${source%.o.said}.c; [ ! -e $$source ] || \
		{ echo "FAILED the compiler warns of $$source:"; cat $$said; failed=1; }; done; exit $$failed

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

# ---- benchmarks, each in one run with what it is compared with (tests/bench/README.md) ---------------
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
