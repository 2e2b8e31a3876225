// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/job/kinds.h"

#include <string.h>

/* ---- the jobs -------------------------------------------------------------------------------- */

#define ON_FILES (VT_NEEDS_VM | VT_NEEDS_MIRROR | VT_NEEDS_LIBVIRT)
#define ON_RUNNING_VM (ON_FILES | VT_NEEDS_RUNNING)
#define ON_DEFINITION (ON_FILES | VT_NEEDS_REST)
#define SWITCHES_IMAGES (ON_DEFINITION | VT_NEEDS_RELEASE | VT_NEEDS_ALL_FILES)
#define REPLACES_FILES (ON_FILES | VT_NEEDS_RELEASE | VT_NEEDS_NO_USERS)
#define REMOVES_UNIT (VT_NEEDS_PEER | VT_NEEDS_RELEASE | VT_NEEDS_NO_FOLLOWER | VT_NEEDS_NO_USERS)
#define MAKES_VM (VT_NEEDS_PEER | VT_NEEDS_RELEASE | VT_NEEDS_LIBVIRT)
#define WAITS (VT_JOB_QUEUES | VT_JOB_JOINS)
#define OF_SETTINGS (VT_JOB_QUEUES | VT_JOB_SETTINGS)

/* clang-format off */
const struct vt_job_row vt_jobs[VT_JOB_KINDS] = {
    [VT_JOB_NONE] = {.name = "", .command = "", .noun = ""},
    [VT_JOB_START] = {"start", "start", NULL, "start",
	VT_CLAIMS_NOTHING, VT_AT_TERMINAL, VT_NEEDS_VM, VT_JOB_BRIEF},
    [VT_JOB_STOP] = {"stop", "stop", NULL, "shutdown",
	VT_CLAIMS_NOTHING, VT_AT_TERMINAL, VT_NEEDS_VM | VT_NEEDS_SHUTDOWN, VT_JOB_BRIEF},
    [VT_JOB_RESTART] = {"restart", "restart", NULL, "restart",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY_IF_ANY, VT_NEEDS_VM | VT_NEEDS_RESTART,
	VT_JOB_JOINS | VT_JOB_MUST_RUN},
    [VT_JOB_MOVE] = {"move", "move", NULL, "move",
	VT_CLAIMS_UNIT, VT_AT_TERMINAL, 0, VT_JOB_OF_HOSTS | VT_JOB_MUST_RUN},
    [VT_JOB_MOVE_BY_RESTART] = {"move-by-restart", "move", "--restart", "move",
	VT_CLAIMS_UNIT, VT_AT_TERMINAL},
    [VT_JOB_SET] = {"set", "set", NULL, "change of settings",
	VT_CLAIMS_NOTHING, VT_AT_TERMINAL, VT_NEEDS_VM | VT_NEEDS_PEER,
	OF_SETTINGS | VT_JOB_OF_HOSTS | VT_JOB_MUST_RUN},
    [VT_JOB_SET_MACHINE] = {"set-machine", "set", NULL, "change of memory, processors or CD",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY, ON_DEFINITION, VT_JOB_QUEUES},
    [VT_JOB_EDIT] = {"edit", "edit", NULL, "change of the definition",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY, ON_DEFINITION, VT_JOB_QUEUES},
    [VT_JOB_RENAME] = {"rename", "rename", NULL, "renaming",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY_IF_ANY,
	VT_NEEDS_PEER | VT_NEEDS_RELEASE | VT_NEEDS_NO_FORK | VT_NEEDS_NO_USERS | VT_NEEDS_RESTART,
	OF_SETTINGS | VT_JOB_JOINS | VT_JOB_OF_HOSTS | VT_JOB_EXACT},
    [VT_JOB_ADD_DISK] = {"add-disk", "add-disk", NULL, "addition of a disk",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY, ON_DEFINITION, WAITS},
    [VT_JOB_REMOVE_DISK] = {"remove-disk", "remove-disk", NULL, "removal of a disk",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY, ON_DEFINITION | VT_NEEDS_ALL_FILES, WAITS | VT_JOB_EXACT},
    [VT_JOB_GROW_DISK] = {"grow-disk", "grow-disk", NULL, "enlargement of a disk",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY, ON_FILES, WAITS},
    [VT_JOB_IMPORT_DISK] = {"import-disk", "import-disk", NULL, "import of a disk",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY, ON_RUNNING_VM, WAITS | VT_JOB_EXACT},
    [VT_JOB_TUNE_DISKS] = {"tune-disks", "tune-disks", NULL, "tuning of disks",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY, ON_RUNNING_VM, WAITS},
    [VT_JOB_REPAIR_DISKS] = {"repair-disks", "repair-disks", NULL, "repair of disks",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY, ON_FILES, WAITS},
    [VT_JOB_UNDO_REPAIR] = {"undo-repair", "verify", "--undo", "undoing of a repair",
	VT_CLAIMS_UNIT, VT_AT_TERMINAL},
    [VT_JOB_SNAPSHOT] = {"snapshot", "snapshot", NULL, "snapshot",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY, SWITCHES_IMAGES, WAITS},
    [VT_JOB_MERGE] = {"delete-snapshot", "snapshot", "--delete", "deletion of a snapshot",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY, SWITCHES_IMAGES, WAITS | VT_JOB_MUST_RUN},
    [VT_JOB_REVERT] = {"revert", "revert", NULL, "revert",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY, REPLACES_FILES, VT_JOB_JOINS | VT_JOB_MUST_RUN},
    [VT_JOB_RESTORE] = {"restore", "restore", NULL, "restore",
	VT_CLAIMS_UNIT, VT_AT_PRIMARY, REPLACES_FILES, VT_JOB_JOINS,
	"restore it as a new VM with --as NAME"},
    [VT_JOB_RESTORE_NEW] = {"restore-new", "restore", "--as", "restore",
	VT_CLAIMS_UNIT, VT_AT_TERMINAL, VT_NEEDS_PEER,
	VT_JOB_JOINS | VT_JOB_OF_HOSTS | VT_JOB_MUST_RUN},
    [VT_JOB_NEW] = {"new", "new", NULL, "creation",
	VT_CLAIMS_UNIT, VT_AT_TERMINAL, MAKES_VM, VT_JOB_JOINS | VT_JOB_OF_HOSTS},
    [VT_JOB_CLONE] = {"clone", "clone", NULL, "cloning",
	VT_CLAIMS_UNIT, VT_AT_TERMINAL, MAKES_VM, VT_JOB_JOINS | VT_JOB_OF_HOSTS},
    [VT_JOB_PROTECT] = {"protect", "protect", NULL, "protection",
	VT_CLAIMS_UNIT, VT_AT_TERMINAL, 0, OF_SETTINGS | VT_JOB_OF_HOSTS | VT_JOB_MUST_RUN},
    [VT_JOB_UNPROTECT] = {"unprotect", "unprotect", NULL, "removal from the pair",
	VT_CLAIMS_UNIT, VT_AT_TERMINAL, REMOVES_UNIT | VT_NEEDS_NO_FORK | VT_NEEDS_SHUTDOWN,
	OF_SETTINGS | VT_JOB_JOINS | VT_JOB_OF_HOSTS},
    [VT_JOB_DELETE] = {"delete", "delete", NULL, "deletion",
	VT_CLAIMS_UNIT, VT_AT_TERMINAL, REMOVES_UNIT,
	OF_SETTINGS | VT_JOB_JOINS | VT_JOB_OF_HOSTS | VT_JOB_MUST_RUN},
    [VT_JOB_BACKUP] = {"backup", "backup", NULL, "backup",
	VT_CLAIMS_NOTHING, VT_AT_TERMINAL, 0, VT_JOB_APART},
    [VT_JOB_DISCARD_FORK] = {"discard-fork", "discard-fork", NULL, "discarding of a branch",
	VT_CLAIMS_UNIT, VT_AT_TERMINAL, 0, VT_JOB_APART | VT_JOB_OF_HOSTS | VT_JOB_MUST_RUN},
    [VT_JOB_STANDBY] = {"standby", "standby", NULL, "standby",
	VT_CLAIMS_SITE, VT_AT_TERMINAL},
    [VT_JOB_UNSTANDBY] = {"unstandby", "unstandby", NULL, "return to service",
	VT_CLAIMS_HOSTS, VT_AT_TERMINAL, 0, VT_JOB_BRIEF},
    [VT_JOB_UPDATE] = {"update", "update", NULL, "update",
	VT_CLAIMS_SITE, VT_AT_TERMINAL, 0, VT_JOB_BRIEF},
    [VT_JOB_SHUTDOWN] = {"shutdown", "shutdown", NULL, "shutdown of the site",
	VT_CLAIMS_NOTHING, VT_AT_TERMINAL, 0, VT_JOB_BRIEF | VT_JOB_APART},
};
/* clang-format on */

