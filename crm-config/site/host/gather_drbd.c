// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Inspects DRBD on this host: its programs, module and running resources, and each unit's file and
 * volume. Nothing is changed, and no volume is opened exclusively.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/process/spawn.h"
#include "crm-config/plan/emit/emit.h"
#include "crm-config/site/host/parts.h"

#define AGENT "/usr/lib/ocf/resource.d/linbit/drbd"
#define DRBDADM "/usr/sbin/drbdadm"
#define DRBDSETUP "/usr/sbin/drbdsetup"
#define RES_DIR "/etc/drbd.d"
#define RUN_MS 1500
#define TEXT_BYTES 65536
#define XML_BYTES_MAX (1u << 20)
#define FILE_MAX (VT_UNIT_NAME_MAX + 64)

static enum tristate is_program(const char *path)
{
	return access(path, X_OK) == 0 ? TRISTATE_YES : TRISTATE_NO;
}

/* ---- the host's ------------------------------------------------------------------------------ */

/* The module's version: of the one that is loaded, else of the one that would be. */
static void inspect_module(char version[HOST_VERSION_MAX])
{
	static const char *const modinfo[] = {"/usr/sbin/modinfo", "/sbin/modinfo"};
	char text[TEXT_BYTES];
	if (vt_read_file("/proc/drbd", text, sizeof text, NULL) == 0) {
		host_version_of(text, version);
		return;
	}
	for (int i = 0; i < 2 && !version[0]; i++) {
		int rc = host_run(modinfo[i], "--field=version", "drbd", text, sizeof text);
		if (rc == 0)
			host_version_of(text, version);
		else if (rc > 0)
			snprintf(version, HOST_VERSION_MAX, "none");
	}
}

static void inspect_programs(struct host_inventory *h)
{
	struct host_drbd *d = &h->drbd;
	char text[4096];
	if (host_run(DRBDADM, "--version", NULL, text, sizeof text) == 0) {
		const char *at = strstr(text, "DRBDADM_VERSION=");
		host_version_of(at ? at : text, h->own.version[HOST_DRBD_UTILS]);
	}
	d->agent = is_program(AGENT);
	for (int m = CONFIG_DRBD_8_4; m <= CONFIG_DRBD_9; m++)
		d->scripts[m] = is_program(config_drbd_script(m, false)) == TRISTATE_YES
				    ? is_program(config_drbd_script(m, true))
				    : TRISTATE_NO;
}

static void mark_links(const struct host_ask *a)
{
	struct host_inventory *h = a->host;
	for (unsigned i = 0; i < host_units(a->f); i++)
		for (unsigned k = 0; a->f->unit[i].drbd && k < h->drbd.resources; k++)
			if (strcmp(h->drbd.resource[k].name, a->f->unit[i].name) == 0 &&
			    strcmp(h->drbd.resource[k].connection, "Connected") == 0)
				h->cluster.link_up[i] = TRISTATE_YES;
}

void host_ask_drbd(const struct host_ask *a, [[maybe_unused]] unsigned number)
{
	struct host_drbd *d = &a->host->drbd;
	struct utsname u;
	char text[TEXT_BYTES];
	if (uname(&u) == 0)
		snprintf(d->uname, sizeof d->uname, "%.*s", VT_HOST_NAME_MAX, u.nodename);
	inspect_module(a->host->own.version[HOST_DRBD]);
	inspect_programs(a->host);
	/* without a module loaded drbdsetup would load one */
	if (access("/proc/drbd", F_OK) == 0 &&
	    host_run(DRBDSETUP, "status", "--verbose", text, sizeof text) == 0)
		host_status_parse(d, text);
	mark_links(a);
}

/* ---- a unit's file --------------------------------------------------------------------------- */

/* Whether drbdadm takes the file, and all others beside it. */
static void ask_drbdadm(struct host_volume *v, const char *unit)
{
	char text[4096];
	const struct vt_run how = {VT_DROP, VT_CAPTURE, .captured = text, .cap = sizeof text};
	if (vt_run_with(ARGV(DRBDADM, "dump", unit), RUN_MS, &how) > 0)
		host_first_drbdadm_error(text, v->refused, sizeof v->refused);
}

