/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Parses and compares numeric IPv4 and IPv6 addresses. One address has many spellings, so addresses
 * are compared by value. Names are never resolved.
 */
#ifndef VMTWIN_BASE_OS_ADDRESS_H
#define VMTWIN_BASE_OS_ADDRESS_H

#include <netinet/in.h>
#include <stdbool.h>

/*
 * Parses a numeric address into *out; IPv4 is stored as IPv4-mapped (::ffff:10.0.0.1). Unless four
 * is NULL, sets *four to whether text is written as IPv4. Returns false if text is no numeric
 * address.
 */
bool vt_address_parse(struct in6_addr *out, bool *four, const char *text);
/*
 * Returns true if a and b are the same numeric address, or the same name, ignoring case. "" equals
 * nothing, not even "".
 */
bool vt_address_same(const char *a, const char *b);
/*
 * Returns true if text means the local host on every host: "localhost", a loopback address, or the
 * unspecified address.
 */
bool vt_address_is_own(const char *text);
/*
 * Returns why no other host can be reached at this address, as a static text that begins with "is".
 * Returns NULL if the address is usable, or if text is a name.
 */
const char *vt_address_fault(const char *text);

#endif
