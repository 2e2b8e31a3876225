// SPDX-License-Identifier: GPL-2.0-or-later
/* The errands by which one host brings the other's settings, records and libvirt up to date. */
#include <glib.h>
#include <libvirt/virterror.h>

#include "backup/repository/roll.h"
#include "backup/segments/hashing.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "cluster/errand/secret.h"
#include "commands/errands/internal.h"
#include "commands/settings/files.h"
#include "vm/definition/genid.h"
#include "vm/running/secrets.h"
#include "vm/running/connect.h"

#define UNREADABLE "the request cannot be decrypted"

/* Merges the other host's settings, and prints this host's. Both are encrypted. */
enum exit_code errand_exchange_settings(struct errand_task *t)
{
	struct vt_fail fail = {.text = UNREADABLE};
	g_autofree char *theirs = errand_decrypt(VT_AUTHKEY, t->request->text);
	g_autofree char *own = NULL;
	if (theirs)
		own = settings_merge(theirs, &fail);
	if (!own)
		return errand_answer(t, EX_FAILED, fail.text);
	g_autofree char *encrypted = errand_encrypt(VT_AUTHKEY, own);
	if (!encrypted)
		return errand_answer(t, EX_FAILED, "the answer cannot be encrypted");
	fputs(encrypted, t->out);
	return EX_DONE;
}

/* Defines libvirt's secrets of a backup, which are encrypted. */
enum exit_code errand_define_secrets(struct errand_task *t)
{
	struct vt_fail fail = {.text = UNREADABLE};
	g_autofree char *secrets = errand_decrypt(VT_AUTHKEY, t->request->text);
	if (!secrets || vm_secrets_import(secrets, &fail) < 0)
		return errand_answer(t, EX_FAILED, fail.text);
	return EX_DONE;
}

/* Prints libvirt's secrets of the unit's VM, encrypted. */
enum exit_code errand_show_secrets(struct errand_task *t)
{
	const struct def_secret *lacking;
	g_autofree char *xml = NULL;
	g_file_get_contents(VT_WORD("%s/%s.xml", t->conf.directory, t->conf.domain), &xml, NULL,
			    NULL);
	DEF_AUTO struct def_vm def = def_read(xml);
	g_autofree char *secrets = vm_secrets_export(&def, &lacking);
	g_autofree char *encrypted = errand_encrypt(VT_AUTHKEY, secrets);
	if (!def.valid || lacking || !encrypted)
		return errand_answer(t, EX_FAILED, "not all of the VM's secrets can be read");
	fputs(encrypted, t->out);
	return EX_DONE;
}

/*
 * Answers "AGE OFFSET PATH" from the table of hashes: with the name that the segment there had more
 * than AGE seconds ago, or with "strayed".
 */
enum exit_code errand_show_hash(struct errand_task *t)
{
	char name[SEGMENT_NAME_TEXT];
	struct segment then;
	uint64_t age_s, offset;
	g_auto(GStrv) words = g_strsplit(t->request->text, " ", 3);
	if (g_strv_length(words) != 3 ||
	    !g_ascii_string_to_unsigned(words[0], 10, 0, INT32_MAX, &age_s, NULL) ||
	    !g_ascii_string_to_unsigned(words[1], 10, 0, INT64_MAX, &offset, NULL))
		return errand_answer(t, EX_FAILED, "the request is not understood");
	enum hashing_verdict verdict =
	    hashing_recall(t->conf.store, words[2], offset, time(NULL) - (time_t)age_s, &then);
	if (verdict == HASHING_UNKNOWN)
		return errand_answer(t, EX_FAILED, "no hash of it is known");
	fputs(verdict == HASHING_STRAYED ? "strayed" : segment_name(&then, name), t->out);
	return EX_DONE;
}

/* Keeps the newer roll of restic's points, and prints it. */
enum exit_code errand_exchange_rolls(struct errand_task *t)
{
	int rc = backup_roll_merge(t->request->text);
	if (rc < 0)
		return errand_answer(t, EX_FAILED, g_strerror(-rc));
	g_autofree char *own = backup_roll_text();
	fputs(own, t->out);
	return EX_DONE;
}

/* Gives the unit's VM a new generation id for its next start, if it has one, and says so. */
enum exit_code errand_renew_genid(struct errand_task *t)
{
	virConnectPtr conn = vm_libvirt_open(VT_LIBVIRT_URI);
	if (!conn)
		return errand_answer(t, EX_FAILED,
				     "  a generation id of the VM is not renewed: libvirt does not "
				     "answer");
	virDomainPtr dom = virDomainLookupByName(conn, t->conf.domain), defined = NULL;
	g_autofree char *xml = NULL;
	g_autofree char *renewed = NULL;
	if (dom)
		xml = virDomainGetXMLDesc(dom, VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE);
	if (xml)
		renewed = vm_genid_renew(xml, vt_random_u64(), vt_random_u64());
	if (renewed)
		defined = virDomainDefineXML(conn, renewed);
	if (defined)
		fprintf(t->out,
			"  the VM has a new generation id; for its guest to see that, run `%s`\n",
			VT_SHELL("vmtwin", "restart", t->conf.name));
	else if (renewed)
		fprintf(t->out, "  the VM's generation id is not renewed: %s\n",
			virGetLastErrorMessage());
	if (defined)
		virDomainFree(defined);
	if (dom)
		virDomainFree(dom);
	virConnectClose(conn);
	return EX_DONE;
}
