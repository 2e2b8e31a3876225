// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The action start of ocf:vmtwin:vm: chooses the definition and the images with the newest data,
 * defines the domain, and tries to boot it.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <libvirt/virterror.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/os/domain_files.h"
#include "base/text/shell.h"
#include "ra/vm/vm.h"
#include "ra/vm/definition/choose.h"
#include "vm/files/auto.h"
#include "vm/files/file.h"
#include "vm/definition/genid.h"
#include "vm/disks/media.h"
#include "vm/disks/volume.h"
#include "ra/vm/monitor/guest_check.h"
#include "ra/vm/history/history.h"
#include "ra/vm/definition/namesake.h"
#include "ra/vm/start/installer.h"
#include "ra/vm/start/pause.h"
#include "ra/vm/start/refuse.h"
#include "ra/vm/definition/settle.h"
#include "ra/vm/storage/dirty.h"
#include "ra/vm/storage/states.h"
#include "ra/vm/storage/tpm.h"
#include "ra/vm/storage/volumes.h"
#include "backup/drill/end.h"
#include "vm/unit/saved_memory.h"
#include "vm/running/tending.h"
#include "vm/trial/record.h"
#include "vm/unit/record.h"

#define POLL_MS 200
#define TENDING_MS 3000 /* a start goes on without that lock rather than fail */
#define FOLLOW_MS 5000	/* for the saved definition */
/* percent of the time limit; then start gives up by itself, well before the guard does
 * (EXIT_SHARE) */
#define START_SHARE 85

/* Readiness shows the failure until a trial start, or the VM itself, has succeeded here. */
static void note_failure(const struct vm *vm)
{
	trial_note_failure(vm->unit, TRIAL_START_FAILED, virGetLastErrorCode(),
			   virGetLastErrorMessage());
}

virDomainPtr vm_define(struct vm *vm, const char *xml, struct vt_fail *fail)
{
	vm_volumes_prepare(vm, xml);
	guard_doing(vm->note, "defining domain %s from %s", vm->domain, vm->config);
	virDomainPtr dom = virDomainDefineXML(vm->conn, xml);
	if (dom)
		return dom;
	bool exists = virGetLastErrorCode() == VIR_ERR_OPERATION_FAILED;
	vm_libvirt_error(fail);
	if (!exists)
		note_failure(vm);
	if (!exists || vm_undefine_namesake(vm, xml, fail) != 0)
		return NULL;
	return virDomainDefineXML(vm->conn, xml);
}

/*
 * Gives the VM a new generation id for the last era that began without writes which the guest may
 * have flushed. Takes over xml, and returns the XML to use.
 */
static char *renew_genid(const struct vm *vm, char *xml)
{
	struct core_durable d;
	time_t when;
	if (!vm->store[0] || record_read_as_worker(vm->store, &d, &when) != 0)
		return xml;
	uint32_t eras = d.log.count;
	while (eras > 0 && !(d.log.era[eras - 1].flags & (CORE_ERA_FORCED | CORE_ERA_TAIL)))
		eras--;
	if (eras == 0)
		return xml;
	char *renewed = vm_genid_renew(xml, d.log.era[eras - 1].id, vt_random_u64());
	if (!renewed)
		return xml;
	vm_unit_log(vm,
		    "the VM gets a new generation id, because its disks may lack its last writes");
	free(xml);
	return renewed;
}

/*
 * Defines the domain from its mirrored XML. known is the domain as libvirt knows it, or NULL. On
 * failure it prints the exit reason, sets *code and returns NULL.
 */
static virDomainPtr define(struct vm *vm, virDomainPtr known, struct records *records,
			   enum ocf_code *code)
{
	struct vt_fail fail = {.code = 0};
	g_autofree char *xml = vm_choose_definition(vm, records, known, code);
	if (!xml)
		return NULL;
	enum ocf_code restored = vm_states_restore(vm, xml, records);
	if (restored != OCF_SUCCESS) {
		*code = restored;
		return NULL;
	}
	xml = renew_genid(vm, xml);
	virDomainPtr dom = vm_define(vm, xml, &fail);
	if (!dom) {
		*code = ocf_fail(OCF_ERR_GENERIC, "libvirt does not accept %s: %s", vm->config,
				 fail.text);
		return NULL;
	}
	const char *name = virDomainGetName(dom);
	if (!name || strcmp(name, vm->domain) != 0) {
		*code = ocf_fail(OCF_ERR_ARGS,
				 "%s describes the domain \"%s\", not \"%s\": correct the file or "
				 "the parameter domain",
				 vm->config, name ? name : "?", vm->domain);
		virDomainFree(dom);
		return NULL;
	}
	return dom;
}

