// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Polls the site. vmtwind is cheap to query, and is queried each time. Pacemaker is expensive, so
 * it is queried when something changes, and then at growing intervals.
 */
#include "monitoring/watch/watch.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/files/read_file.h"
#include "base/paths.h"
#include "base/text/text.h"
#include "protocol/ipc/ask_daemon.h"
#include "protocol/ipc/ask_worker.h"
#include "cluster/pacemaker/ask.h"
#include "monitoring/status/versions.h"
#include "monitoring/unitless/jobs.h"
#include "monitoring/watch/mounts.h"

#define CIB_FILE "/var/lib/pacemaker/cib/cib.xml"
#define DEFINED_VMS "/etc/libvirt/qemu"
#define CRM_PAUSE_MAX_S 30
/* Pacemaker is left alone for this many times as long as its answer took. */
#define CRM_REST_FACTOR 10
#define CRM_REST_MAX_MS 3000
#define CRM_LATE_MAX 8 /* late answers in a row; they take about a minute */
#define WORKER_MS 500
#define WORKERS_MS 3000
#define NS_PER_S (1000 * VT_NS_PER_MS)

uint64_t watch_file_signature(const char *path, uint64_t seed)
{
	struct stat st = {.st_ino = 0};
	stat(path, &st);
	const int64_t facts[] = {(int64_t)st.st_ino, st.st_ctim.tv_sec, st.st_ctim.tv_nsec};
	return XXH3_64bits_withSeed(facts, sizeof facts, seed);
}

static uint64_t sign_text(const char *text, uint64_t seed)
{
	return XXH3_64bits_withSeed(text, strlen(text), seed);
}

/* Hashes the site's states, without the numbers and texts that change all the time. */
static uint64_t sign_states(const struct watch *w)
{
	uint64_t sum = watch_file_signature(CIB_FILE, w->report[0].stir ^ w->report[1].stir);
	for (unsigned i = 0; i < w->site.list->unitless_count; i++) {
		const struct vt_job *job = &w->site.list->unitless[i].job;
		const long facts[] = {job->phase, job->runs};
		sum = XXH3_64bits_withSeed(facts, sizeof facts, sum);
	}
	for (const struct status_unit *u = w->site.list->unit;
	     u < w->site.list->unit + w->site.list->count; u++)
		for (const struct status_host *h = u->host; h < u->host + 2; h++) {
			const long facts[] = {h->state,
					      h->colour,
					      h->uptodate,
					      h->ready.state,
					      h->gone,
					      h->stop_s >= 0,
					      vt_progress_runs(&h->memory)};
			sum = XXH3_64bits_withSeed(facts, sizeof facts, sign_text(h->fenced, sum));
			sum = XXH3_64bits_withSeed(&h->conditions, sizeof h->conditions, sum);
		}
	return sum;
}

/* ---- vmtwind --------------------------------------------------------------------------------- */

/*
 * The hosts' names are remembered, so that the other host is still known when the last unit is
 * gone.
 */
static void learn_names(struct watch *w)
{
	struct watch_observer *o = &w->observer;
	for (int i = 0; i < 2; i++)
		if (o->sample.list.host[i].name[0])
			snprintf(o->host[i], sizeof o->host[i], "%s", o->sample.list.host[i].name);
	if (!o->host[0][0])
		gethostname(o->host[0], sizeof o->host[0] - 1);
	memcpy(w->report[0].host, o->host[0], sizeof o->host[0]);
}

/* The cluster's name distinguishes cloned sites. It is needed even while corosync does not run. */
static void learn_cluster(struct watch_observer *o)
{
	char text[VT_CONF_FILE_MAX];
	uint64_t signature = watch_file_signature(VT_COROSYNC_CONF, 0);
	if (signature != o->corosync_signature &&
	    (vt_read_file(VT_COROSYNC_CONF, text, sizeof text, NULL) < 0 ||
	     config_corosync_parse(&o->corosync, text, VT_COROSYNC_CONF, NULL) < 0))
		o->corosync.name[0] = '\0';
	o->corosync_signature = signature;
}

