# SPDX-License-Identifier: GPL-2.0-or-later
# The linters of shell, C and JavaScript. The Makefile reads this file.

# How far the analyzer follows each function. Its own default takes three times as long: make soak-lint.
TIDY_STEPS ?= 30000
# It leaves out the unit tests, which run with sanitizers; make soak-lint does not.
TIDY_OF_TESTS ?= --checks=-clang-analyzer-*
TIDY_FLAGS := $(SOURCE_FLAGS) $(FENCE_CFLAGS) -Xclang -analyzer-config -Xclang max-nodes=$(TIDY_STEPS)
$(eval $(call remember,TIDY_FLAGS))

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
