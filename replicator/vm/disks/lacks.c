// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/lacks.h"

#include <errno.h>

#include "base/text/shell.h"
#include "vm/disks/spare.h"

struct search {
	struct def_vm *def;
	struct vt_disks where;
	const struct vm_missing_file **end;
};

static void add(struct search *s, const struct vt_layer *file, const struct def_disk *disk,
		bool state)
{
	struct vm_missing_file *lack = def_alloc(s->def, sizeof *lack);
	if (!lack)
		return;
	*lack = (struct vm_missing_file){
	    .disk = disk,
	    .state = state,
	    .of = disk ? def_strdup(s->def, VT_WORD("disk %.64s", disk->target)) : "the VM",
	    .name = def_strdup(s->def, file->pool[0] ? file->path : file->name),
	    .place = file->place,
	    .error = file->error ? file->error : ENODATA,
	};
	*s->end = lack;
	s->end = &lack->next;
}

/* A drive is emptied only if its medium itself is missing. */
bool vm_needed_layer_is_missing(const struct vt_layer *l)
{
	return l->error != 0 && !l->copy && !(l->disk->optional && vt_layer_is_top(l));
}

static void search_need(struct search *s, const struct def_need *n)
{
	static const bool is_file[DEF_NEED_KINDS] =
	    {[DEF_FIRMWARE] = true, [DEF_KERNEL] = true, [DEF_INITRD] = true,
	     [DEF_DTB] = true,	    [DEF_ROM] = true,	 [DEF_NVDIMM] = true};
	if (!is_file[n->kind])
		return;
	const struct vt_layer file = vt_layers_locate(s->where, n->name);
	if (file.place == VT_IN_UNIT && file.error != 0)
		add(s, &file, NULL, false);
}

/* libvirt makes a state that the VM has never had. */
static void search_states(struct search *s, const struct vm_states *had)
{
	struct vm_states all;
	vm_spare_list(s->def, s->where.directory, &all);
	for (unsigned i = 0; i < all.count; i++) {
		const struct vt_layer file = vt_layers_locate(s->where, all.path[i]);
		if (vm_states_have(had, file.name) && vm_spare_is_lost(s->where.at, file.now))
			add(s, &file, NULL, true);
	}
}

const struct vm_missing_file *vm_find_missing_files(struct def_vm *def, struct vt_disks where,
						    const struct vm_states *had)
{
	static const struct vm_missing_file unread = {.of = "the VM",
						      .name = "a readable definition",
						      .place = VT_IN_UNIT,
						      .error = EINVAL};
	const struct vm_missing_file *first = NULL;
	struct search s = {.def = def, .where = where, .end = &first};
	struct vt_walk walk = vt_layers_of(def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vm_needed_layer_is_missing(l))
			add(&s, l, l->disk, false);
	for (const struct def_need *n = def->needs; n; n = n->next)
		search_need(&s, n);
	if (had)
		search_states(&s, had);
	return def->valid ? first : &unread;
}
