# Alerts for the metrics at /metrics, and for those of the Spring Boot starter (docs/monitoring.md). An alert about the cluster fires once,
# however many nodes report it, and is based on the nodes that have a quorum: an isolated node sees all others as offline.
# Clusters are identified by the labels namespace and cluster; the first may be missing.
# The order matters: each rule uses the results of those above it.
groups:
  - name: awa
    interval: 15s
    rules:
      # The problems of each node, by code and severity, from either kind of metrics.
      - record: awa:problem
        expr: >-
          awa_problem{severity!=""} > 0
          or label_replace(awa_problem_severity == 1, "severity", "info", "", "")
          or label_replace(awa_problem_severity == 2, "severity", "warning", "", "")
          or label_replace(awa_problem_severity == 3, "severity", "critical", "", "")
      # The codes that are only information, as during maintenance.
      - record: awa:problem:muted
        expr: count by (namespace, cluster, code) (awa:problem) unless on (namespace, cluster, code) awa:problem{severity!="info"}
      # The clusters whose job problems are muted by a maintenance window.
      - record: awa:jobs:muted
        expr: >-
          count by (namespace, cluster) (awa:problem{code="maintenance"})
          and on (namespace, cluster) max_over_time(awa:problem{code=~"job-(failed|lost|overdue|hanging)",severity="info"}[10m])
          unless on (namespace, cluster) awa:problem{code=~"job-(failed|lost|overdue|hanging)",severity!="info"}
      # The clusters that cannot tell what is wrong, for up to ten minutes after their last scrape. The last line of each alert about a cluster
      # keeps it firing meanwhile. keep_firing_for would need Prometheus 2.42, and would delay real recoveries.
      - record: awa:unknown
        expr: count by (namespace, cluster) (max_over_time(awa_quorum[10m])) unless on (namespace, cluster) awa_quorum == 1
      # The same for one target and the alerts about it. They end at once if service discovery removes the target.
      - record: awa:target:unknown
        expr: up == 0 and on (job, instance) max_over_time(awa_quorum[10m])
      # If all nodes that are online can be scraped, the cluster knows whether this one is missed.
      - alert: AwaTargetDown
        expr: >-
          up{job="awa"} == 0
          unless on (job, instance) (max_over_time(awa_quorum[1d]) and on (namespace, cluster)
          count by (namespace, cluster) (count by (namespace, cluster, instance) (awa_quorum == 1 or awa_quorum and on (namespace, cluster) awa:problem:muted{code="no-quorum"}))
          >= max by (namespace, cluster) (awa_nodes{state="online"}))
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Prometheus cannot scrape {{ $labels.instance }}.'
      # The label expected_cluster comes from the scrape configuration.
      - alert: AwaWrongCluster
        expr: >-
          count by (job, instance, namespace, cluster, expected_cluster) (awa_quorum{expected_cluster!=""})
          unless on (job, instance, expected_cluster)
          label_replace(count by (job, instance, cluster) (awa_quorum), "expected_cluster", "$1", "cluster", "(.*)")
          or count without (alertname, alertstate, severity) (ALERTS{alertname="AwaWrongCluster", alertstate="firing"}) and on (job, instance) awa:target:unknown
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'The cluster {{ $labels.cluster }} answers at {{ $labels.instance }}, not {{ $labels.expected_cluster }}.'
      # Service discovery removes the targets of instances that have ended.
      - alert: AwaClusterAbsent
        expr: count by (namespace, cluster) (max_over_time(awa_quorum[1d])) unless on (namespace, cluster) awa_quorum
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'No node of {{ $labels.cluster }} can be scraped.'
      - alert: AwaNoQuorum
        expr: >-
          max by (namespace, cluster) (awa_quorum) == 0 unless on (namespace, cluster) awa:problem:muted{code="no-quorum"}
          or count by (namespace, cluster) (ALERTS{alertname="AwaNoQuorum", alertstate="firing"}) and on (namespace, cluster) awa:unknown unless on (namespace, cluster) awa_quorum
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.cluster }} has no quorum: writes and jobs have stopped.'
      - alert: AwaNodeIsolated
        expr: >-
          awa_quorum == 0 and on (namespace, cluster) awa_quorum == 1
          unless on (namespace, cluster) awa:problem:muted{code="no-quorum"}
          unless on (namespace, cluster, viewer) label_replace(awa_node_maintenance == 1, "viewer", "$1", "node", "(.*)")
          or count without (alertname, alertstate, severity) (ALERTS{alertname="AwaNodeIsolated", alertstate="firing"}) and on (job, instance) awa:target:unknown
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ or $labels.viewer $labels.instance }} is cut off from the rest of {{ $labels.cluster }}.'
      - alert: AwaNodeBlocked
        expr: >-
          awa_status_age_seconds >= 5
          or count without (alertname, alertstate, severity) (ALERTS{alertname="AwaNodeBlocked", alertstate="firing"}) and on (job, instance) awa:target:unknown
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: 'The main loop of {{ $labels.viewer }} does not run.'
      - alert: AwaNodeOffline
        expr: >-
          count by (namespace, cluster, node) (awa_node_info{state="offline", lifetime="permanent"} and on (namespace, cluster, viewer) awa_quorum == 1)
          unless on (namespace, cluster, node) awa_node_maintenance == 1
          or count by (namespace, cluster, node) (ALERTS{alertname="AwaNodeOffline", alertstate="firing"}) and on (namespace, cluster) awa:unknown
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.node }} of {{ $labels.cluster }} is offline.'
      - alert: AwaNodeBehind
        expr: >-
          max by (namespace, cluster, node) (awa_node_lag_entries and on (namespace, cluster, viewer, node) awa_node_online == 1) > 1000
          unless on (namespace, cluster, node) awa_node_maintenance == 1
          or count by (namespace, cluster, node) (ALERTS{alertname="AwaNodeBehind", alertstate="firing"}) and on (namespace, cluster) awa:unknown
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.node }} is more than 1,000 log entries behind.'
      - alert: AwaClockOffset
        expr: >-
          min by (namespace, cluster, node) (abs(awa_node_clock_offset_seconds)
          unless on (namespace, cluster, node, viewer) label_replace(awa_quorum, "node", "$1", "viewer", "(.*)")) > 1
          unless on (namespace, cluster, node) awa_node_maintenance == 1
          or count by (namespace, cluster, node) (ALERTS{alertname="AwaClockOffset", alertstate="firing"}) and on (namespace, cluster) awa:unknown
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The clock of {{ $labels.node }} differs from those of all other nodes by more than a second.'
      - alert: AwaNoLeader
        expr: >-
          max by (namespace, cluster, name) (awa_leadership_has_leader{name!~"package[.].*"}) == 0
          and on (namespace, cluster) awa:problem{code="leadership-vacant", severity!="info"}
          or count by (namespace, cluster, name) (ALERTS{alertname="AwaNoLeader", alertstate="firing"}) and on (namespace, cluster) awa:unknown
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The leadership {{ $labels.name }} has no leader.'
      - alert: AwaPackageDown
        expr: >-
          max by (namespace, cluster, name) (awa_package_running) == 0
          unless on (namespace, cluster, name) awa_package_info{state=~"halting|halted"}
          and on (namespace, cluster) awa:problem{code=~"package-(not-running|failed)", severity!="info"}
          or count by (namespace, cluster, name) (ALERTS{alertname="AwaPackageDown", alertstate="firing"}) and on (namespace, cluster) awa:unknown
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'No node runs the package {{ $labels.name }}.'
      - alert: AwaJobFailed
        expr: >-
          count by (namespace, cluster, name) (awa_job_failing == 1 and on (namespace, cluster, viewer, instance) awa_quorum == 1)
          unless on (namespace, cluster) awa:jobs:muted
          or count by (namespace, cluster, name) (awa_job_info{outcome=~"failed|unknown"} and on (namespace, cluster, viewer) awa_quorum == 1)
          unless on (namespace, cluster, name) awa_job_state_info{state=~"waiting|retrying|paused|unregistered"}
          unless on (namespace, cluster) awa:jobs:muted
          or count by (namespace, cluster, name) (ALERTS{alertname="AwaJobFailed", alertstate="firing"}) and on (namespace, cluster) awa:unknown
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'The job {{ $labels.name }} has not succeeded since a run failed or was lost.'
      # Each success ends the alert above before it fires. Five changes are three failures.
      - alert: AwaJobUnstable
        expr: >-
          count by (namespace, cluster, name) (changes(awa_job_failing[10m]) >= 5)
          unless on (namespace, cluster) awa:jobs:muted
          or on (namespace, cluster) count by (namespace, cluster) (changes(awa_jobs_failed[10m]) >= 5)
          unless on (namespace, cluster) awa:jobs:muted
        labels:
          severity: warning
        annotations:
          summary: 'Runs of {{ or $labels.name "jobs" }} have failed repeatedly in the last ten minutes.'
      - alert: AwaJobHanging
        expr: >-
          count by (namespace, cluster, name) (awa_job_state_info{state="hanging"})
          unless on (namespace, cluster) awa:jobs:muted
          or count by (namespace, cluster, name) (ALERTS{alertname="AwaJobHanging", alertstate="firing"}) and on (namespace, cluster) awa:unknown
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'A run of the job {{ $labels.name }} has not ended in time.'
      - alert: AwaJobOverdue
        expr: >-
          count by (namespace, cluster, name) (awa_job_state_info{state="overdue"})
          unless on (namespace, cluster) awa:jobs:muted
          or count by (namespace, cluster, name) (ALERTS{alertname="AwaJobOverdue", alertstate="firing"}) and on (namespace, cluster) awa:unknown
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'The job {{ $labels.name }} has not started on time.'
      - alert: AwaServiceDown
        expr: >-
          count by (namespace, cluster, name) (awa_service_info{level="critical"} and on (namespace, cluster, viewer) awa_quorum == 1)
          or count by (namespace, cluster, name) (ALERTS{alertname="AwaServiceDown", alertstate="firing"}) and on (namespace, cluster) awa:unknown
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The service {{ $labels.name }} has failed.'
      - alert: AwaCheckFailed
        expr: >-
          count by (namespace, cluster, name, node) (awa_check_info{level!="info"} and on (namespace, cluster, viewer) awa_quorum == 1)
          or count by (namespace, cluster, name, node) (ALERTS{alertname="AwaCheckFailed", alertstate="firing"}) and on (namespace, cluster) awa:unknown
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The check {{ $labels.name }} fails on {{ $labels.node }}.'
      # Health checks need no quorum. An isolated node is ignored only while other nodes have one.
      - record: awa:health_check:failing
        expr: >-
          count by (namespace, cluster, name, severity) (
          label_replace(awa_health_check_info{level!="info"}, "severity", "$1", "level", "(.*)")
          unless on (namespace, cluster, viewer, instance) (awa_quorum == 0 and on (namespace, cluster) awa_quorum == 1))
      - alert: AwaHealthCheckFailed
        expr: >-
          awa:health_check:failing{severity="critical"}
          or on (namespace, cluster, name) awa:health_check:failing
          or count by (namespace, cluster, name, severity) (ALERTS{alertname="AwaHealthCheckFailed", alertstate="firing"}) and on (namespace, cluster) awa:unknown unless on (namespace, cluster) awa_quorum
        for: 1m
        annotations:
          summary: 'The health check {{ $labels.name }} of {{ $labels.cluster }} fails.'
          description: 'The status names the instances and the cause. The manual explains it: troubleshooting.md#health-check-failed'
      - alert: AwaDiskFailed
        expr: >-
          awa_log_disk_failed == 1 unless on (namespace, cluster) awa:problem:muted{code="log-not-writable"}
          or count without (alertname, alertstate, severity) (ALERTS{alertname="AwaDiskFailed", alertstate="firing"}) and on (job, instance) awa:target:unknown
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.viewer }} cannot write its log.'
      - alert: AwaDiskAlmostFull
        expr: >-
          awa_disk_available_bytes / awa_disk_size_bytes < 0.05
          unless on (namespace, cluster, viewer) label_replace(awa_node_maintenance == 1, "viewer", "$1", "node", "(.*)")
          or count without (alertname, alertstate, severity) (ALERTS{alertname="AwaDiskAlmostFull", alertstate="firing"}) and on (job, instance) awa:target:unknown
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Less than 5 % of the disk of {{ $labels.viewer }} is free.'
      - alert: AwaKeysExpire
        expr: >-
          (min by (namespace, cluster) (awa_keys_expiry_timestamp_seconds) - time()) / 86400 < 30
          unless on (namespace, cluster) awa:problem:muted{code="keys-expiring"}
          or count by (namespace, cluster) (ALERTS{alertname="AwaKeysExpire", alertstate="firing"}) and on (namespace, cluster) awa:unknown
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The keys of {{ $labels.cluster }} expire in less than 30 days; run awa keys renew.'
      # The codes that one of the alerts above is reporting. Actuator names only annotated jobs, but counts all.
      - record: awa:problem:covered
        expr: >-
          count by (namespace, cluster, code) (
          label_replace(ALERTS{alertname=~"Awa(NoQuorum|NodeIsolated)"}, "code", "no-quorum", "", "")
          or label_replace(ALERTS{alertname="AwaNodeBlocked"}, "code", "status-outdated", "", "")
          or label_replace(ALERTS{alertname="AwaNodeOffline"}, "code", "node-offline", "", "")
          or label_replace(ALERTS{alertname="AwaNodeBehind"}, "code", "node-behind", "", "")
          or label_replace(ALERTS{alertname="AwaClockOffset"}, "code", "clock-offset", "", "")
          or label_replace(ALERTS{alertname="AwaNoLeader"}, "code", "leadership-vacant", "", "")
          or label_replace(ALERTS{alertname="AwaPackageDown"}, "code", "package-not-running", "", "")
          or label_replace(ALERTS{alertname="AwaPackageDown"}, "code", "package-failed", "", "")
          unless on (namespace, cluster) (awa_package_info{state="degraded"} and on (namespace, cluster, viewer) awa_quorum == 1)
          or (label_replace(ALERTS{alertname="AwaJobFailed"}, "code", "job-failed", "", "")
          or label_replace(ALERTS{alertname="AwaJobFailed"}, "code", "job-lost", "", ""))
          unless on (namespace, cluster) min by (namespace, cluster) (awa_jobs_failed) > count by (namespace, cluster) (ALERTS{alertname="AwaJobFailed"})
          or label_replace(ALERTS{alertname="AwaJobHanging"}, "code", "job-hanging", "", "")
          or label_replace(ALERTS{alertname="AwaJobOverdue"}, "code", "job-overdue", "", "")
          or label_replace(ALERTS{alertname="AwaServiceDown"}, "code", "service-down", "", "")
          or label_replace(ALERTS{alertname="AwaCheckFailed"}, "code", "check-failed", "", "")
          or label_replace(ALERTS{alertname="AwaHealthCheckFailed"}, "code", "health-check-failed", "", "")
          or label_replace(ALERTS{alertname="AwaDiskFailed"}, "code", "log-not-writable", "", "")
          or label_replace(ALERTS{alertname="AwaKeysExpire"}, "code", "keys-expiring", "", ""))
      # All other problems. An instance that is offline has the code instance-lost a few seconds later.
      # AwaServiceDown and AwaKeysExpire each cover only one severity of their code.
      - alert: AwaProblem
        expr: >-
          count by (namespace, cluster, code, severity) (
          ((awa:problem{severity!="info"} unless awa:problem{code="node-offline", severity="warning"})
          or label_replace(awa:problem{code="node-offline", severity="warning"}, "code", "instance-lost", "", ""))
          and on (namespace, cluster, viewer, instance) awa_quorum == 1
          or awa:problem{severity="critical", code!~"node-offline|no-quorum"})
          unless on (namespace, cluster, code) awa:problem:covered
          or count by (namespace, cluster, code, severity) (
          awa:problem{code="service-down", severity="warning"} and on (namespace, cluster, viewer, instance) awa_quorum == 1
          or awa:problem{code="keys-expiring", severity="critical"})
          or count by (namespace, cluster, code, severity) (ALERTS{alertname="AwaProblem", alertstate="firing"}) and on (namespace, cluster) awa:unknown
        for: 1m
        annotations:
          summary: '{{ $labels.cluster }} has the problem {{ $labels.code }}.'
          description: 'The status names its subject and the remedy. The manual explains it: troubleshooting.md#{{ $labels.code }}'
