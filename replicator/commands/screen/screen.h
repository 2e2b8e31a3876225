/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The parts of `vmtwin screen`. Each connection of a viewer gets a tunnel of its own to the host
 * that has the VM at that moment. Functions that return an int fail with a negative errno and fill
 * in fail.
 */
#ifndef VMTWIN_COMMANDS_SCREEN_SCREEN_H
#define VMTWIN_COMMANDS_SCREEN_SCREEN_H

#include "commands/job/job.h"
#include "protocol/link/tunnel.h"
#include "protocol/wire/wmsg.h"

enum screen_kind { SCREEN_GRAPHICS, SCREEN_SERIAL };
extern const char *const screen_kind_names[2];

#define SCREEN_DETAIL 64

/* ---- source.c: on the VM's host ---- */

/*
 * Checks that the VM runs on this host and has that kind of screen. `detail` gets "vnc" or "spice",
 * or for a serial console the VM's UUID. Returns 0.
 */
int screen_describe(const struct vt_unitconf *unit, enum screen_kind kind,
		    char detail[SCREEN_DETAIL], struct vt_fail *fail);
/* Returns a connection to QEMU's screen; or, for `virsh console`, one to libvirt. */
int screen_connect(const struct vt_unitconf *unit, enum screen_kind kind, struct vt_fail *fail);

/* ---- way.c: between the hosts ---- */

struct screen_way {
	char address[WMSG_ADDR_MAX]; /* this host's */
	bool listens;
	uint16_t port;
};

/* Finds this host's end of a tunnel, which takes the data link's network and port. Returns 0. */
int screen_find_way(struct screen_way *way, const struct vt_unitconf *unit, struct vt_fail *fail);
/* Meets the other host, which knows the same ticket. Returns 0; close the tunnel in any case. */
int screen_meet(struct link_tunnel *tunnel, const struct screen_way *way, const char *ticket,
		const char *peer_address, struct vt_fail *fail);
/* Each carries bytes in both directions until one side ends. */
void screen_carry(struct link_tunnel *tunnel, int fd);
void screen_carry_here(int one, int other);

#endif
