# Alerts for the metrics at /metrics. An alert about the cluster fires once, however many nodes report it, and is based on the nodes
# that have a quorum: an isolated node sees all others as offline.
groups:
  - name: awa
    rules:
      - alert: AwaTargetDown
        expr: up{job="awa"} == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Prometheus cannot scrape {{ $labels.instance }}.'
      - alert: AwaNoQuorum
        expr: max by (cluster) (awa_quorum) == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.cluster }} has no quorum: writes and jobs have stopped.'
      - alert: AwaNodeIsolated
        expr: awa_quorum == 0 and on (cluster) awa_quorum == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.viewer }} is cut off from the rest of {{ $labels.cluster }}.'
      - alert: AwaNodeBlocked
        expr: awa_status_age_seconds >= 5
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: 'The main loop of {{ $labels.viewer }} does not run.'
      - alert: AwaNodeOffline
        expr: >-
          count by (cluster, node) (awa_node_info{state="offline", lifetime="permanent"} and on (cluster, viewer) awa_quorum == 1)
          unless on (cluster, node) awa_node_maintenance == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.node }} of {{ $labels.cluster }} is offline.'
      - alert: AwaNodeBehind
        expr: max by (cluster, node) (awa_node_lag_entries and on (cluster, viewer, node) awa_node_online == 1) > 1000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.node }} is more than 1,000 log entries behind.'
      - alert: AwaClockOffset
        expr: >-
          min by (cluster, node) (abs(awa_node_clock_offset_seconds)
          unless on (cluster, node, viewer) label_replace(awa_quorum, "node", "$1", "viewer", "(.*)")) > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The clock of {{ $labels.node }} differs from those of all other nodes by more than a second.'
      - alert: AwaNoLeader
        expr: max by (cluster, name) (awa_leadership_has_leader{name!~"package[.].*"}) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The leadership {{ $labels.name }} has no leader.'
      - alert: AwaPackageDown
        expr: >-
          max by (cluster, name) (awa_package_running) == 0
          unless on (cluster, name) awa_package_info{state=~"halting|halted"}
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'No node runs the package {{ $labels.name }}.'
      - alert: AwaJobFailed
        expr: >-
          count by (cluster, name) (awa_job_info{outcome=~"failed|unknown"} and on (cluster, viewer) awa_quorum == 1)
          unless on (cluster, name) awa_job_state_info{state=~"retrying|paused|unregistered"}
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'The last run of the job {{ $labels.name }} failed, or its outcome is unknown.'
      - alert: AwaJobHanging
        expr: count by (cluster, name) (awa_job_state_info{state="hanging"})
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'A run of the job {{ $labels.name }} has not ended in time.'
      - alert: AwaJobOverdue
        expr: >-
          time() - max by (cluster, name) (awa_job_next_run_timestamp_seconds) > 300
          unless on (cluster, name) awa_job_info{outcome="running"}
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'The job {{ $labels.name }} has not started on time.'
      - alert: AwaServiceDown
        expr: count by (cluster, name) (awa_service_info{level="critical"} and on (cluster, viewer) awa_quorum == 1)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The service {{ $labels.name }} has failed.'
      - alert: AwaCheckFailed
        expr: count by (cluster, name, node) (awa_check_info{level!="info"} and on (cluster, viewer) awa_quorum == 1)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The check {{ $labels.name }} fails on {{ $labels.node }}.'
      - alert: AwaDiskFailed
        expr: awa_log_disk_failed == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.viewer }} cannot write its log.'
      - alert: AwaDiskAlmostFull
        expr: awa_disk_available_bytes / awa_disk_size_bytes < 0.05
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Less than 5 % of the disk of {{ $labels.viewer }} is free.'
      - alert: AwaKeysExpire
        expr: (min by (cluster) (awa_keys_expiry_timestamp_seconds) - time()) / 86400 < 30
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The keys of {{ $labels.cluster }} expire in less than 30 days; run awa init --renew.'
