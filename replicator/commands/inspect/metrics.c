// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin metrics: prints the state in Prometheus's text format. Each host reports its own part. */
#include <errno.h>
#include <json-c/json_pointer.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/files/replace.h"
#include "base/marks/outcome.h"
#include "base/ready/ready.h"
#include "base/report/state.h"
#include "base/report/states.h"
#include "commands/command.h"
#include "monitoring/status/spares.h"

#define NAMES(...) ((const char *const[]){__VA_ARGS__, NULL})

struct page {
	FILE *out;
	const struct json_object *state;
	const char *name; /* of the family that is being printed */
};

/* ---- the format ------------------------------------------------------------------------------ */

static void put_escaped(FILE *out, const char *text)
{
	for (; *text; text++)
		if (strchr("\\\"\n", *text))
			fprintf(out, "\\%c", *text == '\n' ? 'n' : *text);
		else
			fputc(*text, out);
}

static void put_label(FILE *out, const char *name, const char *value)
{
	if (!name || !value[0])
		return;
	fprintf(out, ",%s=\"", name);
	put_escaped(out, value);
	fputc('"', out);
}

static void begin_family(struct page *p, const char *name, const char *help)
{
	const char *suffix = strrchr(name, '_');
	p->name = name;
	fprintf(p->out, "# HELP vmtwin_%s %s\n# TYPE vmtwin_%s %s\n", name, help, name,
		suffix && strcmp(suffix, "_total") == 0 ? "counter" : "gauge");
}

static const struct json_object *host_of(const struct json_object *object, size_t index)
{
	return vt_json_at(vt_json_get(object, "hosts"), index);
}

/* The label pair is the same on both hosts, so that a rule can raise one alert for the two. */
static void put_sample(const struct page *p, const char *unit, const char *label, const char *word,
		       double value)
{
	const char *host[2] = {vt_json_get_text(host_of(p->state, 0), "host"),
			       vt_json_get_text(host_of(p->state, 1), "host")};
	int first = host[1][0] && strcmp(host[1], host[0]) < 0;
	if (isnan(value))
		return;
	fprintf(p->out, "vmtwin_%s{pair=\"", p->name);
	put_escaped(p->out, host[first]);
	fputs(host[1][0] ? "/" : "", p->out);
	put_escaped(p->out, host[!first]);
	fputc('"', p->out);
	put_label(p->out, "host", host[0]);
	put_label(p->out, "unit", unit);
	put_label(p->out, label, word);
	put_label(p->out, "cluster_name", vt_json_get_text(p->state, "cluster_name"));
	fprintf(p->out, "} %.15g\n", value);
}

/* ---- of each unit ---------------------------------------------------------------------------- */

/* Returns the key's number, with 1 for true, or NAN if it is not known. */
static double value_of(const struct json_object *object, const char *key)
{
	const struct json_object *value = vt_json_get(object, key);
	if (!value)
		return NAN;
	return json_object_get_double(value);
}

static double is_word(const struct json_object *object, const char *key, const char *word)
{
	const char *text = vt_json_get_text(object, key);
	if (!text[0])
		return NAN;
	return (double)(strcmp(text, word) == 0);
}

/* An unknown state gives 0 for every word. */
static double is_state(const struct json_object *object, const char *word)
{
	return strcmp(vt_json_get_text(object, "state"), word) == 0;
}

static double is_result(const struct json_object *outcome, const char *word)
{
	return is_word(outcome, "result", word);
}

static double is_ready(const struct json_object *ready, const char *key)
{
	return is_word(ready, key, vt_ready_word(VT_READY_YES));
}

static double has_key(const struct json_object *object, const char *key)
{
	if (!object)
		return NAN;
	return (double)(vt_json_get(object, key) != NULL);
}

static double colour_of(const struct json_object *object, const char *key)
{
	enum vt_colour colour = vt_colour_of(vt_json_get_text(object, key));
	return colour == VT_UNKNOWN ? VT_ORANGE : colour;
}

static double resync_left(const struct json_object *host, const char *key)
{
	if (vt_json_get_bool(host, "uptodate"))
		return 0;
	return value_of(host, key) - value_of(host, "done_bytes");
}

#define UNIT ""
#define HOST "/hosts/0"
#define FIGURES HOST "/figures"

/*
 * A metric family has one sample for each key. If it has a label, the label's value is the word
 * with the same index as the key.
 */
