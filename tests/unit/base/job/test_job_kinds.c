// SPDX-License-Identifier: GPL-2.0-or-later
/* S19: the gate's decision, for every job against every phase of every job. */
#include "tests/unit/unit.h"

#include "base/job/kinds.h"

#define holds(condition)                                                                     \
	do {                                                                                 \
		if (!(condition))                                                            \
			fail_msg("%s, with a %s that is %s: %s", vt_jobs[kind].name,         \
				 vt_jobs[vt_phases[phase].kind].name, vt_phases[phase].name, \
				 #condition);                                                \
	} while (0)

static bool passes(enum vt_job_kind kind, enum vt_job_phase phase, bool runs)
{
	enum vt_gate_verdict verdict = vt_gate_decide(kind, phase, runs);
	return verdict != VT_GATE_BUSY && verdict != VT_GATE_BARRED;
}

static bool has_blocking_phase(enum vt_job_kind kind)
{
	for (enum vt_job_phase phase = 1; phase < VT_JOB_PHASES; phase++) {
		if (vt_phases[phase].kind == kind && vt_phase_has(phase, VT_PHASE_BLOCKS_START))
			return true;
	}
	return false;
}

/* One line for each phase, and one letter for each job, in the order of their enums. */
static void each_interrupted_job_has_its_verdicts(void **)
{
	static const char letters[] = {[VT_GATE_RESUMES] = 'f',	 /* it finishes the job */
				       [VT_GATE_REPLACES] = 'e', /* it ends the job */
				       [VT_GATE_BESIDE] = '.',
				       [VT_GATE_BARRED] = 'X'};
	/* start, stop, restart; move, by restart; set, machine, edit, rename; add, remove, grow,
	 * import, tune, repair, undo; snapshot, merge, revert; restore, as new, new, clone;
	 * protect, unprotect, delete; backup, discard-fork; the four of hosts */
	static const char *const expected[VT_JOB_PHASES] = {
	    [VT_RESTART_STOPPING] = "eef .. ...e ee.e.e. eee e... .ee .. ....",
	    [VT_RESTART_STARTING] = "eef .. ...e ee.e.e. eee e... .ee .. ....",
	    [VT_MOVE_PULLING] = "e.e fe eeee eeeeeee eee eeee eee .. ....",
	    [VT_SET_APPLYING] = "..e ee f..e ee.e.e. eee eeee eee .. ....",
	    [VT_RENAME_STOPPING] = "eee .. ...f ee.e.e. eee e... .ee .. ....",
	    [VT_RENAME_VM] = "X.X XX XXXf XXXXXXX XXX XXXX XXe .. ....",
	    [VT_RENAME_UNIT] = "X.X XX XXXf XXXXXXX XXX XXXX XXe .. ....",
	    [VT_RENAME_RETURNING] = "..X XX XXXf XXXXXXX XXX XXXX XXe .. ....",
	    [VT_ADD_DISK_ADDING] = "... .. .XXX fXXX..X XXe e... .ee .. ....",
	    [VT_REMOVE_DISK_REMOVING] = "... .. .XXX XfXX..X XXe e... .ee .. ....",
	    [VT_IMPORT_DISK_COPYING] = "... X. .XXX XXXf..X XXe e... .ee .. ....",
	    [VT_IMPORT_DISK_SWITCHING] = "... X. .XXX XXXf..X XXe e... .ee .. ....",
	    [VT_REPAIR_DISKS_REPAIRING] = "eee .. ...e ee.e.f. eee e... .ee .. ....",
	    [VT_SNAPSHOT_TAKING] = "... X. .XXX XXXX..X feX e... .Xe .. ....",
	    [VT_MERGE_MERGING] = "... X. .XXX XXXX..X efX e... .ee .. ....",
	    [VT_MERGE_MERGING_OFF] = "e.X X. .XXX XXXX..X efX e... .ee .. ....",
	    [VT_REVERT_STOPPING] = "eee .. ...e ee.e.e. eef e... .ee .. ....",
	    [VT_REVERT_REPLACING] = "X.X XX .XXX XXXXXXX XXf eXXX .Xe .. ....",
	    [VT_REVERT_STARTING] = "eee .. ...e ee.e.e. eef e... .ee .. ....",
	    [VT_RESTORE_FETCHING] = "eee .. ...e ee.e.e. eee f... .ee .. ....",
	    [VT_RESTORE_STOPPING] = "eee .. ...e ee.e.e. eee f... .ee .. ....",
	    [VT_RESTORE_REFETCHING] = "X.X XX .XXX XXXXXXX XXX fXXX .Xe .. ....",
	    [VT_RESTORE_REPLACING] = "X.X XX .XXX XXXXXXX XXX fXXX .Xe .. ....",
	    [VT_RESTORE_STARTING] = "eee .. ...e ee.e.e. eee f... .ee .. ....",
	    [VT_RESTORE_NEW_FETCHING] = "e.e ee eeee eeeeeee eee efee eee .. ....",
	    [VT_RESTORE_NEW_PROTECTING] = "e.e ee eeee eeeeeee eee efee eee .. ....",
	    [VT_NEW_MAKING] = "e.e ee eeee eeeeeee eee eefe eee .. ....",
	    [VT_NEW_PROTECTING] = "e.e ee eeee eeeeeee eee eefe eee .. ....",
	    [VT_CLONE_COPYING] = "e.e ee eeee eeeeeee eee eeef eee .. ....",
	    [VT_CLONE_PROTECTING] = "e.e ee eeee eeeeeee eee eeef eee .. ....",
	    [VT_PROTECT_COPYING] = "X.X XX XXXX XXXXXXX XXX XeXX fXe .. ....",
	    [VT_PROTECT_SWITCHING] = "X.X XX XXXX XXXXXXX XXX XeXX fXe .. ....",
	    [VT_PROTECT_ADOPTING] = "e.e ee eeee eeeeeee eee eeee fee .. ....",
	    [VT_UNPROTECT_LEAVING] = "e.X XX XXXX XXXXXXX XXX XXXX efe .. ....",
	    [VT_UNPROTECT_RELEASING] = "X.X XX XXXX XXXXXXX XXX XXXX Xfe .. ....",
	    [VT_DELETE_LEAVING] = "e.X XX XXXX XXXXXXX XXX XXXX eXf .. ....",
	    [VT_DELETE_DELETING] = "X.X XX XXXX XXXXXXX XXX XXXX XXf .. ....",
	    [VT_DISCARD_FORK_EXCHANGING] = "e.e ee eeee eeeeeee eee eeee eee .f ....",
	};
	for (enum vt_job_phase phase = 1; phase < VT_JOB_PHASES; phase++) {
		const char *letter = expected[phase];
		for (enum vt_job_kind kind = 1; kind < VT_JOB_KINDS; kind++) {
			letter += *letter == ' ';
			holds(letters[vt_gate_decide(kind, phase, false)] == *letter);
			letter++;
		}
		assert_int_equal(*letter, '\0');
	}
}

static void a_job_that_runs_is_left_alone(void **)
{
	for (enum vt_job_kind kind = 1; kind < VT_JOB_KINDS; kind++) {
		enum vt_job_scope scope = vt_jobs[kind].scope;
		bool conflicts = scope == VT_CLAIMS_UNIT || scope == VT_CLAIMS_SITE;
		for (enum vt_job_phase phase = 0; phase < VT_JOB_PHASES; phase++) {
			holds((vt_gate_decide(kind, phase, true) == VT_GATE_BUSY) == conflicts);
			holds(vt_gate_decide(kind, phase, true) != VT_GATE_REPLACES);
		}
	}
}

/* No record needs unlocking by hand, and none holds up a stop or work on a host. */
static void there_is_always_a_way_on(void **)
{
	for (enum vt_job_phase phase = 1; phase < VT_JOB_PHASES; phase++) {
		enum vt_job_kind kind = vt_phases[phase].kind;
		holds(vt_gate_decide(kind, phase, false) == VT_GATE_RESUMES);
		holds(passes(VT_JOB_STOP, phase, false) && passes(VT_JOB_STOP, phase, true));
		holds(passes(VT_JOB_DELETE, phase, false) && passes(VT_JOB_STANDBY, phase, false));
		holds(passes(VT_JOB_SHUTDOWN, phase, true) &&
		      passes(VT_JOB_DISCARD_FORK, phase, false));
		kind = vt_phases[phase].undo;
		holds(!kind || vt_gate_decide(kind, phase, false) == VT_GATE_REPLACES);
	}
}

static void no_mixture_of_files_is_started(void **)
{
	for (enum vt_job_phase phase = 1; phase < VT_JOB_PHASES; phase++) {
		enum vt_job_kind kind = VT_JOB_START;
		bool blocks = vt_phase_has(phase, VT_PHASE_BLOCKS_START);
		holds(!blocks || (!passes(kind, phase, false) && !passes(kind, phase, true)));
		holds(blocks || vt_phase_has(phase, VT_PHASE_COPIES_DISK) ||
		      passes(kind, phase, false));
		holds(!blocks || !vt_phase_has(phase, VT_PHASE_ENDS_AT_START));
		holds(!blocks || !vt_phase_has(phase, VT_PHASE_ENDS_AT_FAILURE));
		for (kind = 1; kind < VT_JOB_KINDS; kind++) {
			enum vt_gate_verdict verdict = vt_gate_decide(kind, phase, false);
			/* A job beside a record writes none. */
			holds(verdict != VT_GATE_BESIDE || !has_blocking_phase(kind));
			holds(verdict != VT_GATE_REPLACES || !blocks || has_blocking_phase(kind));
		}
	}
}

static void nothing_is_discarded_without_a_person(void **)
{
	for (enum vt_job_phase phase = 1; phase < VT_JOB_PHASES; phase++) {
		enum vt_job_kind kind = vt_phases[phase].kind;
		bool is_past_discarding = strcmp(vt_phases[phase].name, "starting") == 0;
		if (!vt_phase_has(phase, VT_PHASE_BY_ITSELF))
			continue;
		/* A host may return with an old record of its own. */
		holds(!vt_job_has(kind, VT_JOB_OF_HOSTS));
		holds(!has_blocking_phase(kind) || is_past_discarding ||
		      vt_phase_has(phase, VT_PHASE_BLOCKS_START));
	}
}

static void names_lead_back(void **)
{
	for (enum vt_job_kind kind = 1; kind < VT_JOB_KINDS; kind++) {
		assert_int_equal(vt_job_kind_of(vt_jobs[kind].name), kind);
	}
	for (enum vt_job_phase phase = 1; phase < VT_JOB_PHASES; phase++) {
		assert_int_equal(vt_job_phase_of(vt_phases[phase].kind, vt_phases[phase].name),
				 phase);
	}
	assert_int_equal(vt_job_kind_of("later"), VT_JOB_NONE);
	assert_int_equal(vt_job_phase_of(VT_JOB_MERGE, "replacing"), VT_PHASE_NONE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_interrupted_job_has_its_verdicts),
	    cmocka_unit_test(a_job_that_runs_is_left_alone),
	    cmocka_unit_test(there_is_always_a_way_on),
	    cmocka_unit_test(no_mixture_of_files_is_started),
	    cmocka_unit_test(nothing_is_discarded_without_a_person),
	    cmocka_unit_test(names_lead_back),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