/* Waits at most limit_ms until the domain runs, or somebody has paused it at once. */
static enum vm_seen wait_running(struct vm *vm, virDomainPtr dom, int limit_ms, const char **note,
				 struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	for (;;) {
		enum vm_seen seen = vm_state(dom, note, fail);
		if (seen == VM_RUNNING || seen == VM_PAUSED || vt_boottime_ns() >= end_ns ||
		    ocf_ms_late(vm->run, START_SHARE) == 0)
			return seen;
		poll(NULL, 0, POLL_MS);
	}
}

static void log_empty_drive(const struct vm *vm, const struct vm_medium *medium)
{
	if (medium->path[0] != '/') {
		vm_unit_log(vm, "drive %s of the VM is empty, because its server does not answer",
			    medium->drive);
		return;
	}
	vm_unit_log(vm,
		    "drive %s of the VM is empty, because %s %s on this host; when it is there: %s",
		    medium->drive, medium->path, medium->hangs ? "does not answer" : "is missing",
		    VT_SHELL("virsh", "change-media", VT_DOMAIN_HERE(vm->domain), medium->drive,
			     medium->path, "--insert", "--live"));
}

/*
 * Boots from xml for this start only. libvirt's persistent definition, which the unit has too,
 * stays as it is.
 */
static int create_changed(struct vm *vm, const char *xml, const struct vm_media *missing)
{
	g_autoptr(virDomain) dom = virDomainCreateXML(vm->conn, xml, 0);
	if (!dom)
		return -1;
	for (unsigned i = 0; i < missing->count; i++)
		log_empty_drive(vm, &missing->medium[i]);
	return 0;
}

/* Lets the guest go on from its saved memory, if vm_prepare() has left that to libvirt. */
static bool resume_saved(struct vm *vm, virDomainPtr dom)
{
	if (vm_memory_judge(dom, vm_disks_here(vm)) != VM_MEMORY_FITS)
		return false;
	vm_memory_spend(dom);
	if (virDomainCreate(dom) != 0) {
		vm_unit_log(vm, "the VM cannot go on from its saved memory: %s",
			    virGetLastErrorMessage());
		return false;
	}
	vm_unit_log(vm, "the VM goes on from its saved memory (managedsave)");
	return true;
}

/* Boots the domain, never from a managed save, where libvirt's driver supports that. */
static int create_fresh(struct vm *vm, virDomainPtr dom)
{
	struct vm_media missing = {.count = 0};
	g_autofree char *xml = virDomainGetXMLDesc(dom, VM_INACTIVE);
	g_autofree char *first = xml ? vm_installer_prepare(vm, xml) : NULL;
	g_autofree char *without = NULL;
	g_autofree char *watched = NULL;
	const char *changed = first;
	if (xml) {
		without = vm_without_media(first ? first : xml, vm_disks_here(vm), &missing);
		changed = without ? without : changed;
		watched = vm_guest_check_prepare(vm, changed ? changed : xml);
		changed = watched ? watched : changed;
	}
	int rc;
	if (changed)
		rc = create_changed(vm, changed, &missing);
	else
		rc = virDomainCreateWithFlags(dom, VIR_DOMAIN_START_FORCE_BOOT);
	if (!changed && rc != 0 && virGetLastErrorCode() == VIR_ERR_INVALID_ARG)
		rc = virDomainCreate(dom);
	if (rc == 0)
		trial_note_success(vm->unit);
	else
		note_failure(vm);
	if (rc == 0 && first)
		vm_installer_note_begun(vm);
	return rc;
}

static int resume_or_boot(struct vm *vm, virDomainPtr dom)
{
	if (resume_saved(vm, dom))
		return 0;
	if (virDomainHasManagedSaveImage(dom, 0) == 1 &&
	    vm_memory_set_aside(dom, vm->unit, NULL) < 0)
		return -1;
	return create_fresh(vm, dom);
}

