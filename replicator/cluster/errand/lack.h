/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The output format of the errand "lacks", which lists what keeps a VM from being protected, one
 * record per line. Hosts with other releases read and write it too.
 */
#ifndef VMTWIN_CLUSTER_ERRAND_LACK_H
#define VMTWIN_CLUSTER_ERRAND_LACK_H

enum lack_kind {
	LACK_NET_START, /* for this kind and the next, the text is a network's name */
	LACK_NET_AUTOSTART,
	LACK_TWIN, /* that host has a VM of the same name */
	LACK_WARNING,
	LACK_REASON, /* any line without a tag: why the VM could not start */
};
struct lack {
	enum lack_kind kind;
	const char *text;
};

/*
 * The tag that starts a line of each kind. The two network tags are also the names of the errands
 * that fix the problem.
 */
extern const char *const lack_tags[LACK_REASON];

/* Prints one record to standard output: the kind's tag, if it has one, and the text. */
void lack_print(enum lack_kind kind, const char *text);
/* Splits a line into its kind and its text, and returns both. The text points into line. */
struct lack lack_decode(const char *line);

#endif
