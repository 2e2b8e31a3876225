/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Recognises the options of fence agents that hold secrets. These must not go into the CIB, nor
 * into anything that is printed.
 */
#ifndef VMTWIN_BASE_CONF_SECRET_H
#define VMTWIN_BASE_CONF_SECRET_H

#include <stdbool.h>

/*
 * Returns true if fence agents and scripts use this option name for a secret: password, passwd,
 * community, hexadecimal_kg, DB_PWD and so on, but not password_script.
 */
bool vt_is_secret(const char *name);

#endif