static void ask_daemon(struct watch *w)
{
	struct watch_observer *o = &w->observer;
	uint64_t before = o->sample.signature;
	bool answers = status_inspect_mirrors(&o->sample, "", NULL) == 0;
	if (!answers)
		status_inspect_workers(&o->sample, "");
	w->changed = w->changed || o->sample.signature != before;
	w->report[0].vmtwind = answers;
	w->site.joined = answers && o->sample.list.joined;
	w->site.quorate = answers && strcmp(daemon_word(o->sample.page, "quorate"), "yes") == 0;
	learn_names(w);
	o->sample.list.unitless_count = 0;
	if (answers)
		unitless_find_jobs(&o->sample.list, "");
}

/* ---- Pacemaker ------------------------------------------------------------------------------- */

static void note_planned(struct alarm_site *site, const struct pacemaker_state *crm)
{
	site->maintenance = crm->maintenance;
	for (const struct pacemaker_node *n = crm->node; n < crm->node + crm->nodes; n++)
		for (int i = 0; i < 2; i++)
			if (strcmp(n->name, site->host[i]) == 0) {
				site->standby[i] = n->standby && !n->standby_on_fail;
				site->maintenance = site->maintenance || n->maintenance;
			}
}

static bool is_changing(const struct pacemaker_state *crm)
{
	for (const struct pacemaker_resource *r = crm->resource; r < crm->resource + crm->resources;
	     r++)
		if (r->kind == PACEMAKER_VM && r->pending[0])
			return true;
	return false;
}

/* The last state is kept after one missing answer, and after several late ones from a busy host. */
static void ask_pacemaker(struct watch *w)
{
	struct watch_observer *o = &w->observer;
	uint64_t begun_ns = vt_boottime_ns();
	struct vt_fail why = {};
	struct pacemaker_state *crm = pacemaker_ask(PACEMAKER_STATUS_TIMEOUT_MS, &why);
	o->crm_late = why.code == PACEMAKER_LATE;
	o->crm_misses = crm ? 0 : o->crm_misses + 1;
	if (crm || o->crm_misses > (o->crm_late ? CRM_LATE_MAX : 1)) {
		free(o->crm);
		o->crm = crm;
	}
	if (crm)
		note_planned(&w->site, crm);
	if (crm ? is_changing(crm) : o->crm != NULL)
		o->crm_pause_s = 0;
	long rest_ms = (long)((vt_boottime_ns() - begun_ns) / VT_NS_PER_MS) * CRM_REST_FACTOR;
	o->crm_rest_ns = vt_boottime_in_ms(rest_ms < CRM_REST_MAX_MS ? rest_ms : CRM_REST_MAX_MS);
	o->crm_due_ns = vt_boottime_in_ms(o->crm_pause_s * 1000);
	o->crm_pause_s = o->crm_pause_s < CRM_PAUSE_MAX_S ? o->crm_pause_s + o->crm_pause_s / 2 + 1
							  : CRM_PAUSE_MAX_S;
	w->changed = true;
}

static void follow_pacemaker(struct watch *w, bool stirred)
{
	struct status_vm unseen = {.state = VT_VM_UNKNOWN,
				   .host = "",
				   .text = "Pacemaker does not answer on this host",
				   .command = w->observer.crm_late ? "" : "pcs cluster start",
				   .colour = VT_ORANGE};
	struct watch_observer *o = &w->observer;
	uint64_t now = vt_boottime_ns();
	if (stirred)
		o->crm_due_ns = o->crm_pause_s = 0;
	if (o->sample.list.count > 0 && now >= o->crm_due_ns && now >= o->crm_rest_ns)
		ask_pacemaker(w);
	if (o->crm)
		status_inspect_vms(&o->sample, o->crm);
	if (!o->crm && !o->crm_late && status_is_too_old(&o->sample.list, 0)) {
		unseen.text = VT_TOO_OLD("this host");
		unseen.command = "";
	}
	for (unsigned i = 0; !o->crm && i < o->sample.list.count; i++)
		status_take_vm(&o->sample.list.unit[i], &unseen);
	w->site.crm = o->crm;
	w->report[0].pacemaker = o->crm != NULL;
}

