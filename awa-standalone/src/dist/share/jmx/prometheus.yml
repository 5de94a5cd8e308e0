# Rules for the Prometheus jmx_exporter (jmx_prometheus_javaagent 1.x) inside a server of AWA:
#   AWA_JAVA_OPTS="-javaagent:/opt/jmx_prometheus_javaagent.jar=127.0.0.1:9404:/opt/awa/share/jmx/prometheus.yml" awa server
# Or beside it, over the JMX port: add hostPort, username, password and ssl: true (docs/jmx.md).
# Scrape every node: each reports the whole cluster as it observes it, and the label viewer contains the name of that node.
lowercaseOutputName: false
lowercaseOutputLabelNames: false
includeObjectNames:
  - "io.arewealive:type=Cluster,*"
  - "io.arewealive:type=Node,*"
  - "io.arewealive:type=NodeTable,*"
  - "io.arewealive:type=KeyValue,*"
  - "io.arewealive:type=Log,*"
  - "io.arewealive:type=Events,*"
rules:
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>NodesOnline:'
    name: awa_nodes
    type: GAUGE
    help: Number of nodes in this state.
    labels:
      cluster: "$1"
      viewer: "$2"
      state: "online"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>NodesSuspect:'
    name: awa_nodes
    type: GAUGE
    help: Number of nodes in this state.
    labels:
      cluster: "$1"
      viewer: "$2"
      state: "suspect"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>NodesOffline:'
    name: awa_nodes
    type: GAUGE
    help: Number of nodes in this state.
    labels:
      cluster: "$1"
      viewer: "$2"
      state: "offline"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>NodesLeft:'
    name: awa_nodes
    type: GAUGE
    help: Number of nodes in this state.
    labels:
      cluster: "$1"
      viewer: "$2"
      state: "left"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>NodesUnknown:'
    name: awa_nodes
    type: GAUGE
    help: Number of nodes in this state.
    labels:
      cluster: "$1"
      viewer: "$2"
      state: "unknown"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>NodesTotal:'
    name: awa_table_nodes
    type: GAUGE
    help: Number of nodes in the node table.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>NodesWithoutBean:'
    name: awa_nodes_without_bean
    type: GAUGE
    help: Number of nodes that have no per-node metrics because the cluster exceeds awa.jmx.node-beans.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>Quorum:'
    name: awa_quorum
    type: GAUGE
    help: 1 if a majority of the voters follows a leader.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>Synced:'
    name: awa_synced
    type: GAUGE
    help: 1 if the reporting node has caught up and follows a leader.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>Term:'
    name: awa_term
    type: GAUGE
    help: Term of the replicated log; it increases with every election.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>Epoch:'
    name: awa_epoch
    type: GAUGE
    help: Epoch; increases by one with each forced recovery.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>TableVersion:'
    name: awa_table_version
    type: GAUGE
    help: Number of changes applied to the node table.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>Leader: (.+)'
    name: awa_leader
    type: GAUGE
    help: 1 for the leader of the replicated log.
    value: 1
    labels:
      cluster: "$1"
      viewer: "$2"
      leader: "$3"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>Master: (.+)'
    name: awa_master
    type: GAUGE
    help: 1 for the node that is the cluster's master.
    value: 1
    labels:
      cluster: "$1"
      viewer: "$2"
      master: "$3"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+)><>Severity: (.+)'
    name: awa_severity
    type: GAUGE
    help: 1 for the highest severity among the problems.
    value: 1
    labels:
      cluster: "$1"
      viewer: "$2"
      severity: "$3"
  - pattern: 'io.arewealive<type=Cluster, cluster=([^,]+), node=([^,>]+), key=(service|instance|package|check) ([^,>]+)><>Conditions: (.+)'
    name: awa_condition
    type: GAUGE
    help: 1 for the current state of a service, an instance, a package or a check.
    value: 1
    labels:
      cluster: "$1"
      viewer: "$2"
      kind: "$3"
      name: "$4"
      state: "$5"
  - pattern: 'io.arewealive<type=Node, cluster=([^,]+), node=([^,>]+), name=([^,>]+)><>Status: online'
    name: awa_node_online
    type: GAUGE
    help: 1 if the node is online, as observed by the reporting node.
    value: 1
    labels:
      cluster: "$1"
      viewer: "$2"
      name: "$3"
  - pattern: 'io.arewealive<type=Node, cluster=([^,]+), node=([^,>]+), name=([^,>]+)><>Status: (?:suspect|offline|left|unknown)'
    name: awa_node_online
    type: GAUGE
    help: 1 if the node is online, as observed by the reporting node.
    value: 0
    labels:
      cluster: "$1"
      viewer: "$2"
      name: "$3"
  - pattern: 'io.arewealive<type=Node, cluster=([^,]+), node=([^,>]+), name=([^,>]+)><>Health: (.+)'
    name: awa_node_health
    type: GAUGE
    help: 1 for the worst result of the node's health checks.
    value: 1
    labels:
      cluster: "$1"
      viewer: "$2"
      name: "$3"
      health: "$4"
  - pattern: 'io.arewealive<type=Node, cluster=([^,]+), node=([^,>]+), name=([^,>]+)><>Release: (.+)'
    name: awa_node_release
    type: GAUGE
    help: 1 for the release of the application on the node.
    value: 1
    labels:
      cluster: "$1"
      viewer: "$2"
      name: "$3"
      release: "$4"
  - pattern: 'io.arewealive<type=Node, cluster=([^,]+), node=([^,>]+), name=([^,>]+)><>Lag:'
    name: awa_node_lag
    type: GAUGE
    help: Number of changes that the node lags behind the newest known version; -1 if unknown.
    labels:
      cluster: "$1"
      viewer: "$2"
      name: "$3"
  - pattern: 'io.arewealive<type=Node, cluster=([^,]+), node=([^,>]+), name=([^,>]+)><>LatencyMillis:'
    name: awa_node_latency_seconds
    type: GAUGE
    help: Round-trip time from the reporting node to the node.
    valueFactor: 0.001
    labels:
      cluster: "$1"
      viewer: "$2"
      name: "$3"
  - pattern: 'io.arewealive<type=Node, cluster=([^,]+), node=([^,>]+), name=([^,>]+)><>ClockOffsetMillis:'
    name: awa_node_clock_offset_seconds
    type: GAUGE
    help: Clock offset, calculated as the node's clock minus the reporting node's clock.
    valueFactor: 0.001
    labels:
      cluster: "$1"
      viewer: "$2"
      name: "$3"
  - pattern: 'io.arewealive<type=Node, cluster=([^,]+), node=([^,>]+), name=([^,>]+)><>UptimeSeconds:'
    name: awa_node_uptime_seconds
    type: GAUGE
    help: How long the node's process has been running; -1 if unknown.
    labels:
      cluster: "$1"
      viewer: "$2"
      name: "$3"
  - pattern: 'io.arewealive<type=KeyValue, cluster=([^,]+), node=([^,>]+)><>Revision:'
    name: awa_kv_revision
    type: GAUGE
    help: Number of key changes applied so far.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=KeyValue, cluster=([^,]+), node=([^,>]+)><>Keys:'
    name: awa_kv_keys
    type: GAUGE
    help: Keys in the store.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=KeyValue, cluster=([^,]+), node=([^,>]+)><>Bytes:'
    name: awa_kv_bytes
    type: GAUGE
    help: Size of the keys and values.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=KeyValue, cluster=([^,]+), node=([^,>]+)><>MaxBytes:'
    name: awa_kv_max_bytes
    type: GAUGE
    help: Limit for the size of the keys (awa.kv.max-bytes).
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=KeyValue, cluster=([^,]+), node=([^,>]+)><>Leases:'
    name: awa_kv_leases
    type: GAUGE
    help: Number of active leases.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=Log, cluster=([^,]+), node=([^,>]+)><>Commit:'
    name: awa_log_commit
    type: GAUGE
    help: Highest log index that a majority of the voters has stored on disk.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=Log, cluster=([^,]+), node=([^,>]+)><>Applied:'
    name: awa_log_applied
    type: GAUGE
    help: Highest log index applied by the reporting node.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=Log, cluster=([^,]+), node=([^,>]+)><>SnapshotIndex:'
    name: awa_log_snapshot_index
    type: GAUGE
    help: Last entry in the newest snapshot.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=Log, cluster=([^,]+), node=([^,>]+)><>DiskBytes:'
    name: awa_log_disk_bytes
    type: GAUGE
    help: Disk space used by segments and snapshot.
    labels:
      cluster: "$1"
      viewer: "$2"
  - pattern: 'io.arewealive<type=Events, cluster=([^,]+), node=([^,>]+)><>LastCluster:'
    name: awa_events_cluster
    type: GAUGE
    help: Sequence number of the newest cluster event.
    labels:
      cluster: "$1"
      viewer: "$2"
