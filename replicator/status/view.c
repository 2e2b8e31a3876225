// SPDX-License-Identifier: GPL-2.0-or-later
#include "status/view.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "status/live.h"
#include "base/text/text.h"
#include "unit/command.h"

const struct sv_unit *sv_find(const struct sv_list *list, const char *name)
{
	for (const struct sv_unit *u = list->unit; u < list->unit + list->count; u++)
		if (strcmp(u->name, name) == 0)
			return u;
	return NULL;
}

bool sv_is_primary(const struct sv_host *h)
{
	return vt_mirror_is_primary(h->state);
}

bool sv_vm_is_up(const struct sv_unit *unit)
{
	return unit->vm.state == VT_VM_RUNNING || unit->vm.state == VT_VM_PAUSED;
}

bool sv_is_fresh(const struct sv_unit *unit)
{
	const struct sv_host *own = &unit->host[0], *peer = &unit->host[1];
	return !own->judging &&
	       (peer->ready.state == VT_READY_UNTOLD || own->asked == peer->answered);
}

/* JSON has "?" for it. */
static const char *vm_word_shown(enum vt_vm_state state)
{
	return state == VT_VM_UNKNOWN ? "unknown" : vt_vm_names[state];
}

/* ---- colours --------------------------------------------------------------------------------- */

/* The row that tells of the VM: that of its host, else the first. */
static int row_of_vm(const struct sv_unit *unit)
{
	return unit->vm.host[0] && strcmp(unit->vm.host, unit->host[1].name) == 0 ? 1 : 0;
}

/* A host whose VM should run and does not isn't green, however well it mirrors; nor is one that is
 * not ready, or whose VM has a disk that is not mirrored. */
enum vt_colour sv_colour_shown(const struct sv_unit *unit, int host)
{
	const struct sv_host *h = &unit->host[host];
	const struct sv_vm *vm = &unit->vm;
	bool has_vm = host == row_of_vm(unit);
	if (has_vm && vm->colour == VT_RED)
		return VT_RED;
	bool lacks = h->ready.state > VT_READY_YES ||
		     (has_vm && vm->colour == VT_ORANGE && vm->state == VT_VM_RUNNING);
	return lacks && h->colour == VT_GREEN ? VT_ORANGE : h->colour;
}

/* Both hosts see some causes. Then the one with the command speaks. */
static bool repeats_other(const struct sv_unit *unit, int host)
{
	const struct vt_ready *own = &unit->host[host].ready, *other = &unit->host[!host].ready;
	if (own->cause == VT_READY_DATA && other->cause == VT_READY_DATA && !own->command[0] &&
	    other->command[0])
		return true;
	return host == 1 && strcmp(own->text, other->text) == 0 &&
	       (other->command[0] || !own->command[0]);
}

/* Takes the cause if it is worse than what h has. */
static void consider(struct sv_health *h, enum vt_colour colour, const char *host, const char *text,
		     const char *command)
{
	if (colour == VT_UNKNOWN)
		colour = VT_ORANGE;
	if (colour > h->colour)
		*h = (struct sv_health){colour, host, text, command};
}

