// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of kinds has all of libvirt's schema, and what it calls tried is in a trial's copy.
 * VT_LIBVIRT_SCHEMAS names the schema of another release than the installed one. */
#include "tests/unit/unit.h"

#include <stdlib.h>

#include "base/text/shell.h"
#include "vm/disks/disks.h"
#include "vm/definition/kinds.h"
#include "vm/trial/copy.h"

/* ---- the schema, which is in RELAX NG -------------------------------------------------------- */

static struct {
	xmlDoc *file[32];
	unsigned files;
	char seen[1 << 18]; /* the pairs of a definition and a place that have been visited */
	unsigned kinds, missing;
} schema;

static void load(const char *name)
{
	const char *dir = getenv("VT_LIBVIRT_SCHEMAS");
	const char *path = VT_WORD("%s/%s", dir ? dir : "/usr/share/libvirt/schemas", name);
	for (unsigned i = 0; i < schema.files; i++)
		if (strcmp((const char *)schema.file[i]->URL, path) == 0)
			return;
	assert_true(schema.files < sizeof schema.file / sizeof schema.file[0]);
	xmlDoc *doc = schema.file[schema.files++] = xmlReadFile(path, NULL, XML_PARSE_NONET);
	assert_non_null(doc);
	for (const xmlNode *n = xmlDocGetRootElement(doc)->children; n; n = n->next)
		if (vt_xml_is(n, "include"))
			load(vt_xml_attr(n, "href"));
}

static const struct def_kind *demand(const char *place, const char *attribute, const char *name)
{
	const struct def_kind *kind = def_kind_find(place, attribute, name);
	schema.kinds++;
	schema.missing += !kind;
	if (!kind)
		print_message("not in the table: %s %s in \"%s\"\n",
			      attribute ? attribute : "element", name, place);
	return kind;
}

static void walk(const xmlNode *pattern, const char *place, const char *attribute);

static void follow(const char *name, const char *place, const char *attribute)
{
	const char *visit = VT_WORD("%s|%s|%s", name, place, attribute ? attribute : "");
	size_t len = strlen(schema.seen);
	if (vt_word_in(schema.seen, visit))
		return;
	assert_true(len + strlen(visit) + 2 < sizeof schema.seen);
	snprintf(schema.seen + len, sizeof schema.seen - len, " %s", visit);
	for (unsigned i = 0; i < schema.files; i++)
		for (const xmlNode *n = xmlDocGetRootElement(schema.file[i])->children; n;
		     n = n->next)
			if (vt_xml_is(n, "define") && vt_xml_has(n, "name", name))
				walk(n, place, attribute);
}

/* An element without a namespace has that of the nearest pattern above it. */
static const char *namespace_of(const xmlNode *n)
{
	for (; n && n->type == XML_ELEMENT_NODE; n = n->parent)
		if (vt_xml_attr(n, "ns")[0])
			return vt_xml_attr(n, "ns");
	return NULL;
}

static void walk_element(const xmlNode *n, const char *place)
{
	char name[128];
	def_element_name(namespace_of(n), vt_xml_attr(n, "name"), name, sizeof name);
	const struct def_kind *kind = demand(place, NULL, name);
	if (kind && kind->inside)
		walk(n, kind->inside, NULL);
}

static void walk(const xmlNode *pattern, const char *place, const char *attribute)
{
	for (const xmlNode *n = pattern->children; n; n = n->next) {
		const char *name = n->type == XML_ELEMENT_NODE ? vt_xml_attr(n, "name") : "";
		if (vt_xml_is(n, "element"))
			walk_element(n, place);
		else if (vt_xml_is(n, "ref"))
			follow(name, place, attribute);
		else if (vt_xml_is(n, "attribute") && vt_word_in(DEF_SELECTORS, name))
			walk(n, place, name);
		else if (attribute && vt_xml_is(n, "value"))
			demand(place, attribute, vt_xml_text(n));
		else if (attribute && (vt_xml_is(n, "data") || vt_xml_is(n, "text")))
			demand(place, attribute, "any-text");
		else if (n->type == XML_ELEMENT_NODE && !vt_xml_is(n, "attribute"))
			walk(n, place, attribute);
	}
}

