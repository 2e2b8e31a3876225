/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The answer of the errand "lacks": what keeps a VM from being protected, one record a line. Hosts
 * of other releases read and write it too. */
#ifndef VMTWIN_CLUSTER_ERRAND_LACK_H
#define VMTWIN_CLUSTER_ERRAND_LACK_H

enum lack_kind {
	LACK_NET_START, /* of these two, the text is a network's name */
	LACK_NET_AUTOSTART,
	LACK_TWIN, /* that host has a VM of the same name */
	LACK_WARNING,
	LACK_REASON, /* any line without a tag: why the VM could not start */
};
struct lack {
	enum lack_kind kind;
	const char *text;
};

/* Those of networks are also the names of the errands that help. */
extern const char *const lack_tags[LACK_REASON];

void lack_print(enum lack_kind kind, const char *text);
/* The result points into line. */
struct lack lack_decode(const char *line);

#endif