struct sv_health sv_health_of(const struct sv_unit *unit)
{
	static const char *const silent = "its state is not known";
	const struct sv_vm *vm = &unit->vm;
	struct sv_health h = {VT_GREEN, "", "", ""};
	int first = unit->host[1].ready.state > unit->host[0].ready.state ||
		    (unit->host[1].ready.state == unit->host[0].ready.state &&
		     unit->host[1].ready.cause > unit->host[0].ready.cause);
	bool runs = vm->state == VT_VM_RUNNING;
	if (!runs && vm->colour != VT_UNKNOWN)
		consider(&h, vm->colour, vm->host,
			 vm->text[0] ? vm->text : vm_word_shown(vm->state), vm->command);
	for (const struct sv_host *host = unit->host; host < unit->host + 2; host++) {
		const char *text =
		    host->colour == VT_UNKNOWN ? silent : vt_mirror_names[host->state];
		if (host->text[0] || host->ready.text[0])
			text = host->text[0] ? host->text : host->ready.text;
		consider(&h, host->colour, host->name, text, host->ready.command);
	}
	for (int i = 0; i < 2; i++) {
		const struct sv_host *host = &unit->host[i ^ first];
		if (host->ready.state > VT_READY_YES && !repeats_other(unit, i ^ first))
			consider(&h, VT_ORANGE, host->name, host->ready.text, host->ready.command);
	}
	if (runs)
		consider(&h, vm->colour, vm->host, vm->text, vm->command);
	if (vm->wait) /* it is the cause of all the rest */
		h = (struct sv_health){h.colour, unit->host[0].name, vm->text, vm->command};
	return h;
}

int sv_exit_code(const struct sv_list *list)
{
	enum vt_colour worst = VT_GREEN;
	for (unsigned i = 0; i < list->count; i++) {
		enum vt_colour colour = sv_health_of(&list->unit[i]).colour;
		worst = colour > worst ? colour : worst;
	}
	return worst == VT_RED ? EX_RED : worst == VT_GREEN ? EX_DONE : EX_ORANGE;
}

/* ---- the table ------------------------------------------------------------------------------- */

static int larger(int a, const char *s)
{
	int n = (int)strnlen(s, 255);
	return n > a ? n : a;
}

/* Prints s with control characters replaced: a reply never moves the cursor. */
static void put_plain(FILE *out, const char *s)
{
	for (; *s; s++)
		fputc((unsigned char)*s < ' ' || *s == 0x7f ? ' ' : *s, out);
}

/* The same as a column of width bytes, and two spaces. */
static void put_column(FILE *out, const char *s, int width)
{
	put_plain(out, s);
	fprintf(out, "%*s", larger(width, s) - larger(0, s) + 2, "");
}

static void put_details(FILE *out, const char *unit, const struct sv_host *h)
{
	char words[VT_PROGRESS_TEXT];
	if (vt_progress_runs(&h->resync))
		fprintf(out, "  resync %s", vt_progress_text(&h->resync, words));
	if (h->older_copy > 0) {
		int64_t age = (int64_t)time(NULL) - (int64_t)h->older_copy;
		fprintf(out, "  older copy kept, %s old",
			vt_duration_text(age > 0 ? (long)age : 0, words));
	}
	if (h->mode != VT_SYNC && h->mode != VT_MODES)
		fprintf(out, "  mode %s", vt_mode_name(h->mode));
	if (h->lag_s > 0)
		fprintf(out, ", %.1f MiB from %ld s not confirmed",
			(double)h->lag_bytes / (1 << 20), h->lag_s);
	if (h->held > 0)
		fprintf(out, "  %ld write%s held", h->held, h->held == 1 ? "" : "s");
	if (h->text[0]) {
		char *text = vt_with_names(h->text, unit, h->name);
		fputs("  ", out);
		put_plain(out, text ? text : h->text);
		free(text);
	}
}

static void put_ready(FILE *out, const struct sv_unit *unit, int host)
{
	const struct sv_host *h = &unit->host[host];
	char line[VT_READY_LINE];
	if (h->ready.state <= VT_READY_YES)
		return;
	fputs("  ", out);
	if (repeats_other(unit, host))
		put_plain(out, host ? "not ready: see above" : "not ready: see below");
	else
		put_plain(out, vt_ready_line(&h->ready, h->name, line));
}

