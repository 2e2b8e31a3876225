// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/live.h"

#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/paths.h"
#include "vm/definition/definition.h"
#include "vm/files/file.h"

#define QEMU_TRACKS_EMULATED_MEMORY 9000000 /* 9.0 */

/* An earlier QEMU misses changes of an emulated guest's memory (docs/internals/TRAPS.md). */
static bool may_corrupt_memory(const struct def_vm *def, virConnectPtr conn)
{
	unsigned long version = 0;
	if (strcmp(def->type, "qemu") != 0 || access(VT_UNSAFE_LIVE, F_OK) == 0)
		return false;
	return !conn || virConnectGetVersion(conn, &version) < 0 ||
	       version < QEMU_TRACKS_EMULATED_MEMORY;
}

static const char *obstacle(const struct def_vm *def, virConnectPtr conn)
{
	if (def->has_hostdev)
		return "it uses a device of its host (hostdev)";
	if (def->tpm.passed)
		return "it uses the TPM of its host";
	if (def->has_filesystem)
		return "it uses a directory of its host (filesystem)";
	if (def->has_shmem)
		return "it shares memory with its host (shmem)";
	if (def->cpu.bare_invtsc) /* the guest's clock would run at another speed there */
		return "its processor has the feature invtsc, but its timer tsc has no frequency";
	if (def->cpu.bare_reenlightenment) /* QEMU would refuse only when all memory is sent */
		return "it has Hyper-V's reenlightenment, but its timer tsc has no frequency";
	if (def->cpu.hyperv_passed)
		return "it has all Hyper-V features of its host (hyperv mode='passthrough')";
	if (def->cpu.unmigratable)
		return "its processor has migratable='off'";
	if (may_corrupt_memory(def, conn))
		return "it runs without KVM, and QEMU before 9.0 could then corrupt its memory";
	if (def->backup_runs)
		return "a backup of it is running";
	if (def->block_job_runs)
		return "a block job (copy, commit or pull) is running";
	return NULL;
}

bool vm_cpu_is_hosts(const char *mode)
{
	return strcmp(mode, "host-passthrough") == 0 || strcmp(mode, "maximum") == 0;
}

bool vm_live_judge(const char *text, virConnectPtr conn, struct vm_live *out)
{
	DEF_AUTO struct def_vm def = def_read_wrapped(text ? text : "");
	*out = (struct vm_live){.obstacle = obstacle(&def, conn),
				.own_cpu = def.wrapped && vm_cpu_is_hosts(def.cpu.mode)};
	return def.wrapped;
}

char *vm_status_read(const char *domain)
{
	char path[PATH_MAX];
	struct vt_fail doubt, fail = {.code = 0};
	snprintf(path, sizeof path, VM_STATUS_DIR "/%s.xml", domain);
	return vm_read_file(path, &doubt, &fail);
}

void vm_host_cpu_model(char out[VM_CPU_TEXT])
{
	/* x86, then Arm */
	static const char *const keys[] = {"vendor_id", "cpu family", "model", "CPU implementer",
					   "CPU part"};
	char line[256];
	size_t len = 0;
	FILE *in = fopen("/proc/cpuinfo", "re");
	snprintf(out, VM_CPU_TEXT, "unknown");
	while (in && fgets(line, sizeof line, in) && line[0] != '\n' && len < VM_CPU_TEXT) {
		char *value = line, *key = strsep(&value, ":");
		key[strcspn(key, "\t")] = '\0';
		for (size_t i = 0; value && i < sizeof keys / sizeof keys[0]; i++)
			if (strcmp(key, keys[i]) == 0)
				len += (size_t)snprintf(out + len, VM_CPU_TEXT - len, "%.*s",
							(int)strcspn(value + !len, "\n"),
							value + !len);
	}
	if (in)
		fclose(in);
}
