// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/secrets.h"

#include <errno.h>
#include <glib.h>
#include <libvirt/virterror.h>

#include "base/paths.h"
#include "base/text/json_read.h"
#include "base/text/shell.h"
#include "protocol/link/link.h"
#include "vm/files/auto.h"
#include "vm/running/connect.h"

struct secrets {
	virConnectPtr conn;
	virSecretPtr *all;
	int count; /* negative if libvirt does not answer */
};

static struct secrets list_secrets(void)
{
	struct secrets s = {.conn = vm_libvirt_open(VT_LIBVIRT_URI), .count = -1};
	if (s.conn)
		s.count = virConnectListAllSecrets(s.conn, &s.all, 0);
	return s;
}

static void free_secrets(const struct secrets *s)
{
	for (int i = 0; i < s->count; i++)
		virSecretFree(s->all[i]);
	g_free(s->all);
	if (s->conn)
		virConnectClose(s->conn);
}

/* `name` is a UUID or a usage. */
static virSecretPtr find(const struct secrets *s, const char *name)
{
	char uuid[VIR_UUID_STRING_BUFLEN];
	for (int i = 0; i < s->count; i++)
		if (g_strcmp0(virSecretGetUsageID(s->all[i]), name) == 0 ||
		    (virSecretGetUUIDString(s->all[i], uuid) == 0 &&
		     g_ascii_strcasecmp(uuid, name) == 0))
			return s->all[i];
	return NULL;
}

/* libvirt does not hand out a private secret, but until 12.1 root can read its file. */
static char *value_in_base64(virSecretPtr secret, const char *uuid)
{
	size_t length;
	char *text = NULL;
	if (g_file_get_contents(VT_WORD(DEF_SECRET_DIR "/%s.base64", uuid), &text, NULL, NULL))
		return text;
	g_autofree unsigned char *value = virSecretGetValue(secret, &length, 0);
	if (!value)
		return NULL;
	return g_base64_encode(value, length);
}

static bool put(virSecretPtr secret, struct json_object *array)
{
	char uuid[VIR_UUID_STRING_BUFLEN];
	if (!secret || virSecretGetUUIDString(secret, uuid) != 0)
		return false;
	g_autofree char *xml = virSecretGetXMLDesc(secret, 0);
	g_autofree char *value = value_in_base64(secret, uuid);
	if (!xml || !value)
		return false;
	struct json_object *to = vt_json_element(array);
	vt_json_text(to, "uuid", uuid);
	vt_json_text(to, "xml", xml);
	vt_json_text(to, "value", value);
	return true;
}

char *vm_secrets_export(const struct def_vm *def, const struct def_secret **lacking)
{
	const struct secrets here = list_secrets();
	struct json_object *document = vt_json_begin();
	vt_json_number(document, "format", 1);
	struct json_object *array = vt_json_array(document, "secrets");
	*lacking = NULL;
	for (const struct def_secret *s = def->secrets; s; s = s->next)
		if (!put(find(&here, s->name), array))
			*lacking = s;
	char *text = g_strdup(vt_json_line(document));
	json_object_put(document);
	free_secrets(&here);
	return text;
}

/* A secret without its value would keep the next restore from defining it. */
static int define(virConnectPtr conn, const struct json_object *from, struct vt_fail *fail)
{
	size_t length;
	g_autofree unsigned char *value = g_base64_decode(vt_json_get_text(from, "value"), &length);
	g_autoptr(virSecret) secret = virSecretDefineXML(conn, vt_json_get_text(from, "xml"), 0);
	int rc = 0;
	if (!secret || virSecretSetValue(secret, value, length, 0) != 0)
		rc = vt_fail(fail, -EIO, "libvirt does not take the secret %.36s: %s",
			     vt_json_get_text(from, "uuid"), virGetLastErrorMessage());
	if (secret && rc < 0)
		virSecretUndefine(secret);
	return rc;
}

static bool has_other_value(virSecretPtr secret, const char *uuid, const char *value)
{
	g_autofree char *own = value_in_base64(secret, uuid);
	return own && strcmp(own, value) != 0;
}

int vm_secrets_import(const char *text, struct vt_fail *fail)
{
	const struct secrets here = list_secrets();
	struct json_object *document = vt_json_parse(text, strlen(text));
	const struct json_object *array = vt_json_get(document, "secrets");
	const char *changed = NULL;
	int rc = 0;
	if (here.count < 0)
		rc = vt_fail(fail, -EIO, "libvirt does not answer: %s", virGetLastErrorMessage());
	else if (vt_json_get_number(document, "format") != 1)
		rc = vt_fail(fail, -EBADMSG, "they are damaged, or of a later release");
	for (size_t i = 0; i < vt_json_count(array) && rc == 0; i++) {
		const struct json_object *one = vt_json_at(array, i);
		const char *uuid = vt_json_get_text(one, "uuid");
		virSecretPtr present = find(&here, uuid);
		if (!present)
			rc = define(here.conn, one, fail);
		else if (has_other_value(present, uuid, vt_json_get_text(one, "value")))
			changed = uuid;
	}
	if (rc == 0 && changed)
		rc = vt_fail(fail, -EEXIST,
			     "the secret %.36s has another value now, which stays. If the VM does "
			     "not "
			     "start, set the one in the backup's secrets.json with `virsh "
			     "secret-set-value`",
			     changed);
	json_object_put(document);
	free_secrets(&here);
	return rc;
}

static bool add_value(GString *values, virSecretPtr secret)
{
	char uuid[VIR_UUID_STRING_BUFLEN];
	if (!secret || virSecretGetUUIDString(secret, uuid) != 0)
		return false;
	g_autofree char *value = value_in_base64(secret, uuid);
	if (value)
		g_string_append_printf(values, "%s\n", value);
	return value != NULL;
}

void vm_secrets_fingerprint(const struct def_vm *def, char *out, size_t cap)
{
	uint8_t key[32];
	out[0] = '\0';
	if (!def->secrets ||
	    link_derive_key(key, VT_AUTHKEY, (const uint8_t *)"vmtwin disk keys", NULL) < 0)
		return;
	const struct secrets here = list_secrets();
	g_autoptr(GString) values = g_string_new(NULL);
	bool all_read = true;
	for (const struct def_secret *s = def->secrets; s && all_read; s = s->next)
		all_read = !s->key || add_value(values, find(&here, s->name));
	free_secrets(&here);
	if (!all_read || values->len == 0)
		return;
	g_autofree char *sum =
	    g_compute_hmac_for_string(G_CHECKSUM_SHA256, key, sizeof key, values->str, -1);
	g_strlcpy(out, sum, cap);
}
