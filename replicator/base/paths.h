/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The paths and names that the agents, the daemon, the command and the packaging must agree on. */
#ifndef VMTWIN_BASE_PATHS_H
#define VMTWIN_BASE_PATHS_H

#define VT_CONF_DIR "/etc/vmtwin"
#define VT_UNIT_DIR VT_CONF_DIR "/units" /* NAME.conf, one file a unit */
/* NAME.xml, where the VM's directory can't hold it: on DRBD */
#define VT_DOMAIN_DIR VT_CONF_DIR "/domains"
#define VT_HOST_CONF VT_CONF_DIR "/vmtwind.conf" /* the host's: vmtwind.conf(5) */
#define VT_SITE_NAME "site"
#define VT_SITE_CONF VT_CONF_DIR "/" VT_SITE_NAME ".conf" /* vmtwin-site.conf(5) */
#define VT_BMC_DIR VT_CONF_DIR "/bmc"		  /* passwords, and the scripts that read them */
#define VT_RUN_DIR "/run/vmtwin"		  /* root only; ARCHITECTURE.md lists its files */
#define VT_LOG_DIR "/var/log/vmtwin"		  /* NAME.log: the unit's story */
#define VT_ALERT_CONF VT_CONF_DIR "/alert.conf"	  /* vmtwin-alert.conf(5) */
#define VT_BACKUP_CONF VT_CONF_DIR "/backup.conf" /* vmtwin-backup.conf(5) */
#define VT_BACKUP_PASSWORD VT_CONF_DIR "/backup.password"
/* With this file, VMs move live although their QEMU may corrupt their memory in that. */
#define VT_UNSAFE_LIVE VT_CONF_DIR "/unsafe-live-moves"
#define VT_CACHE_DIR "/var/cache/vmtwin" /* of borg and restic */
/* What everybody may read: docs/reference/STATE.md. */
#define VT_STATE_DIR "/run/vmtwin-watch"
#define VT_STATE_FILE "state.json"
#define VT_EVENTS_DIR "/var/lib/vmtwin"
#define VT_EVENTS_FILE "events.json"
#define VT_OUTCOME_DIR VT_EVENTS_DIR "/outcomes" /* of backups and drills; root only */
#define VT_LIBEXEC_DIR "/usr/libexec/vmtwin"
#define VT_WORKER_PATH VT_LIBEXEC_DIR "/vmtwin-worker"
#define VT_FENCEWATCH_PATH VT_LIBEXEC_DIR "/vmtwin-fencewatch"
#define VT_WITNESS_PATH VT_LIBEXEC_DIR "/vmtwin-witness"
#define VT_VMDOWN_PATH VT_LIBEXEC_DIR "/vmtwin-vmdown"
#define VT_VMPAUSE_PATH VT_LIBEXEC_DIR "/vmtwin-vmpause"
#define VMTWIN "/usr/sbin/vmtwin"
#define VT_READY_PATH VT_LIBEXEC_DIR "/vmtwin-ready"
#define VT_SETUP_PATH VT_LIBEXEC_DIR "/vmtwin-setup"
#define VT_VM_AGENT_PATH "/usr/lib/ocf/resource.d/vmtwin/vm"
#define VT_SYSTEMCTL "/usr/bin/systemctl"
#define VT_QEMU_IO "/usr/bin/qemu-io"
#define VT_SYSTEMD_RUNS "/run/systemd/system" /* sd_booted(3) */
#define VT_LIBVIRT_URI "qemu:///system"
#define VT_CMAPCTL "/usr/sbin/corosync-cmapctl"
/* `vmtwin lost` has taken the quorum device's vote out of the count; vmtwind puts it back */
#define VT_VOTE_ASIDE VT_RUN_DIR "/vmtwind.vote-aside"
#define VT_COROSYNC_CONF "/etc/corosync/corosync.conf"
#define VT_AUTHKEY "/etc/corosync/authkey"
#define VT_CTL_SOCKET "vmtwind.ctl" /* in VT_RUN_DIR: the master's, for agents and commands */
/* The prefixes of the domain names of trial starts and of drills. */
#define VT_TRIAL_PREFIX "vmtwin-trial-"
#define VT_DRILL_PREFIX "vmtwin-drill-"
/* Holds a directory NAME/ for each drill. AppArmor and SELinux allow libvirt's images there. */
#define VT_DRILL_DIR "/var/lib/libvirt/images/.vmtwin-drills"
/* An image has this extended attribute while QEMU copies a disk into it. Its holes stay holes. */
#define VT_COPY_ATTRIBUTE "user.vmtwin.copy"
/* The extended attribute of an image that QEMU must not write to (vm/files/seal.h). */
#define VT_SEAL_ATTRIBUTE "user.vmtwin.mode"
/*
 * Once a file has this extended attribute, the mount keeps its value: whether QEMU has closed the
 * file, or still had it open for writing (S18).
 */
#define VT_WRITER_ATTRIBUTE "user.vmtwin.writer"
#define VT_WRITER_OPEN "open"
#define VT_WRITER_CLOSED "closed"
#define VT_CPG_GROUP "vmtwin"

#endif