static void the_table_has_all_of_the_schema(void **)
{
	load("domain.rng");
	follow("domain", "", NULL);
	for (unsigned i = 0; i < schema.files; i++)
		xmlFreeDoc(schema.file[i]);
	assert_true(schema.kinds > 400);
	assert_int_equal(schema.missing, 0);
}

/* ---- the table itself ------------------------------------------------------------------------ */

/* NOLINTBEGIN(bugprone-macro-parentheses): it declares the name */
#define EACH_NAME(name, kind)                                             \
	for (char copy_[1024], *rest_,                                    \
	     *name = strtok_r(strcpy(copy_, (kind)->names), " ", &rest_); \
	     name; name = strtok_r(NULL, " ", &rest_))
/* NOLINTEND(bugprone-macro-parentheses) */

static void each_kind_has_one_row_and_a_reason(void **)
{
	unsigned count[DEF_VERDICTS] = {};
	for (const struct def_kind *kind = def_kinds; kind->place; kind++) {
		assert_true(kind->reason[0]);
		EACH_NAME(name, kind)
		{
			assert_ptr_equal(def_kind_find(kind->place, kind->attribute, name), kind);
			count[kind->verdict]++;
		}
	}
	print_message("kinds: %u tried, %u ruled, %u harmless, %u uncertain\n", count[DEF_TRIED],
		      count[DEF_RULED], count[DEF_HARMLESS], count[DEF_UNCERTAIN]);
}

/* A definition with room for an attribute (@) and for a child (#) in that place. */
static const char *const examples[][2] = {
    {"domain", "<domain@ xmlns:qemu='http://libvirt.org/schemas/domain/qemu/1.0'>#</domain>"},
    {"os", "<domain><os>#</os></domain>"},
    {"cputune", "<domain><cputune>#</cputune></domain>"},
    {"memoryBacking", "<domain><memoryBacking>#</memoryBacking></domain>"},
    {"devices", "<domain><devices>#</devices></domain>"},
    {"input", "<domain><devices><input@/></devices></domain>"},
    {"memory", "<domain><devices><memory@ model='dimm'>#</memory></devices></domain>"},
    {"memory/source",
     "<domain><devices><memory model='dimm'><source>#</source></memory></devices></domain>"},
    {"audio", "<domain><devices><audio@/></devices></domain>"},
    {"graphics", "<domain><devices><graphics@ type='spice'>#</graphics></devices></domain>"},
    {"line", "<domain><devices><serial@/><rng><backend@/></rng></devices></domain>"},
    {"line", "<domain><devices><redirdev@/><rng><backend@/></rng></devices></domain>"},
    {"interface", "<domain><devices><interface@ type='bridge'>#</interface></devices></domain>"},
    {"interface/virtualport",
     "<domain><devices><interface type='bridge'><virtualport@/></interface></devices></domain>"},
};

static bool has_no_devices(void *, [[maybe_unused]] const char *network)
{
	return false;
}

static unsigned count_of(const char *text, const char *part)
{
	unsigned count = 0;
	for (; (text = strstr(text, part)); text++)
		count++;
	return count;
}

/* An attribute that is put in replaces the example's own, which follows it. */
static void fill(const char *example, const struct def_kind *kind, const char *name, char *out,
		 size_t cap)
{
	FILE *xml = fmemopen(out, cap, "w");
	for (const char *at = example; *at; at++) {
		if (*at == '@' && kind->attribute) {
			fprintf(xml, " %s=\"%s\"", kind->attribute, name);
			const char *own = VT_WORD(" %s='", kind->attribute);
			if (strncmp(at + 1, own, strlen(own)) == 0)
				at = strchr(at + 1 + strlen(own), '\'');
		} else if (*at == '#' && !kind->attribute) {
			fprintf(xml, "<%s/>", name);
		} else if (*at != '@' && *at != '#') {
			fputc(*at, xml);
		}
	}
	fclose(xml);
}

