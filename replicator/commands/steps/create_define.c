// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/steps/create_define.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/os/domain_files.h"
#include "base/process/spawn.h"
#include "base/files/temp_file.h"
#include "base/text/question.h"

#define VIRSH "/usr/bin/virsh"
#define VIRSH_MS 20000

static bool agrees(const struct vt_unitconf *c)
{
	return vt_ask_yes_no(stdout, VT_DEFAULT_YES,
			     "The cluster starts the VM from %s.xml among its files, and there is "
			     "none. Save libvirt's definition of '%s' there now?",
			     c->domain, c->domain);
}

/* Saves the definition atomically, and for root alone, because it may have console passwords. */
static int save(const struct create_job *job, const char *path)
{
	const char *const *argv = ARGV(VIRSH, "-q", "dumpxml", "--inactive", "--security-info",
				       "--domain", VT_DOMAIN_HERE(job->conf.domain));
	struct vt_temp_file temp;
	int dir = open(job->data, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (dir < 0)
		return -errno;
	int rc = vt_temp_open(&temp, dir);
	if (rc == 0) {
		rc = vt_run_to(argv, VIRSH_MS, temp.fd, VT_INHERIT);
		if (rc == 0 && (fsync(temp.fd) < 0 ||
				renameat(dir, temp.name, AT_FDCWD, path) < 0 || fsync(dir) < 0))
			rc = -errno;
		vt_temp_close(&temp);
	}
	close(dir);
	return rc;
}

bool create_offer_definition(const struct create_job *job, const char *path)
{
	if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO) || access(VIRSH, X_OK) != 0 ||
	    !agrees(&job->conf))
		return false;
	int rc = save(job, path);
	if (rc == 0)
		printf("  the VM's definition is saved in %s\n", path);
	else
		printf("  note: the definition could not be saved%s%s\n", rc < 0 ? ": " : "",
		       rc < 0 ? strerror(-rc) : "");
	return rc == 0;
}
