/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides whose version of a settings file counts. Each host records whether its file was changed
 * since the two agreed, so no clock is compared. Pure.
 */
#ifndef VMTWIN_COMMANDS_SETTINGS_DECIDE_H
#define VMTWIN_COMMANDS_SETTINGS_DECIDE_H

#include <stdbool.h>

/* Of two files the later state here wins, as far as SETTINGS_CHOSEN. */
enum settings_state {
	SETTINGS_BLANK,	  /* the host has never had these settings */
	SETTINGS_SETTLED, /* unchanged since the hosts agreed, or since it was first seen */
	SETTINGS_EDITED,  /* it was changed or removed since */
	SETTINGS_CHOSEN,  /* a person has said that this one counts */
	SETTINGS_BROKEN,  /* it has an error, so it is not given, and only a chosen one replaces it
			   */
	SETTINGS_STATES
};

enum settings_likeness { SETTINGS_DIFFERENT, SETTINGS_SAME_MEANING, SETTINGS_SAME_TEXT };

enum settings_step {
	SETTINGS_KEEP, /* nothing can be done */
	SETTINGS_GIVE,
	SETTINGS_TAKE,
	SETTINGS_AGREE,
	SETTINGS_CONFLICT,
};

enum settings_step settings_decide(enum settings_state own, enum settings_state theirs,
				   enum settings_likeness likeness);
/* Returns the step of a file that is of no use without another, as an address and its password. */
enum settings_step settings_decide_beside(enum settings_step step, enum settings_step of_other);

#endif
