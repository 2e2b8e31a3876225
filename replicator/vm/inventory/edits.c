// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/inventory/edits.h"

#include <errno.h>
#include <inttypes.h>
#include <libvirt/virterror.h>
#include <sys/stat.h>

#include "base/os/domain_files.h"
#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/paths.h"
#include "base/marks/outcome.h"
#include "base/text/shell.h"
#include "vm/definition/portable.h"

#define NOTES_DIR VT_EVENTS_DIR "/unedited"
#define SAVES_DIR VT_EVENTS_DIR "/saved"
#define NOTE_TEXT 40

/* ---- this host's note ------------------------------------------------------------------------ */

/* Unlike the XML that libvirt prints, its file stays the same when libvirt is upgraded. */
uint64_t records_libvirt_sum(const char *domain)
{
	g_autofree char *text = NULL;
	if (!g_file_get_contents(VT_WORD(VT_DEFINED_DIR "/%s.xml", domain), &text, NULL, NULL))
		return 0;
	return vm_saved_sum(text);
}

/* Returns false if there is no note. */
static bool read_note(const char *domain, uint64_t *sum)
{
	char text[NOTE_TEXT];
	if (vt_read_file(VT_WORD(NOTES_DIR "/%s", domain), text, sizeof text, NULL) != 0)
		return false;
	*sum = g_ascii_strtoull(text, NULL, 16);
	return true;
}

/* Without a note, an edit on a host that has never had the VM is only found at the next start. */
void records_note_unedited(const char *domain, uint64_t sum)
{
	uint64_t noted;
	if (read_note(domain, &noted) && noted == sum)
		return;
	vt_events_dir_make();
	mkdir(NOTES_DIR, 0700);
	vt_put_file(NOTES_DIR, domain, VT_WORD("%016" PRIx64 "\n", sum), 0600);
}

/* The last definition that the unit has taken from this host's libvirt. */
struct last_save {
	uint64_t sum;
	unsigned generation;
};

static struct last_save read_last_save(const char *domain)
{
	char text[NOTE_TEXT];
	struct last_save save;
	if (vt_read_file(VT_WORD(SAVES_DIR "/%s", domain), text, sizeof text, NULL) != 0 ||
	    sscanf(text, "%" SCNx64 " %u", &save.sum, &save.generation) != 2)
		return (struct last_save){.sum = 0};
	return save;
}

void records_note_saved(const struct records *r)
{
	DEF_AUTO struct def_vm def = def_read(r->xml);
	const struct last_save old = read_last_save(def.name);
	if ((old.sum == r->comment.sum && old.generation <= r->comment.generation) ||
	    records_libvirt_sum(def.name) == 0)
		return;
	vt_events_dir_make();
	mkdir(SAVES_DIR, 0700);
	vt_put_file(SAVES_DIR, def.name,
		    VT_WORD("%016" PRIx64 " %u\n", r->comment.sum, r->comment.generation), 0600);
}

/* A person may have copied the unit's files back, with both records. */
static bool was_saved_later(const struct records *r, const char *domain, const char *libvirts)
{
	const struct last_save save = read_last_save(domain);
	return save.generation > r->comment.generation && vm_saved_had_sum(libvirts, save.sum);
}

/* ---- whose definition counts ----------------------------------------------------------------- */

static bool is_same(const char *xml, const char *other)
{
	return vm_portable_same(xml, strlen(xml), other);
}

/* That is a typing error, or the unit has returned to an older copy. */
static bool lacks_image(const struct records *r, const struct def_vm *def)
{
	for (const struct inventory_want *want = records_wants(r, def); want; want = want->next)
		if (want->missing && vt_path_inside(want->path, r->where.directory) &&
		    !inventory_former_at(r->inventory, want->path))
			return true;
	return false;
}

