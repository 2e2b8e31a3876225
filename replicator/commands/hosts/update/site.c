// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Checks that the site is ready for an update, and stores the update's state in Pacemaker. The
 * check runs for the plan, and again before each standby.
 */
#include <string.h>

#include "base/conf/unitfile.h"
#include "base/files/dir.h"
#include "cluster/pacemaker/change.h"
#include "commands/hosts/update/update.h"

const char *update_peer_of(const struct job *job, const char *host)
{
	return strcmp(host, job->self) == 0 ? job->other : job->self;
}

bool update_is_online(const struct job *job, const char *host)
{
	const struct pacemaker_node *node = job_node(job, host);
	return node && node->online;
}

int update_store(const struct job *job, const struct vt_update *u, struct vt_fail *fail)
{
	char value[VT_UPDATE_TEXT];
	return pacemaker_set_attribute(update_peer_of(job, u->host), VT_UPDATE_ATTRIBUTE,
				       vt_update_value(u, value), fail);
}

int update_forget(const char *waiting_host, struct vt_fail *fail)
{
	return pacemaker_set_attribute(waiting_host, VT_UPDATE_ATTRIBUTE, NULL, fail);
}

void update_log(const char *event)
{
	vt_job_log(&(struct vt_job){.command = "vmtwin update"}, "", event);
}

bool update_runs_on(const struct status_unit *unit, const char *host)
{
	return status_vm_is_up(unit) && strcmp(unit->vm.host, host) == 0;
}

bool update_prefers(const struct status_unit *unit, const char *host)
{
	char prefer[VT_HOST_NAME_MAX + 1] = "";
	vt_unitfile_value(VT_UNIT_DIR, unit->name, "prefer", prefer, sizeof prefer);
	return strcmp(prefer, host) == 0;
}

long update_moves_s(const struct job *job, const char *host)
{
	const struct status_list *list = &job->site->list;
	long sum = 0;
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++)
		sum += update_runs_on(u, host) ? vt_move_time_s(status_move_time(u)) : 0;
	return sum;
}

static int check_host(const struct job *job, int i, bool restart, struct vt_fail *fail)
{
	char names[VT_UNPROTECTED_TEXT];
	const char *host = i ? job->other : job->self;
	const struct pacemaker_node *node = job_node(job, host);
	const struct vt_unprotected *vms = &job->site->list.host[i].unprotected;
	if (node && node->standby)
		return vt_fail(fail, -EBUSY, "%s is in standby; run `%s`", host,
			       VT_SHELL("vmtwin", "unstandby", host));
	if (!job_is_in_service(job->crm, host))
		return vt_fail(fail, -EBUSY, "%s is not in service; see `vmtwin status`", host);
	if (vms->count > 0 && !restart)
		return vt_fail(fail, -EBUSY,
			       "a reboot of %s would end the VMs that are not protected: %s. "
			       "Protect them, shut them down, or add --restart",
			       host, vt_unprotected_text(vms, names));
	return 0;
}

static int check_unit(const struct job *job, const char *name, bool restart, struct vt_fail *fail)
{
	char why[STATUS_LIVE_TEXT];
	struct vt_unitconf conf;
	bool disabled = false;
	const struct status_unit *unit = status_find(&job->site->list, name);
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, name, fail) < 0)
		return -EINVAL;
	if (conf.drbd)
		return vt_fail(fail, -ENOTSUP,
			       "%s is on DRBD, whose resync this command cannot wait "
			       "for; " VT_MANUAL "reference/BY-HAND.md has the single steps",
			       name);
	if (!job_has_mirror(job, name, &disabled) || disabled)
		return 0;
	if (!unit ||
	    job_evaluate_goal(&(struct job_aim){.goal = JOB_GREEN}, unit, job->crm) != JOB_REACHED)
		return vt_fail(fail, -EBUSY, "%s is not green; see `vmtwin status`", name);
	if (status_vm_is_up(unit) && !restart && status_live(unit, why) == STATUS_LIVE_NO)
		return vt_fail(fail, -EBUSY,
			       "%s cannot move live: %s. To have it shut down and started, add "
			       "--restart",
			       name, why);
	return 0;
}

int update_check_site(const struct job *job, bool restart, struct vt_fail *fail)
{
	char **names = NULL;
	int rc = 0, count = vt_unit_files(VT_UNIT_DIR, &names);
	if (count < 0)
		return vt_fail(fail, count, "cannot read " VT_UNIT_DIR ": %s", strerror(-count));
	for (int i = 0; i < 2 && rc == 0; i++)
		rc = check_host(job, i, restart, fail);
	for (int i = 0; i < count && rc == 0; i++)
		rc = check_unit(job, names[i], restart, fail);
	vt_unit_files_free(names, count);
	return rc;
}
