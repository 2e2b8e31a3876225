/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The durable facts of a unit on one host: what the rules of docs/internals/PROTOCOL.md call
 * standing and era log. Plain data, no pointers: the model checker copies, hashes and compares it.
 */
#ifndef VMTWIN_PROTOCOL_CORE_TYPES_H
#define VMTWIN_PROTOCOL_CORE_TYPES_H

#include <stdbool.h>
#include <stdint.h>

#include "base/conf/mode.h"

/* Eras kept in a log. It is trimmed when both hosts agree, never past a common era. */
#define CORE_ERAS 64

/* The two hosts: slot 0 is the one whose name sorts first (strcmp): see vt_unitconf_slot. */
enum { CORE_SLOTS = 2 };

enum core_standing {
	CORE_SYNCING = 1, /* inconsistent: a resync overwrites the store, or nothing is there yet */
	CORE_OUTDATED, /* consistent but old: the peer may hold acknowledged writes that we lack */
	CORE_PAIRED,   /* the last era was a pair; the peer may have continued alone since */
	CORE_SOLO,     /* we hold acknowledged writes that the peer lacks */
};

enum {
	CORE_ERA_FORCED = 1,	/* begun by the operator's force, not by evidence (S8) */
	CORE_ERA_CONFIRMED = 2, /* a pair era that both hosts are known to have recorded */
	/*
	 * In mode async: this history may lack writes that the previous writer has acknowledged, up
	 * to the limit on the lag.
	 */
	CORE_ERA_TAIL = 4,
};

struct core_era {
	uint64_t number;    /* 1, 2, ... along one history */
	uint64_t id;	    /* random */
	uint64_t first_seq; /* first write of the era, 0 where the stream restarts with it */
	uint8_t writer;	    /* slot that may write */
	uint8_t members;    /* bit per slot: who must hold every acknowledged write */
	uint8_t flags;
};

struct core_eralog {
	uint32_t count;
	struct core_era era[CORE_ERAS]; /* oldest first */
};

#define CORE_BOOT_FLUSHED 0xff
#define CORE_BOOT_AHEAD 0xa5

/* What is durable. Nothing else of a unit's state outlives its worker. */
struct core_durable {
	uint8_t unit_id[16]; /* all zero: not known yet (a new, empty second host) */
	/*
	 * Identifies the memory that held the unflushed writes of the last pair era, to show
	 * whether they have survived. It is the boot's id for the page cache, or in mode semi one
	 * worker's (mode.c). If all bytes are CORE_BOOT_FLUSHED, the worker has stopped cleanly
	 * since, and no cache holds any of them. If the second half is CORE_BOOT_AHEAD, the mode
	 * was async, and the last writer may be ahead.
	 */
	uint8_t boot_id[16];
	enum core_standing standing;
	uint32_t lease_ms; /* agreed at the last pairing; 0: never paired */
	bool fork;	   /* the peer's last hello was of another branch (S9) */
	/*
	 * The era or resync since whose beginning the maps of both hosts list every difference. 0
	 * means that there is no map here, and everything is compared.
	 */
	uint64_t map_base;
	/*
	 * The number of the last era of the consistent copy that the saved grains can restore
	 * (S11). 0 means that none is kept.
	 */
	uint64_t undo;
	struct core_eralog log;
};

/*
 * Returns true if the last pair era ran in mode async, so that a flush may have been acknowledged
 * that only one host has.
 */
bool core_ran_ahead(const struct core_durable *d);

#endif