enum records_edit records_edit_of(const struct records *r, const char *libvirts)
{
	char host[VT_HOST_NAME_MAX + 1];
	const struct vm_saved *comment = &r->comment;
	if (!libvirts || !r->xml || is_same(r->xml, libvirts))
		return RECORDS_UNEDITED;
	vm_saved_host(host);
	bool here = strcmp(comment->host, host) == 0;
	bool was_here = here || strcmp(comment->former, host) == 0;
	uint64_t left = here ? comment->sum : comment->former_sum;
	if (was_here && vm_saved_had_sum(libvirts, left))
		return RECORDS_UNEDITED;
	DEF_AUTO struct def_vm ours = def_read(r->xml);
	DEF_AUTO struct def_vm theirs = def_read(libvirts);
	if (!theirs.valid || strcmp(ours.uuid, theirs.uuid) != 0)
		return RECORDS_UNEDITED; /* it is another VM of the same name */
	if (here && was_saved_later(r, theirs.name, libvirts))
		return RECORDS_UNEDITED;
	uint64_t noted;
	bool has_note = read_note(theirs.name, &noted);
	/* A note may be older than the last save from this host's libvirt. */
	if (here && comment->intact && !lacks_image(r, &theirs))
		return RECORDS_EDITED;
	if (has_note && noted == RECORDS_ANY_SUM)
		return RECORDS_UNEDITED;
	if (has_note ? noted == records_libvirt_sum(theirs.name) : !was_here)
		return RECORDS_UNEDITED;
	return RECORDS_EDITED_ASIDE;
}

const char *records_truth(const struct records *r, const char *libvirts)
{
	return records_edit_of(r, libvirts) == RECORDS_EDITED ? libvirts : r->xml;
}

int records_keep_aside(const struct records *r, const char *libvirts)
{
	return vt_write_file(VT_WORD("%s" RECORDS_ASIDE, r->definition),
			     (struct vt_new_file){libvirts, strlen(libvirts), .mode = 0600});
}

/* ---- a VM that is off ------------------------------------------------------------------------ */

/* Only the host that has a disk's newest data can say what the VM has. */
static bool may_follow_end(const struct records *r)
{
	return inventory_needs_scan(r->inventory) &&
	       (!inventory_outside(r->inventory) || records_ran_here(r));
}

bool records_are_unsettled(const struct records *r, const char *libvirts)
{
	if (!r->comment.intact && !r->inventory->running)
		return false; /* a person's file waits for the next start */
	return may_follow_end(r) || records_edit_of(r, libvirts) == RECORDS_EDITED;
}

/* A VM that has run here keeps its definition, whatever has become of the unit's file. */
static const char *usable_truth(const struct records *r, const char *libvirts)
{
	const char *xml = records_truth(r, libvirts);
	DEF_AUTO struct def_vm def = def_read(xml);
	if (def.valid && (r->doubt.code == 0 || xml == libvirts))
		return xml;
	return records_ran_here(r) ? libvirts : NULL;
}

/* A disk that a person has removed while the VM was off no longer ties the VM to this host. */
static void forget_removed_disks(const struct records *r)
{
	for (struct inventory_disk *disk = r->inventory->disks; disk; disk = disk->next) {
		const struct inventory_want *want = r->wants;
		while (want && !inventory_layer_in(disk, want->image))
			want = want->next;
		if (!want)
			disk->outside = "";
	}
}

int records_settle(struct records *r, const char *libvirts, enum records_occasion occasion)
{
	struct vt_fail ignored;
	const char *xml = usable_truth(r, libvirts);
	if (!xml || !records_are_unsettled(r, libvirts))
		return 0;
	bool waits = records_edit_of(r, libvirts) == RECORDS_EDITED_ASIDE;
	/* The next start refuses what is unclear, and says why. */
	g_autofree char *chosen = records_choose(r, xml, occasion, &ignored);
	if (chosen && xml == libvirts && !r->inventory->running && records_ran_here(r))
		forget_removed_disks(r);
	if (chosen && may_follow_end(r)) {
		DEF_AUTO struct def_vm def = def_read(chosen);
		records_follow_end(r, &def);
	}
	return records_write(r, chosen ? chosen : xml, waits ? NULL : libvirts);
}

int records_define(struct records *r, virConnectPtr conn, struct vt_fail *fail)
{
	const unsigned flags = VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE;
	if (records_check_definition(r, fail) < 0)
		return fail->code;
	/* With vmtwin's comment, an older image in a person's file would count as a revert. */
	g_autofree char *xml = NULL;
	if (r->comment.intact)
		xml = g_strdup(r->xml);
	else
		xml = records_choose(r, r->xml, RECORDS_START, fail);
	if (!xml)
		return fail->code;
	virDomainPtr defined = virDomainDefineXML(conn, xml);
	if (!defined)
		return vt_fail(fail, -EIO, "libvirt does not accept %s: %s", r->definition,
			       virGetLastErrorMessage());
	g_autofree char *libvirts = virDomainGetXMLDesc(defined, flags);
	virDomainFree(defined);
	int rc = -EIO;
	if (libvirts)
		rc = records_write(r, libvirts, libvirts);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot save %s: %s", r->definition, strerror(-rc));
	return 0;
}
