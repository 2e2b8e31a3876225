// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The command vmtwin-config generate: prints the configuration that the unit files describe. It
 * changes nothing.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/text/nearest.h"
#include "base/paths.h"
#include "crm-config/plan/cluster/check.h"
#include "crm-config/site/config/cmd.h"
#include "crm-config/plan/emit/emit.h"
#include "crm-config/plan/cib/selection.h"
#include "vm/files/auto.h"

/* clang-format off */
static const char help[] =
    "Usage: vmtwin-config generate FORMAT [--unit-dir DIR] [--site-conf FILE]\n"
    "                              [UNIT...]\n\n"
    "Prints the cluster's configuration that the unit files describe\n"
    "(vmtwin-unit(5)). Nothing is changed. With UNIT: the resources of these units.\n"
    "Without: those of all units, and the hosts' fencing and properties.\n\n"
    "Formats:\n"
    "  pcs       pcs commands, one per line, to be typed on one host\n"
    "  crm       text for `crm configure load update FILE`\n"
    "  cib       a CIB\n"
    "  corosync  /etc/corosync/corosync.conf\n"
    "  vmtwind   /etc/vmtwin/vmtwind.conf: the witnesses\n"
    "  drbd      /etc/drbd.d/UNIT.res, of units with storage = drbd only\n\n"
    "  --unit-dir DIR        default " VT_UNIT_DIR "\n"
    "  --site-conf FILE      default " VT_SITE_CONF "; with --unit-dir: none\n"
    "  --drbd 8.4|9          DRBD's module on the hosts; default: 8.4 (the kernel's\n"
    "                        own) with one ring, 9 with several\n\n"
    "Exit codes: 0 printed; 1 the hosts can't be fenced, times do not fit together,\n"
    "or the format does not support a value; 2 wrong usage or an error in a unit\n"
    "file.\n";
/* clang-format on */

struct request {
	const char *format, *unit_dir, *site_conf;
	enum config_drbd module;
};

/* Prints corosync.conf or vmtwind.conf. Neither depends on whether the hosts can be fenced. */
static enum exit_code print_file(const struct request *q, const struct config_model *m)
{
	struct vt_fail fail = {};
	if (strcmp(q->format, "corosync") == 0) {
		if (config_emit_corosync(stdout, m, &fail) < 0)
			return vt_error(EX_BAD_INPUT, "%s", fail.text);
		return EX_DONE;
	}
	config_emit_vmtwind(stdout, m);
	return EX_DONE;
}

/*
 * Prints the named units, which must be on DRBD, or else all units on DRBD. If the hosts cannot be
 * fenced, DRBD stops its I/O for good at the first failure, so its file is refused just as the
 * cluster's configuration is.
 */