/* ---- their phases ---------------------------------------------------------------------------- */

#define JOB(kind) (UINT64_C(1) << VT_JOB_##kind)
#define ALL UINT64_MAX
#define ALL_BUT_STOP (ALL & ~JOB(STOP))
#define DEFINITION (JOB(SET_MACHINE) | JOB(EDIT))
#define DISKS                                                                                      \
	(JOB(ADD_DISK) | JOB(REMOVE_DISK) | JOB(GROW_DISK) | JOB(IMPORT_DISK) | JOB(UNDO_REPAIR) | \
	 DEFINITION | JOB(RENAME))
#define SNAPSHOTS (JOB(SNAPSHOT) | JOB(MERGE) | JOB(REVERT))
/* A person has confirmed that these give the VM's present files up. */
#define GIVE_UP (JOB(RESTORE) | JOB(DELETE))
#define ANY_CHANGE (DISKS | SNAPSHOTS | GIVE_UP | JOB(UNPROTECT))
#define WITHOUT_RECORD (JOB(GROW_DISK) | JOB(TUNE_DISKS) | JOB(UNDO_REPAIR) | DEFINITION)
/* These say whether the VM is to run, or need the record for themselves. */
#define TAKE_OVER \
	(JOB(START) | JOB(STOP) | JOB(RESTART) | JOB(REPAIR_DISKS) | (ANY_CHANGE & ~WITHOUT_RECORD))
