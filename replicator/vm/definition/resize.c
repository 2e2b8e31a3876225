// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/definition/resize.h"

#include <glib.h>
#include <inttypes.h>

#include "base/text/shell.h"

static uint64_t number_in(const char *text, uint64_t preset)
{
	if (!text[0])
		return preset;
	return g_ascii_strtoull(text, NULL, 10);
}

static void set_text(xmlNode *element, uint64_t number)
{
	xmlNodeSetContent(element, (const xmlChar *)VT_WORD("%" PRIu64, number));
}

static void set_attribute(xmlNode *element, const char *name, uint64_t number)
{
	vt_xml_set(element, name, VT_WORD("%" PRIu64, number));
}

static uint64_t new_maximum(uint64_t maximum, uint64_t present, uint64_t wanted)
{
	if (present < maximum)
		return MAX(maximum, wanted);
	return wanted;
}

static bool has_cells(const struct def_vm *def)
{
	return vt_xml_child(vt_xml_child(def->node, "cpu"), "numa") != NULL;
}

/* libvirt prints both sizes in KiB. Without <currentMemory> the VM has its maximum. */
bool vm_resize_memory(const struct def_vm *def, uint64_t kib)
{
	xmlNode *maximum = vt_xml_child(def->node, "memory");
	xmlNode *present = vt_xml_child(def->node, "currentMemory");
	if (has_cells(def) || vt_xml_child(def->devices, "memory"))
		return false;
	uint64_t present_kib = number_in(vt_xml_text(present), def->memory_kib);
	set_text(vt_xml_set(maximum, "unit", "KiB"),
		 new_maximum(def->memory_kib, present_kib, kib));
	if (present)
		set_text(vt_xml_set(present, "unit", "KiB"), kib);
	return true;
}

/* The cores change, because Windows uses only a few sockets. */
static void fit_topology(xmlNode *topology, uint64_t processors)
{
	static const char *const levels[] = {"sockets", "dies", "clusters", "threads"};
	uint64_t others = 1;
	for (size_t i = 0; i < G_N_ELEMENTS(levels); i++)
		others *= number_in(vt_xml_attr(topology, levels[i]), 1);
	if (others > 0 && processors % others == 0) {
		set_attribute(topology, "cores", processors / others);
		return;
	}
	for (size_t i = 0; i < G_N_ELEMENTS(levels); i++)
		if (vt_xml_attr(topology, levels[i])[0])
			set_attribute(topology, levels[i], 1);
	set_attribute(topology, "cores", processors);
}

bool vm_resize_processors(const struct def_vm *def, unsigned count)
{
	xmlNode *vcpu = vt_xml_child(def->node, "vcpu");
	xmlNode *topology = vt_xml_child(vt_xml_child(def->node, "cpu"), "topology");
	uint64_t before = number_in(vt_xml_text(vcpu), 1);
	uint64_t maximum =
	    new_maximum(before, number_in(vt_xml_attr(vcpu, "current"), before), count);
	if (maximum != before && has_cells(def))
		return false;
	set_text(vcpu, maximum);
	set_attribute(vcpu, "current", count);
	vt_xml_drop(vt_xml_child(def->node, "vcpus")); /* it says which ones were switched on */
	if (topology)
		fit_topology(topology, maximum);
	return true;
}
