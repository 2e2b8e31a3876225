// SPDX-License-Identifier: GPL-2.0-or-later
/* A medium that is missing or does not answer leaves its drive empty. A mount of FUSE that nobody
 * serves stands for a share whose server is off: as root only. */
#include "tests/unit/scratch.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

#include "base/process/answer.h"
#include "base/os/clock.h"
#include "base/text/shell.h"
#include "vm/disks/media.h"

#define DRIVE(name, file, more)                                                                  \
	"<disk type='file' device='cdrom'><source file='@/" file "'" more "/><target dev='" name \
	"'/></disk>"

static struct vm_media left_out;
static bool has_share;

static bool volume(void *, const char *pool, const char *name, char out[VT_PATH_MAX])
{
	return snprintf(out, VT_PATH_MAX, "%s/%s/%s", top, pool, name) > 0;
}

static const struct vt_disks where = {.directory = "", .at = "", .volume = volume};

static char *without_media(const char *devices)
{
	return vm_without_media(VT_WORD("<domain><devices>%s</devices></domain>", expand(devices)),
				where, &left_out);
}

static int make_files(void **)
{
	scratch_make("mkdir nas; echo iso >there.iso; ln -s nas/b.iso link.iso");
	int fuse = -1;
	if (geteuid() == 0)
		fuse = open("/dev/fuse", O_RDWR);
	has_share = fuse >= 0 && unshare(CLONE_NEWNS) == 0 &&
		    mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
		    mount("nas", expand("@/nas"), "fuse", 0,
			  VT_WORD("fd=%d,rootmode=40000,user_id=0,group_id=0", fuse)) == 0;
	return 0;
}

static int remove_files(void **state)
{
	if (has_share)
		umount2(expand("@/nas"), MNT_DETACH | UMOUNT_NOFOLLOW);
	return scratch_remove(state);
}

static void libvirt_is_to_leave_out_a_missing_medium(void **)
{
	char *xml = without_media(
	    DRIVE("sda", "there.iso", "") DRIVE("sdb", "gone.iso", "")
		DRIVE("sdc", "gone.iso",
		      " startupPolicy='mandatory'") "<disk type='file' device='floppy'><source "
						    "file='@/gone.img'/><target dev='fda'/></disk>"
						    "<disk type='file'><source "
						    "file='@/gone'/><target dev='vda'/></disk>"
						    "<disk type='block' device='cdrom'><source "
						    "dev='/dev/no-such-drive'/><target "
						    "dev='sdd'/></disk>");
	DEF_AUTO struct def_vm def = def_read(xml);
	assert_int_equal(left_out.count, 3);
	assert_string_equal(left_out.medium[0].path, expand("@/gone.iso"));
	assert_string_equal(left_out.medium[1].drive, "fda");
	assert_string_equal(left_out.medium[2].path, "/dev/no-such-drive");
	for (const struct def_disk *d = def.disks; d; d = d->next)
		assert_int_equal(strcmp(d->policy, "optional") == 0,
				 vt_word_in("sdb fda sdd", d->target));
	free(xml);
	assert_null(without_media("<disk device='cdrom'/>" DRIVE("sda", "there.iso", "")));
}

static void media_on_a_hanging_share_cost_one_wait(void **)
{
	if (!has_share)
		skip();
	uint64_t two_waits_ns = vt_boottime_in_ms(2 * VT_ANSWER_S * 1000);
	char *xml = without_media(
	    DRIVE("sda", "nas/a.iso", "")
		DRIVE("sdb", "link.iso",
		      " startupPolicy='optional'") "<disk type='volume' device='cdrom'><source "
						   "pool='nas' volume='c.iso'/><target "
						   "dev='sdc'/></disk>" DRIVE("sdd", "there.iso",
									      ""));
	assert_true(vt_boottime_ns() < two_waits_ns);
	assert_int_equal(left_out.count, 3);
	assert_true(left_out.medium[0].hangs && left_out.medium[1].hangs &&
		    left_out.medium[2].hangs);
	DEF_AUTO struct def_vm def = def_read(xml);
	for (const struct def_disk *d = def.disks; d; d = d->next)
		assert_int_equal(d->image.name[0] != '\0', strcmp(d->target, "sdd") == 0);
	free(xml);
}

static void other_looks_at_that_share_end_too(void **)
{
	char real[VT_PATH_MAX];
	if (!has_share)
		skip();
	const struct vt_layer file = vt_layers_locate(where, expand("@/link.iso"));
	assert_int_equal(file.error, ETIMEDOUT);
	assert_int_equal(file.place, VT_LOCAL); /* FUSE may serve a disk of this host */
	vm_real_path(expand("@/nas/disk"), real);
	assert_string_equal(real, expand("@/nas/disk"));
}

static void a_medium_on_a_server_stays_while_that_answers(void **)
{
	struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	int server = socket(AF_INET, SOCK_STREAM, 0);
	assert_int_equal(bind(server, (struct sockaddr *)&at, sizeof at), 0);
	assert_int_equal(getsockname(server, (struct sockaddr *)&at, &(socklen_t){sizeof at}), 0);
	const char *drive =
	    VT_WORD("<disk type='network' device='cdrom'><source protocol='http' "
		    "name='a.iso'><host name='127.0.0.1' port='%u'/></source></disk>",
		    ntohs(at.sin_port));
	char *xml = without_media(drive);
	assert_true(xml && !strstr(xml, "source"));
	free(xml);
	assert_int_equal(listen(server, 1), 0);
	assert_null(without_media(drive));
	close(server);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(libvirt_is_to_leave_out_a_missing_medium),
	    cmocka_unit_test(media_on_a_hanging_share_cost_one_wait),
	    cmocka_unit_test(other_looks_at_that_share_end_too),
	    cmocka_unit_test(a_medium_on_a_server_stays_while_that_answers),
	};
	return cmocka_run_group_tests(tests, make_files, remove_files);
}
