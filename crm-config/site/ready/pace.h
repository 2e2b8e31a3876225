/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a part of readiness is judged, and how long its verdict outlives a failure. Pure. */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_PACE_H
#define VMTWIN_CRM_CONFIG_SITE_READY_PACE_H

#include <stdbool.h>
#include <stdint.h>

enum rd_outcome {
	RD_WELL,
	RD_WRONG,  /* a unit is not ready */
	RD_FAILED, /* it could not find out */
	RD_LATE,   /* the same, because an answer took too long */
};

/* Zeroed, it is due. Times are of one clock, which is never 0. */
struct rd_pace {
	uint64_t due_ms;
	uint64_t rest_ms; /* how long the last judgement makes it rest */
	uint64_t rest_end_ms;
	uint64_t changed_ms;  /* the last change */
	uint64_t unjudged_ms; /* the first change since the last judgement; 0: none */
	uint64_t failing_ms;  /* the start of the first failure in a row; 0: none */
};

/* Something has changed that the verdict depends on. */
void rd_pace_changed(struct rd_pace *p, uint64_t now_ms);
/* A command waits for the verdict, or a unit that is orange without it. */
void rd_pace_hurry(struct rd_pace *p);
bool rd_pace_is_due(const struct rd_pace *p, uint64_t now_ms);
/* True: the verdict before this judgement stays. */
bool rd_pace_judged(struct rd_pace *p, enum rd_outcome outcome, uint64_t begun_ms, uint64_t now_ms);

#endif