/* ---- the workers, and libvirt ---------------------------------------------------------------- */

static void take_figures(struct alarm_figures *f, const struct alarm_figures *before,
			 const struct vt_kv *reply, uint64_t elapsed_ms)
{
	for (unsigned i = 0; i < VT_FIGURES; i++)
		f->value[i] = strtoull(daemon_word(reply, vt_figure_name[i]), NULL, 10);
	vt_text_line(f->loss, sizeof f->loss, daemon_word(reply, "loss"));
	if (before && f->value[VT_WRITE_BYTES] >= before->value[VT_WRITE_BYTES])
		f->write_bytes_per_s = (f->value[VT_WRITE_BYTES] - before->value[VT_WRITE_BYTES]) *
				       1000 / (elapsed_ms + 1);
}

static void ask_workers(struct watch *w)
{
	static struct alarm_figures fresh[VT_UNITS_MAX]; /* large */
	struct alarm_host_report *own = &w->report[0];
	struct vt_kv reply;
	uint64_t now = vt_boottime_ns(), end_ns = vt_boottime_in_ms(WORKERS_MS);
	unsigned count = 0;
	for (unsigned i = 0; i < w->site.list->count && vt_ms_until(end_ns) > 0; i++) {
		const char *unit = w->site.list->unit[i].name;
		if (worker_ask(unit, "figures", WORKER_MS, &reply, NULL) != 0)
			continue;
		struct alarm_figures *f = &fresh[count++];
		*f = (struct alarm_figures){.write_bytes_per_s = 0};
		snprintf(f->unit, sizeof f->unit, "%s", unit);
		take_figures(f, alarm_figures_of(own, unit), &reply,
			     (now - w->observer.measured_ns) / VT_NS_PER_MS);
	}
	memcpy(own->unit, fresh, count * sizeof *fresh);
	own->units = count;
	w->observer.measured_ns = now;
}

static bool is_protected(const struct status_list *list, const char *domain)
{
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++)
		if (strcmp(u->domain, domain) == 0)
			return true;
	return false;
}

/*
 * Lists the unprotected VMs by their files, because libvirtd may hang, or sleep until it is called.
 */
static void list_vms(struct watch *w)
{
	struct alarm_host_report *own = &w->report[0];
	struct dirent **entries = NULL;
	int count = 0;
	if (own->vmtwind)
		count = scandir(DEFINED_VMS, &entries, NULL, alphasort);
	own->vms = 0;
	for (int i = 0; i < count; i++) {
		char *name = entries[i]->d_name, *suffix = strrchr(name, '.');
		if (suffix && suffix > name && strcmp(suffix, ".xml") == 0 &&
		    own->vms < ALARM_VMS_MAX) {
			*suffix = '\0';
			if (!is_protected(w->site.list, name))
				vt_text_line(own->vm[own->vms++], ALARM_VM_TEXT, name);
		}
		free(entries[i]);
	}
	free(entries);
}

void watch_observe(struct watch *w)
{
	struct watch_observer *o = &w->observer;
	ask_daemon(w);
	learn_cluster(o);
	w->site.now = time(NULL);
	w->site.clock_s = (int64_t)(vt_boottime_ns() / NS_PER_S);
	if (w->report[0].vmtwind)
		o->answered = w->site.now;
	/* A file in this directory is replaced at each change of a VM's state. */
	w->report[0].stir = watch_file_signature(VT_RUNNING_DIR, 0);
	uint64_t signature = sign_states(w);
	bool stirred = signature != o->signature;
	o->signature = signature;
	follow_pacemaker(w, stirred);
	w->measured = w->site.clock_s >= o->figures_due_s;
	if (w->measured)
		o->figures_due_s = w->site.clock_s + WATCH_FIGURES_S;
	if (!w->measured && !stirred)
		return;
	ask_workers(w);
	list_vms(w);
	watch_measure_mounts(w->report[0].mount);
	w->changed = true;
}
