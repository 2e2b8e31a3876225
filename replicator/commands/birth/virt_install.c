// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/birth/virt_install.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/fanotify.h>
#include <unistd.h>

#include "base/files/replace.h"
#include "vm/files/file.h"
#include "vm/unit/dirs.h"

#define VIRT_INSTALL "/usr/bin/virt-install"
#define RUN_MS (24 * 3600 * 1000) /* it may download a kernel, or fill a large disk with zeros */
#define DELETED " (deleted)"
#define END_OF_XML "</domain>\n"

const char *virt_install_refuses(const char *const *options, const char **why)
{
	static const struct {
		const char *option, *why;
	} refused[] = {
	    {"--name", "the name comes before the two dashes"},
	    {"-n", "the name comes before the two dashes"},
	    {"--connect", "the VM is made on this host"},
	    {"--dry-run", "put it before the two dashes"},
	    {"--noreboot", "give --stay-off before the two dashes instead"},
	    {"--print-xml", "vmtwin needs that output itself"},
	    {"--print-step", "vmtwin needs that output itself"},
	    {"--reinstall", "this command makes a new VM"},
	    {"--transient", "a protected VM is not forgotten when it stops"},
	    {"--destroy-on-exit", "the cluster runs the VM"},
	};
	for (; *options; options++)
		for (size_t i = 0; i < G_N_ELEMENTS(refused); i++) {
			size_t len = strcspn(*options, "=");
			*why = refused[i].why;
			if (strlen(refused[i].option) == len &&
			    strncmp(*options, refused[i].option, len) == 0)
				return refused[i].option;
		}
	return NULL;
}

/* ---- the files of the first boot ------------------------------------------------------------- */

/*
 * virt-install deletes them before it prints the XML. An event of fanotify keeps its file until it
 * is read, and then opens it, so none can be missed.
 */
static int watch_scratch(void)
{
	int fd = fanotify_init(FAN_CLASS_NOTIF | FAN_CLOEXEC | FAN_NONBLOCK, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	if (fanotify_mark(fd, FAN_MARK_ADD, FAN_CLOSE_WRITE | FAN_EVENT_ON_CHILD, AT_FDCWD,
			  VIRT_INSTALL_SCRATCH) == 0)
		return fd;
	int rc = -errno;
	close(fd);
	return rc;
}

static void close_file(void *fd)
{
	close(GPOINTER_TO_INT(fd));
}

/* A later file of the same name has replaced the earlier one. */
static void take_files(int watch, GHashTable *files)
{
	struct fanotify_event_metadata event;
	while (read(watch, &event, sizeof event) == sizeof event) {
		g_autofree char *path =
		    g_file_read_link(VT_WORD("/proc/self/fd/%d", event.fd), NULL);
		if (!path)
			continue;
		if (g_str_has_suffix(path, DELETED))
			path[strlen(path) - strlen(DELETED)] = '\0';
		g_hash_table_replace(files, g_strdup(vm_file_name(path)),
				     GINT_TO_POINTER(event.fd));
	}
}

enum exit_code virt_install_save(struct job *job, const struct virt_install *v, const char *name,
				 const char *folder)
{
	void *fd;
	if (!g_hash_table_lookup_extended(v->files, name, NULL, &fd))
		return job_fail(job, "virt-install's file %s was not seen in " VIRT_INSTALL_SCRATCH,
				name);
	g_autoptr(GMappedFile) file = g_mapped_file_new_from_fd(GPOINTER_TO_INT(fd), false, NULL);
	int rc = -EIO;
	if (file)
		rc = vt_write_file(VT_WORD("%s/%s", folder, name),
				   (struct vt_new_file){g_mapped_file_get_contents(file),
							g_mapped_file_get_length(file),
							.mode = 0600});
	if (rc < 0)
		return job_fail(job, "cannot copy %s to %s: %s", name, folder, strerror(-rc));
	return EX_DONE;
}

/* ---- the program ----------------------------------------------------------------------------- */

/* vmtwin's options come last, so that they also overrule abbreviated ones. */
static GStrv command_of(const struct job *job, const char *typed, bool dry_run)
{
	g_auto(GStrv) lines = g_strsplit(typed, "\n", -1);
	g_autoptr(GStrvBuilder) argv = g_strv_builder_new();
	g_strv_builder_add_many(argv, "/usr/bin/env", "--chdir", lines[0], VIRT_INSTALL, NULL);
	g_strv_builder_addv(argv, (const char **)lines + 1);
	g_strv_builder_add_many(argv, "--connect", VT_LIBVIRT_URI, "--name", job->unit,
				"--print-xml", "all", dry_run ? "--dry-run" : NULL, NULL);
	return g_strv_builder_end(argv);
}

/* A </domain> within the text, as in <metadata>, is indented. */
static bool take_definitions(const char *output, struct virt_install *v)
{
	const char *end = strstr(output, "\n" END_OF_XML);
	if (!end || !g_str_has_prefix(output, "<domain"))
		return false;
	end += strlen("\n" END_OF_XML);
	v->final = g_strndup(output, (size_t)(end - output));
	if (g_str_has_prefix(end, "<domain")) {
		v->first = v->final;
		v->final = g_strdup(end);
	}
	return true;
}

/* The dry run shows virt-install's warnings, so the other one shows only the reason of a failure.
 */
static enum exit_code run(struct job *job, const char *typed, bool dry_run, struct virt_install *v)
{
	g_auto(GStrv) argv = command_of(job, typed, dry_run);
	const struct vt_run how = {VT_CAPTURE, dry_run ? VT_INHERIT : VT_CAPTURE_SEPARATELY,
				   .captured = job->output, .cap = JOB_OUTPUT_MAX,
				   .keep_fd = job->lock};
	job->output[0] = '\0';
	int code = vt_run_with((const char *const *)argv, RUN_MS, &how);
	if (code != 0 && dry_run)
		return job_fail(job, "virt-install does not accept these options");
	if (code != 0)
		return job_fail(job, "virt-install has failed: %s", g_strchomp(job->output));
	if (take_definitions(job->output, v))
		return EX_DONE;
	vt_replace_control_chars(job->output);
	fputs(job->output, stdout); /* such as its help */
	return job_fail(job, "virt-install has made no VM with these options");
}

enum exit_code virt_install_run(struct job *job, const char *typed, bool dry_run,
				struct virt_install *v)
{
	*v = (struct virt_install){
	    .files = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, close_file)};
	if (access(VIRT_INSTALL, X_OK) != 0)
		return job_fail(job, "%s lacks virt-install; run `apt-get install virtinst`",
				job->self);
	/* Without it, virt-install would leave its files in a pool of its own. */
	dir_make(VIRT_INSTALL_SCRATCH, 0711);
	int watch = watch_scratch();
	enum exit_code code = run(job, typed, dry_run, v);
	if (watch >= 0) {
		take_files(watch, v->files);
		close(watch);
	} else if (code == EX_DONE && v->first && strstr(v->first, VIRT_INSTALL_SCRATCH)) {
		return job_fail(job, "cannot watch " VIRT_INSTALL_SCRATCH " with fanotify: %s",
				strerror(-watch));
	}
	return code;
}

void virt_install_free(struct virt_install *v)
{
	g_free(v->final);
	g_free(v->first);
	if (v->files)
		g_hash_table_destroy(v->files);
}