/* While a unit has a mixture of files, protect can still put it back into the cluster. */
#define WITH_FILES (ALL & ~(JOB(SET) | JOB(PROTECT)))

#define WEAK (VT_PHASE_BY_ITSELF | VT_PHASE_ENDS_AT_FAILURE)
#define GATHERS (VT_PHASE_CANCELS | VT_PHASE_ENDS_AT_FAILURE | VT_PHASE_HAS_FETCHED)
#define STARTING (WEAK | VT_PHASE_ENDS_AT_START)

/*
 * A job that discards data is finished by itself only from the phase on that blocks a start: until
 * then the guest may run, and what it writes was not part of the person's decision.
 */
/* clang-format off */
const struct vt_phase_row vt_phases[VT_JOB_PHASES] = {
    [VT_PHASE_NONE] = {.name = ""},
    [VT_RESTART_STOPPING] = {VT_JOB_RESTART, "stopping", STARTING, TAKE_OVER},
    [VT_RESTART_STARTING] = {VT_JOB_RESTART, "starting", STARTING, TAKE_OVER},
    [VT_MOVE_PULLING] = {VT_JOB_MOVE, "pulling", VT_PHASE_CANCELS | VT_PHASE_TIES_VM, ALL_BUT_STOP},
    [VT_SET_APPLYING] = {VT_JOB_SET, "applying", 0, ALL_BUT_STOP & ~(JOB(START) | WITHOUT_RECORD)},
    [VT_RENAME_STOPPING] = {VT_JOB_RENAME, "stopping", VT_PHASE_CANCELS,
	TAKE_OVER, 0, VT_JOB_START},
    [VT_RENAME_VM] = {VT_JOB_RENAME, "vm", VT_PHASE_BLOCKS_START | VT_PHASE_ENDS_ALONE,
	JOB(DELETE), ALL},
    [VT_RENAME_UNIT] = {VT_JOB_RENAME, "unit", VT_PHASE_BLOCKS_START | VT_PHASE_ENDS_ALONE,
	JOB(DELETE), ALL},
    [VT_RENAME_RETURNING] = {VT_JOB_RENAME, "returning", VT_PHASE_ENDS_ALONE,
	JOB(DELETE), ALL & ~JOB(START)},
    [VT_ADD_DISK_ADDING] = {VT_JOB_ADD_DISK, "adding", WEAK,
	GIVE_UP | JOB(REVERT) | JOB(UNPROTECT), DISKS | SNAPSHOTS},
    [VT_REMOVE_DISK_REMOVING] = {VT_JOB_REMOVE_DISK, "removing", WEAK,
	GIVE_UP | JOB(REVERT) | JOB(UNPROTECT), DISKS | SNAPSHOTS},
    [VT_IMPORT_DISK_COPYING] = {VT_JOB_IMPORT_DISK, "copying", WEAK | VT_PHASE_COPIES_DISK,
	GIVE_UP | JOB(REVERT) | JOB(UNPROTECT), DISKS | SNAPSHOTS | JOB(MOVE)},
    [VT_IMPORT_DISK_SWITCHING] = {VT_JOB_IMPORT_DISK, "switching", WEAK | VT_PHASE_COPIES_DISK,
	GIVE_UP | JOB(REVERT) | JOB(UNPROTECT), DISKS | SNAPSHOTS | JOB(MOVE)},
    [VT_REPAIR_DISKS_REPAIRING] = {VT_JOB_REPAIR_DISKS, "repairing", STARTING,
	TAKE_OVER},
    [VT_SNAPSHOT_TAKING] = {VT_JOB_SNAPSHOT, "taking", 0,
	GIVE_UP | JOB(MERGE), ANY_CHANGE | JOB(MOVE), VT_JOB_MERGE},
    [VT_MERGE_MERGING] = {VT_JOB_MERGE, "merging", VT_PHASE_BY_ITSELF,
	GIVE_UP | JOB(SNAPSHOT) | JOB(UNPROTECT), ANY_CHANGE | JOB(MOVE)},
    [VT_MERGE_MERGING_OFF] = {VT_JOB_MERGE, "merging-off", VT_PHASE_BY_ITSELF,
	GIVE_UP | JOB(SNAPSHOT) | JOB(UNPROTECT) | JOB(START),
	ANY_CHANGE | JOB(MOVE) | JOB(START) | JOB(RESTART)},
    [VT_REVERT_STOPPING] = {VT_JOB_REVERT, "stopping", VT_PHASE_ENDS_AT_START,
	TAKE_OVER, 0, VT_JOB_START},
    [VT_REVERT_REPLACING] = {VT_JOB_REVERT, "replacing", VT_PHASE_BLOCKS_START | VT_PHASE_BY_ITSELF,
	GIVE_UP, WITH_FILES},
    [VT_REVERT_STARTING] = {VT_JOB_REVERT, "starting", STARTING, TAKE_OVER},
    [VT_RESTORE_FETCHING] = {VT_JOB_RESTORE, "fetching",
	VT_PHASE_CANCELS | VT_PHASE_ENDS_AT_FAILURE | VT_PHASE_HAS_FETCHED,
	TAKE_OVER, 0, VT_JOB_START},
    [VT_RESTORE_STOPPING] = {VT_JOB_RESTORE, "stopping", VT_PHASE_HAS_FETCHED,
	TAKE_OVER, 0, VT_JOB_START},
    [VT_RESTORE_REFETCHING] = {VT_JOB_RESTORE, "refetching",
	VT_PHASE_BLOCKS_START | VT_PHASE_CANCELS, JOB(DELETE), WITH_FILES},
    [VT_RESTORE_REPLACING] = {VT_JOB_RESTORE, "replacing",
	VT_PHASE_BLOCKS_START | VT_PHASE_BY_ITSELF, JOB(DELETE), WITH_FILES},
    [VT_RESTORE_STARTING] = {VT_JOB_RESTORE, "starting", STARTING | VT_PHASE_HAS_FETCHED,
	TAKE_OVER},
    [VT_RESTORE_NEW_FETCHING] = {VT_JOB_RESTORE_NEW, "fetching", GATHERS,
	ALL_BUT_STOP, 0, VT_JOB_DELETE},
    [VT_RESTORE_NEW_PROTECTING] = {VT_JOB_RESTORE_NEW, "protecting", VT_PHASE_ADOPTS, ALL_BUT_STOP},
    [VT_NEW_MAKING] = {VT_JOB_NEW, "making", GATHERS, ALL_BUT_STOP, 0, VT_JOB_DELETE},
    [VT_NEW_PROTECTING] = {VT_JOB_NEW, "protecting", VT_PHASE_ADOPTS, ALL_BUT_STOP},
    [VT_CLONE_COPYING] = {VT_JOB_CLONE, "copying", GATHERS, ALL_BUT_STOP, 0, VT_JOB_DELETE},
    [VT_CLONE_PROTECTING] = {VT_JOB_CLONE, "protecting", VT_PHASE_ADOPTS, ALL_BUT_STOP},
    [VT_PROTECT_COPYING] = {VT_JOB_PROTECT, "copying", VT_PHASE_CANCELS | VT_PHASE_COPIES_DISK,
	JOB(RESTORE_NEW) | JOB(DELETE), ALL},
    [VT_PROTECT_SWITCHING] = {VT_JOB_PROTECT, "switching", VT_PHASE_CANCELS | VT_PHASE_COPIES_DISK,
	JOB(RESTORE_NEW) | JOB(DELETE), ALL},
    [VT_PROTECT_ADOPTING] = {VT_JOB_PROTECT, "adopting", VT_PHASE_ADOPTS,
	ALL_BUT_STOP, 0, VT_JOB_UNPROTECT},
    [VT_UNPROTECT_LEAVING] = {VT_JOB_UNPROTECT, "leaving", VT_PHASE_CANCELS,
	JOB(START) | JOB(PROTECT) | JOB(DELETE), ALL, VT_JOB_PROTECT},
    [VT_UNPROTECT_RELEASING] = {VT_JOB_UNPROTECT, "releasing",
	VT_PHASE_BLOCKS_START | VT_PHASE_ENDS_ALONE, JOB(DELETE), ALL},
    [VT_DELETE_LEAVING] = {VT_JOB_DELETE, "leaving", VT_PHASE_CANCELS,
	JOB(START) | JOB(PROTECT), ALL, VT_JOB_PROTECT},
    [VT_DELETE_DELETING] = {VT_JOB_DELETE, "deleting", VT_PHASE_BLOCKS_START, 0, ALL},
    [VT_DISCARD_FORK_EXCHANGING] = {VT_JOB_DISCARD_FORK, "exchanging", VT_PHASE_ENDS_AT_FAILURE,
	ALL_BUT_STOP},
};
/* clang-format on */