static const struct family {
	const char *name, *help;
	const char *path; /* a JSON pointer from the unit to the object that has the keys */
	const char *const *keys;
	double per_unit; /* the divisor that converts to the metric's unit; 0 means 1 */
	const char *label;
	const char *const *words; /* if NULL, the keys are used */
	/* Computes a sample. If it is NULL, value_of() is used. */
	double (*value)(const struct json_object *object, const char *key);
} families[] = {
    {"unit_health", "0 green: the VM runs and would survive the loss of a host. 1 orange, 2 red.",
     "/health", NAMES("colour"), .value = colour_of},
    {"unit_state", "1 for the state of the mirror on this host.", HOST,
     vt_mirror_names + VT_MIRROR_STOP, .value = is_state, .label = "state"},
    {"unit_ready", "1 if this host could run the VM. Absent while its mirror is not green.",
     HOST "/ready", NAMES("state"), .value = is_ready},
    {"unit_copies", "Copies that this host knows to be up to date.", UNIT, .keys = NAMES("copies")},
    {"unit_planned",
     "1 during standby or maintenance, and during the resync after that or after protect.", UNIT,
     .keys = NAMES("planned")},
    {"unit_fork", "1 if this host knows of a fork.", FIGURES, .keys = NAMES("fork")},
    {"vm_state", "1 for the state of the VM, on whichever host.", "/vm",
     vt_vm_names + VT_VM_RUNNING, .value = is_state, .label = "state"},
    {"vm_health",
     "0 the VM runs. 1 it is in transition, paused or off on purpose. 2 it should run, and does "
     "not.",
     "/vm", NAMES("colour"), .value = colour_of},

#define METRIC(name, metric, help) {metric, help, HOST, .keys = NAMES(#name)},
#include "monitoring/status/fields.h"
    {"resync_remaining_bytes", "What the resync of this host still has to compare.", HOST,
     NAMES("total_bytes"), .value = resync_left},
    {"operations_total", "Operations answered on this host.", FIGURES,
     NAMES("reads", "writes", "flushes"), 1, "operation", .words = NAMES("read", "write", "flush")},
    {"operation_bytes_total", "Bytes of these operations.", FIGURES,
     NAMES("read_bytes", "write_bytes"), 1, "operation", .words = NAMES("read", "write")},
    {"operation_seconds_total", "Summed latency of these operations.", FIGURES,
     NAMES("read_us", "write_us", "flush_us"), 1e6, "operation",
     .words = NAMES("read", "write", "flush")},
    {"frozen_seconds_total", "Time for which writes were held on this host.", FIGURES,
     NAMES("frozen_ms"), .per_unit = 1e3},
    {"store_free_bytes", "Free space on the file system of the unit on this host.", FIGURES,
     .keys = NAMES("free_bytes")},
    {"store_size_bytes", "Size of that file system.", FIGURES, .keys = NAMES("size_bytes")},
    {"last_failover_timestamp_seconds", "When the last failover began.", UNIT,
     .keys = NAMES("last_failover")},
    {"last_verify_timestamp_seconds", "When the last comparison of the copies ended.", UNIT,
     .keys = NAMES("last_verify")},
    {"last_verify_differed", "1 if that comparison found differences.", UNIT,
     .keys = NAMES("last_verify_differed")},
    {"last_backup_timestamp_seconds", "The moment that the last good backup shows.",
     "/backups/good", .keys = NAMES("time")},
    {"last_backup_duration_seconds", "How long that backup took.", "/backups/good",
     .keys = NAMES("seconds")},
    {"backup_failed", "1 if a backup has failed since the last good one.", "/backups",
     NAMES("failed"), .value = has_key},
    {"backup_overdue",
     "1 if there has been no good backup for too long. Absent if none is configured.", "/backups",
     .keys = NAMES("overdue")},
    {"backup_interval_seconds", "The time between frequent backups. Absent if there are none.",
     "/backups", .keys = NAMES("every_s")},
    {"backup_doubt", "1 if data has changed without a write, and no verification has followed.",
     "/backups", .keys = NAMES("in_doubt")},
    {"last_read_back_timestamp_seconds", "When a share of the backup repository was last read.",
     "/backups/read_back", .keys = NAMES("time")},
    {"backup_repository_alarm",
     "1 if the backup repository is damaged, or has been unreadable for days.", "/backups",
     .keys = NAMES("repository_alarm")},
    {"last_drill_timestamp_seconds", "When the last drill ended.", "/backups/drill",
     .keys = NAMES("time")},
    {"last_drill_result", "1 for the result of that drill.", "/backups/drill", vt_drill_results,
     .value = is_result, .label = "result"},
    {"drills_scheduled", "1 if a timer runs drills of the unit.", "/backups",
     .keys = NAMES("drills_scheduled")},
};

static void put_family(struct page *p, const struct family *f)
{
	const struct json_object *units = vt_json_get(p->state, "units");
	begin_family(p, f->name, f->help);
	for (size_t u = 0; u < vt_json_count(units); u++) {
		struct json_object *unit = vt_json_at(units, u), *object = NULL;
		if (json_pointer_get(unit, f->path, &object) < 0)
			object = NULL;
		for (size_t k = 0; f->keys[k]; k++)
			put_sample(p, vt_json_get_text(unit, "unit"), f->label,
				   (f->words ? f->words : f->keys)[k],
				   (f->value ? f->value : value_of)(object, f->keys[k]) /
				       (f->per_unit > 0 ? f->per_unit : 1));
	}
}

