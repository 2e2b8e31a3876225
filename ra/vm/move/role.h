/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The VM agent's requests to its unit's mirror during a move. The primary role moves with the VM,
 * and Pacemaker's demote and promote come later.
 */
#ifndef VMTWIN_RA_VM_MOVE_ROLE_H
#define VMTWIN_RA_VM_MOVE_ROLE_H

#include "protocol/link/tunnel.h"
#include "ra/vm/vm.h"

#define VM_WORKER_MS 5000 /* for the worker's answer */
#define VM_ALIVE_MS 3000

/*
 * Sends "monitor" to the unit's worker (docs/internals/CONTROL.md), and stores the reply in seen.
 * seen is empty if there is no reply.
 */
void vm_role_query(const struct vm *vm, struct vt_kv *seen);
/* Returns true if key has that value in the reply. A missing key counts as "". */
bool vm_role_reply_has(const struct vt_kv *seen, const char *key, const char *value);
/*
 * Returns true if the role has moved to the other host with the VM, and Pacemaker has not followed
 * yet.
 */
bool vm_role_has_left(const struct vm *vm);
/*
 * Notifies the worker that the move is still in progress. Call it every VM_ALIVE_MS, or the worker
 * soon ends the move. Returns 0, or the error of worker_ask().
 */
int vm_role_keep_alive(const char *unit, struct vt_fail *fail);
/*
 * Opens a tunnel to the other host for the move that the worker's reply `seen` describes.
 * is_wanted, which may be NULL, can end the wait early. Returns 0, or the error of
 * link_tunnel_open().
 */
int vm_role_tunnel(const struct vt_kv *seen, bool (*is_wanted)(const void *ctx), const void *ctx,
		   struct link_tunnel *tunnel, struct vt_fail *fail);

/*
 * Asks vmtwind to make this host the primary, and retries for at most limit_ms. Set expected if
 * Pacemaker already considers it the primary. Returns 0, or a negative errno with fail filled.
 */
int vm_role_take(const struct vm *vm, bool expected, int limit_ms, struct vt_fail *fail);
/* Kills a QEMU of the VM if this host has no role and no move: its memory is out of date (S12). */
void vm_role_end_stale(const struct vm *vm);
/*
 * Demotes the unit on this host, through its worker or else vmtwind, waiting limit_ms for each.
 * Returns 0, also if the unit does not run here, or a negative errno with fail filled.
 */
int vm_role_give(const struct vm *vm, int limit_ms, struct vt_fail *fail);
/*
 * Takes the unit's move lock, waiting at most limit_ms while another agent moves the VM. That move
 * is cancelled after cancel_after_ms, or when waits (a handle of base/marks/stopping.h, or -1) is
 * hurried. Returns a handle of base/marks/moving.h, which holds the lock until it is closed, or a
 * negative errno with fail filled (-EBUSY on timeout).
 */
int vm_role_lock_move(const struct vm *vm, int waits, int cancel_after_ms, int limit_ms,
		      struct vt_fail *fail);

#endif