static enum exit_code print_drbd(const struct request *q, const struct config_model *m,
				 const struct config_wanted *wanted)
{
	struct vt_fail fail = {};
	const struct config_unit *unit[VT_UNITS_MAX];
	unsigned units = 0;
	for (unsigned i = 0; i < m->units; i++) {
		if (!wanted->unit[i] || (wanted->site && !m->unit[i].conf.drbd))
			continue;
		unit[units++] = &m->unit[i];
		if (config_drbd_check_unit(&m->site, &m->unit[i], &fail) < 0)
			return vt_error(EX_BAD_INPUT, "%s", fail.text);
	}
	if (units == 0)
		return vt_error(EX_BAD_INPUT, "no unit has storage = drbd (vmtwin-unit(5))");
	if (config_model_check_fencing(m, &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	for (unsigned i = 0; i < units; i++)
		config_emit_drbd(stdout, &m->site, unit[i], q->module);
	return EX_DONE;
}

static void print_ping_mistakes(const struct config_model *m, const struct config_wanted *wanted)
{
	char word[CONFIG_ADDRESS_MAX];
	for (unsigned i = 0; i < m->units; i++) {
		const char *mistake = config_ping_mistake(m->unit[i].ping, word);
		if (wanted->unit[i] && mistake)
			fprintf(stderr, "warning  unit %s: require_ping: '%s' %s\n",
				m->unit[i].conf.name, word, mistake);
	}
}

static enum exit_code print_cluster(const struct request *q, const struct config_model *m,
				    const struct config_wanted *wanted)
{
	struct vt_fail fail = {};
	if (wanted->site && config_model_check_fencing(m, &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	g_autoptr(xmlDoc) doc = config_cib_build(m, wanted);
	if (!doc)
		return vt_error(EX_BAD_INPUT, "out of memory");
	if (strcmp(q->format, "crm") == 0 && config_crm_check_values(doc, &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	print_ping_mistakes(m, wanted);
	if (strcmp(q->format, "pcs") == 0)
		config_emit_pcs(stdout, doc);
	else if (strcmp(q->format, "crm") == 0)
		config_emit_crm(stdout, doc);
	else
		config_emit_cib(stdout, doc);
	return EX_DONE;
}

/* Checks the times of the wanted units. A unit on DRBD has no lease, and is skipped. */
static int check_times(const struct config_model *m, const struct config_wanted *wanted,
		       struct vt_fail *fail)
{
	int rc = 0;
	for (unsigned i = 0; i < m->units && rc == 0; i++)
		if (wanted->unit[i] && !m->unit[i].conf.drbd)
			rc = config_model_check_times(m, &m->unit[i], fail);
	return rc;
}

static enum exit_code print(const struct request *q, const struct config_model *m,
			    const struct config_wanted *wanted)
{
	struct vt_fail fail = {};
	if (check_times(m, wanted, &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	if (strcmp(q->format, "corosync") == 0 || strcmp(q->format, "vmtwind") == 0)
		return print_file(q, m);
	if (strcmp(q->format, "drbd") == 0)
		return print_drbd(q, m, wanted);
	return print_cluster(q, m, wanted);
}

static enum exit_code check_format(const char *format)
{
	static const char *const formats[] = {"pcs", "crm", "cib", "corosync", "vmtwind", "drbd"};
	size_t known = sizeof formats / sizeof formats[0];
	if (!format)
		return vt_error(EX_BAD_INPUT,
				"no format was given: use pcs, crm, cib, corosync, vmtwind "
				"or drbd; see vmtwin-config generate --help");
	for (size_t i = 0; i < known; i++)
		if (strcmp(format, formats[i]) == 0)
			return EX_DONE;
	const char *near = vt_nearest(format, formats, known);
	return vt_error(EX_BAD_INPUT, "unknown format '%s'%s%s%s", format,
			near ? ": did you mean '" : "", near ? near : "",
			near ? "'?" : "; see vmtwin-config generate --help");
}

static enum exit_code generate(const struct request *q, int count, char **names)
{
	struct vt_fail fail = {};
	struct config_wanted wanted;
	g_autofree struct config_model *m = g_new(struct config_model, 1);
	enum exit_code code = EX_BAD_INPUT;
	if (config_select(m, &wanted, q->site_conf, q->unit_dir, count, names, &fail) < 0)
		vt_error(EX_BAD_INPUT, "%s", fail.text);
	else
		code = print(q, m, &wanted);
	if (fflush(stdout) != 0 || ferror(stdout))
		return vt_error(EX_BAD_INPUT, "the output can't be written: %s", strerror(errno));
	return code;
}

static bool set_module(enum config_drbd *module, const char *text)
{
	*module = strcmp(text, "9") == 0 ? CONFIG_DRBD_9 : CONFIG_DRBD_8_4;
	return *module == CONFIG_DRBD_9 || strcmp(text, "8.4") == 0;
}

static enum exit_code run_generate(const struct vt_call *call)
{
	struct request q = {.module = CONFIG_DRBD_BY_RINGS};
	q.unit_dir = vt_value(call, "unit-dir", VT_UNIT_DIR);
	q.site_conf = vt_value(call, "site-conf", NULL);
	const char *module = vt_value(call, "drbd", NULL);
	if (module && !set_module(&q.module, module))
		return vt_error(EX_BAD_INPUT, "--drbd %s: must be 8.4 or 9", module);
	q.format = call->argument[0];
	if (check_format(q.format) != EX_DONE)
		return EX_BAD_INPUT;
	if (q.module != CONFIG_DRBD_BY_RINGS && strcmp(q.format, "drbd") != 0)
		return vt_error(EX_BAD_INPUT, "--drbd can be used only with the format drbd");
	return generate(&q, call->arguments - 1, (char **)call->argument + 1);
}

const struct vt_command config_cmd_generate = {
    .name = "generate",
    .summary =
	"prints pcs commands, crm text, a CIB, corosync.conf or DRBD resources from the unit files",
    .arguments = "[pcs,crm,cib,corosync,vmtwind,drbd] [ANY_UNIT...]",
    .options = "unit-dir=DIR site-conf=FILE drbd=8.4,9",
    .help = help,
    .function = run_generate,
};
