// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/errands/site.h"

#include <glib.h>
#include <libvirt/virterror.h>

#include "backup/repository/roll.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "cluster/errand/secret.h"
#include "commands/settings/files.h"
#include "vm/definition/genid.h"
#include "vm/running/secrets.h"
#include "vm/running/connect.h"

#define UNREADABLE "the request cannot be decrypted"

static enum exit_code refuse(FILE *out, const char *why)
{
	fprintf(out, "%s\n", why);
	return EX_FAILED;
}

enum exit_code errand_exchange_settings(const char *text, FILE *out)
{
	struct vt_fail fail = {.text = UNREADABLE};
	g_autofree char *theirs = errand_decrypt(VT_AUTHKEY, text);
	g_autofree char *own = NULL;
	if (theirs)
		own = settings_merge(theirs, &fail);
	if (!own)
		return refuse(out, fail.text);
	g_autofree char *encrypted = errand_encrypt(VT_AUTHKEY, own);
	if (!encrypted)
		return refuse(out, "the answer cannot be encrypted");
	fputs(encrypted, out);
	return EX_DONE;
}

enum exit_code errand_define_secrets(const char *text, FILE *out)
{
	struct vt_fail fail = {.text = UNREADABLE};
	g_autofree char *secrets = errand_decrypt(VT_AUTHKEY, text);
	if (!secrets || vm_secrets_import(secrets, &fail) < 0)
		return refuse(out, fail.text);
	return EX_DONE;
}

enum exit_code errand_show_secrets(const struct vt_unitconf *unit, FILE *out)
{
	const struct def_secret *lacking;
	g_autofree char *xml = NULL;
	g_file_get_contents(VT_WORD("%s/%s.xml", unit->directory, unit->domain), &xml, NULL, NULL);
	DEF_AUTO struct def_vm def = def_read(xml);
	g_autofree char *secrets = vm_secrets_export(&def, &lacking);
	g_autofree char *encrypted = errand_encrypt(VT_AUTHKEY, secrets);
	if (!def.valid || lacking || !encrypted)
		return refuse(out, "not all of the VM's secrets can be read");
	fputs(encrypted, out);
	return EX_DONE;
}

enum exit_code errand_exchange_rolls(const char *text, FILE *out)
{
	int rc = backup_roll_merge(text);
	if (rc < 0)
		return refuse(out, g_strerror(-rc));
	g_autofree char *own = backup_roll_text();
	fputs(own, out);
	return EX_DONE;
}

enum exit_code errand_renew_genid(const struct vt_unitconf *unit, FILE *out)
{
	virConnectPtr conn = vm_libvirt_open(VT_LIBVIRT_URI);
	if (!conn)
		return refuse(out, "  a generation id of the VM is not renewed: libvirt does not "
				   "answer");
	virDomainPtr dom = virDomainLookupByName(conn, unit->domain), defined = NULL;
	g_autofree char *xml = NULL;
	g_autofree char *renewed = NULL;
	if (dom)
		xml = virDomainGetXMLDesc(dom, VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE);
	if (xml)
		renewed = vm_genid_renew(xml, vt_random_u64(), vt_random_u64());
	if (renewed)
		defined = virDomainDefineXML(conn, renewed);
	if (defined)
		fprintf(out,
			"  the VM has a new generation id; for its guest to see that, run `%s`\n",
			VT_SHELL("vmtwin", "restart", unit->name));
	else if (renewed)
		fprintf(out, "  the VM's generation id is not renewed: %s\n",
			virGetLastErrorMessage());
	if (defined)
		virDomainFree(defined);
	if (dom)
		virDomainFree(dom);
	virConnectClose(conn);
	return EX_DONE;
}
