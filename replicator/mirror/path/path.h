/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The worker's interface to the pipeline: write policy, events, flushes and disk health. */
#ifndef VMTWIN_MIRROR_PATH_PATH_H
#define VMTWIN_MIRROR_PATH_PATH_H

#include <stdbool.h>
#include <stdint.h>

struct data_path;

/* What becomes of the guest's writes. The decision core sets it, and hold.c obeys it. */
enum path_policy {
	PATH_READONLY, /* secondary: reads are served, everything that changes gets EROFS */
	PATH_PAIR,     /* an operation is acknowledged when both hosts did it */
	/*
	 * An operation is acknowledged when this host has done it. If a stream runs, it also waits
	 * for the peer's answer, as long as the link is up.
	 */
	PATH_SOLO,
	PATH_FROZEN, /* nothing new starts, nothing is acknowledged, reads are served */
	PATH_FAILED, /* everything that changes gets EIO at once */
};

/* A live move of the VM, as the decision core sees it. */
struct path_move {
	bool under_way; /* the VM's opens for writing wait for the role; owners stay as they are */
	bool shut;	/* nothing is changed or opened for writing, whatever the policy */
};

/* Totals of the bytes and the time of all answered operations. */
struct path_sums {
	uint64_t read_bytes, read_ns, write_bytes, write_ns, flush_ns;
	uint64_t early_flushes; /* early flushes that a flush of the guest has joined */
	/* All requests that this host's disk has completed, and the time that it was busy. */
	uint64_t disk_requests, disk_busy_ns;
};

struct path_progress {
	/*
	 * The bytes that the running resync has to compare, has compared and has sent. Holes do not
	 * count.
	 */
	uint64_t total_bytes, done_bytes, sent_bytes;
	uint64_t bytes_per_s; /* the rate of comparing over the last half minute */
	long left_s;	      /* seconds left at that rate; -1 if unknown */
	uint64_t held;	      /* operations held or waiting for the peer */
	uint64_t oldest_ns;   /* BOOTTIME of the oldest unanswered changing operation, 0: none */
	uint64_t writes, reads, flushes; /* answered since start */
	struct path_sums sums;
	bool no_space; /* the stream's target is out of space */
	/* Describes a range that the target lacks because it is unreadable here; "" if none. */
	const char *unread;
};

struct path_events {
	void *ctx;
	/* Source: everything is durable on the target. The stream continues. */
	void (*resync_done)(void *ctx);
	/*
	 * The stream or the resync cannot continue: a wrong checksum or order, or an operation that
	 * failed on the target only (except ENOSPC in a resync, which is retried). The link must be
	 * dropped and a new resync made.
	 */
	void (*stream_broken)(void *ctx, const char *text);
	/* This host's disk failed an operation with something else than ENOSPC/EDQUOT. */
	void (*disk_failed)(void *ctx, int error, const char *text);
	/*
	 * This host's disk could not read a range; replaced is true if the peer's bytes replace it.
	 * text is NULL if too many were reported recently. The callback may be NULL.
	 */
	void (*bad_sector)(void *ctx, const char *text, bool replaced);
	/*
	 * Starts a small test request to the disk, whose end is reported by path_disk_probed.
	 * Returns false if the disk cannot be probed. The callback may be NULL.
	 */
	bool (*probe)(void *ctx);
	/*
	 * Source: returns true if a verification has found a difference that is not repaired yet.
	 * The callback may be NULL.
	 */
	bool (*differs)(void *ctx);
	/* Target: files that the source lacks were set aside. The callback may be NULL. */
	void (*set_aside)(void *ctx, const char *text);
	/* The mount was taken away or its FUSE connection aborted from outside. */
	void (*mount_gone)(void *ctx);
	/*
	 * Source, after stream_resume: the peer has acknowledged something that was held, or
	 * nothing was held.
	 */
	void (*carried)(void *ctx);
	/*
	 * Target, called from within verify_frame: records whether this copy differs from the
	 * source's. Returns true once the record is on the disk; otherwise it is called again.
	 */
	bool (*flawed)(void *ctx, bool flawed);
	/*
	 * Both are called in a live move, from within the FUSE request. closed: the last writer has
	 * closed its files. open_waits: an open waits for front_answer_opens.
	 */
	void (*closed)(void *ctx);
	void (*open_waits)(void *ctx);
};

/*
 * Sets the write policy and applies it to the pending operations.
 *
 * From PAIR or FROZEN to SOLO, what is done locally is acknowledged and what was held starts. From
 * FROZEN to PAIR, operations continue to wait for the peer. FAILED answers all held and waiting
 * operations with EIO, even those already on the local disk. READONLY must be preceded by
 * path_drain or FAILED.
 */
void path_set_policy(struct data_path *path, enum path_policy policy);
/*
 * Answers QEMU's writes to its disks with ENOSPC instead of holding them, for as long as the policy
 * stays FROZEN. Does nothing under other policies. The caller must know that QEMU will repeat them.
 */
void path_hand_back(struct data_path *path);
/*
 * Calls done(ctx) from the event loop once no changing operation of the guest or the peer is in
 * flight or held, and all ranges that one host could not write for lack of space are repaired. On a
 * full disk that can take long, so the caller needs its own timeout (S7). Only one drain may be
 * pending.
 */
void path_drain(struct data_path *path, void (*done)(void *ctx), void *ctx);
/*
 * Makes all written files and directories of the store durable. Calls done(ctx, res) with 0 or a
 * negative errno, possibly before returning. The first flush also covers what an earlier process
 * wrote.
 */
void path_flush(struct data_path *path, void (*done)(void *ctx, int res), void *ctx);

/*
 * Returns for how many nanoseconds the disk has had work pending without any response, or 0 if
 * nothing is pending. now_ns is on CLOCK_BOOTTIME.
 */
uint64_t path_disk_wait_ns(const struct data_path *path, uint64_t now_ns);
/*
 * Handles a disk that has been silent for too long (S7). Under the policy READONLY, a connected
 * target breaks its stream, so that the other host's guest continues. Under any other policy the
 * disk is reported as failed.
 */
void path_disk_overdue(struct data_path *path);
/*
 * The time limit for long work. A flush waits for everybody's writes, and a hole may have any
 * number of extents, so these can take minutes on a healthy disk. Meanwhile the disk is probed
 * periodically, and the usual limit applies only to its silence.
 */
#define PATH_LONG_NS 600000000000u
/*
 * Returns since when (CLOCK_BOOTTIME) a flush, a hole or other long work has been in progress, or 0
 * if there is none.
 */
uint64_t path_long_since(const struct data_path *path);
/*
 * Reports the end of a disk probe (see path_events.probe); answered is false if it failed. Restarts
 * the operations that waited for the probe.
 */
void path_disk_probed(struct data_path *path, bool answered, uint64_t now_ns);
/*
 * Returns the nanoseconds since the later of since_ns, when some work began, and the last answered
 * probe. Once the work is older than PATH_LONG_NS, probes no longer count. Returns 0 if since_ns is
 * 0.
 */
uint64_t path_disk_silence_ns(const struct data_path *path, uint64_t since_ns, uint64_t now_ns);

#endif
