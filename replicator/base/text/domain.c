// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/domain.h"

#include <stdbool.h>
#include <string.h>

/* libvirt skips blanks in numbers and UUIDs, and wants the dashes of a UUID in no fixed place. */
#define BLANKS " \t\n\v\f\r"
#define HEX "0123456789abcdefABCDEF"

static bool has_only(const char *text, const char *allowed)
{
	return text[strspn(text, allowed)] == '\0';
}

static bool may_be_uuid(const char *text)
{
	return strlen(text) == VT_UUID_TEXT - 1 && has_only(text, HEX "-" BLANKS);
}

const char *vt_domain(const char *uuid, const char *name)
{
	if (uuid && may_be_uuid(uuid))
		return uuid;
	if (may_be_uuid(name) || has_only(name, "0123456789+-" BLANKS))
		return VT_DOMAIN_UNKNOWN;
	return name;
}
