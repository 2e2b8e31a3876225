// SPDX-License-Identifier: GPL-2.0-or-later
#include "trial/start.h"

#include <fcntl.h>
#include <grp.h>
#include <libvirt/virterror.h>
#include <poll.h>
#include <pwd.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/os/pidfd.h"
#include "base/os/spawn.h"
#include "domain/qemu_proc.h"
#include "domain/volume.h"
#include "trial/copy.h"

#define NAME_BYTES (sizeof VT_TRIAL_PREFIX + VT_UNIT_NAME_MAX)
#define NVRAM_DIR "/var/lib/libvirt/qemu/nvram"
#define NVRAM_BYTES_MAX (128 << 20)
#define KILL_MS 5000
#define LOOK_MS 100

struct trial {
	const struct vt_unitconf *unit;
	char name[NAME_BYTES], nvram[sizeof NVRAM_DIR + NAME_BYTES + 16];
	struct trial_result *result; /* in memory that the parent shares */
	virConnectPtr conn;
	xmlNode *copy;
	struct trial_copy how;
	uid_t user; /* QEMU's */
	gid_t group;
	bool partly;
};

int trial_take_turn(int limit_ms)
{
	int fd = open(VT_RUN_DIR "/" TRIAL_SUFFIX, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	for (uint64_t end_ns = vt_boottime_in_ms(limit_ms); fd >= 0; poll(NULL, 0, LOOK_MS)) {
		if (flock(fd, LOCK_EX | LOCK_NB) == 0)
			return fd;
		if (vt_boottime_ns() >= end_ns) {
			close(fd);
			break;
		}
	}
	return -1;
}

void trial_tidy(const char *unit)
{
	char name[NAME_BYTES];
	struct vt_fail ignored;
	snprintf(name, sizeof name, VT_TRIAL_PREFIX "%s", unit);
	if (qemu_proc_find(name) > 0)
		qemu_proc_kill(name, KILL_MS, &ignored);
}

/* ---- the copy -------------------------------------------------------------------------------- */

static xmlDoc *take_xml(char *text)
{
	xmlDoc *doc = text ? vt_xml_read(text) : NULL;
	free(text);
	return doc;
}

static bool has_devices(void *ctx, const char *name)
{
	virNetworkPtr network = virNetworkLookupByName(ctx, name);
	xmlDoc *doc = network ? take_xml(virNetworkGetXMLDesc(network, 0)) : NULL;
	const char *mode =
	    vt_xml_attr(vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "forward"), "mode");
	bool has = strcmp(mode, "hostdev") == 0 || strcmp(mode, "passthrough") == 0;
	xmlFreeDoc(doc);
	if (network)
		virNetworkFree(network);
	return has;
}

/* A label is "+64055:+64055", or has names. */
static void take_user(struct trial *t, const char *label)
{
	char user[128];
	const char *group = label + strcspn(label, ":");
	snprintf(user, sizeof user, "%.*s", (int)(group - label), label);
	if (!*group++)
		return;
	const struct passwd *pw = getpwnam(user);
	const struct group *gr = getgrnam(group);
	t->user = pw ? pw->pw_uid : (uid_t)strtoul(user, NULL, 10);
	t->group = gr ? gr->gr_gid : (gid_t)strtoul(group, NULL, 10);
}

static void ask_security(struct trial *t)
{
	xmlDoc *doc = take_xml(virConnectGetCapabilities(t->conn));
	const xmlNode *host = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "host");
	for (const xmlNode *n = host ? host->children : NULL; n; n = n->next) {
		const char *model = vt_xml_text(vt_xml_child(n, "model"));
		t->how.selinux |= strcmp(model, "selinux") == 0;
		if (strcmp(model, "dac") == 0)
			take_user(t, vt_xml_text(vt_xml_child(n, "baselabel")));
	}
	take_user(t, vt_xml_text(vt_xml_child(trial_label_of(t->copy, "dac"), "label")));
	xmlFreeDoc(doc);
}

static bool qemu_may_read(const struct trial *t, const struct stat *st)
{
	return st->st_mode & (st->st_uid == t->user    ? S_IRUSR
			      : st->st_gid == t->group ? S_IRGRP
						       : S_IROTH);
}

/*
 * A real start gives the unit's images to QEMU's user, and a trial must not. They are that user's
 * while the VM runs on the other host. Outside the unit, only this host's files that the VM would
 * never write to are opened.
 */
static void take_layer(const struct vt_layer *l, void *ctx)
{
	struct trial *t = ctx;
	struct stat st;
	bool of_unit = l->place == VT_IN_UNIT;
	bool only_read = l->depth > 0 || vt_xml_child(l->disk, "readonly");
	if (l->error != 0 || (!of_unit && (l->place != VT_LOCAL || !only_read)) ||
	    stat(l->path, &st) != 0 || !S_ISREG(st.st_mode))
		return;
	if (of_unit && !qemu_may_read(t, &st))
		t->partly = true;
	else
		trial_add_disk(t->copy, &t->how, l->path, l->disk, of_unit);
}

