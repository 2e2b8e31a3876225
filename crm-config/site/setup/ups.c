// SPDX-License-Identifier: GPL-2.0-or-later
/* `vmtwin setup --ups`: has the UPS's software shut the whole site down. */
#include "crm-config/site/host/ups.h"

#include <glib.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/files/replace.h"
#include "crm-config/site/setup/setup.h"

#define NO_UPS "neither NUT nor apcupsd watches a UPS"

/* upsmon.conf has a password, and NUT's group must still be able to read it. */
static int rewrite(struct setup *s, const struct host_ups_file *f)
{
	struct stat st = {.st_mode = f->mode};
	if (!f->text)
		return 0;
	if (!f->mode && stat(f->path, &st) != 0)
		return setup_fail(s, "cannot read %s: %s", f->path, strerror(errno));
	g_autofree char *real = realpath(f->path, NULL); /* a link stays one */
	int rc = vt_write_file(real ? real : f->path,
			       (struct vt_new_file){f->text, strlen(f->text),
						    .mode = st.st_mode & 07777, .owner = &st});
	if (rc < 0)
		return setup_fail(s, "cannot write %s: %s", f->path, strerror(-rc));
	s->changed = true;
	return 0;
}

static int connect_ups(struct setup *s, const struct host_ups *ups)
{
	if (ups->program && !s->options.dry_run) {
		if (rewrite(s, &ups->file[1]) < 0 ||
		    (!ups->by_hand && rewrite(s, &ups->file[0]) < 0) ||
		    setup_run(s, NULL, SYSTEMCTL("try-restart", ups->service)) < 0)
			return -EIO;
	}
	if (ups->by_hand)
		return setup_fail(s, "%s %s", ups->file[0].path, ups->by_hand);
	return 0;
}

static int connect_here(struct setup *s, bool *found)
{
	struct host_ups ups;
	host_ups_inspect(&ups);
	*found = ups.program;
	int rc = connect_ups(s, &ups);
	if (rc == 0 && *found)
		printf("%s: %s %s `" HOST_UPS_COMMAND "` when the battery runs out\n", s->self,
		       ups.program, s->options.dry_run ? "would run" : "runs");
	else if (rc == 0)
		printf("%s: " NO_UPS "\n", s->self);
	host_ups_free(&ups);
	return rc;
}

int setup_answer_ups(struct setup *s)
{
	bool found;
	if (setup_inspect_local(s) < 0 || connect_here(s, &found) < 0)
		return -EINVAL;
	return 0;
}

int setup_connect_ups(struct setup *s)
{
	bool found;
	if (setup_inspect_local(s) < 0 || connect_here(s, &found) < 0)
		return -EINVAL;
	if (s->options.dry_run)
		return 0;
	if (setup_errand(s, "setup-ups") != 0)
		return setup_fail(s, "the UPS is not connected on %s: %s", s->peer, s->output);
	fputs(s->output, stdout);
	if (!found && strstr(s->output, NO_UPS))
		return setup_fail(s, "set NUT or apcupsd up first, so that it sees the UPS");
	return 0;
}
