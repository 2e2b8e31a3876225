# SPDX-License-Identifier: GPL-2.0-or-later
# Alert rules for the metrics of `vmtwin metrics`. Name this file under rule_files in prometheus.yml.
groups:
  - name: vmtwin
    rules:
      - alert: VmtwinAway
        expr: vmtwin_up == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "vmtwind or vmtwin-watch does not answer on {{ $labels.host }}"
      # A dead host has no series, so no other rule fires for it. One that is removed for good is forgotten after a week.
      # The second "unless" is for series from before 0.4.0, which lack cluster_name.
      - alert: VmtwinSiteSilent
        expr: >-
          group by (cluster_name, pair) (last_over_time(vmtwin_up{pair=~".+/.+"}[7d]))
          unless group by (cluster_name, pair) (vmtwin_up) unless group by (pair) (vmtwin_up)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Neither of the hosts {{ $labels.pair }} ({{ $labels.cluster_name }}) reports; the site may be without power or network"
      - alert: VmtwinHostSilent
        expr: >-
          (group by (cluster_name, pair, host) (last_over_time(vmtwin_up{pair=~".+/.+"}[7d]))
          unless group by (cluster_name, pair, host) (vmtwin_up) unless group by (pair, host) (vmtwin_up))
          and on (cluster_name, pair) vmtwin_up unless on (cluster_name, pair) vmtwin_unit_planned == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} does not report; it may be off, or its node_exporter may not run"
      - alert: VmtwinMetricsOld
        expr: time() - node_textfile_mtime_seconds{file=~".*vmtwin.prom"} > 120
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "vmtwin's metrics on {{ $labels.instance }} are old; see systemctl status vmtwin-metrics"
      - alert: VmtwinVmDown
        expr: min by (cluster_name, pair, unit) (vmtwin_vm_health) == 2
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.unit }} on {{ $labels.pair }} ({{ $labels.cluster_name }}) should run, and does not"
      - alert: VmtwinVmPaused
        expr: max by (cluster_name, pair, unit) (vmtwin_vm_state{state="paused"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.unit }} on {{ $labels.pair }} ({{ $labels.cluster_name }}) is paused"
      - alert: VmtwinWritesHeld
        expr: rate(vmtwin_frozen_seconds_total[2m]) > 0.9
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.unit }} cannot write on {{ $labels.host }}"
      - alert: VmtwinFork
        expr: max by (cluster_name, pair, unit) (vmtwin_unit_fork) == 1
        labels: {severity: critical}
        annotations:
          summary: "The hosts {{ $labels.pair }} ({{ $labels.cluster_name }}) have different versions of {{ $labels.unit }}"
      - alert: VmtwinSpareFailed
        expr: max by (cluster_name, pair, part) (vmtwin_spare_failed{part!="disk"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A spare part ({{ $labels.part }}) of {{ $labels.pair }} ({{ $labels.cluster_name }}) has failed; see vmtwin status"
      - alert: VmtwinFailover
        expr: time() - max by (cluster_name, pair, unit) (vmtwin_last_failover_timestamp_seconds) < 1800
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.unit }} on {{ $labels.pair }} ({{ $labels.cluster_name }}) has failed over"
      - alert: VmtwinOneCopy
        expr: max by (cluster_name, pair, unit) (vmtwin_unit_copies) < 2 unless on (cluster_name, pair, unit) min by (cluster_name, pair, unit) (vmtwin_unit_planned) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.unit }} on {{ $labels.pair }} ({{ $labels.cluster_name }}) lacks its second copy"
      - alert: VmtwinPlannedWorkForgotten
        expr: max by (cluster_name, pair) (vmtwin_unit_planned) == 1
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: "Standby, maintenance or a first copy on {{ $labels.pair }} ({{ $labels.cluster_name }}) has lasted for a day"
      - alert: VmtwinNotReady
        expr: vmtwin_unit_ready == 0 unless on (cluster_name, pair, unit) min by (cluster_name, pair, unit) (vmtwin_unit_planned) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} is not ready to run {{ $labels.unit }}; see vmtwin status"
      - alert: VmtwinResyncStalled
        expr: vmtwin_resync_remaining_bytes > 0 and changes(vmtwin_resync_remaining_bytes[3m]) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The resync of {{ $labels.unit }} to {{ $labels.host }} does not advance"
      - alert: VmtwinCopiesDiffered
        expr: max by (cluster_name, pair, unit) (vmtwin_last_verify_differed) == 1
        labels: {severity: warning}
        annotations:
          summary: "The last comparison of {{ $labels.unit }} on {{ $labels.pair }} ({{ $labels.cluster_name }}) found differences; check the disks, and compare again"
      - alert: VmtwinSpaceLow
        expr: min by (cluster_name, pair, host) (vmtwin_store_free_bytes / vmtwin_store_size_bytes) < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Less than 10% are free for the VMs on {{ $labels.host }}"
      - alert: VmtwinAlertsNotSent
        expr: vmtwin_alert_targets_failing > 0 or vmtwin_alert_conf_error == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} cannot send its own alerts; run vmtwin alert --test there"
      - alert: VmtwinBackupMissing
        expr: min by (cluster_name, pair, unit) (vmtwin_backup_overdue) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.unit }} on {{ $labels.pair }} ({{ $labels.cluster_name }}) has no recent backup; see vmtwin status"
      - alert: VmtwinBackupDoubt
        expr: max by (cluster_name, pair, unit) (vmtwin_backup_doubt) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "data of {{ $labels.unit }} on {{ $labels.pair }} ({{ $labels.cluster_name }}) has changed without a write; see vmtwin status"
      - alert: VmtwinBackupRepository
        expr: max by (cluster_name, pair) (vmtwin_backup_repository_alarm) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the backup repository of {{ $labels.pair }} ({{ $labels.cluster_name }}) is damaged or cannot be read; see vmtwin status"
      - alert: VmtwinDiskSick
        expr: max by (cluster_name, pair) (vmtwin_alarm{cause="disk"}) == 1
        labels: {severity: warning}
        annotations:
          summary: "a disk of {{ $labels.pair }} ({{ $labels.cluster_name }}) is sick; vmtwin status names the host"
      - alert: VmtwinUpdateStuck
        expr: max by (cluster_name, pair) (vmtwin_alarm{cause="update"}) == 1
        labels: {severity: warning}
        annotations:
          summary: "the update of {{ $labels.pair }} ({{ $labels.cluster_name }}) is stuck; see vmtwin status"
      - alert: VmtwinDrillFailed
        expr: min by (cluster_name, pair, unit) (vmtwin_last_drill_result{result="failed"}) == 1 and on (cluster_name, pair, unit) vmtwin_drills_scheduled == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.unit }} on {{ $labels.pair }} ({{ $labels.cluster_name }}) has not booted in its last drill; see vmtwin status"