static enum ocf_code create(struct vm *vm, virDomainPtr dom)
{
	const char *note = "off";
	struct vt_fail fail = {.code = 0};
	for (long try = 1; try <= vm->start_tries; try++) {
		uint64_t next_ns = vt_boottime_in_ms(vm->start_interval * 1000);
		guard_doing(vm->note, "starting domain %s (try %ld of %ld)", vm->domain, try,
			    vm->start_tries);
		fail.text[0] = '\0';
		int rc = resume_or_boot(vm, dom);
		if (rc != 0)
			vm_libvirt_error(&fail);
		int left_ms = (int)(vm->start_interval * 1000);
		enum vm_seen seen = wait_running(vm, dom, rc == 0 ? left_ms : 0, &note, &fail);
		if (seen == VM_RUNNING || seen == VM_PAUSED) {
			vm_unit_log(vm, "the VM is started");
			vm_history_finish(vm, dom);
			vm_checkpoints_verify(vm, dom);
			return OCF_SUCCESS;
		}
		ocf_log(vm->run, "warning", "domain %s does not run yet (try %ld of %ld): %s",
			vm->domain, try, vm->start_tries, fail.text[0] ? fail.text : note);
		int pause_ms = vt_ms_until(next_ns), max_ms = ocf_ms_late(vm->run, START_SHARE);
		if (try < vm->start_tries)
			vm_interruptible_sleep(vm, pause_ms < max_ms ? pause_ms : max_ms);
		if (ocf_ms_late(vm->run, START_SHARE) == 0)
			break;
	}
	vm->failure_logged = true;
	vm_unit_log(vm, "the VM does not start: %s", fail.text[0] ? fail.text : note);
	char cause[TRIAL_REASON];
	trial_reason(cause, fail.text[0] ? fail.text : note);
	ocf_log(vm->run, "notice", "see /var/log/libvirt/qemu/%s.log", vm->domain);
	return ocf_fail_because(OCF_ERR_GENERIC, VT_WORD("domain %s does not start", vm->domain),
				cause);
}

enum ocf_code vm_start(struct ocf_run *run, struct guard_note *note, void *arg)
{
	struct vm *vm = arg;
	struct vt_fail fail = {.code = 0};
	const char *what;
	virDomainPtr dom;
	enum ocf_code code = OCF_ERR_GENERIC;
	vm->run = run;
	vm->note = note;
	drill_give_way(vm->domain);
	if (vm_connect_with_retries(vm, &fail) != 0)
		return ocf_fail(OCF_ERR_GENERIC, "can't start domain %s: %s", vm->domain,
				fail.text);
	vm_end_stranded(vm);
	enum vm_seen seen = vm_query_detailed_state(vm, &dom, &what, &fail);
	if (seen == VM_UNKNOWN)
		return ocf_fail(OCF_ERR_GENERIC, "can't start domain %s: %s", vm->domain,
				fail.text);
	if (seen == VM_BROKEN)
		return ocf_fail(OCF_ERR_GENERIC, "domain %s is active but %s; stop it first",
				vm->domain, what);
	if (seen == VM_RUNNING || seen == VM_PAUSED || seen == VM_IN_JOB || seen == VM_FULL) {
		vm_finish_live_move(vm, dom);
		vm_installer_note_begun(
		    vm); /* a guest that `virsh start` has booted has data too */
		return OCF_SUCCESS;
	}
	if (vm->unit)
		vm_tending_lock(vm->unit, TENDING_MS); /* until this process ends */
	enum ocf_code refused = vm_heed_job(vm);
	if (refused != OCF_SUCCESS)
		return refused;
	if (!vm->config[0])
		return ocf_fail(vm->unit ? OCF_ERR_INSTALLED : OCF_ERR_CONFIGURED,
				"the XML of domain %s is unknown: %s", vm->domain,
				vm->conf_problem);
	enum ocf_code renamed = OCF_SUCCESS;
	virDomainPtr known = dom;
	if (seen == VM_NONE)
		known = vm_rename_back(vm, &renamed);
	if (renamed != OCF_SUCCESS)
		return renamed;
	guard_doing(vm->note, "reading %s", vm->config);
	RECORDS_AUTO struct records *records = vm_read_records(vm, vm->conn);
	dom = define(vm, known, records, &code);
	/* This libvirt's snapshots and checkpoints are old if the VM has been elsewhere since. */
	bool stale = !known || !records_ran_here(records);
	if (known)
		virDomainFree(known);
	vm->dom = dom;
	if (!dom)
		return code;
	code = vm_installer_check(vm, dom);
	if (code == OCF_SUCCESS)
		code = vm_prepare(vm, dom, stale);
	if (code == OCF_SUCCESS)
		code = vm_tpm_bind(vm, dom);
	if (code != OCF_SUCCESS)
		return code;
	vm_dirty_before_start(vm, dom);
	vm->starting = true;
	vm_follow(vm, dom, FOLLOW_MS);
	return create(vm, dom);
}
