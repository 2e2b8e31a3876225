/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The reasons why the core does or refuses something. One list serves the unit's log, the agents'
 * exit reasons and `vmtwin explain`. Each text states the situation and what helps. %P stands for
 * the peer's name. In a command, UNIT stands for the unit and HOST for the reporting host; the code
 * that shows the text fills the names in (base/text/text.h).
 */
#ifndef VMTWIN_PROTOCOL_CORE_REASON_H
#define VMTWIN_PROTOCOL_CORE_REASON_H

#define CORE_REASONS(X)                                                                            \
	X(NONE, "")                                                                                \
	X(STARTED, "started; waiting for %P to compare data")                                      \
	X(STARTED_SOLO, "started; this host has the newest data and can run without %P")           \
	X(PEER_GONE_NODE, "%P left the cluster membership")                                        \
	X(PEER_GONE_DAEMON, "vmtwind on %P ended")                                                 \
	X(PEER_GONE_UNIT, "the unit's worker on %P ended")                                         \
	X(PEER_LEFT, "%P was stopped cleanly; this host has all data and goes on alone")           \
	X(PEER_SEEN, "%P is available; comparing data")                                            \
	X(LINK_LOST, "the data link to %P is lost; writes are held")                               \
	X(LINK_DOWN, "the data link to %P is lost")                                                \
	X(LINK_BACK, "the data link to %P is back; all outstanding writes were sent again, "       \
		     "and nothing was lost")                                                       \
	X(RESYNC_SOURCE, "resynchronising %P from this host")                                      \
	X(RESYNC_TARGET, "resynchronising this host from %P; its copy cannot be used until "       \
			 "this is done")                                                           \
	X(PAIRED, "both hosts hold the same data")                                                 \
	X(PROMOTED_PAIR, "promoted; %P mirrors every write")                                       \
	X(PROMOTED_SOLO, "promoted alone; writes are not mirrored until %P is back")               \
	X(ALONE_CONSENT, "%P has marked its copy outdated; going on alone")                        \
	X(ALONE_PROCDOWN, "vmtwind on %P is known to have ended; going on alone")                  \
	X(ALONE_FENCED, "%P was fenced; going on alone")                                           \
	X(DEMOTED, "demoted")                                                                      \
	X(STOPPED, "stopped")                                                                      \
	X(LEFT_OUTDATED, "stopped while the VM runs on %P; this copy is now outdated")             \
	X(CONSENTED, "%P asked to go on alone, and this host agreed; this copy is now outdated")   \
	X(SAW_SOLO, "%P went on alone in the meantime; this copy is outdated")                     \
	X(OUTDATED, "this copy is outdated, because %P has newer data. When the unit runs on "     \
		    "%P, this host resynchronises by itself")                                      \
	X(SYNCING, "this copy is incomplete, because its resynchronisation from %P has not "       \
		   "ended. That needs no command, only a working data link to %P")                 \
	X(UNCERTAIN, "it is not known whether %P went on alone in the meantime. Start %P; if "     \
		     "it is lost for good, run `vmtwin lost %P`")                                  \
	X(NO_EVIDENCE, "%P cannot be reached and is not known to be dead: waiting for fencing "    \
		       "to succeed, or for %P to answer")                                          \
	X(NO_QUORUM, "no quorum: this host must not decide alone")                                 \
	X(NOT_CONNECTED, "waiting for the data link to %P; to see what prevents it, run "          \
			 "`vmtwin explain UNIT`")                                                  \
	X(DIVERGED,                                                                                \
	  "both hosts wrote without the other: a fork. Both versions are kept. "                   \
	  "Decide which one you want to use, then run `vmtwin discard-fork UNIT` on the other "    \
	  "host")                                                                                  \
	X(UNRELATED,                                                                               \
	  "%P has another unit's data under the same name. Find out which host was "               \
	  "created as the good one by mistake, and run `vmtwin discard-fork UNIT` there")          \
	X(BOTH_BLANK,                                                                              \
	  "no host has data yet. On the host that has the VM's files, run `pcs "                   \
	  "resource disable UNIT-mirror-clone --wait` and `vmtwin destroy UNIT --keep-data`, "     \
	  "create the unit again with that host as --good-host, then run `pcs resource enable "    \
	  "UNIT-mirror-clone`")                                                                    \
	X(NO_COMPLETE_COPY,                                                                        \
	  "no host has a complete copy with the newest data. Start both "                          \
	  "hosts as they were before; or decide, and run `vmtwin force-primary UNIT` on the "      \
	  "host with the better copy")                                                             \
	X(PEER_PRIMARY, "%P is still primary and connected")                                       \
	X(LEASE_END, "this host had no proof of quorum for the length of its lease; held "         \
		     "writes were answered with an I/O error, and the VM is ended")                \
	X(PAUSED,                                                                                  \
	  "the VM is paused, because this host had no proof of quorum for the length of its "      \
	  "lease. It goes on by itself when %P is reached, unless %P has taken it over")           \
	X(FAILED_HELD, "held writes were answered with an I/O error on request")                   \
	X(DISK_FAILED, "this host's disk failed an operation; the journal says which")             \
	X(STREAM_BROKEN, "the data stream from or to %P was damaged; resynchronising")             \
	X(FENCE_ASKED, "%P is a member of the cluster but does not answer; its fencing was "       \
		       "requested")                                                                \
	X(MASTER_LOST, "vmtwind on this host ended; writes continue while %P is connected or "     \
		       "the lease lasts")                                                          \
	X(TARGET_RUNS, "the VM still runs on the copy that is being discarded; the VM is "         \
		       "stopped there first")                                                      \
	X(ROLLED_BACK,                                                                             \
	  "this unit's copy on one host is older than what the other remembers "                   \
	  "of it: a disk or its metadata was restored from an older copy, or lost writes. It "     \
	  "is not used as a source; to see what helps, run `vmtwin explain UNIT`")                 \
	X(FORCED, "forced by the operator: this copy is used, whatever %P has")                    \
	X(FORCE_NOT_NEEDED, "this host may already run the VM; there is nothing to force")         \
	X(FORCE_CONNECTED,                                                                         \
	  "the unit is connected to %P, so there is nothing to force. If you "                     \
	  "do not want to use the copy on %P, first stop the unit there: `pcs resource ban "       \
	  "UNIT-mirror-clone %P`")                                                                 \
	X(FORCE_PEER_THERE,                                                                        \
	  "the unit runs on %P, so the two copies can be compared; wait for "                      \
	  "that. If you do not want to use the copy on %P, first stop the unit there: `pcs "       \
	  "resource ban UNIT-mirror-clone %P`")                                                    \
	X(FORCE_PEER_PRIMARY, "%P has the VM; stop it there first: `pcs resource ban "             \
			      "UNIT-mirror-clone %P`")                                             \
	X(FORCE_BLANK, "this host has had no complete copy since its store was created or its "    \
		       "branch discarded; to put a branch back, see vmtwin(8), DECISIONS")         \
	X(FORCE_DEMOTE_FIRST, "this host is being demoted, or its writes failed; try again "       \
			      "when it has been demoted")                                          \
	X(UNDO_NONE, "no copy from before a resynchronisation is kept on this host")               \
	X(UNDO_NOT_NOW, "the resynchronisation from %P is in progress, or this copy is "           \
			"complete: there is nothing to go back to")                                \
	X(UNDONE, "the copy from before the resynchronisation was restored; it is consistent, "    \
		  "but old")                                                                       \
	X(TAIL_LEFT, "%P may have acknowledged writes that it had not sent yet (mode async); "     \
		     "they are missing in this copy")                                              \
	X(TAIL_HERE, "this host acknowledged writes that %P did not have when it went on "         \
		     "alone (mode async); they are no longer in the unit's data")                  \
	X(MODE_STRICTER, "%P has not agreed to mode = semi yet, so the unit works in mode sync. "  \
			 "If that lasts, run `vmtwin mode UNIT semi` there")                       \
	X(MODE_NOT_ASYNC,                                                                          \
	  "%P has not agreed to mode = async yet, so the unit works in a stricter mode. "          \
	  "If that lasts, run `vmtwin mode UNIT async` there")                                     \
	X(MODE_NOT_FLUSH,                                                                          \
	  "%P has not agreed to mode = flush yet, so the unit works in mode sync. "                \
	  "If that lasts, run `vmtwin mode UNIT flush` there")                                     \
	X(LACKS_WRITE,                                                                             \
	  "this host could not write what it had already acknowledged to %P (mode semi), "         \
	  "so its copy is incomplete; the log names the cause. It is copied from %P again. "       \
	  "Check this host's disk")                                                                \
	X(LOG_FULL, "the log of eras is full; both hosts must be connected once to shorten it")    \
	X(HAS_PROMISE, "this host gets no proof of quorum; the VM continues, because %P is "       \
		       "connected and has promised not to take it over")                           \
	X(GAVE_PROMISE, "%P gets no proof of quorum; its VM continues, and this host does not "    \
			"take it over while the two are connected")                                \
	X(TO_COMPARE,                                                                              \
	  "this host receives all writes, but can take over only after vmtwind "                   \
	  "has compared the data again; this happens by itself when vmtwind runs on both hosts")   \
	X(NEEDS_PEER,                                                                              \
	  "%P receives all writes, but this host can go on without %P only after vmtwind "         \
	  "has compared the data again; this happens by itself when vmtwind runs on both hosts")   \
	X(LINK_USELESS,                                                                            \
	  "the data link to %P connects, but held writes do not get through it. "                  \
	  "If this lasts, large packets are lost on the way: check the MTU of both hosts and "     \
	  "of everything between them")                                                            \
	X(MANUAL,                                                                                  \
	  "the unit file has failover = manual, so the cluster does not start the VM here by "     \
	  "itself. To start it, run `vmtwin force-primary UNIT`")                                  \
	X(FLAWED, "this copy differs from that on %P, and cannot take over until it is repaired. " \
		  "The verification on %P does that; if it has ended, start it there again")       \
	X(FLAW_REPAIRED, "the differences in this copy were repaired; it can take over again")     \
	X(FLAW_STAYS, "this copy differs from that on %P; a resynchronisation compares "           \
		      "everything and repairs it")                                                 \
	X(MOVE_NO_WRITER, "the VM has no file of the unit open for writing on this host")          \
	X(MOVE_APART, "the copy on %P is not up to date, or the data link is down")                \
	X(MOVE_OVER, "the data link was lost meanwhile, or %P has given the move up")

enum core_reason {
#define CORE_X(name, text) CORE_REASON_##name,
	CORE_REASONS(CORE_X)
#undef CORE_X
	    CORE_REASON_COUNT
};

/* Returns the reason's static text, with placeholders such as %P unexpanded, or "" if unknown. */
const char *core_reason_text(enum core_reason reason);
/* Returns the reason's name in CORE_REASONS, for traces, or "?" if it is unknown. */
const char *core_reason_name(enum core_reason reason);

#endif
