# A module for Prometheus' snmp_exporter, without credentials (docs/snmp.md). It has no times and no messages: the exporter would turn them into
# labels, and so begin a new series with each change. With another awa.snmp.root-oid, replace 1.3.6.1.4.1.8072.9999.9999.29537.
awa:
  get:
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.1.1.0
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.1.3.0
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.1.6.0
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.1.7.0
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.1.8.0
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.1.9.0
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.1.10.0
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.1.11.0
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.1.12.0
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.1.16.0
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.1.17.0
  walk:
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.2
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.5
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.6
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.8
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.9
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.12
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.9.1.2
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.9.1.3
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.11.1.2
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.11.1.3
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.11.1.8
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.12.1.2
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.12.1.3
    - 1.3.6.1.4.1.8072.9999.9999.29537.1.12.1.4
  metrics:
    - {name: awaClusterName, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.1.1, type: DisplayString, help: 'The name of the cluster'}
    - {name: awaClusterQuorum, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.1.3, type: gauge, help: '1 with a quorum; 2 without'}
    - {name: awaClusterNodesTotal, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.1.6, type: gauge, help: 'Nodes in the table'}
    - {name: awaClusterNodesOnline, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.1.7, type: gauge, help: 'Nodes that are online'}
    - {name: awaClusterNodesSuspect, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.1.8, type: gauge, help: 'Nodes that are suspect'}
    - {name: awaClusterNodesOffline, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.1.9, type: gauge, help: 'Nodes that are offline'}
    - {name: awaClusterNodesLeft, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.1.10, type: gauge, help: 'Nodes that have left'}
    - {name: awaClusterNodesUnknown, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.1.11, type: gauge, help: 'Nodes that the agent has never heard from'}
    - {name: awaClusterSynced, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.1.12, type: gauge, help: '1 if the node of the agent has caught up; 2 if not'}
    - {name: awaClusterAge, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.1.16, type: gauge, help: 'The age of the data in milliseconds'}
    - {name: awaClusterSeverity, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.1.17, type: gauge, help: 'The highest severity: 1 info or none; 2 warning; 3 critical'}
    - {name: awaNodeStatus, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.5, type: gauge,
       help: '1 unknown; 2 online; 3 suspect; 4 offline; 5 left',
       indexes: &node [{labelname: awaNodeIndex, type: gauge}],
       lookups: &node-name [{labelname: awaNodeName, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.2, type: DisplayString, labels: [awaNodeIndex]}]}
    - {name: awaNodeRole, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.6, type: gauge,
       help: '1 none; 2 observer; 3 voter; 4 leader; 5 witness',
       indexes: *node, lookups: *node-name}
    - {name: awaNodeLag, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.8, type: gauge,
       help: 'Changes of the node table that the node lacks',
       indexes: *node, lookups: *node-name}
    - {name: awaNodeLatency, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.9, type: gauge,
       help: 'The round-trip time in microseconds',
       indexes: *node, lookups: *node-name}
    - {name: awaNodeUptime, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.12, type: gauge,
       help: 'The age of the process in seconds',
       indexes: *node, lookups: *node-name}
    - {name: awaPackageState, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.9.1.3, type: gauge,
       help: '1 waiting; 2 starting; 3 running; 4 degraded; 5 halting; 6 halted; 7 failing; 8 failed; 9 blocked',
       indexes: [{labelname: awaPackageIndex, type: gauge}],
       lookups: [{labelname: awaPackageName, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.9.1.2, type: DisplayString, labels: [awaPackageIndex]}]}
    - {name: awaJobState, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.11.1.3, type: gauge,
       help: '1 waiting; 2 running; 3 retrying; 4 paused; 5 unregistered; 6 failed; 7 lost; 8 overdue; 9 hanging; 10 unknown',
       indexes: &job [{labelname: awaJobIndex, type: gauge}],
       lookups: &job-name [{labelname: awaJobName, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.11.1.2, type: DisplayString, labels: [awaJobIndex]}]}
    - {name: awaJobLastSuccessAge, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.11.1.8, type: gauge,
       help: 'Seconds since the last success',
       indexes: *job, lookups: *job-name}
    - {name: awaProblemSeverity, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.12.1.3, type: gauge,
       help: '1 info; 2 warning; 3 critical',
       indexes: [{labelname: awaProblemIndex, type: gauge}],
       lookups: [{labelname: awaProblemCode, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.12.1.2, type: DisplayString, labels: [awaProblemIndex]},
                 {labelname: awaProblemSubject, oid: 1.3.6.1.4.1.8072.9999.9999.29537.1.12.1.4, type: DisplayString, labels: [awaProblemIndex]}]}
