// SPDX-License-Identifier: GPL-2.0-or-later
/* This process plays QEMU: it holds a disk's three layers and an NVRAM, while their names change.
 */
#include "tests/unit/scratch.h"

#include <fcntl.h>
#include <unistd.h>

#include "vm/running/only_copy.h"

#define UUID "0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11"
#define PULL "virsh blockpull " UUID " vda --wait"

static const char xml[] =
    "<domain id='1'><name>vm1</name><uuid>" UUID "</uuid><os><nvram>@/vm/vars</nvram></os><devices>"
    "<disk type='file' device='cdrom'><source file='@/gone.iso'/><target dev='sda'/></disk>"
    "<disk type='file'><driver type='qcow2'/><source file='@/vm/top'/><target dev='vda'/></disk>"
    "</devices></domain>";

static int make_files(void **)
{
	scratch_make("mkdir -p new/spare; cd new; $c base 1M; $c -b base -F qcow2 middle; $c -b "
		     "middle -F qcow2 top; $c other 2M; echo 1 >vars; cp vars spare");
	return 0;
}

static void run(const char *script)
{
	assert_int_equal(system(expand(script)), 0); /* NOLINT(cert-env33-c) */
}

/* command NULL: nothing would be lost. */
static void after(const char *script, const char *command)
{
	static const char *const names[] = {"top", "middle", "base", "vars"};
	char directory[VT_PATH_MAX];
	int fd[4];
	struct vm_only_copy only;
	DEF_AUTO struct def_vm live = def_read(expand(xml));
	run("cd @; rm -rf vm; cp -r new vm");
	assert_int_equal(chdir(strcpy(directory, expand("@/vm"))), 0);
	for (int i = 0; i < 4; i++)
		fd[i] = open(names[i], O_RDONLY);
	run(script);
	bool found =
	    vm_only_copy_of(&live, (struct vt_disks){.directory = directory, .at = directory},
			    getpid(), &only);
	if (command ? !found || !strstr(only.command, expand(command)) : found)
		fail_msg("%s: '%s', '%s'", script, only.text, only.command);
	for (int i = 0; i < 4; i++)
		close(fd[i]);
}

static void each_layer_counts(void **)
{
	after("rm base", PULL);
	after("rm middle", PULL);
	after("mv other base", PULL);
	after("mv base old; mv other base", PULL);
	after("rm top base", "blockcopy " UUID " vda --dest @/vm/top --format qcow2");
	after("cp top copy; mv copy top", "--dest @/vm/top-2 ");
}

static void the_same_data_is_no_loss(void **)
{
	after("mv base away; mv away base", NULL);
	after("ln top link; rm top; mv link top", NULL);
	after("cp base copy; mv copy base", NULL);
	after("rm vars", NULL);
}

static void newer_variables_count(void **)
{
	after("echo 2 >vars; rm vars", "cp --backup=numbered /proc/");
	after("rm vars spare/vars", " @/vm/vars");
	after("mv other vars", " @/vm/vars");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_layer_counts),
	    cmocka_unit_test(the_same_data_is_no_loss),
	    cmocka_unit_test(newer_variables_count),
	};
	return cmocka_run_group_tests(tests, make_files, scratch_remove);
}