enum vt_job_kind vt_job_kind_of(const char *name)
{
	enum vt_job_kind kind = VT_JOB_KINDS - 1;
	while (kind != VT_JOB_NONE && strcmp(vt_jobs[kind].name, name) != 0)
		kind--;
	return kind;
}

enum vt_job_phase vt_job_phase_of(enum vt_job_kind kind, const char *name)
{
	enum vt_job_phase phase = VT_JOB_PHASES - 1;
	while (phase != VT_PHASE_NONE &&
	       (vt_phases[phase].kind != kind || strcmp(vt_phases[phase].name, name) != 0))
		phase--;
	return phase;
}

bool vt_job_has(enum vt_job_kind kind, enum vt_job_trait trait)
{
	return (vt_jobs[kind].traits & trait) != 0;
}

bool vt_phase_has(enum vt_job_phase phase, enum vt_phase_trait trait)
{
	return (vt_phases[phase].traits & trait) != 0;
}

/* ---- the gate's decision --------------------------------------------------------------------- */

enum vt_gate_verdict vt_gate_decide(enum vt_job_kind kind, enum vt_job_phase phase, bool runs)
{
	const struct vt_phase_row *record = &vt_phases[phase];
	enum vt_job_scope scope = vt_jobs[kind].scope;
	uint64_t job = UINT64_C(1) << kind;
	if (runs && (scope == VT_CLAIMS_UNIT || scope == VT_CLAIMS_SITE))
		return VT_GATE_BUSY;
	if (phase == VT_PHASE_NONE)
		return VT_GATE_FREE;
	if (kind == record->kind)
		return VT_GATE_RESUMES;
	if (scope == VT_CLAIMS_HOSTS || scope == VT_CLAIMS_SITE || vt_job_has(kind, VT_JOB_APART))
		return VT_GATE_BESIDE;
	if (!runs && (record->ended_by & job))
		return VT_GATE_REPLACES;
	if (kind != VT_JOB_STOP && (record->bars & job))
		return VT_GATE_BARRED;
	return VT_GATE_BESIDE;
}