/* Stores the file's hash in out. Returns 0, or a positive errno. */
static int hash_file(const char *path, size_t cap, char out[VT_HASH_MAX])
{
	g_autofree char *text = g_malloc(cap);
	struct vt_fail fail = {.code = 0};
	int rc = vt_read_file(path, text, cap, &fail);
	if (rc == 0)
		vt_digest_text(text, out);
	return -rc;
}

static void inspect_files(const struct host_ask *a, struct host_volume *v,
			  const struct vt_unitconf *u)
{
	char path[HOST_DEFINITION_MAX];
	struct host_unit_facts *unit_facts = host_facts_unit(&a->host->own, u->name);
	char hash[VT_HASH_MAX];
	v->definition_error = hash_file(host_definition(u, path), XML_BYTES_MAX,
					unit_facts ? unit_facts->definition : hash);
	snprintf(path, FILE_MAX, RES_DIR "/%s.res", u->name);
	v->res_error = hash_file(path, TEXT_BYTES, v->res);
	if (v->res_error == 0)
		ask_drbdadm(v, u->name);
	snprintf(path, FILE_MAX, "drbd@%s.service", u->name);
	v->boot = host_wanted_at_boot(path) ? TRISTATE_YES : TRISTATE_NO;
	snprintf(path, FILE_MAX, "drbd@%s.target", u->name);
	if (host_wanted_at_boot(path))
		v->boot = TRISTATE_YES;
}

/* ---- its volume ------------------------------------------------------------------------------ */

/*
 * Returns true, and describes it in out, if a device of LVM, RAID or the like is built on this one.
 */
static bool find_holder(dev_t device, char *out, size_t cap)
{
	char path[128];
	snprintf(path, sizeof path, "/sys/dev/block/%u:%u/holders", major(device), minor(device));
	VT_DIR_EACH (e, path)
		if (strncmp(e.name, "drbd", 4) != 0) {
			snprintf(out, cap, "part of %.64s", e.name);
			return true;
		}
	return false;
}

static void inspect_use(struct host_volume *v, const char *path, dev_t device)
{
	char real[4096];
	char *text = g_malloc(XML_BYTES_MAX);
	g_autoptr(vt_mount_table) mounts = mnt_new_table_from_file(VT_OWN_MOUNTS);
	const char *dir = host_mounted_at(mounts, device);
	if (dir)
		snprintf(v->used, sizeof v->used, "mounted at %.127s", dir);
	else if (realpath(path, real) &&
		 vt_read_file("/proc/swaps", text, XML_BYTES_MAX, NULL) == 0 &&
		 host_is_swap(text, real))
		snprintf(v->used, sizeof v->used, "swap");
	else
		find_holder(device, v->used, sizeof v->used);
	g_free(text);
}

static void inspect_meta(struct host_volume *v, int fd)
{
	void *block = NULL;
	if (v->bytes < HOST_META_BYTES ||
	    posix_memalign(&block, HOST_META_BYTES, HOST_META_BYTES) != 0)
		return;
	off_t at = (off_t)(v->bytes / HOST_META_BYTES * HOST_META_BYTES - HOST_META_BYTES);
	if (pread(fd, block, HOST_META_BYTES, at) == HOST_META_BYTES)
		v->meta = host_meta_of(block);
	free(block);
}

static void inspect_disk(struct host_volume *v, const char *path)
{
	struct stat st;
	/*
	 * O_DIRECT is needed because DRBD's writes bypass the page cache, which must not keep stale
	 * data.
	 */
	int fd = open(path, O_RDONLY | O_DIRECT | O_CLOEXEC | O_NONBLOCK);
	if (fd < 0) {
		v->disk_error = errno == EINVAL ? ENOTBLK : errno;
		return;
	}
	if (fstat(fd, &st) != 0 || !S_ISBLK(st.st_mode))
		v->disk_error = ENOTBLK;
	else if (ioctl(fd, BLKGETSIZE64, &v->bytes) != 0)
		v->disk_error = errno;
	if (v->disk_error == 0) {
		inspect_meta(v, fd);
		inspect_use(v, path, st.st_rdev);
	}
	close(fd);
}

void host_ask_volume(const struct host_ask *a, unsigned number)
{
	struct host_volume *v = &a->host->volume[number];
	const struct config_unit *u = host_model_unit(a->f, number);
	inspect_files(a, v, &a->f->unit[number]);
	if (u)
		inspect_disk(v, u->drbd_disk);
}
