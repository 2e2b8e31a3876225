/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The word by which virsh is told a domain, in a call and in an advice. That is its UUID: virsh
 * tries each word as an id and as a UUID before it tries it as a name, so a name such as 12 can
 * hit another VM. `make lint-quoting` accepts no other word. vm/running/domain.h has this word for
 * libvirt's handles and for units.
 */
#ifndef VMTWIN_BASE_TEXT_DOMAIN_H
#define VMTWIN_BASE_TEXT_DOMAIN_H

#define VT_UUID_TEXT 37 /* with the final NUL */
/* No domain can have this name, so a command with it does nothing until a person fills it in. */
#define VT_DOMAIN_UNKNOWN "ITS/UUID"

/*
 * Returns uuid, which may be NULL or "" if it is not known. In that case it returns name if virsh
 * cannot mistake that for an id or a UUID, and else VT_DOMAIN_UNKNOWN.
 */
const char *vt_domain(const char *uuid, const char *name);

#endif
