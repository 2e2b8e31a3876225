/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A command's way to the other host for more bytes than errands can carry: a tunnel like that of a
 * live move. Functions that return an int give 0, or a negative errno with the reason in fail.
 */
#ifndef VMTWIN_COMMANDS_JOB_WAY_H
#define VMTWIN_COMMANDS_JOB_WAY_H

#include "base/conf/unitconf.h"
#include "protocol/link/tunnel.h"
#include "protocol/wire/wmsg.h"

struct way {
	char address[WMSG_ADDR_MAX]; /* this host's */
	bool listens;
	uint16_t port;
};

/* Finds this host's end of a tunnel, which takes the data link's network and port. */
int way_find(struct way *way, const struct vt_unitconf *unit, struct vt_fail *fail);
/* Meets the other host, which knows the same ticket. Close the tunnel in any case. */
int way_meet(struct link_tunnel *tunnel, const struct way *way, const char *ticket,
	     const char *peer_address, struct vt_fail *fail);
/* Each carries bytes in both directions until one side ends. */
void way_carry(struct link_tunnel *tunnel, int fd);
void way_carry_here(int one, int other);

#endif
