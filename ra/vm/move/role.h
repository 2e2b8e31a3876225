/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the VM's agent has to do with its unit's mirror in a move: the role goes with the VM, and
 * Pacemaker's demote and promote come later. */
#ifndef VMTWIN_RA_VM_MOVE_ROLE_H
#define VMTWIN_RA_VM_MOVE_ROLE_H

#include "protocol/link/tunnel.h"
#include "ra/vm/vm.h"

#define VM_WORKER_MS 5000 /* for the worker's answer */
#define VM_ALIVE_MS 3000

/* The worker's answer to a monitor (docs/internals/CONTROL.md); empty if there is none. */
void vm_role_look(const struct vm *vm, struct vt_kv *seen);
bool vm_role_says(const struct vt_kv *seen, const char *key, const char *value);
/* The role has gone to the other host with the VM, and Pacemaker has not followed yet. */
bool vm_role_has_left(const struct vm *vm);
/* Tells the worker that the move goes on. It ends a silent one soon, so this is due every
 * VM_ALIVE_MS. As worker_ask. */
int vm_role_keep_alive(const char *unit, struct vt_fail *fail);
/* The connection of the move that was seen. As vl_tunnel_open. */
int vm_role_tunnel(const struct vt_kv *seen, bool (*is_wanted)(const void *ctx), const void *ctx,
		   struct vl_tunnel *tunnel, struct vt_fail *fail);

/* Until this host is the primary, at most limit_ms. expected: Pacemaker takes it for that already.
 * 0 or negative errno. */
int vm_role_take(const struct vm *vm, bool expected, int limit_ms, struct vt_fail *fail);
/* Kills a QEMU of the VM if this host has no role and no move: its memory is out of date (S12). */
void vm_role_end_stale(const struct vm *vm);
/* 0 also if the unit does not run here. */
int vm_role_give(const struct vm *vm, int limit_ms, struct vt_fail *fail);
/* Waits until no other agent moves the VM. That one has to give up after patience_ms, or when waits
 * (of base/report/stopping.h, or -1) is hurried. The handle of base/report/moving.h, or negative
 * errno after limit_ms. */
int vm_role_await(const struct vm *vm, int waits, int patience_ms, int limit_ms,
		  struct vt_fail *fail);

#endif
