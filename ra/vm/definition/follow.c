// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Saving takes two processes: this one talks to libvirt, and its child uses the file system, which
 * may hang. The child reads the files first, then asks for libvirt's texts and saves them.
 */
#include "ra/vm/definition/follow.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/process/child.h"
#include "ra/vm/definition/definition.h"
#include "vm/disks/disks.h"
#include "vm/files/file.h"
#include "ra/vm/history/history.h"
#include "vm/disks/spare.h"
#include "ra/vm/definition/settle.h"
#include "ra/vm/storage/dirty.h"
#include "ra/vm/storage/states.h"
#include "ra/vm/storage/tpm.h"
#include "ra/vm/storage/unmirrored.h"
#include "ra/vm/storage/volumes.h"
#include "ra/vm/monitor/saver.h"

/* In memory that both processes share: a report for each kind of file. */
struct reports {
	struct vm_report definition, tpm, history[VM_KINDS];
	char unmirrored[VM_DISK_NAME];
	struct vt_conditions conditions;
	struct vm_states states;
	enum vm_followed followed;
};

void vm_report(struct vm_report *r, const char *level, const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(r->text, sizeof r->text, fmt, ap);
	va_end(ap);
	r->level = level;
}

/* ---- the child ------------------------------------------------------------------------------- */

/*
 * Reads until the other side closes the socket, and returns the texts, which the caller frees.
 * Returns NULL unless there are at least the three texts of struct vm_libvirt_xml.
 */
static char *receive(int fd, const char **end)
{
	char *text = NULL, bytes[4096];
	size_t len = 0;
	FILE *out = open_memstream(&text, &len);
	ssize_t n = 0;
	while (out && (n = read(fd, bytes, sizeof bytes)) > 0)
		fwrite(bytes, 1, (size_t)n, out);
	if (!out || fclose(out) != 0)
		return NULL;
	*end = text + len;
	int texts = 0;
	for (size_t i = 0; i < len && texts < 3; i++)
		texts += text[i] == '\0';
	if (n == 0 && texts == 3 && text[len - 1] == '\0')
		return text;
	free(text);
	return NULL;
}

static void save(const struct vm *vm, struct records *records, struct reports *reports,
		 const char *xml, const char *end)
{
	const char *live = xml + strlen(xml) + 1, *backup = live + strlen(live) + 1;
	const struct vm_libvirt_xml reported = {.xml = xml, .live = live, .backup = backup};
	if (!vm_directory_is_here(vm->directory))
		return;
	bool saved = vm_definition_save(vm, records, &reported, &reports->definition);
	vm_unmirrored_report(vm, live, records->inventory, reports->unmirrored);
	bool all = vm_history_save(vm, backup + strlen(backup) + 1, end, reports->history);
	vm_tpm_save(vm, live, &reports->tpm);
	DEF_AUTO struct def_vm def = def_read(live);
	vm_spare_list(&def, vm->directory, &reports->states);
	vm_states_keep(vm, &reports->states);
	reports->followed = all && saved ? VM_SAVED : VM_UNSAVED;
	for (int i = 0; i < VM_KINDS; i++)
		if (reports->history[i].level && strcmp(reports->history[i].level, "warning") == 0)
			reports->followed = VM_UNSAVED;
}

static void run_child(const struct vm *vm, struct reports *reports, int fd)
{
	int null = open("/dev/null", O_RDWR | O_CLOEXEC);
	for (int i = 0; null >= 0 && i < 3; i++)
		dup2(null, i); /* the child must not keep the action's output open */
	if (vm_has_unfinished_move(vm)) {
		reports->followed = VM_UNSETTLED;
		_exit(0);
	}
	struct records *records = vm_definition_begin_save(vm, &reports->definition);
	if (!records || send(fd, "", 1, MSG_NOSIGNAL) != 1)
		_exit(1);
	const char *end;
	char *texts = receive(fd, &end);
	if (texts)
		save(vm, records, reports, texts, end);
	records_free(&records);
	vm_dirty_watch(vm, &reports->conditions);
	_exit(0);
}

/* ---- this process ---------------------------------------------------------------------------- */

bool vm_send_text(int fd, const char *text)
{
	size_t len = text ? strlen(text) + 1 : 0;
	while (len > 0) {
		ssize_t n = send(fd, text, len, MSG_NOSIGNAL);
		if (n < 0)
			return false;
		text += n;
		len -= (size_t)n;
	}
	return text != NULL;
}

