/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prints the agent's description from one table: as XML for fencers, and as --help for people. */
#ifndef VMTWIN_STONITH_METADATA_H
#define VMTWIN_STONITH_METADATA_H

/* Prints the agent's metadata as XML to standard output. */
void fence_print_metadata(void);
/* Prints the usage, the options and the exit codes to standard output. */
void fence_print_help(void);

#endif
