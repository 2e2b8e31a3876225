// SPDX-License-Identifier: GPL-2.0-or-later
/* Prints the status as a table, with notes beside or below its rows. */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/text/advice.h"
#include "base/text/text.h"
#include "base/text/wrap.h"
#include "monitoring/status/hardware.h"
#include "monitoring/status/live.h"
#include "monitoring/status/snapshots.h"
#include "monitoring/status/spares.h"
#include "monitoring/status/jobs.h"

#define NOTE "\n" /* begins a note; put_plain() lets none through */
#define GAP "  "
#define NOTE_INDENT 4
#define FIXED_WIDTH 44 /* of a row, without the names of the unit and the host */

struct layout {
	int unit_width, host_width;
	size_t columns; /* 0: a row is one line, however long */
	bool ansi;
};

static int larger(int a, const char *s)
{
	int n = (int)strnlen(s, 255);
	return n > a ? n : a;
}

/* Prints s with control characters replaced: a reply never moves the cursor. */
static void put_plain(FILE *out, const char *s)
{
	char line[VT_ADVICE_MAX];
	vt_text_line(line, sizeof line, s);
	fputs(line, out);
}

/* Prints s like put_plain(), padded to width bytes and followed by two spaces. */
static void put_column(FILE *out, const char *s, int width)
{
	put_plain(out, s);
	fprintf(out, "%*s", larger(width, s) - larger(0, s) + 2, "");
}

static void put_details(FILE *out, const struct status_host *h)
{
	char words[VT_PROGRESS_TEXT];
	if (vt_progress_runs(&h->resync))
		fprintf(out, NOTE "resync %s", vt_progress_text(&h->resync, words));
	if (h->older_copy > 0) {
		int64_t age = (int64_t)time(NULL) - (int64_t)h->older_copy;
		fprintf(out, NOTE "older copy kept, %s old",
			vt_duration_text(age > 0 ? (long)age : 0, words));
	}
	if (h->mode != VT_SYNC && h->mode != VT_MODES)
		fprintf(out, NOTE "mode %s", vt_mode_name(h->mode));
	if (h->lag_s > 0)
		fprintf(out, ", %.1f MiB from %ld s not confirmed",
			(double)(h->lag_bytes > 0 ? h->lag_bytes : 0) / (1 << 20), h->lag_s);
	if (h->held > 0)
		fprintf(out, NOTE "%ld write%s held", h->held, h->held == 1 ? "" : "s");
}

static void put_mirror_text(FILE *out, const char *unit, const struct status_host *h)
{
	if (!h->text[0])
		return;
	char *text = vt_with_names(h->text, unit, h->name);
	fputs(NOTE, out);
	put_plain(out, text ? text : h->text);
	free(text);
}

/*
 * Returns the index of the host in the first row. Hosts are sorted by name, so that both print the
 * same table, but a host that is not heard comes last.
 */
static int first_row(const struct status_unit *unit)
{
	const struct status_host *other = &unit->host[1];
	return other->state > VT_MIRROR_UNKNOWN && strverscmp(other->name, unit->host[0].name) < 0;
}

static void put_ready(FILE *out, const struct status_unit *unit, int host)
{
	const struct status_host *h = &unit->host[host];
	char line[VT_READY_LINE];
	if (h->ready.state <= VT_READY_YES)
		return;
	fputs(NOTE, out);
	if (!status_repeats_other(unit, host))
		put_plain(out, vt_ready_line(&h->ready, h->name, line));
	else if (host == first_row(unit))
		put_plain(out, "not ready: see below");
	else
		put_plain(out, "not ready: see above");
}

/* Prints the VM's notes. For a running VM, readiness gives the better explanation. */
static void put_vm(FILE *out, const struct status_unit *unit)
{
	const struct status_vm *vm = &unit->vm;
	if (vm->stop_s > 0)
		fprintf(out, NOTE "the guest has %ld s left to shut down", vm->stop_s);
	if (!vm->text[0] || (!vm->wait && !vm->stray && vm->state == VT_VM_RUNNING &&
			     (unit->host[0].ready.state == VT_READY_NO ||
			      unit->host[1].ready.state == VT_READY_NO)))
		return;
	fputs(NOTE "VM: ", out);
	for (unsigned i = 0; i < vm->conditions; i++) {
		const struct status_condition *c = &vm->condition[i];
		fputs(i ? "; also: " : "", out);
		put_plain(out, VT_ADVICE(.text = c->text, .command = c->command, .host = c->host));
	}
}