static bool copy_nvram(const char *from, const char *to)
{
	int in = open(from, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	int out = in < 0 ? -1 : open(to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	struct stat st;
	bool whole = out >= 0 && fstat(in, &st) == 0 && st.st_size > 0 &&
		     sendfile(out, in, NULL, NVRAM_BYTES_MAX) == st.st_size;
	if (in >= 0)
		close(in);
	if (out >= 0)
		close(out);
	if (!whole)
		unlink(to);
	return whole;
}

/* NULL: there is no memory. Like all of the child's, it is not freed. */
static const char *make_copy(struct trial *t, xmlDoc *real)
{
	char files[VT_PATH_MAX + 8];
	const xmlNode *domain = xmlDocGetRootElement(real);
	xmlDoc *doc = xmlCopyDoc(real, 1);
	xmlChar *text = NULL;
	int len;
	if (!doc)
		return NULL;
	t->copy = xmlDocGetRootElement(doc);
	t->how =
	    (struct trial_copy){.name = t->name,
				.directory = t->unit->directory,
				.nvram =
				    copy_nvram(trial_nvram_of(domain), t->nvram) ? t->nvram : NULL,
				.has_devices = has_devices,
				.ctx = t->conn};
	trial_make_copy(t->copy, &t->how);
	ask_security(t);
	snprintf(files, sizeof files, "%s/data", t->unit->store);
	vt_layers_visit(vt_volume_walk(t->conn, t->unit->directory, files), domain, take_layer, t);
	xmlDocDumpMemoryEnc(doc, &text, &len, "UTF-8");
	return (const char *)text;
}

/* ---- its start ------------------------------------------------------------------------------- */

static void conclude(struct trial *t, enum trial_outcome outcome, const char *reason)
{
	t->result->outcome = outcome;
	trial_reason(t->result->reason, reason);
}

static void start_once(struct trial *t, const char *xml)
{
	char late[80];
	snprintf(late, sizeof late, "libvirt has not started it within %d s", TRIAL_LIMIT_S);
	conclude(t, TRIAL_FAILED, late); /* if this process is killed now */
	virDomainPtr dom =
	    virDomainCreateXML(t->conn, xml,
			       VIR_DOMAIN_START_PAUSED | VIR_DOMAIN_START_AUTODESTROY);
	if (dom) {
		conclude(t, t->partly ? TRIAL_PARTLY : TRIAL_PASSED, "");
		virDomainDestroy(dom);
		virDomainFree(dom);
		return;
	}
	conclude(t, TRIAL_FAILED, virGetLastErrorMessage());
	if (virConnectIsAlive(t->conn) != 1)
		t->result->outcome = TRIAL_UNSURE;
}

/*
 * An earlier copy may be stuck in a hook. To start another one of its name, libvirt would wait for
 * it with its list of domains locked, and keep all VMs from starting. Listing them waits without.
 */
static bool last_copy_is_gone(const struct trial *t)
{
	for (uint64_t end_ns = vt_boottime_in_ms(KILL_MS);; poll(NULL, 0, LOOK_MS)) {
		virDomainPtr *all = NULL;
		int count = virConnectListAllDomains(t->conn, &all, 0);
		bool there = count < 0;
		for (int i = 0; i < count; i++) {
			there |= strcmp(virDomainGetName(all[i]), t->name) == 0;
			virDomainFree(all[i]);
		}
		free(all);
		if (!there || vt_boottime_ns() >= end_ns)
			return !there;
	}
}

static void quiet(void *data, virErrorPtr error)
{
	(void)data;
	(void)error;
}

static void run_child(struct trial *t, const char *xml)
{
	xmlDoc *real = vt_xml_read(xml);
	if (!real || !vt_xml_is(xmlDocGetRootElement(real), "domain")) {
		conclude(t, TRIAL_UNSURE, "the definition is not the XML of a domain");
		return;
	}
	virSetErrorFunc(NULL, quiet);
	t->conn = virConnectOpen("qemu:///system");
	const char *copy = t->conn && last_copy_is_gone(t) ? make_copy(t, real) : NULL;
	if (copy)
		start_once(t, copy);
	/* A host does not turn orange for a mishap. */
	if (copy && t->result->outcome == TRIAL_FAILED)
		start_once(t, copy);
	if (t->conn)
		virConnectClose(t->conn); /* or libvirt logs an error */
}

/* In a child, because libvirt or the mount may hang. Its end also ends the copy. */
void trial_start(const struct vt_unitconf *unit, const char *xml, struct trial_result *out)
{
	struct trial t = {.unit = unit};
	long begun_ms = trial_now_ms();
	*out = (struct trial_result){.outcome = TRIAL_UNSURE, .reason = "libvirt does not answer"};
	t.result =
	    mmap(NULL, sizeof *out, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (t.result == MAP_FAILED)
		return;
	*t.result = *out;
	snprintf(t.name, sizeof t.name, VT_TRIAL_PREFIX "%s", unit->name);
	snprintf(t.nvram, sizeof t.nvram, NVRAM_DIR "/%s_VARS.fd",
		 t.name); /* as libvirt names it */
	trial_tidy(unit->name);
	unlink(t.nvram);
	vt_keep_children();
	pid_t pid = fork();
	if (pid == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		run_child(&t, xml);
		_exit(0);
	}
	struct pollfd end = {.fd = pid > 0 ? vt_pidfd_open(pid) : -1, .events = POLLIN};
	if (pid > 0 && poll(&end, 1, TRIAL_LIMIT_S * 1000) != 1)
		kill(pid, SIGKILL);
	if (pid > 0)
		waitpid(pid, NULL, WNOHANG);
	if (end.fd >= 0)
		close(end.fd);
	unlink(t.nvram);
	*out = *t.result;
	out->reason[sizeof out->reason - 1] = '\0';
	out->took_ms = trial_now_ms() - begun_ms;
	munmap(t.result, sizeof *out);
}
