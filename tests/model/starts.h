/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where scopes start. Each brings a new world there; false: it did not get there. */
#ifndef VMTWIN_TESTS_MODEL_STARTS_H
#define VMTWIN_TESTS_MODEL_STARTS_H

#include "tests/model/world.h"

/* Two hosts in sync, the first one primary, one write acknowledged. */
bool m_at_pair(struct m_world *w);
/* The first one alone with its data, the second one empty. */
bool m_at_fresh(struct m_world *w);
/* A pair lost its power; nothing was flushed since. */
bool m_at_both_down(struct m_world *w);
/* The primary's worker has just ended; what was written is nowhere flushed. */
bool m_at_torn(struct m_world *w);
/* The second host was fenced; the first one goes on alone and has written. */
bool m_at_alone(struct m_world *w);
/* The second host was stopped cleanly; the first one goes on alone and has written. */
bool m_at_left(struct m_world *w);
/* And then it lost its power. */
bool m_at_left_and_down(struct m_world *w);
/* A pair lost its power. What was written last may be on one host only, as the logs say. */
bool m_at_both_cut(struct m_world *w);
/* A pair made by workers that kept no maps lost its power, the second one its cache too; those that
 * start now keep maps. */
bool m_at_upgraded(struct m_world *w);
/* Corosync is stopped on both hosts; the VM runs on. */
bool m_at_maintenance(struct m_world *w);
/* Both secondary in sync, the last writer was the first. */
bool m_at_pair_of_secondaries(struct m_world *w);
/* The second host holds another unit's history, as a pair's member. */
bool m_at_strangers(struct m_world *w);
/* The first one alone, with newer data than the second one has; both off. */
bool m_at_alone_and_off(struct m_world *w);
/* A resync to the second host is about to begin. */
bool m_at_about_to_sync(struct m_world *w);

#endif
