/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The errands by which one host brings the other's settings, records and libvirt up to date. */
#ifndef VMTWIN_COMMANDS_ERRANDS_SITE_H
#define VMTWIN_COMMANDS_ERRANDS_SITE_H

#include <stdio.h>

#include "base/command.h"
#include "base/conf/unitconf.h"

/* Merges the other host's settings, and prints this host's. Both are encrypted. */
enum exit_code errand_exchange_settings(const char *text, FILE *out);
/* Defines libvirt's secrets of a backup, which are encrypted. */
enum exit_code errand_define_secrets(const char *text, FILE *out);
/* Prints libvirt's secrets of the unit's VM, encrypted. */
enum exit_code errand_show_secrets(const struct vt_unitconf *unit, FILE *out);
/* Keeps the newer roll of restic's points, and prints it. */
enum exit_code errand_exchange_rolls(const char *text, FILE *out);
/* Gives the unit's VM a new generation id for its next start, if it has one, and says so. */
enum exit_code errand_renew_genid(const struct vt_unitconf *unit, FILE *out);

#endif