static void put_move(FILE *out, const struct status_unit *unit, int host)
{
	const struct status_host *h = &unit->host[host];
	char words[VT_PROGRESS_TEXT], why[STATUS_LIVE_TEXT];
	if (vt_progress_runs(&h->memory)) {
		fprintf(out, NOTE "moving live: %s", vt_progress_text(&h->memory, words));
	} else if (status_is_primary(h) && status_live_shown(unit, why) == STATUS_LIVE_NO) {
		fputs(NOTE "no live move: ", out);
		put_plain(out, why);
	}
}

/* While a guest stands still for a missing host, the VM's note has the cause and what helps. */
static bool vm_shows_cause(const struct status_unit *unit, int host)
{
	const struct status_host *h = &unit->host[host];
	bool stands_still = h->paused == 1 || h->held >= 0;
	return host == status_row_of_vm(unit) && unit->vm.wait && stands_still;
}

/*
 * Returns the notes that follow a row's columns, each after a NOTE, or NULL if out of memory. The
 * caller frees the result.
 */
static char *notes_of(const struct status_unit *unit, int host, bool brief)
{
	char *notes = NULL;
	size_t len = 0;
	FILE *out = open_memstream(&notes, &len);
	if (!out)
		return NULL;
	put_details(out, &unit->host[host]);
	if (!brief || !vm_shows_cause(unit, host))
		put_mirror_text(out, unit->name, &unit->host[host]);
	if (host == status_row_of_vm(unit))
		put_vm(out, unit);
	put_ready(out, unit, host);
	put_move(out, unit, host);
	fclose(out);
	return notes;
}

static size_t width_in_row(const char *notes)
{
	size_t width = 0;
	for (const char *c = notes; *c; c++)
		width += *c == NOTE[0] ? strlen(GAP) : 1;
	return width;
}

/* Ends a row. Notes that would not fit go below it, so that the columns stay aligned. */
static void print_notes(FILE *out, const struct status_unit *unit, int host, const struct layout *l)
{
	char *notes = notes_of(unit, host, l->columns > 0), *rest = notes;
	size_t row_width = (size_t)(l->unit_width + l->host_width) + FIXED_WIDTH;
	bool below = notes && l->columns > 0 && row_width + width_in_row(notes) > l->columns;
	if (notes)
		fputs(strsep(&rest, NOTE), out);
	if (below)
		fputc('\n', out);
	for (const char *note; (note = strsep(&rest, NOTE));)
		if (below)
			vt_wrap_print(out, note, NOTE_INDENT, l->columns);
		else
			fprintf(out, GAP "%s", note);
	if (!below)
		fputc('\n', out);
	free(notes);
}

static void print_rows(FILE *out, const struct status_unit *unit, const struct layout *l)
{
	static const char *const escape[] = {"\033[32m", "\033[33m", "\033[31m", ""};
	for (int row = 0; row < 2; row++) {
		int i = row ^ first_row(unit);
		const struct status_host *h = &unit->host[i];
		const char *uptodate = "-";
		if (h->uptodate >= 0)
			uptodate = h->uptodate ? "uptodate" : "not uptodate";
		int vm_row = status_row_of_vm(unit);
		const struct status_vm *vm = i == vm_row ? &unit->vm : NULL;
		enum vt_colour shown = status_colour_shown(unit, i);
		bool colour = l->ansi && shown != VT_UNKNOWN;
		put_column(out, row == 0 ? unit->name : "", l->unit_width);
		put_column(out, h->name[0] ? h->name : "-", l->host_width);
		put_column(out, vt_mirror_names[h->state ? h->state : VT_MIRROR_UNKNOWN], 7);
		fprintf(out, "%s%-7s%s  %-12s  %-8s", colour ? escape[shown] : "",
			vt_colour_names[shown], colour ? "\033[0m" : "", uptodate,
			vm && vm->state ? status_vm_word(unit) : "-");
		print_notes(out, unit, i, l);
	}
}

static void print_differ(FILE *out, const struct status_unit *unit)
{
	char line[sizeof unit->differ * 2 + 256], change[sizeof unit->differ + 8];
	if (!unit->differ[0])
		return;
	snprintf(change, sizeof change, "%.*s=VALUE", (int)strcspn(unit->differ, ","),
		 unit->differ);
	snprintf(line, sizeof line,
		 "%s: the hosts' unit files differ in %s; to make them equal, run `vmtwin set %s "
		 "%s`",
		 unit->name, unit->differ, unit->name, change);
	put_plain(out, line);
	fputc('\n', out);
}

