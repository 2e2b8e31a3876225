// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/start/refuse.h"

#include <errno.h>
#include <string.h>

#include "base/text/shell.h"
#include "vm/disks/restoring.h"

/* The images and the definition are the same on both hosts; a file that can't be read may be this
 * host's trouble alone. */
static bool is_of_both_hosts(const struct vm_refusal *r)
{
	switch (-r->why.code) {
	case E2BIG:
	case EINVAL:
	case ENAMETOOLONG:
		return true;
	case ENOENT:
		return !r->disk[0]; /* the definition has no disk */
	default:
		return r->overlay[0] != '\0';
	}
}

enum ocf_code vm_refuse(const struct vm *vm, const struct vm_refusal *r)
{
	enum ocf_code code = is_of_both_hosts(r) ? OCF_ERR_CONFIGURED : OCF_ERR_GENERIC;
	if (!r->overlay[0])
		return ocf_fail(code,
				"domain %s is not started without %s%s: %s; correct %s, then: pcs "
				"resource cleanup %s",
				vm->domain, r->disk[0] ? "its disk " : "a disk", r->disk,
				r->why.text, code == OCF_ERR_GENERIC ? "that" : vm->config,
				vm->run->instance);
	return ocf_fail(code,
			"domain %s is not started, since data could be lost: disk %s: %s. Which of "
			"them is the right one? If it is %s, enter it in %s (source file, driver "
			"type qcow2). If not, move it away: %s. Then: pcs resource cleanup %s",
			vm->domain, r->disk, r->why.text, r->overlay, vm->config,
			VT_SHELL("mkdir", "-p", VT_WORD("%s/" VM_UNUSED_DIR, vm->directory), VT_AND,
				 "mv", r->overlay, VT_WORD("%s/" VM_UNUSED_DIR "/", vm->directory)),
			vm->run->instance);
}

enum ocf_code vm_refuse_older(const struct vm *vm, const struct vm_saved *saved)
{
	char host[VT_HOST_NAME_MAX + 1];
	const struct vm_disk *d = vm_saved_outside(saved);
	vm_saved_host(host);
	if (!d || !vm->unit || strcmp(saved->host, host) == 0)
		return OCF_SUCCESS;
	return ocf_fail(OCF_ERR_GENERIC,
			"disk %s was not mirrored: its newest data, in %s, is only on %s. The VM "
			"starts there as soon as it may (after a move by pcs: pcs resource clear). "
			"To start it here without that data: vmtwin force-start %s",
			d->target, d->outside, saved->host, vm->unit);
}

enum ocf_code vm_refuse_half_restored(const struct vm *vm)
{
	guard_doing(vm->note, "looking into %s", vm->directory);
	if (!vm->unit || !vm->directory[0])
		return OCF_SUCCESS;
	const char *job = vm_unfinished_job(vm->directory);
	if (!job)
		return OCF_SUCCESS;
	return ocf_fail(OCF_ERR_CONFIGURED,
			"domain %s is not started, because its %s is half done; to finish it: %s",
			vm->domain, job, VT_SHELL("vmtwin", job, vm->unit));
}