/*
 * libvirtd logs an error if it is asked for a backup job and there is none. Its calls that report
 * jobs wait for QEMU, which may hang with its disk. Reading the domain's status file does not wait.
 */
static bool may_have_backup(const struct vm *vm)
{
	char path[sizeof VM_STATUS_DIR + sizeof vm->domain + 8];
	struct vt_fail doubt, fail = {.code = 0};
	if (!vm_is_local_qemu(vm))
		return true;
	snprintf(path, sizeof path, VM_STATUS_DIR "/%s.xml", vm->domain);
	g_autofree char *status = vm_read_file(path, &doubt, &fail);
	return status ? strstr(status, "<domainbackup") != NULL : fail.code != -ENOENT;
}

/*
 * The live XML is read before and after the persistent definition. If a snapshot or a pivot came in
 * between, the two would seem to disagree, so nothing is sent. That change wakes the saver again.
 */
static void send_texts(const struct vm *vm, virDomainPtr dom, int fd)
{
	g_autofree char *before = virDomainGetXMLDesc(dom, 0);
	if (!before)
		return;
	g_autofree char *xml = virDomainGetXMLDesc(dom, VM_INACTIVE);
	if (!xml)
		return;
	g_autofree char *after = virDomainGetXMLDesc(dom, 0);
	if (!after || !vm_disks_same_images(before, after))
		return;
	g_autofree char *live = vm_volumes_as_files(vm, after);
	if (!live)
		return;
	g_autofree char *backup = NULL;
	if (may_have_backup(vm))
		backup = virDomainBackupGetXMLDesc(dom, 0);
	if (vm_send_text(fd, xml) && vm_send_text(fd, live) &&
	    vm_send_text(fd, backup ? backup : ""))
		vm_history_send(dom, fd);
}

static bool wait_for(int fd, uint64_t end_ns)
{
	struct pollfd p = {.fd = fd, .events = POLLIN};
	return poll(&p, 1, vt_ms_until(end_ns)) == 1;
}

/* Serves the child until it ends. Returns false if it took too long and was killed. */
static bool serve_child(const struct vm *vm, virDomainPtr dom, pid_t pid, int fd, int limit_ms)
{
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	char ready;
	if (wait_for(fd, end_ns) && recv(fd, &ready, 1, 0) == 1)
		send_texts(vm, dom, fd);
	shutdown(fd, SHUT_WR);
	return vt_child_finish(pid, vt_ms_until(end_ns)) != -ETIMEDOUT;
}

static void follow_in_child(struct vm *vm, virDomainPtr dom, struct reports *reports, int limit_ms)
{
	int fd[2];
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fd) != 0)
		return;
	pid_t pid = vt_child_fork();
	if (pid == 0) {
		close(fd[0]);
		run_child(vm, reports, fd[1]);
	}
	close(fd[1]);
	if (pid > 0 && !serve_child(vm, dom, pid, fd[0], limit_ms))
		ocf_log(vm->run, "notice",
			"could not compare %s with libvirt's definition within %d ms, because "
			"libvirt or the mirror does not answer; the next monitor tries again",
			vm->config, limit_ms);
	const struct vm_report *messages[] = {&reports->definition, &reports->tpm,
					      &reports->history[0], &reports->history[1]};
	for (int i = 0; pid > 0 && i < VM_KINDS + 2; i++)
		if (messages[i]->level)
			ocf_log(vm->run, messages[i]->level, "%s", messages[i]->text);
	close(fd[0]);
}

void vm_follow(struct vm *vm, virDomainPtr dom, int limit_ms)
{
	if (!vm->directory[0] || !vt_path_inside(vm->config, vm->directory) || limit_ms <= 0)
		return;
	guard_doing(vm->note, "comparing %s with libvirt's definition", vm->config);
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	vm_tpm_keep(vm, dom);
	int turn = vm_saver_lock(vm, limit_ms);
	struct reports *reports = vt_child_memory(sizeof *reports);
	if (reports) {
		reports->states = vm->states;
		reports->conditions = vm->conditions;
		follow_in_child(vm, dom, reports, vt_ms_until(end_ns));
		memcpy(vm->unmirrored, reports->unmirrored, sizeof vm->unmirrored);
		vm->states = reports->states;
		vm->conditions = reports->conditions;
		vm->followed = reports->followed;
		munmap(reports, sizeof *reports);
	}
	vm_saver_unlock(turn);
	vm_saver_start(vm);
}