/* ---- of the host ----------------------------------------------------------------------------- */

static void put_one(struct page *p, const char *name, const char *help, double value)
{
	begin_family(p, name, help);
	put_sample(p, "", NULL, "", value);
}

static bool is_same_alarm(const struct json_object *a, const struct json_object *b)
{
	return strcmp(vt_json_get_text(a, "cause"), vt_json_get_text(b, "cause")) == 0 &&
	       strcmp(vt_json_get_text(a, "unit"), vt_json_get_text(b, "unit")) == 0;
}

/* A second sample with the same labels would spoil the whole file. */
static void put_alarms(struct page *p)
{
	const struct json_object *alarms = vt_json_get(p->state, "alarms");
	begin_family(p, "alarm", "1 for each of vmtwin's own alarms that has not ended.");
	for (size_t i = 0, first; i < vt_json_count(alarms); i++) {
		const struct json_object *alarm = vt_json_at(alarms, i);
		for (first = 0; !is_same_alarm(vt_json_at(alarms, first), alarm); first++)
			;
		if (first == i)
			put_sample(p, vt_json_get_text(alarm, "unit"), "cause",
				   vt_json_get_text(alarm, "cause"), 1);
	}
}

static void put_spares(struct page *p)
{
	const struct json_object *failed = vt_json_get(p->state, "failed_spares");
	begin_family(p, "spare_failed",
		     "1 if a network, a fence device or a disk of this host has failed or is "
		     "sick.");
	for (const char *const *part = status_part_names; *part; part++) {
		bool has_failed = false;
		for (size_t i = 0; i < vt_json_count(failed); i++)
			has_failed |=
			    strcmp(vt_json_get_text(vt_json_at(failed, i), "part"), *part) == 0;
		put_sample(p, "", "part", *part, has_failed);
	}
	put_sample(p, "", "part", "disk", vt_json_get(host_of(p->state, 0), "disk") != NULL);
}

/* Prints all metrics. A stale state is left out, because it would hide that nothing is known. */
static void put_all(FILE *out, const struct json_object *state)
{
	struct page p = {.out = out, .state = state};
	bool fresh = state && vt_state_is_fresh(state, NULL);
	put_one(&p, "up",
		"1 if vmtwind answers on this host. Otherwise the other metrics are absent.",
		fresh);
	put_one(&p, "state_timestamp_seconds", "When vmtwind answered last.",
		value_of(state, "time"));
	if (!fresh)
		return;
	put_one(&p, "alert_targets_failing",
		"Targets of alert.conf that this host could not send a waiting message to.",
		value_of(vt_json_get(host_of(state, 0), "alerts"), "failing"));
	put_one(&p, "alert_conf_error", "1 if alert.conf has an error on this host.",
		value_of(vt_json_get(host_of(state, 0), "alerts"), "misconfigured"));
	put_alarms(&p);
	put_spares(&p);
	for (const struct family *f = families; f < families + sizeof families / sizeof *f; f++)
		put_family(&p, f);
}

/* ---- the command ----------------------------------------------------------------------------- */

static enum exit_code write_file(const struct json_object *state, const char *path)
{
	char *text = NULL;
	size_t len = 0;
	FILE *out = open_memstream(&text, &len);
	int rc = -ENOMEM;
	if (out) {
		put_all(out, state);
		if (fclose(out) == 0)
			rc = vt_write_file(path, (struct vt_new_file){text, len, .mode = 0644});
	}
	free(text);
	if (rc != 0)
		return vt_error(EX_FAILED, "cannot write %s: %s", path, strerror(-rc));
	return EX_DONE;
}

enum exit_code metrics_command(const struct vt_call *call)
{
	const char *path = vt_value(call, "output", NULL);
	enum exit_code code = EX_DONE;
	struct json_object *state = vt_state_load(NULL);
	if (path)
		code = write_file(state, path);
	else
		put_all(stdout, state);
	json_object_put(state);
	return code;
}

const char metrics_help[] =
    "Usage: vmtwin metrics [--output FILE]\n\n"
    "Prints the state of this host's units in Prometheus's text format. Any account may run\n"
    "it. If vmtwind does not answer, vmtwin_up is 0. For node_exporter's textfile\n"
    "collector, enable vmtwin-metrics.timer.\n\n"
    "  --output FILE   replace FILE with them, in one step\n\n"
    "Exit codes: 0 printed, 1 FILE cannot be written, 64 wrong usage.\n";
