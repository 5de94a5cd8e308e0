# For Zabbix 6.0 and newer, over its Java gateway and the JMX port of a server (awa.jmx.port) or an application (docs/zabbix.md).
zabbix_export:
  version: '6.0'
  date: '2027-01-05T00:00:00Z'
  groups:
    - uuid: a571c0d144b14fd4a87a9d9b2aa9fcd6
      name: Templates/Applications
  templates:
    - uuid: 846acf2238ac4d77ab09ca7505ce1e3a
      template: 'AWA by JMX'
      name: 'AWA by JMX'
      tags: [{tag: class, value: software}, {tag: target, value: awa}]
      description: 'The status of an AWA cluster, as reported by one of its nodes. If you link it to several hosts of a cluster, see the macro AWA.PROBLEMS.'
      groups:
        - name: Templates/Applications
      items:
        - uuid: 811a38c2f3a2427e94b509b3956cbb58
          name: 'AWA: alarms'
          type: JMX
          key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
          tags: [{tag: component, value: raw}]
          delay: 30s
          history: '0'
          trends: '0'
          value_type: TEXT
          jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
          username: '{$AWA.JMX.USER}'
          password: '{$AWA.JMX.PASSWORD}'
          description: 'A line KEY=TEXT for each alarm. The key * stands for all others; it is missing while the node does not know the cluster, so that alarms keep their state.'
          preprocessing:
            - type: JAVASCRIPT
              parameters:
                - |
                  // Problems that other nodes may not know, and whose subject is not the node.
                  var LOCAL = ['alerts-not-recorded', 'handler-failed', 'leader-task-not-stopped', 'node-isolated'];

                  // Returns the alarms that have a trigger for the problem, and otherwise that of its code.
                  function keysOf(code, severity, subject, bean) {
                    if (code === 'no-quorum') return ['quorum'];
                    if (code === 'node-offline' && severity === 'critical') return ['offline', 'node ' + subject];
                    if (code === 'node-left') return ['left'];
                    if (code === 'node-behind' && bean.Synced !== 'true') return ['synced'];
                    var isOwn = subject === bean.Viewer || LOCAL.indexOf(code) >= 0 || (code === 'package-not-stopped' && bean.Quorum !== 'true');
                    if ('{$AWA.PROBLEMS}' === 'own' && !isOwn) return [];
                    if (bean.subjects.indexOf(subject) >= 0) return ['subject ' + subject];
                    return ['code ' + (code === 'node-offline' ? 'instance-lost' : code)]; // its code a few seconds later
                  }

                  var beans = {}, lines = [], codes = [], subjects = [], count = 0, expected = '{$AWA.CLUSTER}', others = [];
                  var health = 0, jobs = {}, lost = 0, online = 0, maintenance = 0;
                  JSON.parse(value).forEach(function (attribute) {
                    (beans[attribute.object] = beans[attribute.object] || {})[attribute.name] = attribute.value;
                  });
                  Object.keys(beans).forEach(function (name) {
                    var bean = beans[name], hasQuorum = bean.Quorum === 'true', alarms = {}, causes = [], inMaintenance = false;
                    if (expected && bean.Name !== expected) return others.push(bean.Name); // it neither raises nor ends alarms
                    bean.subjects = bean.Subjects ? bean.Subjects.split('\n') : [];
                    bean.subjects.forEach(function (subject) { subjects.push({'{#CLUSTER}': bean.Name, '{#SUBJECT}': subject}); });
                    bean.Report.split('\n').forEach(function (line) {
                      var fields = line.split('\t'), code = fields[0], severity = fields[1], subject = fields[2];
                      if (!severity) codes.push({'{#CLUSTER}': bean.Name, '{#CODE}': code});
                      if (code === 'maintenance' && subject === 'cluster') inMaintenance = true;
                      if (code === 'maintenance' && (subject === 'cluster' || subject === bean.Viewer)) maintenance = 1;
                      if (!severity || severity === 'info') return;
                      var text = subject + ': ' + fields[3] + ' [' + code + ']; ' + fields[4];
                      count++;
                      health = Math.max(health, severity === 'critical' ? 2 : 1);
                      if (/^job-(failed|lost|overdue|hanging)$/.test(code)) jobs[bean.Name + ' ' + subject] = true;
                      if (code === 'instance-lost' || (code === 'node-offline' && severity === 'warning')) lost++;
                      if (!hasQuorum && severity !== 'critical') causes.push(text);
                      else keysOf(code, severity, subject, bean).forEach(function (key) { alarms[key] = alarms[key] || severity + ': ' + text; });
                    });
                    if (!hasQuorum && !inMaintenance) alarms.quorum = [alarms.quorum || 'critical: no quorum'].concat(causes.slice(0, 2)).join('. ');
                    alarms.quorum = alarms.quorum || 'ok';
                    if (!hasQuorum && !inMaintenance) health = 2;
                    online += parseInt(bean.NodesOnline, 10) || 0;
                    if (hasQuorum && bean.Synced === 'true') alarms['*'] = 'ok';
                    Object.keys(alarms).forEach(function (key) { lines.push(bean.Name + ' ' + key + '=' + alarms[key]); });
                  });
                  if (lines.length) lines.push('expected=ok', 'health=' + health, 'jobs=' + Object.keys(jobs).length, 'lost=' + lost,
                    'online=' + online, 'time=' + Math.floor(Date.now() / 1000));
                  else if (others.length) lines.push('expected=the cluster ' + others.join(', ') + ' answers, not ' + expected);
                  // An earlier version has no such bean. Its triggers then follow the states alone.
                  if (!lines.length) lines.push('no bean=unknown');
                  return lines.concat('maintenance=' + maintenance, 'count=' + count, 'codes=' + JSON.stringify(codes), 'subjects=' + JSON.stringify(subjects)).join('\n');
        - uuid: 5b349e63069540a38d98d6394c954cac
          name: 'AWA: alarm of another cluster'
          type: DEPENDENT
          key: awa.expected.alarm
          tags: [{tag: component, value: cluster}]
          delay: '0'
          history: 7d
          trends: '0'
          value_type: TEXT
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^expected=(.*)'
                - \1
              error_handler: DISCARD_VALUE
          master_item:
            key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
          triggers:
            - uuid: 9d49c90c93ba43af89933c8dd1665c3b
              expression: 'count(/AWA by JMX/awa.expected.alarm,#2,"ne","ok")=2'
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'count(/AWA by JMX/awa.expected.alarm,#2,"ne","ok")=0'
              name: 'AWA: another cluster answers'
              opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
              priority: HIGH
              tags: [{tag: scope, value: notice}]
              description: 'The cluster of the macro AWA.CLUSTER is not monitored. Check the address and the port of this host.'
        - uuid: 30d06434899b41059170c8f67a9b36b2
          name: 'AWA: warnings and critical problems'
          type: DEPENDENT
          key: awa.problem.count
          tags: [{tag: component, value: cluster}]
          delay: '0'
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^count=(.*)'
                - \1
          master_item:
            key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
          triggers:
            - uuid: d2477cec10b24efbbbf7e52305363228
              expression: 'nodata(/AWA by JMX/awa.problem.count,4m)=1 and "{$AWA.PROBLEMS}"<>"own"'
              name: 'AWA: the JMX port does not answer'
              opdata: 'Problems at the last answer: {ITEM.LASTVALUE1}'
              priority: WARNING
              tags: [{tag: scope, value: availability}]
              description: 'The node is in maintenance, has never answered, or refuses the requests of the Java gateway.'
              dependencies:
                - name: 'AWA: no server answers'
                  expression: 'nodata(/AWA by JMX/awa.problem.count,3m)=1 and count(/AWA by JMX/awa.maintenance,#1,"eq","0")=1 and "{$AWA.PROBLEMS}"<>"own"'
        - uuid: 89ea16558a2e44b1b0472afe41c95ce9
          name: 'AWA: maintenance'
          type: DEPENDENT
          key: awa.maintenance
          tags: [{tag: component, value: cluster}]
          delay: '0'
          history: 7d
          trends: '0'
          description: '1 if the polled node or its cluster is in maintenance.'
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^maintenance=(.*)'
                - \1
          master_item:
            key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
        - uuid: bc426da1295b4e6cac107983b36e3cc6
          name: 'AWA: nodes in this process'
          type: JMX
          key: 'jmx.get[beans,"io.arewealive:type=Cluster,*"]'
          tags: [{tag: component, value: cluster}]
          delay: 30s
          jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
          username: '{$AWA.JMX.USER}'
          password: '{$AWA.JMX.PASSWORD}'
          description: '0 if the JVM runs without AWA, as after the application was undeployed.'
          preprocessing:
            - type: JAVASCRIPT
              parameters:
                - 'return JSON.parse(value).length;'
          triggers:
            - uuid: 0c5f1f4410f04aeea02e9cb53bbb6811
              expression: 'count(/AWA by JMX/jmx.get[beans,"io.arewealive:type=Cluster,*"],#6,"eq","0")=6 and "{$AWA.PROBLEMS}"<>"own"'
              name: 'AWA: the JVM answers, but AWA does not run in it'
              opdata: 'AWA nodes in the JVM: {ITEM.LASTVALUE1}'
              priority: WARNING
              tags: [{tag: scope, value: availability}]
        - uuid: 477899a19d7840fab7aaea94bca1d3ce
          name: 'AWA: status'
          type: CALCULATED
          key: awa.status
          tags: [{tag: component, value: cluster}]
          delay: 10s
          history: 7d
          trends: '0'
          params: |-
            (now()-last(//awa.data.time)<=80)*last(//awa.health)+(now()-last(//awa.data.time)>80)*3
          description: 'The health of the cluster, or NO DATA if the data is older than 80 s. The period tolerates one missed poll.'
          valuemap:
            name: 'AWA status'
          preprocessing:
            - type: CHECK_NOT_SUPPORTED
              parameters:
                - ''
              error_handler: CUSTOM_VALUE
              error_handler_params: '3'
        - uuid: c409ed04474246d5a2137b35d2795e9e
          name: 'AWA: time since the last data'
          type: CALCULATED
          key: awa.data.age
          tags: [{tag: component, value: cluster}]
          delay: 10s
          history: 7d
          trends: '0'
          value_type: FLOAT
          units: s
          params: |-
            abs(now()-last(//awa.data.time))
          description: 'Keeps growing while no node answers.'
          valuemap:
            name: 'AWA data age'
          preprocessing:
            - type: CHECK_NOT_SUPPORTED
              parameters:
                - ''
              error_handler: CUSTOM_VALUE
              error_handler_params: '-1'
        - uuid: 67ac3cac5a564be09d8cc0e965fe0f8e
          name: 'AWA: time of the last data'
          type: DEPENDENT
          key: awa.data.time
          tags: [{tag: component, value: cluster}]
          delay: '0'
          history: 31d
          trends: '0'
          units: unixtime
          description: 'When the expected cluster last reported its status.'
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^time=(.*)'
                - \1
              error_handler: DISCARD_VALUE
          master_item:
            key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
        - uuid: d159fa1de0ef4cebb9479fde1b85760f
          name: 'AWA: health at the last answer'
          type: DEPENDENT
          key: awa.health
          tags: [{tag: component, value: cluster}]
          delay: '0'
          description: '0 is OK, 1 is a warning, and 2 is critical.'
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^health=(.*)'
                - \1
              error_handler: DISCARD_VALUE
          master_item:
            key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
        - uuid: 3ebc779dc8fb49d7b90f303f8a794519
          name: 'AWA: failing jobs'
          type: DEPENDENT
          key: awa.jobs.failing
          tags: [{tag: component, value: cluster}]
          delay: '0'
          description: 'The number of jobs that have failed, were lost, are overdue or hang.'
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^jobs=(.*)'
                - \1
              error_handler: DISCARD_VALUE
          master_item:
            key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
        - uuid: 378ed3c237184683bdd3d5e30a86db60
          name: 'AWA: lost instances'
          type: DEPENDENT
          key: awa.instances.lost
          tags: [{tag: component, value: cluster}]
          delay: '0'
          description: 'The number of instances that are reported as lost.'
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^lost=(.*)'
                - \1
              error_handler: DISCARD_VALUE
          master_item:
            key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
        - uuid: e8ab1af9fa9c46f9b8f1ff7c116e7688
          name: 'AWA: nodes online'
          type: DEPENDENT
          key: awa.cluster.online
          tags: [{tag: component, value: cluster}]
          delay: '0'
          description: 'Continues when another instance answers.'
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^online=(.*)'
                - \1
              error_handler: DISCARD_VALUE
          master_item:
            key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
      discovery_rules:
        - uuid: 166b980adbab48e1abc2c60eddd03aa9
          name: 'AWA: codes of problems'
          type: DEPENDENT
          key: awa.code.discovery
          delay: '0'
          lifetime: 30d
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^codes=(.*)'
                - \1
            - type: DISCARD_UNCHANGED_HEARTBEAT
              parameters:
                - 1h
          master_item:
            key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
          item_prototypes:
            - uuid: e5c716ea51af42d3a7657344cea93527
              name: 'Cluster {#CLUSTER} problem {#CODE}'
              type: DEPENDENT
              key: 'awa.problem[{#CLUSTER},{#CODE}]'
              tags: [{tag: component, value: problem}, {tag: code, value: '{#CODE}'}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:{#CLUSTER} code {#CODE}|{#CLUSTER} \*)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
              trigger_prototypes:
                - uuid: c5b8aad4c6a24acca184699702425704
                  expression: 'count(/AWA by JMX/awa.problem[{#CLUSTER},{#CODE}],#2,"regexp","^warning")=2'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by JMX/awa.problem[{#CLUSTER},{#CODE}],#2,"regexp","^warning")=0'
                  name: 'Cluster {#CLUSTER}: warning {#CODE}'
                  event_name: 'Cluster {#CLUSTER}: warning {#CODE}{{ITEM.VALUE}.regsub("^\w+(.*?)(?: \[[a-z-]+\];.*)?$", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: WARNING
                  tags: [{tag: scope, value: availability}]
                  description: 'The manual explains it: troubleshooting.md#{#CODE}'
                - uuid: 05c9b23ebf4c41e08bd61b045a0195b5
                  expression: 'count(/AWA by JMX/awa.problem[{#CLUSTER},{#CODE}],#2,"regexp","^critical")=2'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by JMX/awa.problem[{#CLUSTER},{#CODE}],#2,"regexp","^critical")=0'
                  name: 'Cluster {#CLUSTER}: critical problem {#CODE}'
                  event_name: 'Cluster {#CLUSTER}: critical problem {#CODE}{{ITEM.VALUE}.regsub("^\w+(.*?)(?: \[[a-z-]+\];.*)?$", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: HIGH
                  tags: [{tag: scope, value: availability}]
                  description: 'The manual explains it: troubleshooting.md#{#CODE}'
        - uuid: daba70a048524f349fb5ac9ee0e9518c
          name: 'AWA: jobs, packages, services and health checks'
          type: DEPENDENT
          key: awa.subject.discovery
          delay: '0'
          lifetime: 30d
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^subjects=(.*)'
                - \1
            - type: DISCARD_UNCHANGED_HEARTBEAT
              parameters:
                - 1h
          master_item:
            key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
          item_prototypes:
            - uuid: 21cfa76a27a445e28a4417577ea869ad
              name: 'Cluster {#CLUSTER} alarm of {#SUBJECT}'
              type: DEPENDENT
              key: 'awa.subject.alarm[{#CLUSTER},{#SUBJECT}]'
              tags: [{tag: component, value: problem}, {tag: subject, value: '{#SUBJECT}'}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:{#CLUSTER} subject {#SUBJECT}|{#CLUSTER} \*)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
              trigger_prototypes:
                - uuid: e4ce1574b01d455e9c4b008fc76ea678
                  expression: 'count(/AWA by JMX/awa.subject.alarm[{#CLUSTER},{#SUBJECT}],#2,"regexp","^warning")=2'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by JMX/awa.subject.alarm[{#CLUSTER},{#SUBJECT}],#2,"regexp","^warning")=0'
                  name: 'Cluster {#CLUSTER}: warning of {#SUBJECT}'
                  event_name: 'Cluster {#CLUSTER}: warning of {#SUBJECT}{{ITEM.VALUE}.regsub("^\w+(?:: [^:]*(: .*? \[[a-z-]+\]);)?", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: WARNING
                  tags: [{tag: scope, value: availability}]
                  description: 'The manual explains the code in brackets: troubleshooting.md'
                - uuid: 07417ae5a9304ae6aff51e4ab51f073f
                  expression: 'count(/AWA by JMX/awa.subject.alarm[{#CLUSTER},{#SUBJECT}],#2,"regexp","^critical")=2'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by JMX/awa.subject.alarm[{#CLUSTER},{#SUBJECT}],#2,"regexp","^critical")=0'
                  name: 'Cluster {#CLUSTER}: critical problem of {#SUBJECT}'
                  event_name: 'Cluster {#CLUSTER}: critical problem of {#SUBJECT}{{ITEM.VALUE}.regsub("^\w+(?:: [^:]*(: .*? \[[a-z-]+\]);)?", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: HIGH
                  tags: [{tag: scope, value: availability}]
                  description: 'The manual explains the code in brackets: troubleshooting.md'
        - uuid: 5859e5c68887497092e3d17e91d088ed
          name: 'Clusters'
          type: JMX
          key: 'jmx.discovery[beans,"io.arewealive:type=Cluster,*"]'
          delay: 1m
          lifetime: '{$AWA.NODE.LIFETIME}'
          jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
          username: '{$AWA.JMX.USER}'
          password: '{$AWA.JMX.PASSWORD}'
          description: 'The clusters that the process belongs to, usually one.'
          item_prototypes:
            - uuid: 74f3540f4ee44a309bfc5c561c0b97e2
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: quorum'
              type: JMX
              key: 'jmx["{#JMXOBJ}",Quorum]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: '1 if a majority of the voters follows a leader; without one nothing can be changed.'
              preprocessing:
                - type: BOOL_TO_DECIMAL
                  parameters:
                    - ''
            - uuid: 61661a6584ef4ea88a27737ee098f290
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: alarm of the quorum'
              type: DEPENDENT
              key: 'awa.quorum.alarm[{#JMXCLUSTER},{#JMXNODE}]'
              tags: [{tag: component, value: cluster}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:{#JMXCLUSTER} quorum|{#JMXCLUSTER} \*|no bean)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
            - uuid: efbf86981e7c419f9dc7a678d026068b
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: synced'
              type: JMX
              key: 'jmx["{#JMXOBJ}",Synced]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: '1 if this node has caught up and follows a leader.'
              preprocessing:
                - type: BOOL_TO_DECIMAL
                  parameters:
                    - ''
            - uuid: fd40dcd45b584c8a80aeabd1601a337c
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: alarm of synchronization'
              type: DEPENDENT
              key: 'awa.synced.alarm[{#JMXCLUSTER},{#JMXNODE}]'
              tags: [{tag: component, value: cluster}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:{#JMXCLUSTER} synced|{#JMXCLUSTER} \*|no bean)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
            - uuid: 03d83638eb5f43cc9be6d193098395bd
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: leader'
              type: JMX
              key: 'jmx["{#JMXOBJ}",Leader]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              value_type: CHAR
              trends: '0'
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Name of the leader of the replicated log; empty if none is known.'
            - uuid: e8f2bdffb7bb447da9dbe38340de1079
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: table version'
              type: JMX
              key: 'jmx["{#JMXOBJ}",TableVersion]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Number of changes applied to the node table.'
            - uuid: f4098fa4b5ed4f1b89ec4f33306b892c
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: term'
              type: JMX
              key: 'jmx["{#JMXOBJ}",Term]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Term of the replicated log; it increases with every election.'
            - uuid: feb2571c5c00434684d242ee1686699f
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: worst problem'
              type: JMX
              key: 'jmx["{#JMXOBJ}",Severity]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              value_type: CHAR
              trends: '0'
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'info, warning or critical.'
            - uuid: 5fe5fc0644fa4470bf8b7f1ac03fa3d1
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: nodes total'
              type: JMX
              key: 'jmx["{#JMXOBJ}",NodesTotal]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Nodes of the table: total.'
            - uuid: f77d470d1ef94e6ab2ebf04bc5d3f9c9
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: nodes online'
              type: JMX
              key: 'jmx["{#JMXOBJ}",NodesOnline]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Nodes of the table: online.'
            - uuid: 23d995b3748b4ba98d5ffc94b1a928ca
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: nodes suspect'
              type: JMX
              key: 'jmx["{#JMXOBJ}",NodesSuspect]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Nodes of the table: suspect.'
            - uuid: 07698838702e467b96ff7ae8e0d7cfd5
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: nodes offline'
              type: JMX
              key: 'jmx["{#JMXOBJ}",NodesOffline]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Nodes of the table: offline.'
            - uuid: 2e9c7b828df9413388bb357fc5d12d1b
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: nodes without an MBean'
              type: JMX
              key: 'jmx["{#JMXOBJ}",NodesWithoutBean]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              delay: 1m
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Nodes beyond the limit awa.jmx.node-beans. They have no trigger of their own, so one trigger counts the offline nodes.'
            - uuid: e717e30d2f30445b9d2f9fb9e450318d
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: alarm of offline nodes'
              type: DEPENDENT
              key: 'awa.offline.alarm[{#JMXCLUSTER},{#JMXNODE}]'
              tags: [{tag: component, value: cluster}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:{#JMXCLUSTER} offline|{#JMXCLUSTER} \*|no bean)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
            - uuid: a28a17641c0d43ef9f4311ee5d2fa8b1
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: nodes left'
              type: JMX
              key: 'jmx["{#JMXOBJ}",NodesLeft]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Nodes of the table: left.'
            - uuid: 8d11fa4751e6482fa8de62a9736e3853
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: alarm of stopped nodes'
              type: DEPENDENT
              key: 'awa.left.alarm[{#JMXCLUSTER},{#JMXNODE}]'
              tags: [{tag: component, value: cluster}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:{#JMXCLUSTER} left|{#JMXCLUSTER} \*|no bean)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
            - uuid: 12d88305d2f54525b97c0f140a859525
              name: 'Cluster {#JMXCLUSTER} seen by {#JMXNODE}: nodes unknown'
              type: JMX
              key: 'jmx["{#JMXOBJ}",NodesUnknown]'
              tags: [{tag: component, value: cluster}, {tag: component, value: awa}]
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Nodes of the table: unknown.'
          trigger_prototypes:
            - uuid: 673946a334e24424b3adc5fed2699379
              expression: 'last(/AWA by JMX/jmx["{#JMXOBJ}",Quorum])=0 and count(/AWA by JMX/awa.quorum.alarm[{#JMXCLUSTER},{#JMXNODE}],#2,"ne","ok")=2'
              name: 'Cluster {#JMXCLUSTER}: no quorum, as {#JMXNODE} sees it'
              opdata: 'Latest poll: {{ITEM.LASTVALUE2}.regsub("(.*)", "\1")}'
              priority: DISASTER
              tags: [{tag: scope, value: availability}]
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'find(/AWA by JMX/awa.quorum.alarm[{#JMXCLUSTER},{#JMXNODE}],,"regexp","^(ok|unknown)$")=1'
              manual_close: 'YES'
            - uuid: 250a4da31a924ea086d81d342d7a00e3
              expression: 'max(/AWA by JMX/jmx["{#JMXOBJ}",Synced],2m)=0 and last(/AWA by JMX/awa.synced.alarm[{#JMXCLUSTER},{#JMXNODE}])<>"ok"'
              name: 'Cluster {#JMXCLUSTER}: {#JMXNODE} is not synced'
              opdata: 'Latest poll: {{ITEM.LASTVALUE2}.regsub("(.*)", "\1")}'
              priority: WARNING
              tags: [{tag: scope, value: performance}]
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'find(/AWA by JMX/awa.synced.alarm[{#JMXCLUSTER},{#JMXNODE}],,"regexp","^(ok|unknown)$")=1'
              manual_close: 'YES'
            - uuid: 6097eba97ba54a53a367e48738ba3c35
              expression: 'min(/AWA by JMX/jmx["{#JMXOBJ}",NodesOffline],30s)>0 and count(/AWA by JMX/awa.offline.alarm[{#JMXCLUSTER},{#JMXNODE}],#2,"ne","ok")=2 and last(/AWA by JMX/jmx["{#JMXOBJ}",NodesWithoutBean])>0'
              name: 'Cluster {#JMXCLUSTER}: {ITEM.LASTVALUE1} nodes offline, as {#JMXNODE} sees it'
              opdata: 'Latest poll: {{ITEM.LASTVALUE2}.regsub("(.*)", "\1")}'
              priority: HIGH
              tags: [{tag: scope, value: availability}]
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'find(/AWA by JMX/awa.offline.alarm[{#JMXCLUSTER},{#JMXNODE}],,"regexp","^(ok|unknown)$")=1'
              manual_close: 'YES'
            - uuid: 077395aef1c4473eadd58e7c98cf6156
              expression: 'min(/AWA by JMX/jmx["{#JMXOBJ}",NodesLeft],30s)>0 and count(/AWA by JMX/awa.left.alarm[{#JMXCLUSTER},{#JMXNODE}],#2,"ne","ok")=2'
              name: 'Cluster {#JMXCLUSTER}: {ITEM.LASTVALUE1} nodes left, as {#JMXNODE} sees it'
              opdata: 'Latest poll: {{ITEM.LASTVALUE2}.regsub("(.*)", "\1")}'
              priority: WARNING
              tags: [{tag: scope, value: availability}]
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'find(/AWA by JMX/awa.left.alarm[{#JMXCLUSTER},{#JMXNODE}],,"regexp","^(ok|unknown)$")=1'
              manual_close: 'YES'
        - uuid: 89ca11b58b464d909790ddd9a553a363
          name: 'Nodes'
          type: JMX
          key: 'jmx.discovery[beans,"io.arewealive:type=Node,*"]'
          delay: 1m
          lifetime: '{$AWA.NODE.LIFETIME}'
          jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
          username: '{$AWA.JMX.USER}'
          password: '{$AWA.JMX.PASSWORD}'
          description: 'The nodes of the table that have a bean of their own.'
          item_prototypes:
            - uuid: 9dc61b5686234c82857728c14381ecc8
              name: 'Node {#JMXNAME} seen by {#JMXNODE}: status'
              type: JMX
              key: 'jmx["{#JMXOBJ}",Status]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#JMXNAME}'}, {tag: component, value: awa}]
              value_type: CHAR
              trends: '0'
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'online, suspect, offline, left or unknown.'
            - uuid: 2209fedbb9bd491eb1780359ecceb731
              name: 'Node {#JMXNAME} seen by {#JMXNODE}: health'
              type: JMX
              key: 'jmx["{#JMXOBJ}",Health]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#JMXNAME}'}, {tag: component, value: awa}]
              value_type: CHAR
              trends: '0'
              delay: 30s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'The worst result of its health checks: up, degraded, down or unknown.'
              preprocessing:
                - type: CHECK_NOT_SUPPORTED
                  parameters:
                    - ''
                  error_handler: CUSTOM_VALUE
                  error_handler_params: 'unknown'
            - uuid: 95da366eb73f463e9963cbe5499879e5
              name: 'Node {#JMXNAME} seen by {#JMXNODE}: release'
              type: JMX
              key: 'jmx["{#JMXOBJ}",Release]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#JMXNAME}'}, {tag: component, value: awa}]
              value_type: CHAR
              trends: '0'
              delay: 30s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'The release of the application; empty if it has none.'
              preprocessing:
                - type: CHECK_NOT_SUPPORTED
                  parameters:
                    - ''
                  error_handler: CUSTOM_VALUE
                  error_handler_params: 'unknown'
            - uuid: 39aca4e1bfdc450dbe33a85f671ab6ed
              name: 'Node {#JMXNAME} seen by {#JMXNODE}: alarm'
              type: DEPENDENT
              key: 'awa.node.alarm[{#JMXCLUSTER},{#JMXNODE},{#JMXNAME}]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#JMXNAME}'}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:{#JMXCLUSTER} node {#JMXNAME}|{#JMXCLUSTER} \*|no bean)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'jmx.get[attributes,"io.arewealive:type=Health,*"]'
            - uuid: 8f4f77fcb1284b0795e6e8f7424e082e
              name: 'Node {#JMXNAME} seen by {#JMXNODE}: reason'
              type: JMX
              key: 'jmx["{#JMXOBJ}",Reason]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#JMXNAME}'}, {tag: component, value: awa}]
              value_type: CHAR
              trends: '0'
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Why it is in this state.'
            - uuid: 3e1bcb2ae6c643a7b8a8c55b8190fbfa
              name: 'Node {#JMXNAME} seen by {#JMXNODE}: latency'
              type: JMX
              key: 'jmx["{#JMXOBJ}",LatencyMillis]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#JMXNAME}'}, {tag: component, value: awa}]
              value_type: FLOAT
              units: s
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Round-trip time to the node.'
              preprocessing:
                - type: NOT_MATCHES_REGEX
                  parameters:
                    - NaN
                  error_handler: DISCARD_VALUE
                - type: MULTIPLIER
                  parameters:
                    - '0.001'
            - uuid: 1c5a26d0f47a437bac6012c03d9266ce
              name: 'Node {#JMXNAME} seen by {#JMXNODE}: lag'
              type: JMX
              key: 'jmx["{#JMXOBJ}",Lag]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#JMXNAME}'}, {tag: component, value: awa}]
              value_type: FLOAT
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'Changes of the table that it is behind; -1 if not known.'
            - uuid: 93090fd422ab4a64988fe830c6f53721
              name: 'Node {#JMXNAME} seen by {#JMXNODE}: uptime'
              type: JMX
              key: 'jmx["{#JMXOBJ}",UptimeSeconds]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#JMXNAME}'}, {tag: component, value: awa}]
              value_type: FLOAT
              units: s
              delay: 10s
              jmx_endpoint: 'service:jmx:rmi:///jndi/rmi://{HOST.CONN}:{HOST.PORT}/jmxrmi'
              username: '{$AWA.JMX.USER}'
              password: '{$AWA.JMX.PASSWORD}'
              description: 'How long its process has been up; -1 if not known.'
          trigger_prototypes:
            - uuid: ab9ea5682741432e8631541c1d5388a0
              expression: 'last(/AWA by JMX/jmx["{#JMXOBJ}",Status])="offline" and count(/AWA by JMX/awa.node.alarm[{#JMXCLUSTER},{#JMXNODE},{#JMXNAME}],#2,"ne","ok")=2'
              name: 'Node {#JMXNAME} is offline, as {#JMXNODE} sees it'
              opdata: 'Latest poll: {{ITEM.LASTVALUE2}.regsub("(.*)", "\1")}'
              priority: HIGH
              tags: [{tag: scope, value: availability}]
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'find(/AWA by JMX/awa.node.alarm[{#JMXCLUSTER},{#JMXNODE},{#JMXNAME}],,"regexp","^(ok|unknown)$")=1'
              manual_close: 'YES'
      dashboards:
        - uuid: a81b8cebd57c46eb827b5d8761d61e8e
          name: 'AWA cluster'
          pages:
            - widgets:
                - type: ITEM
                  name: 'Status'
                  x: '0'
                  'y': '0'
                  width: '8'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by JMX', key: 'awa.status'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Age of the data'
                  x: '8'
                  'y': '0'
                  width: '8'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by JMX', key: 'awa.data.age'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Values below are from'
                  x: '16'
                  'y': '0'
                  width: '8'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by JMX', key: 'awa.data.time'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Problems'
                  x: '0'
                  'y': '2'
                  width: '6'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by JMX', key: 'awa.problem.count'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Failing jobs'
                  x: '6'
                  'y': '2'
                  width: '6'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by JMX', key: 'awa.jobs.failing'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Lost instances'
                  x: '12'
                  'y': '2'
                  width: '6'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by JMX', key: 'awa.instances.lost'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Nodes online'
                  x: '18'
                  'y': '2'
                  width: '6'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by JMX', key: 'awa.cluster.online'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: GRAPH_CLASSIC
                  name: 'Nodes online'
                  x: '0'
                  'y': '4'
                  width: '24'
                  height: '5'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by JMX', key: 'awa.cluster.online'}}
                    - {type: INTEGER, name: source_type, value: '1'}
      valuemaps:
        - uuid: 05bcf6d7bf984745825e039ee92e3fa8
          name: 'AWA data age'
          mappings:
            - value: '-1'
              newvalue: 'unknown'
        - uuid: 95db83d4869945c9a1cfda8f47814445
          name: 'AWA status'
          mappings:
            - value: '0'
              newvalue: 'OK'
            - value: '1'
              newvalue: 'WARNING'
            - value: '2'
              newvalue: 'CRITICAL'
            - value: '3'
              newvalue: 'NO DATA'
      macros:
        - macro: '{$AWA.NODE.LIFETIME}'
          value: 1h
          description: 'How long the items of a deleted node or a retired instance are kept with their history.'
        - macro: '{$AWA.CLUSTER}'
          description: 'The name of the cluster that is expected at this host. If it is empty, any cluster counts.'
        - macro: '{$AWA.PROBLEMS}'
          value: all
          description: 'all, or own for only the problems that name this node or that others may not know. Keep all on one host of each cluster.'
        - macro: '{$AWA.JMX.USER}'
          value: zabbix
          description: 'A user of awa.jmx.users with the role monitor.'
        - macro: '{$AWA.JMX.PASSWORD}'
          type: SECRET_TEXT
          description: 'Its password.'
  triggers:
    - uuid: 7a9ec087106c47ab994fc21836255761
      expression: 'nodata(/AWA by JMX/awa.problem.count,3m)=1 and count(/AWA by JMX/awa.maintenance,#1,"eq","0")=1 and "{$AWA.PROBLEMS}"<>"own"'
      name: 'AWA: no server answers'
      opdata: 'Problems at the last answer: {ITEM.LASTVALUE1}'
      event_name: 'AWA: no server answers at the JMX port of {HOST.CONN}; the state of the cluster is unknown'
      priority: HIGH
      tags: [{tag: scope, value: availability}]
      description: 'Zabbix has read nothing for three minutes. If the service is running, check the JMX password and the address that Zabbix polls.'