/* Prints the witness's state, but only if something is wrong with it. */
static void print_witness(FILE *out, const struct vt_kv *facts)
{
	const char *witness = facts ? vt_kv_get(facts, "witness") : NULL;
	const char *text = facts ? vt_kv_get(facts, "witness-text") : NULL;
	if (!witness || strcmp(witness, "reached") == 0)
		return;
	fputs("witness of this host: ", out);
	put_plain(out, text ? text : witness);
	fputc('\n', out);
}

static void print_disk(FILE *out, const char *host, const struct status_disk *disk)
{
	if (!disk->text[0])
		return;
	fputs("disk of ", out);
	put_plain(out, host);
	fputs(": ", out);
	put_plain(out, VT_ADVICE(.text = disk->text, .command = disk->command));
	fputc('\n', out);
}

static void print_update(FILE *out, const struct vt_update *update)
{
	char text[VT_UPDATE_TEXT];
	if (update->step != VT_UPDATE_NONE)
		fprintf(out, "update: %s%s\n", vt_update_text(update, time(NULL), text),
			update->why[0] ? ". To go on, run `vmtwin update`" : "");
}

void status_print_tiebreakers(FILE *out, const struct status_list *list)
{
	const char *device = vt_kv_get(list->facts, "device"),
		   *votes = vt_kv_get(list->facts, "device-votes"),
		   *witness = vt_kv_get(list->facts, "witness");
	if (device && votes)
		fprintf(out, "third machine: the quorum device %s gives %s\n", device,
			strcmp(votes, "yes") == 0 ? "its vote" : "this host no vote");
	if (witness && strcmp(witness, "reached") == 0) /* else print_witness() reports it */
		fputs("third machine: the witness is reached\n", out);
}

void status_print_bmc_note(FILE *out, const struct status_list *list)
{
	bool bmc_only = false;
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++)
		bmc_only |=
		    !u->host[1].gone && (u->host[0].ready.bmc_only || u->host[1].ready.bmc_only);
	if (bmc_only)
		fputs(VT_BMC_NOTE "\n", out);
}

void status_print_unprotected(FILE *out, const struct status_list *list)
{
	char names[VT_UNPROTECTED_TEXT];
	for (int i = 0; i < 2; i++) {
		const struct vt_unprotected *vms = &list->host[i].unprotected;
		if (vms->count == 0)
			continue;
		fputs("not protected, and running only on ", out);
		put_plain(out, list->host[i].name[0] ? list->host[i].name : "this host");
		fprintf(out, ": %s; see `vmtwin protect --help`\n",
			vt_unprotected_text(vms, names));
	}
}

void status_print_table(FILE *out, const struct status_list *list, bool ansi)
{
	int unit_width = 4, host_width = 4;
	for (unsigned i = 0; i < list->count; i++) {
		const struct status_unit *unit = &list->unit[i];
		unit_width = larger(unit_width, unit->name);
		host_width = larger(larger(host_width, unit->host[0].name), unit->host[1].name);
	}
	fprintf(out, "%-*s  %-*s  STATE    COLOUR   DATA          VM\n", unit_width, "UNIT",
		host_width, "HOST");
	const struct layout layout = {unit_width, host_width, vt_wrap_columns(out), ansi};
	for (unsigned i = 0; i < list->count; i++)
		print_rows(out, &list->unit[i], &layout);
	for (unsigned i = 0; i < list->count; i++)
		print_differ(out, &list->unit[i]);
	for (unsigned i = 0; i < list->count; i++)
		status_print_pending(out, &list->unit[i]);
	status_print_jobs(out, list);
	status_print_snapshots(out, list);
	struct status_backups newest = {.since = 0};
	for (unsigned i = 0; i < list->count; i++)
		if (list->unit[i].backups) {
			status_backups_print(out, list->unit[i].backups, time(NULL));
			status_backups_add(&newest, list->unit[i].backups);
		}
	status_repository_print(out, &newest, time(NULL));
	for (int i = 0; i < 2; i++)
		print_disk(out, list->host[i].name, &list->host[i].disk);
	status_print_spares(out, list);
	print_update(out, &list->update);
	print_witness(out, list->facts);
	status_print_bmc_note(out, list);
}
