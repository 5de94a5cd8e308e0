# For promtool test rules. Each case lists all alerts that fire after ten minutes.
rule_files:
  - ../../../../../awa-standalone/src/dist/share/prometheus/awa-alerts.yml
evaluation_interval: 1m
tests:
  - name: an isolated node does not make the others offline
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",viewer="b"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",viewer="x"}', values: '0+0x10'}
      - {series: 'awa_node_info{cluster="c",viewer="a",node="x",state="offline",lifetime="permanent"}', values: '1+0x10'}
      - {series: 'awa_node_info{cluster="c",viewer="b",node="x",state="offline",lifetime="permanent"}', values: '1+0x10'}
      - {series: 'awa_node_info{cluster="c",viewer="x",node="a",state="offline",lifetime="permanent"}', values: '1+0x10'}
      - {series: 'awa_node_info{cluster="c",viewer="x",node="b",state="offline",lifetime="permanent"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, node, name, viewer) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaNodeOffline",node="x"}', value: 1}
          - {labels: '{alertname="AwaNodeIsolated",viewer="x"}', value: 1}
  - name: each failing health check fires once
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",viewer="b"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",viewer="x"}', values: '0+0x10'}
      - {series: 'awa_health_check_info{cluster="c",viewer="a",name="queue",node="a",level="critical"}', values: '1+0x10'}
      - {series: 'awa_health_check_info{cluster="c",viewer="a",name="queue",node="b",level="critical"}', values: '1+0x10'}
      - {series: 'awa_health_check_info{cluster="c",viewer="b",name="queue",node="b",level="warning"}', values: '1+0x10'}
      - {series: 'awa_health_check_info{cluster="c",viewer="a",name="mail",node="b",level="warning"}', values: '1+0x10'}
      - {series: 'awa_health_check_info{cluster="c",viewer="a",name="ldap",node="a",level="info"}', values: '1+0x10'}
      - {series: 'awa_health_check_info{cluster="c",viewer="x",name="cache",node="x",level="critical"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="health-check-failed",severity="critical"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="health-check-failed",severity="warning"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, name, severity) (ALERTS{alertstate="firing", alertname=~"Awa(HealthCheckFailed|Problem)"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaHealthCheckFailed",name="queue",severity="critical"}', value: 1}
          - {labels: '{alertname="AwaHealthCheckFailed",name="mail",severity="warning"}', value: 1}
  - name: an isolated instance does not hide a health check in the metrics of Actuator
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",instance="a"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",instance="x"}', values: '0+0x10'}
      - {series: 'awa_health_check_info{cluster="c",instance="a",name="queue",node="a",level="warning"}', values: '1+0x10'}
      - {series: 'awa_health_check_info{cluster="c",instance="x",name="cache",node="x",level="critical"}', values: '1+0x10'}
      - {series: 'awa_problem_severity{cluster="c",instance="a",code="health-check-failed"}', values: '2+0x10'}
    promql_expr_test:
      - expr: count by (alertname, name, severity) (ALERTS{alertstate="firing", alertname=~"Awa(HealthCheckFailed|Problem)"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaHealthCheckFailed",name="queue",severity="warning"}', value: 1}
  - name: a health check fires without a quorum
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '0+0x10'}
      - {series: 'awa_health_check_info{cluster="c",viewer="a",name="queue",node="a",level="critical"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="health-check-failed",severity="critical"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, name, severity) (ALERTS{alertstate="firing", alertname=~"Awa(HealthCheckFailed|Problem)"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaHealthCheckFailed",name="queue",severity="critical"}', value: 1}
  - name: no node has a quorum
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '0+0x10'}
      - {series: 'awa_node_info{cluster="c",viewer="a",node="b",state="offline",lifetime="permanent"}', values: '1+0x10'}
      - {series: 'up{job="awa",instance="b"}', values: '0+0x10'}
    promql_expr_test:
      - expr: count by (alertname, node, name, viewer) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaNoQuorum"}', value: 1}
          - {labels: '{alertname="AwaTargetDown"}', value: 1}
  - name: intended states raise no alert
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",viewer="b"}', values: '1+0x10'}
      - {series: 'awa_node_info{cluster="c",viewer="a",node="x",state="offline",lifetime="permanent"}', values: '1+0x10'}
      - {series: 'awa_node_maintenance{cluster="c",viewer="a",node="x"}', values: '1+0x10'}
      - {series: 'awa_node_info{cluster="c",viewer="a",node="y",state="offline",lifetime="ephemeral"}', values: '1+0x10'}
      - {series: 'awa_package_running{cluster="c",viewer="a",name="web"}', values: '0+0x10'}
      - {series: 'awa_package_info{cluster="c",viewer="a",name="web",state="halted"}', values: '1+0x10'}
      - {series: 'awa_leadership_has_leader{cluster="c",viewer="a",name="package.web"}', values: '0+0x10'}
      - {series: 'awa_service_info{cluster="c",viewer="a",name="shop",level="info"}', values: '1+0x10'}
      - {series: 'awa_job_next_run_timestamp_seconds{cluster="c",viewer="a",name="long"}', values: '0+0x10'}
      - {series: 'awa_job_info{cluster="c",viewer="a",name="long",outcome="running"}', values: '1+0x10'}
      - {series: 'awa_keys_expiry_timestamp_seconds{cluster="c",viewer="a"}', values: '2678400+0x10'}
      - {series: 'awa_status_age_seconds{cluster="c",viewer="a"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, node, name, viewer) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: work fails
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",viewer="b"}', values: '1+0x10'}
      - {series: 'awa_package_running{cluster="c",viewer="a",name="web"}', values: '0+0x10'}
      - {series: 'awa_package_running{cluster="c",viewer="b",name="web"}', values: '0+0x10'}
      - {series: 'awa_leadership_has_leader{cluster="c",viewer="a",name="import"}', values: '0+0x10'}
      - {series: 'awa_service_info{cluster="c",viewer="a",name="shop",level="critical"}', values: '1+0x10'}
      - {series: 'awa_check_info{cluster="c",viewer="a",name="disk",node="b",level="warning"}', values: '1+0x10'}
      - {series: 'awa_job_state_info{cluster="c",viewer="a",name="report",state="overdue"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="leadership-vacant",severity="warning"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="check-failed",severity="warning"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="job-failed",severity="warning"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="job-overdue",severity="warning"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="job-hanging",severity="warning"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="package-not-running",severity="critical"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="service-down",severity="critical"}', values: '1+0x10'}
      - {series: 'awa_job_info{cluster="c",viewer="a",name="report",outcome="failed"}', values: '1+0x10'}
      - {series: 'awa_job_info{cluster="c",viewer="a",name="removed",outcome="failed"}', values: '1+0x10'}
      - {series: 'awa_job_state_info{cluster="c",viewer="a",name="removed",state="unregistered"}', values: '1+0x10'}
      - {series: 'awa_job_state_info{cluster="c",viewer="a",name="export",state="hanging"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, node, name, viewer) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaPackageDown",name="web"}', value: 1}
          - {labels: '{alertname="AwaNoLeader",name="import"}', value: 1}
          - {labels: '{alertname="AwaServiceDown",name="shop"}', value: 1}
          - {labels: '{alertname="AwaCheckFailed",name="disk",node="b"}', value: 1}
          - {labels: '{alertname="AwaJobFailed",name="report"}', value: 1}
          - {labels: '{alertname="AwaJobOverdue",name="report"}', value: 1}
          - {labels: '{alertname="AwaJobHanging",name="export"}', value: 1}
  - name: a node has problems of its own
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",viewer="b"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",viewer="x"}', values: '1+0x10'}
      - {series: 'awa_node_clock_offset_seconds{cluster="c",viewer="a",node="b"}', values: '0+0x10'}
      - {series: 'awa_node_clock_offset_seconds{cluster="c",viewer="b",node="a"}', values: '0+0x10'}
      - {series: 'awa_node_clock_offset_seconds{cluster="c",viewer="a",node="x"}', values: '-3+0x10'}
      - {series: 'awa_node_clock_offset_seconds{cluster="c",viewer="b",node="x"}', values: '-3+0x10'}
      - {series: 'awa_node_clock_offset_seconds{cluster="c",viewer="x",node="a"}', values: '3+0x10'}
      - {series: 'awa_node_clock_offset_seconds{cluster="c",viewer="x",node="b"}', values: '3+0x10'}
      - {series: 'awa_node_clock_offset_seconds{cluster="c",viewer="x",node="x"}', values: '0+0x10'}
      - {series: 'awa_status_age_seconds{cluster="c",viewer="x"}', values: '9+0x10'}
      - {series: 'awa_log_disk_failed{cluster="c",viewer="x"}', values: '1+0x10'}
      - {series: 'awa_disk_available_bytes{cluster="c",viewer="x"}', values: '4+0x10'}
      - {series: 'awa_disk_size_bytes{cluster="c",viewer="x"}', values: '100+0x10'}
      - {series: 'awa_keys_expiry_timestamp_seconds{cluster="c",viewer="x"}', values: '2505600+0x10'}
      - {series: 'awa_node_lag_entries{cluster="c",viewer="a",node="x"}', values: '5000+0x10'}
      - {series: 'awa_node_online{cluster="c",viewer="a",node="x"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, node, name, viewer) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaClockOffset",node="x"}', value: 1}
          - {labels: '{alertname="AwaNodeBlocked",viewer="x"}', value: 1}
          - {labels: '{alertname="AwaDiskFailed",viewer="x"}', value: 1}
          - {labels: '{alertname="AwaDiskAlmostFull",viewer="x"}', value: 1}
          - {labels: '{alertname="AwaKeysExpire"}', value: 1}
          - {labels: '{alertname="AwaNodeBehind",node="x"}', value: 1}
  - name: a job of the starter fails
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",job="awa",instance="a"}', values: '1+0x10'}
      - {series: 'awa_job_failing{cluster="c",job="awa",instance="a",name="report"}', values: '1+0x10'}
      - {series: 'awa_problem_severity{cluster="c",job="awa",instance="a",code="job-failed"}', values: '2+0x10'}
    promql_expr_test:
      - expr: count by (alertname, node, name, viewer) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaJobFailed",name="report"}', value: 1}
  - name: only a window for the whole cluster mutes a job
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="all",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_job_failing{cluster="all",viewer="a",name="report"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="all",viewer="a",code="job-failed",severity="info"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="all",viewer="a",code="maintenance",severity="info"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="one",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_job_failing{cluster="one",viewer="a",name="report"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="one",viewer="a",code="job-failed",severity="warning"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="one",viewer="a",code="maintenance",severity="info"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaJobFailed",cluster="one"}', value: 1}
  - name: the quorum is lost during maintenance
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '0+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="no-quorum",severity="info"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, node, name, viewer) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: a stopped instance is still a target
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",job="awa",instance="a"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",job="awa",instance="b"}', values: '1 stale'}
      - {series: 'up{job="awa",instance="b"}', values: '1 0+0x9'}
      - {series: 'awa_nodes{cluster="c",state="online"}', values: '2 1+0x9'}
    promql_expr_test:
      - expr: count by (alertname, node, name, viewer) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: a running instance cannot be scraped
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",job="awa",instance="a"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",job="awa",instance="b"}', values: '1 stale'}
      - {series: 'up{job="awa",instance="b"}', values: '1 0+0x9'}
      - {series: 'awa_nodes{cluster="c",state="online"}', values: '2+0x10'}
    promql_expr_test:
      - expr: count by (alertname, node, name, viewer) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaTargetDown"}', value: 1}
  - name: all targets have vanished
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",job="awa",instance="a"}', values: '1 stale'}
    promql_expr_test:
      - expr: count by (alertname, node, name, viewer) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaClusterAbsent"}', value: 1}
  - name: a majority of the targets is stopped during maintenance
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '0+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="no-quorum",severity="info"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",job="awa",instance="b"}', values: '1 stale'}
      - {series: 'up{job="awa",instance="b"}', values: '1 0+0x9'}
      - {series: 'awa_nodes{cluster="c",viewer="a",state="online"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: a running instance cannot be scraped during maintenance
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '0+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="no-quorum",severity="info"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",job="awa",instance="b"}', values: '1 stale'}
      - {series: 'up{job="awa",instance="b"}', values: '1 0+0x9'}
      - {series: 'awa_nodes{cluster="c",viewer="a",state="online"}', values: '2+0x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaTargetDown"}', value: 1}
  - name: a failed package raises one alert
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_package_running{cluster="c",viewer="a",name="web"}', values: '0+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="package-failed",severity="warning"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, code, name, severity) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaPackageDown",name="web",severity="critical"}', value: 1}
  - name: a package that is down does not hide a degraded one
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_package_running{cluster="c",viewer="a",name="web"}', values: '0+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="package-failed",severity="warning"}', values: '1+0x10'}
      - {series: 'awa_package_info{cluster="c",viewer="a",name="db",state="degraded"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, code, name, severity) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaPackageDown",name="web",severity="critical"}', value: 1}
          - {labels: '{alertname="AwaProblem",code="package-failed",severity="warning"}', value: 1}
  - name: a failed service does not hide the warning of another
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_service_info{cluster="c",viewer="a",name="shop",level="critical"}', values: '1+0x10'}
      - {series: 'awa_service_info{cluster="c",viewer="a",name="mail",level="warning"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="service-down",severity="critical"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="service-down",severity="warning"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, code, name, severity) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaServiceDown",name="shop",severity="critical"}', value: 1}
          - {labels: '{alertname="AwaProblem",code="service-down",severity="warning"}', value: 1}
  - name: the warning about keys does not hide that they have expired
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_keys_expiry_timestamp_seconds{cluster="c",viewer="a"}', values: '0+0x10'}
      - {series: 'awa_problem{cluster="c",viewer="a",code="keys-expiring",severity="critical"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, code, name, severity) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaKeysExpire",severity="warning"}', value: 1}
          - {labels: '{alertname="AwaProblem",code="keys-expiring",severity="critical"}', value: 1}
  - name: a job that fails again and again, but never for a minute
    interval: 30s
    input_series:
      - {series: 'awa_quorum{cluster="c",viewer="a"}', values: '1+0x20'}
      - {series: 'awa_job_failing{cluster="c",viewer="a",name="poll"}', values: '0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0'}
      - {series: 'awa_job_failing{cluster="c",viewer="a",name="twice"}', values: '0 1 0 1 0+0x16'}
    promql_expr_test:
      - expr: count by (alertname, name) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaJobUnstable",name="poll"}', value: 1}
  - name: an annotated job does not hide one for which Actuator has no gauge
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",instance="a"}', values: '1+0x10'}
      - {series: 'awa_job_failing{cluster="c",instance="a",name="report"}', values: '1+0x10'}
      - {series: 'awa_jobs_failed{cluster="c",instance="a"}', values: '2+0x10'}
      - {series: 'awa_problem_severity{cluster="c",instance="a",code="job-failed"}', values: '2+0x10'}
    promql_expr_test:
      - expr: count by (alertname, code, name) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaJobFailed",name="report"}', value: 1}
          - {labels: '{alertname="AwaProblem",code="job-failed"}', value: 1}
  - name: an unstable job for which Actuator has no gauge
    interval: 30s
    input_series:
      - {series: 'awa_quorum{cluster="c",instance="a"}', values: '1+0x20'}
      - {series: 'awa_jobs_failed{cluster="c",instance="a"}', values: '0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaJobUnstable"}', value: 1}
  - name: a node that is scraped twice does not hide one that cannot be scraped
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",job="awa",instance="a"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",job="pods",instance="a"}', values: '1+0x10'}
      - {series: 'awa_nodes{cluster="c",job="awa",instance="a",state="online"}', values: '2+0x10'}
      - {series: 'awa_quorum{cluster="c",job="awa",instance="b"}', values: '1 stale'}
      - {series: 'up{job="awa",instance="b"}', values: '1 0+0x9'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaTargetDown"}', value: 1}
  - name: a full disk is an alert, except on a node in maintenance
    interval: 1m
    input_series:
      - {series: 'awa_disk_available_bytes{cluster="c",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_disk_size_bytes{cluster="c",viewer="a"}', values: '100+0x10'}
      - {series: 'awa_disk_available_bytes{cluster="c",viewer="b"}', values: '1+0x10'}
      - {series: 'awa_disk_size_bytes{cluster="c",viewer="b"}', values: '100+0x10'}
      - {series: 'awa_node_maintenance{cluster="c",viewer="b",node="a"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, viewer) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaDiskAlmostFull",viewer="b"}', value: 1}
  - name: a healthy cluster hides nothing of its namesakes in other namespaces
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="c",namespace="staging",instance="a",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",namespace="staging",instance="a",viewer="a",code="no-quorum",severity="info"}', values: '1+0x10'}
      - {series: 'awa_job_failing{cluster="c",namespace="staging",instance="a",viewer="a",name="report"}', values: '0+0x10'}
      - {series: 'awa_quorum{cluster="c",namespace="split",instance="b",viewer="a"}', values: '0+0x10'}
      - {series: 'awa_quorum{cluster="c",namespace="gone",instance="c",viewer="a"}', values: '1 1 stale'}
      - {series: 'awa_quorum{cluster="c",namespace="failing",instance="d",viewer="a"}', values: '1+0x10'}
      - {series: 'awa_job_failing{cluster="c",namespace="failing",instance="d",viewer="a",name="report"}', values: '1+0x10'}
      - {series: 'awa_problem{cluster="c",namespace="failing",instance="d",viewer="a",code="job-failed",severity="warning"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="c",namespace="actuator",instance="e"}', values: '1+0x10'}
      - {series: 'awa_problem_severity{cluster="c",namespace="actuator",instance="e",code="job-failed"}', values: '2+0x10'}
    promql_expr_test:
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaNoQuorum",namespace="split"}', value: 1}
          - {labels: '{alertname="AwaClusterAbsent",namespace="gone"}', value: 1}
          - {labels: '{alertname="AwaJobFailed",namespace="failing"}', value: 1}
          - {labels: '{alertname="AwaProblem",namespace="actuator"}', value: 1}
  - name: another cluster answers at a target
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="shop",expected_cluster="shop",instance="a"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="billing",expected_cluster="shop",instance="b"}', values: '1+0x10'}
      - {series: 'awa_quorum{cluster="billing",instance="c"}', values: '1+0x10'}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaWrongCluster",instance="b"}', value: 1}
  - name: neither a failed scrape nor a missing quorum is a recovery
    interval: 1m
    input_series:
      - {series: 'awa_quorum{cluster="gap",viewer="a"}', values: '1+0x8 stale 1'}
      - {series: 'awa_job_failing{cluster="gap",viewer="a",name="report"}', values: '1+0x8 stale 1'}
      - {series: 'awa_problem{cluster="gap",viewer="a",code="hook-failed",severity="warning"}', values: '1+0x8 stale 1'}
      - {series: 'awa_quorum{cluster="election",viewer="a"}', values: '1+0x8 0 1'}
      - {series: 'awa_service_info{cluster="election",viewer="a",name="web",level="critical"}', values: '1+0x8 stale 1'}
      - {series: 'awa_quorum{cluster="down",viewer="a"}', values: '0+0x8 stale 0'}
      - {series: 'awa_quorum{cluster="recovered",viewer="a"}', values: '1+0x8 stale 1'}
      - {series: 'awa_job_failing{cluster="recovered",viewer="a",name="report"}', values: '1+0x8 stale 0'}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AwaJobFailed",cluster="gap"}', value: 1}
          - {labels: '{alertname="AwaProblem",cluster="gap"}', value: 1}
          - {labels: '{alertname="AwaServiceDown",cluster="election"}', value: 1}
          - {labels: '{alertname="AwaNoQuorum",cluster="down"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="AwaClusterAbsent"}', value: 4}
  - name: a failed scrape ends no alert about its target, but the removal of the target does
    interval: 1m
    input_series:
      - {series: 'up{instance="a"}', values: '1+0x8 0+0x20'}
      - {series: 'awa_quorum{cluster="c",instance="a",expected_cluster="shop"}', values: '0+0x8 stale'}
      - {series: 'awa_status_age_seconds{cluster="c",instance="a"}', values: '9+0x8 stale'}
      - {series: 'awa_log_disk_failed{cluster="c",instance="a"}', values: '1+0x8 stale'}
      - {series: 'awa_disk_available_bytes{cluster="c",instance="a"}', values: '1+0x8 stale'}
      - {series: 'awa_disk_size_bytes{cluster="c",instance="a"}', values: '100+0x8 stale'}
      - {series: 'awa_quorum{cluster="c",instance="b"}', values: '1+0x30'}
      - {series: 'up{instance="removed"}', values: '1+0x8 stale'}
      - {series: 'awa_quorum{cluster="c",instance="removed"}', values: '0+0x8 stale'}
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{instance="a"}', value: 5}
      - expr: ALERTS
        eval_time: 25m
