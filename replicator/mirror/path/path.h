/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the worker sees of the pipeline: the policy for writes, events, flushes, the disk's health.
 */
#ifndef VMTWIN_MIRROR_PATH_PATH_H
#define VMTWIN_MIRROR_PATH_PATH_H

#include <stdbool.h>
#include <stdint.h>

struct data_path;

/* What becomes of the guest's writes. The decision core sets it, and hold.c obeys it. */
enum path_policy {
	PATH_READONLY, /* secondary: reads are served, everything that changes gets EROFS */
	PATH_PAIR,     /* an operation is acknowledged when both hosts did it */
	PATH_SOLO, /* acknowledged when done here; if a stream runs, the peer's answer is waited for
		    * as long as the link is up */
	PATH_FROZEN, /* nothing new starts, nothing is acknowledged, reads are served */
	PATH_FAILED, /* everything that changes gets EIO at once */
};

/* A live move of the VM, as the decision core sees it. */
struct path_move {
	bool under_way; /* the VM's opens for writing wait for the role; owners stay as they are */
	bool shut;	/* nothing is changed or opened for writing, whatever the policy */
};

/* Of the operations that were answered: their bytes, and the time that they took. */
struct path_sums {
	uint64_t read_bytes, read_ns, write_bytes, write_ns, flush_ns;
	uint64_t early_flushes; /* that a flush of the guest has joined */
	/* What this host's disk has done for anybody, and how long it had something to do. */
	uint64_t disk_requests, disk_busy_ns;
};

struct path_progress {
	/* of the running resync: data to be compared, compared, sent; holes don't count */
	uint64_t total_bytes, done_bytes, sent_bytes;
	uint64_t bytes_per_s; /* compared, over the last half minute */
	long left_s;	      /* until the end, at that rate; -1: can't be told */
	uint64_t held;	      /* operations held or waiting for the peer */
	uint64_t oldest_ns;   /* BOOTTIME of the oldest unanswered changing operation, 0: none */
	uint64_t writes, reads, flushes; /* answered since start */
	struct path_sums sums;
	bool no_space;	    /* the target of the stream has none for what comes */
	const char *unread; /* what can't be read here, so that the target lacks it; "": nothing */
};

struct path_events {
	void *ctx;
	/* Source: everything is on the target and was made durable there; the stream goes on. */
	void (*resync_done)(void *ctx);
	/* The stream or the resync can't go on (checksum, order, an operation that failed on the
	 * target only; in a resync not ENOSPC, which is tried again): link must be dropped and a
	 * new resync made. */
	void (*stream_broken)(void *ctx, const char *text);
	/* This host's disk failed an operation with something else than ENOSPC/EDQUOT. */
	void (*disk_failed)(void *ctx, int error, const char *text);
	/* It could not read a range. text NULL: too many have been told lately. May be NULL. */
	void (*bad_sector)(void *ctx, const char *text, bool replaced);
	/* It is to be asked something small, and path_disk_probed called. False, or NULL: it can't.
	 */
	bool (*probe)(void *ctx);
	/* Source: a verification has found a difference that is not repaired yet. May be NULL. */
	bool (*differs)(void *ctx);
	/* Target: it has kept files that the source lacks. May be NULL. */
	void (*set_aside)(void *ctx, const char *text);
	/* The mount was taken away or its FUSE connection aborted from outside. */
	void (*mount_gone)(void *ctx);
	/* Source, after stream_resume: the peer acknowledged something that was held, or nothing
	 * was. */
	void (*carried)(void *ctx);
	/* Target, from within verify_frame: this copy differs from the source's, or does not any
	 * more. True: that is on the disk; else it is called again. NULL: nobody records it. */
	bool (*flawed)(void *ctx, bool flawed);
	/* In a live move, from within the request: the last writer has closed its files; an open
	 * waits for front_answer_opens. */
	void (*closed)(void *ctx);
	void (*open_waits)(void *ctx);
};

/*
 * PAIR or FROZEN -> SOLO acknowledges what is done here and starts what was held; FROZEN -> PAIR
 * goes on waiting for the peer; -> FAILED answers held and waiting operations with EIO (those
 * already on the local disk too: not acknowledged); -> READONLY expects that path_drain or FAILED
 * came first.
 */
void path_set_policy(struct data_path *path, enum path_policy policy);
/* For as long as the policy stays FROZEN, QEMU gets ENOSPC for the writes to its disks, instead of
 * waiting for them. The caller knows that it repeats them. */
void path_hand_back(struct data_path *path);
/*
 * done(ctx), from the loop, once no changing operation is in flight or held, here or received from
 * the peer, and what only one side could write for lack of space was repaired: on a full disk that
 * may last, so the caller has a limit of its own (S7). One at a time.
 */
void path_drain(struct data_path *path, void (*done)(void *ctx), void *ctx);
/* Makes all that is written in the store durable: files and directories. done(ctx, 0 or -errno),
 * perhaps before this returns. The first one also covers what an earlier process wrote. */
void path_flush(struct data_path *path, void (*done)(void *ctx, int res), void *ctx);

/* For how long the disk has left something undone and said nothing. now_ns: on CLOCK_BOOTTIME. */
uint64_t path_disk_wait_ns(const struct data_path *path, uint64_t now_ns);
/* That was too long (S7). A target breaks its stream, so that the other host's guest goes on. Any
 * other gives the disk up. */
void path_disk_overdue(struct data_path *path);
/*
 * A flush waits for what everybody has written, and a hole may have any number of extents: such
 * work may take minutes on a disk that is well. So while it goes on the disk is asked something
 * small now and then; its silence is limited, and the work by PATH_LONG_NS.
 */
#define PATH_LONG_NS 600000000000u
/* Since when such work is under way; 0: there is none. */
uint64_t path_long_since(const struct data_path *path);
/* The question has ended, with an answer or an error. */
void path_disk_probed(struct data_path *path, bool answered, uint64_t now_ns);
/* As path_disk_wait_ns, for work that began at since_ns. */
uint64_t path_disk_silence_ns(const struct data_path *path, uint64_t since_ns, uint64_t now_ns);

#endif
