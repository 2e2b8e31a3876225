# SPDX-License-Identifier: GPL-2.0-or-later
# Builds, installs and packs vmtwin. The tests have makefiles of their own, which this one reads. `make help` lists all targets.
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

PKGS := glib-2.0 fuse3 liburing gnutls libcrypto libqb libcpg libquorum libcmap libcfg libvotequorum libcorosync_common libvirt libvirt-qemu libxxhash liblz4 libzstd libxml-2.0 json-c libcurl libcrypt libarchive mount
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

# What is made with flags depends on a file that has them, not on this one: another edit here rebuilds nothing.
differ = $(subst $(strip $(1)),,$(strip $(2)))$(subst $(strip $(2)),,$(strip $(1)))
define remember # VARIABLE
.PHONY: $(if $(call differ,$(file <$(BUILD)/flags/$(1)),$($(1))),$(BUILD)/flags/$(1))
$(BUILD)/flags/$(1):
	@mkdir -p $$(@D)
	@echo '$$($(1))' >$$@
endef
$(foreach flags,COMPILE_FLAGS LINK_FLAGS,$(eval $(call remember,$(flags))))

# All files of a kind in folders, however deep: $(call sources,FOLDER...), $(call headers,FOLDER...).
sources = $(sort $(shell find $(1) -name '*.c'))
headers = $(sort $(shell find $(1) -name '*.h'))
obj = $(patsubst %.c,$(BUILD)/obj/%.o,$(1))
objects_in = $(call obj,$(wildcard $(1)/*.c))

# ---- what is built ------------------------------------------------------------------------------
# A folder with a main.c is a program, and two have subfolders. All other folders are the library, of which a program takes what it lacks.
PRODUCT := replicator ra stonith crm-config
PRODUCT_SRC := $(call sources,$(PRODUCT))
PROGRAM_SRC := $(wildcard $(patsubst %/main.c,%/*.c,$(filter %/main.c,$(PRODUCT_SRC))) ra/vm/*/*.c replicator/cluster/master/*/*.c)

LIB := $(BUILD)/libvmtwin.a
# Those that only other programs run.
HELPERS := $(addprefix vmtwin-,worker fencewatch witness vmdown vmguard vmpause ready errands setup watch alert)
PROGRAMS := $(addprefix $(BUILD)/,vmtwind vmtwin vmtwin-config fence_vmtwin ra/mirror ra/vm $(HELPERS))

.PHONY: all help clean
all: $(PROGRAMS)

help::
	@echo 'all          build everything into $(BUILD)/'
	@echo 'repo         a signed apt repository for Debian 12 and 13, in $(BUILD)/repo (docs/guide/INSTALL.md)'
	@echo 'deb rpm dist  a package or the source as a tarball, in $(BUILD)/deb/ ...'
	@echo 'install uninstall   honour DESTDIR and PREFIX'

V ?=
Q := $(if $(V),,@)
# What the compiler says is kept: a warning fails `make lint`, never somebody's build with another compiler.
$(BUILD)/obj/%.o: %.c $(BUILD)/flags/COMPILE_FLAGS
	@mkdir -p $(@D)
	$(Q)$(COMPILE) -c -o $@ $< 2>$@.said; status=$$?; cat $@.said >&2; exit $$status
COMPILE = $(CC) $(CPPFLAGS) $(CFLAGS) $(COMPILE_FLAGS) $(OWN_FLAGS) -MMD -MP
LINK = mkdir -p $(@D) && $(CC) $(LDFLAGS) -o $@ $(filter %.o,$^) $(filter-out $(LIB),$(filter %.a,$^)) $(LIB) $(LINK_FLAGS) $(OWN_LIBS)
# Files of the same name in several folders: added, not replaced.
ARCHIVE = rm -f $@ && ar qcs $@ $^
LINKED := $(LIB) $(BUILD)/flags/LINK_FLAGS

$(LIB): $(call obj,$(filter-out $(PROGRAM_SRC),$(PRODUCT_SRC)))
	$(Q)$(ARCHIVE)

$(BUILD)/vmtwind: $(call obj,$(call sources,replicator/cluster/master))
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
$(PROGRAMS): $(LINKED)
	$(Q)$(LINK)

$(call objects_in,replicator/cluster/fencewatch): private OWN_FLAGS := $(FENCE_CFLAGS)
$(BUILD)/vmtwin-fencewatch: private OWN_LIBS := $(FENCE_LIBS)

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
.PHONY: deb repo dist rpm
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

# ---- manual pages -------------------------------------------------------------------------------
MAN := $(patsubst docs/man/%.scd,$(BUILD)/man/%,$(wildcard docs/man/*.scd)) \
	$(patsubst $(BUILD)/ra/%,$(BUILD)/man/ocf_vmtwin_%.7,$(filter $(BUILD)/ra/%,$(PROGRAMS)))
.PHONY: man install-man uninstall-man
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

TEST_MAKEFILES := tests/tests.mk tests/lint/lint.mk tests/bench/bench.mk
include $(TEST_MAKEFILES)