/* What is wrong with a VM that runs, readiness says better. */
static void put_vm(FILE *out, const struct sv_unit *unit)
{
	const struct sv_vm *vm = &unit->vm;
	if (vm->stop_s > 0)
		fprintf(out, "  the guest has %ld s left to shut down", vm->stop_s);
	if (!vm->text[0] || (!vm->wait && vm->state == VT_VM_RUNNING &&
			     (unit->host[0].ready.state == VT_READY_NO ||
			      unit->host[1].ready.state == VT_READY_NO)))
		return;
	fputs("  VM: ", out);
	put_plain(out, vm_word_shown(vm->state));
	fputs(": ", out);
	put_plain(out, vm->text);
	if (vm->command[0]) {
		fputs("; run `", out);
		put_plain(out, vm->command);
		fputs(vm->wait ? "` on " : "`", out);
		put_plain(out, vm->wait ? unit->host[0].name : "");
	}
}

static void put_move(FILE *out, const struct sv_unit *unit, int host)
{
	const struct sv_host *h = &unit->host[host];
	char words[VT_PROGRESS_TEXT], why[SV_LIVE_TEXT];
	if (vt_progress_runs(&h->memory)) {
		fprintf(out, "  moving live: %s", vt_progress_text(&h->memory, words));
	} else if (sv_is_primary(h) && sv_live_shown(unit, why) == SV_LIVE_NO) {
		fputs("  no live move: ", out);
		put_plain(out, why);
	}
}

static void print_rows(FILE *out, const struct sv_unit *unit, int unit_width, int host_width,
		       bool ansi)
{
	static const char *const escape[] = {"\033[32m", "\033[33m", "\033[31m", ""};
	for (int i = 0; i < 2; i++) {
		const struct sv_host *h = &unit->host[i];
		const char *uptodate = h->uptodate < 0 ? "-"
				       : h->uptodate   ? "uptodate"
						       : "not uptodate";
		const struct sv_vm *vm = i == row_of_vm(unit) ? &unit->vm : NULL;
		enum vt_colour shown = sv_colour_shown(unit, i);
		bool colour = ansi && shown != VT_UNKNOWN;
		put_column(out, i == 0 ? unit->name : "", unit_width);
		put_column(out, h->name[0] ? h->name : "-", host_width);
		put_column(out, vt_mirror_names[h->state ? h->state : VT_MIRROR_UNKNOWN], 7);
		fprintf(out, "%s%-7s%s  %-12s  %-8s", colour ? escape[shown] : "",
			vt_colour_names[shown], colour ? "\033[0m" : "", uptodate,
			vm && vm->state ? vm_word_shown(vm->state) : "-");
		put_details(out, unit->name, h);
		put_ready(out, unit, i);
		if (vm)
			put_vm(out, unit);
		put_move(out, unit, i);
		fputc('\n', out);
	}
}

static void print_differ(FILE *out, const struct sv_unit *unit)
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

/* Only if it is not as it should be. */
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

void sv_print_bmc_note(FILE *out, const struct sv_list *list)
{
	bool bmc_only = false;
	for (const struct sv_unit *u = list->unit; u < list->unit + list->count; u++)
		bmc_only |=
		    !u->host[1].gone && (u->host[0].ready.bmc_only || u->host[1].ready.bmc_only);
	if (bmc_only)
		fputs(VT_BMC_NOTE "\n", out);
}

void sv_print_table(FILE *out, const struct sv_list *list, bool ansi)
{
	int unit_width = 4, host_width = 4;
	for (unsigned i = 0; i < list->count; i++) {
		const struct sv_unit *unit = &list->unit[i];
		unit_width = larger(unit_width, unit->name);
		host_width = larger(larger(host_width, unit->host[0].name), unit->host[1].name);
	}
	fprintf(out, "%-*s  %-*s  STATE    COLOUR   DATA          VM\n", unit_width, "UNIT",
		host_width, "HOST");
	for (unsigned i = 0; i < list->count; i++)
		print_rows(out, &list->unit[i], unit_width, host_width, ansi);
	for (unsigned i = 0; i < list->count; i++)
		print_differ(out, &list->unit[i]);
	print_witness(out, list->facts);
	sv_print_bmc_note(out, list);
}
