# SPDX-License-Identifier: GPL-2.0-or-later
# For `promtool test rules`: which alerts fire, and when.
rule_files: [../../packaging/monitoring/prometheus-rules.yml]
tests:
  - name: a pair that is well
    interval: 1m
    input_series:
      - {series: 'vmtwin_up{pair="a/b",host="a"}', values: 1x20}
      - {series: 'vmtwin_vm_health{pair="a/b",unit="vm1",host="a"}', values: 0x20}
      - {series: 'vmtwin_unit_copies{pair="a/b",unit="vm1",host="a"}', values: 2x20}
      - {series: 'vmtwin_unit_ready{pair="a/b",unit="vm1",host="a"}', values: 1x20}
      - {series: 'vmtwin_resync_remaining_bytes{pair="a/b",unit="vm1",host="a"}', values: 0x20}
      - {series: 'vmtwin_frozen_seconds_total{pair="a/b",unit="vm1",host="a"}', values: 7x20}
      - {series: 'vmtwin_store_free_bytes{pair="a/b",unit="vm1",host="a"}', values: 11x20}
      - {series: 'vmtwin_store_size_bytes{pair="a/b",unit="vm1",host="a"}', values: 100x20}
      - {series: 'node_textfile_mtime_seconds{file="/x/vmtwin.prom"}', values: 0+60x20}
    promql_expr_test:
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: both hosts tell of one copy, and it is one alert
    interval: 1m
    input_series:
      - {series: 'vmtwin_unit_copies{pair="a/b",unit="vm1",host="a"}', values: 1x20}
      - {series: 'vmtwin_unit_copies{pair="a/b",unit="vm1",host="b"}', values: 1x20}
    promql_expr_test:
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="VmtwinOneCopy"}', value: 1}
  - name: standby is no alarm for a day
    interval: 1m
    input_series:
      - {series: 'vmtwin_unit_copies{pair="a/b",unit="vm1",host="a"}', values: 1x1500}
      - {series: 'vmtwin_unit_ready{pair="a/b",unit="vm1",host="b"}', values: 0x1500}
      - {series: 'vmtwin_unit_planned{pair="a/b",unit="vm1",host="a"}', values: 1x1500}
    promql_expr_test:
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 23h
        exp_samples: []
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 24h10m
        exp_samples:
          - {labels: '{alertname="VmtwinPlannedWorkForgotten"}', value: 1}
  - name: a failover
    interval: 1m
    input_series:
      - {series: 'vmtwin_vm_health{pair="a/b",unit="vm1",host="a"}', values: 0 2 2 0x40}
      - {series: 'vmtwin_last_failover_timestamp_seconds{pair="a/b",unit="vm1",host="a"}', values: _ _ _ 60x40}
    promql_expr_test:
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="VmtwinFailover"}', value: 1}
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples: []
  - name: a resync that advances, and then stalls
    interval: 1m
    input_series:
      - {series: 'vmtwin_resync_remaining_bytes{pair="a/b",unit="vm1",host="b"}', values: 100-1x10 90x10}
    promql_expr_test:
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 17m
        exp_samples:
          - {labels: '{alertname="VmtwinResyncStalled"}', value: 1}
  - name: the VM
    interval: 1m
    input_series:
      - {series: 'vmtwin_vm_health{pair="a/b",unit="vm1",host="a"}', values: 2x20}
      - {series: 'vmtwin_vm_state{pair="a/b",unit="vm1",host="a",state="paused"}', values: 1x20}
      - {series: 'vmtwin_frozen_seconds_total{pair="a/b",unit="vm1",host="a"}', values: 0+60x20}
    promql_expr_test:
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="VmtwinVmDown"}', value: 1}
          - {labels: '{alertname="VmtwinVmPaused"}', value: 1}
          - {labels: '{alertname="VmtwinWritesHeld"}', value: 1}
  - name: its data
    interval: 1m
    input_series:
      - {series: 'vmtwin_unit_fork{pair="a/b",unit="vm1",host="a"}', values: 1x20}
      - {series: 'vmtwin_last_verify_differed{pair="a/b",unit="vm1",host="a"}', values: 1x20}
      - {series: 'vmtwin_store_free_bytes{pair="a/b",unit="vm1",host="a"}', values: 9x20}
      - {series: 'vmtwin_store_size_bytes{pair="a/b",unit="vm1",host="a"}', values: 100x20}
    promql_expr_test:
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="VmtwinFork"}', value: 1}
          - {labels: '{alertname="VmtwinCopiesDiffered"}', value: 1}
          - {labels: '{alertname="VmtwinSpaceLow"}', value: 1}
  - name: the host
    interval: 1m
    input_series:
      - {series: 'vmtwin_up{pair="a/b",host="a"}', values: 0x20}
      - {series: 'vmtwin_unit_ready{pair="a/b",unit="vm1",host="a"}', values: 0x20}
      - {series: 'vmtwin_alert_targets_failing{pair="a/b",host="a"}', values: 1x20}
      - {series: 'node_textfile_mtime_seconds{file="/x/vmtwin.prom"}', values: 0x20}
    promql_expr_test:
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="VmtwinAway"}', value: 1}
          - {labels: '{alertname="VmtwinNotReady"}', value: 1}
          - {labels: '{alertname="VmtwinAlertsNotSent"}', value: 1}
          - {labels: '{alertname="VmtwinMetricsOld"}', value: 1}
  - name: a site dies, beside one that is well
    interval: 1m
    input_series:
      - {series: 'vmtwin_up{pair="a/b",host="a"}', values: 1x10 stale}
      - {series: 'vmtwin_up{pair="a/b",host="b"}', values: 1x10 stale}
      - {series: 'vmtwin_up{pair="c/d",host="c"}', values: 1x1500}
      - {series: 'vmtwin_up{pair="c",host="c"}', values: 1 stale} # before it had a unit
    promql_expr_test:
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: sum by (alertname, pair) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="VmtwinSiteSilent",pair="a/b"}', value: 1}
      - expr: sum by (alertname, pair) (ALERTS{alertstate="firing"})
        eval_time: 24h
        exp_samples:
          - {labels: '{alertname="VmtwinSiteSilent",pair="a/b"}', value: 1}
  - name: one host is silent, in standby and then without it
    interval: 1m
    input_series:
      - {series: 'vmtwin_up{pair="a/b",host="a"}', values: 1x40}
      - {series: 'vmtwin_up{pair="a/b",host="b"}', values: 1x5 stale}
      - {series: 'vmtwin_unit_planned{pair="a/b",unit="vm1",host="a"}', values: 1x20 0x20}
    promql_expr_test:
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
      - expr: sum by (alertname, host) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="VmtwinHostSilent",host="b"}', value: 1}
  - name: a missing backup; a failed drill counts only where drills are scheduled
    interval: 1m
    input_series:
      - {series: 'vmtwin_backup_overdue{pair="a/b",unit="vm1",host="a"}', values: 1x10}
      - {series: 'vmtwin_backup_overdue{pair="a/b",unit="vm1",host="b"}', values: 1x10}
      - {series: 'vmtwin_backup_overdue{pair="a/b",unit="vm2",host="a"}', values: 0x10}
      - {series: 'vmtwin_backup_repository_alarm{pair="a/b",unit="vm2",host="a"}', values: 1x10}
      - {series: 'vmtwin_last_drill_result{pair="a/b",unit="vm1",host="a",result="failed"}', values: 1x10}
      - {series: 'vmtwin_last_drill_result{pair="a/b",unit="vm2",host="a",result="failed"}', values: 1x10}
      - {series: 'vmtwin_drills_scheduled{pair="a/b",unit="vm1",host="a"}', values: 0x10}
      - {series: 'vmtwin_drills_scheduled{pair="a/b",unit="vm2",host="a"}', values: 1x10}
    promql_expr_test:
      - expr: sum by (alertname, unit) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="VmtwinBackupMissing",unit="vm1"}', value: 1}
          - {labels: '{alertname="VmtwinBackupRepository"}', value: 1}
          - {labels: '{alertname="VmtwinDrillFailed",unit="vm2"}', value: 1}
  - name: a sick disk
    interval: 1m
    input_series:
      - {series: 'vmtwin_alarm{pair="a/b",host="a",cause="disk"}', values: 1x10}
    promql_expr_test:
      - expr: sum by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="VmtwinDiskSick"}', value: 1}
  - name: a spare part has failed
    interval: 1m
    input_series:
      - {series: 'vmtwin_spare_failed{pair="a/b",host="a",part="network"}', values: 1x10}
      - {series: 'vmtwin_spare_failed{pair="a/b",host="a",part="fence-device"}', values: 0x10}
    promql_expr_test:
      - expr: sum by (alertname, part) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="VmtwinSpareFailed",part="network"}', value: 1}
  - name: a living clone does not hide a dead one, and an upgrade that adds the label is no death
    interval: 1m
    input_series:
      - {series: 'vmtwin_up{pair="a/b",host="a"}', values: 1x2 stale}
      - {series: 'vmtwin_up{pair="a/b",host="a",cluster_name="north"}', values: 1x20}
      - {series: 'vmtwin_up{pair="a/b",host="a",cluster_name="south"}', values: 1x5 stale}
    promql_expr_test:
      - expr: sum by (alertname, cluster_name) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="VmtwinSiteSilent",cluster_name="south"}', value: 1}
