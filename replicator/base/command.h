/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Command-line handling for programs with subcommands: the table of commands, its help, and the
 * parsing of options. Messages go to standard error and name the program and the command.
 */
#ifndef VMTWIN_BASE_COMMAND_H
#define VMTWIN_BASE_COMMAND_H

#include <stdbool.h>
#include <stddef.h>

#include "base/log.h"

#define VT_GIVEN_MAX 64 /* options in one call */

/*
 * Exit codes, as vmtwin(8) and vmtwin-config(8) document them. The type is unsigned. Another
 * program's or host's exit status is an int: to pass it on, check that it is not negative, and cast
 * it. So an exit code may have a value that is not named here.
 */
enum exit_code {
	EX_DONE = 0,
	EX_FAILED = 1,	   /* refused or failed; the message says why */
	EX_ORANGE = 1,	   /* status: a host is orange or its state unknown */
	EX_RED = 2,	   /* status: a host is red */
	EX_NOT_LIVE = 2,   /* live: the VM cannot move that way */
	EX_DIFFERENT = 2,  /* verify: differences were found, even if they were repaired */
	EX_NOT_BOOTED = 2, /* drill: the guest has failed to boot */
	EX_BAD_INPUT = 2,  /* vmtwin-config: wrong usage, or input missing or not understood */
	EX_NO_DAEMON = 3,  /* vmtwind does not run on this host */
	EX_NO_ANSWER = 4,  /* vmtwind refused, did not answer, or knows no such unit */
	EX_ELSEWHERE = 5,  /* verify: no host that can be asked has the VM */
	EX_UNPROVEN = 5,   /* drill: nothing shows whether the guest has booted */
	EX_CUT_SHORT = 6,  /* drill: it was interrupted, or ended for a VM */
	EX_BAD_USAGE = 64, /* unknown option or subcommand, argument missing */
};

struct vt_call;

struct vt_command {
	const char *name;
	const char *group;   /* its heading in `PROGRAM --help`, or NULL */
	const char *summary; /* its line there; NULL hides the command from people */
	/*
	 * The kinds of the arguments, as in "UNIT [HOST]". The last may repeat: "[HOST...]". A kind
	 * is a name that the completion may know, or a list of words, as in "a,b". Only UNIT is
	 * checked here. For UNIT and ANY_UNIT a person may type the name of the unit's VM instead.
	 */
	const char *arguments;
	/*
	 * The options, separated by blanks. Each is NAME, then |LETTER if it has a short form, then
	 * =KIND if it takes a value.
	 */
	const char *options;
	/* The message for too few or too many arguments, or NULL for a general one. */
	const char *miscount;
	/* Only root may run the command. */
	bool root;
	bool rare; /* only `PROGRAM help --all` lists it */
	/* It can give up data or a host, or end a VM's protection, so no typo leads to it. */
	bool dangerous;
	bool relayed; /* the other host may ask for it: commands/errands/relay.h */
	/* Call the function even after a usage error, so that it can choose the exit code. */
	bool runs_if_wrong;
	/* If set, this other program implements the command and parses its arguments. */
	const char *program;
	const char *help; /* all of `PROGRAM NAME --help` */
	enum exit_code (*function)(const struct vt_call *call);
};

/* A command as it was typed. */
struct vt_call {
	const struct vt_command *cmd;
	const char *const *argument; /* the words that are no options; they end with NULL */
	int arguments;
	int after_dashes; /* how many of the arguments followed "--" */
	const char *unit; /* the argument of the kind UNIT, which is a valid name; or NULL */
	bool help, wrong;
	int options;
	struct vt_given {
		char name[32];
		const char *value; /* "" if it takes none */
	} option[VT_GIVEN_MAX];
};

/* A word that is no command here, but that people know from other programs. */
struct vt_synonym {
	const char *words; /* separated by blanks */
	const char *meant; /* a command, perhaps with options; NULL if nothing is suggested */
};

struct vt_program {
	const char *name;
	const char *purpose;	  /* the lines of its help before the table of commands */
	enum exit_code bad_usage; /* the exit code of wrong usage */
	const struct vt_command *const *commands;
	size_t count;
	const struct vt_synonym *synonyms; /* the last has no words; may be NULL */
};

/* Runs the command that argv[1] names, or prints help or version. Returns the exit code. */
enum exit_code vt_program_run(const struct vt_program *program, int argc, char **argv);
/* Runs another command of the running program, named by argv[1]. Returns its exit code. */
enum exit_code vt_command_run(int argc, char **argv);
/*
 * Parses argv, which begins with a command's name, into *call; argv is reordered, and *call points
 * into it. Returns 0, or -EINVAL with a message in fail.
 */
int vt_call_read(struct vt_call *call, const struct vt_program *program, int argc, char **argv,
		 struct vt_fail *fail);
/*
 * Returns the last value given for the option (its long name), or preset if it was not given. An
 * option that takes no value yields "".
 */
const char *vt_value(const struct vt_call *call, const char *option, const char *preset);
/* Returns true if the option (its long name) was given. */
bool vt_given(const struct vt_call *call, const char *option);

/*
 * Prints "PROGRAM NAME: text" to standard error and returns code. If cmd is NULL, NAME is that of
 * the running command. It is left out for a hidden command, which nobody has typed.
 */
enum exit_code vt_command_error(const struct vt_command *cmd, enum exit_code code, const char *fmt,
				...) __attribute__((format(printf, 3, 4)));
/* vt_command_error for the command that is running. */
#define vt_error(...) vt_command_error(NULL, __VA_ARGS__)

#endif