static void expect_in_copy(const char *example, const struct def_kind *kind, const char *name)
{
	char xml[1024];
	const struct trial_copy how = {.name = "copy",
				       .directory = "/unit",
				       .has_devices = has_no_devices};
	const char *part =
	    kind->attribute ? VT_WORD("%s=\"%s\"", kind->attribute, name) : VT_WORD("<%s", name);
	fill(example, kind, name, xml, sizeof xml);
	xmlDoc *doc = vt_xml_read(xml);
	assert_non_null(doc);
	trial_make_copy(xmlDocGetRootElement(doc), &how);
	char *copy = vm_disks_format_xml(doc);
	/* A model is only that of <rng>, of which the examples have one. */
	unsigned wanted =
	    kind->attribute && strcmp(kind->attribute, "model") == 0 ? 1 : count_of(xml, part);
	if (wanted == 0 || count_of(copy, part) < wanted)
		fail_msg("the trial's copy of %s is %s", xml, copy);
	free(copy);
	xmlFreeDoc(doc);
}

static void what_is_called_tried_is_in_the_copy(void **)
{
	for (const struct def_kind *kind = def_kinds; kind->place; kind++) {
		unsigned tried = 0;
		if (kind->verdict != DEF_TRIED || kind->inside)
			continue;
		for (size_t i = 0; i < sizeof examples / sizeof examples[0]; i++) {
			if (strcmp(examples[i][0], kind->place) != 0)
				continue;
			EACH_NAME(name, kind)
			expect_in_copy(examples[i][1], kind, name);
			tried++;
		}
		if (!tried)
			fail_msg("there is no example for the place %s", kind->place);
	}
}

/* ---- at run time ----------------------------------------------------------------------------- */

static void expect_doubts(const char *outside, const char *devices, const char *names)
{
	char found[512] = "";
	DEF_AUTO struct def_vm def = def_read(VT_WORD("<domain type='kvm' "
						      "xmlns:q='http://libvirt.org/schemas/domain/"
						      "qemu/1.0'>%s<devices>%s</devices></domain>",
						      outside, devices));
	assert_true(def.valid);
	def_take_doubts(&def);
	for (const struct def_need *n = def.needs; n; n = n->next) {
		size_t len = strlen(found);
		if (n->kind == DEF_DOUBT && !def_is_tried(&def, n->name))
			snprintf(found + len, sizeof found - len, "%s%s", len ? " " : "", n->name);
	}
	assert_string_equal(found, names);
}

static void what_is_unknown_is_a_doubt(void **)
{
	expect_doubts("<teleport/><x:y xmlns:x='urn:x'/>", "<ansible/>",
		      "teleport other:y ansible");
	expect_doubts("", "<disk type='tape'><source><moon/></source></disk>",
		      "disk/@type=tape disk/source/moon");
	expect_doubts("",
		      "<disk><backingStore type='file'><format type='vmdk'/></backingStore></disk>",
		      "disk/backingStore/format/@type=vmdk");
	expect_doubts("", "<audio type='a &lt;b'/>", "audio/@type=a__b");
	expect_doubts("<metadata><any><thing "
		      "type='new'/></any></metadata><features><new/></features>",
		      "<video><model type='new'/></video>", "");
}

static void what_nothing_can_judge_is_a_doubt(void **)
{
	expect_doubts("", "<hostdev mode='subsystem' type='scsi'/>", "hostdev/@type=scsi");
	expect_doubts("", "<serial type='tcp'><source mode='connect' host='a'/></serial>",
		      "serial/@type=tcp");
	expect_doubts("",
		      "<serial type='tcp'><source mode='connect'><reconnect "
		      "enabled='yes'/></source></serial>",
		      "");
	expect_doubts("<q:commandline><q:arg value='-global'/><q:arg value='a=b'/><q:arg "
		      "value='-drive'/><q:arg value='file=/x'/></q:commandline>",
		      "", "qemu:commandline/-drive");
}

static void a_person_settles_only_the_doubts_that_are_named(void **)
{
	expect_doubts("<metadata><v:tried xmlns:v='" DEF_TRIED_URI
		      "'>audio/@type=alsa</v:tried></metadata>",
		      "<audio type='alsa'/><audio type='jack'/>", "audio/@type=jack");
	expect_doubts("<metadata><tried>lease</tried></metadata>", "<lease/>", "lease");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_table_has_all_of_the_schema),
	    cmocka_unit_test(each_kind_has_one_row_and_a_reason),
	    cmocka_unit_test(what_is_called_tried_is_in_the_copy),
	    cmocka_unit_test(what_is_unknown_is_a_doubt),
	    cmocka_unit_test(what_nothing_can_judge_is_a_doubt),
	    cmocka_unit_test(a_person_settles_only_the_doubts_that_are_named),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
