# Templates for Zabbix 6.0 and later. docs/zabbix.md explains how to link them to the servers of a cluster, or to a single host.
zabbix_export:
  version: '6.0'
  date: '2027-01-02T00:00:00Z'
  groups:
    - uuid: a571c0d144b14fd4a87a9d9b2aa9fcd6
      name: Templates/Applications
  templates:
    - uuid: 836b8431e63a40f18b41cd4fbdd4c6dc
      template: 'AWA by SNMP'
      name: 'AWA by SNMP'
      tags: [{tag: class, value: software}, {tag: target, value: awa}]
      description: 'The status of an AWA cluster, as reported by any of its servers.'
      groups:
        - name: Templates/Applications
      items:
        - uuid: d72619a2563a492f873643a74fd58575
          name: 'AWA: cluster'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.1.0'
          key: awa.cluster.name
          tags: [{tag: component, value: cluster}]
          delay: 5m
          trends: '0'
          value_type: CHAR
        - uuid: 1ffaa5687ee34ae088d9e567e3d607b3
          name: 'AWA: version of the node table'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.2.0'
          key: awa.cluster.version
          tags: [{tag: component, value: cluster}]
          delay: 30s
        - uuid: bcde8a85ce404362890d33b2996e77f7
          name: 'AWA: quorum'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.3.0'
          key: awa.cluster.quorum
          tags: [{tag: component, value: cluster}]
          delay: 30s
          description: 'Whether the viewer knows a leader that has a quorum.'
          valuemap:
            name: 'AWA truth'
        - uuid: 46142b48ee264bdc884b07b74a5980bb
          name: 'AWA: leader'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.4.0'
          key: awa.cluster.leader
          tags: [{tag: component, value: cluster}]
          delay: 30s
          trends: '0'
          value_type: CHAR
        - uuid: 9edc4161d6f445018863a063037a11d6
          name: 'AWA: master'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.13.0'
          key: awa.cluster.master
          tags: [{tag: component, value: cluster}]
          delay: 30s
          trends: '0'
          value_type: CHAR
        - uuid: 79141da88ac140ad806696a5afa05362
          name: 'AWA: nodes'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.6.0'
          key: awa.cluster.total
          tags: [{tag: component, value: cluster}]
          delay: 30s
        - uuid: 29d25b2fef7849928fe3f683e3587163
          name: 'AWA: nodes online'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.7.0'
          key: awa.cluster.online
          tags: [{tag: component, value: cluster}]
          delay: 30s
          triggers:
            - uuid: 168782304693494186797b30ef0d7c42
              expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
              name: 'AWA: no server answers'
              opdata: 'Nodes online at the last answer: {ITEM.LASTVALUE1}'
              event_name: 'AWA: no server answers at the first address of {HOST.CONN}; the state of the cluster is unknown'
              priority: HIGH
              tags: [{tag: scope, value: availability}]
              description: 'Zabbix asks only one address of a name. If other instances work, restart the one at that address, or remove it from the name.'
        - uuid: f08eee97d2ca4cad80ab944929ce37c2
          name: 'AWA: nodes suspect'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.8.0'
          key: awa.cluster.suspect
          tags: [{tag: component, value: cluster}]
          delay: 30s
        - uuid: 60ddb7d6a367445a897a15d059223bdf
          name: 'AWA: nodes offline'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.9.0'
          key: awa.cluster.offline
          tags: [{tag: component, value: cluster}]
          delay: 30s
        - uuid: c6489ec1ec0841d18362f1d20bb4f539
          name: 'AWA: nodes left'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.10.0'
          key: awa.cluster.left
          tags: [{tag: component, value: cluster}]
          delay: 30s
        - uuid: f402ec306b704f30893acb539a9476e0
          name: 'AWA: nodes unknown'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.11.0'
          key: awa.cluster.unknown
          tags: [{tag: component, value: cluster}]
          delay: 30s
        - uuid: 526389e983d4485582da12efaaf1be34
          name: 'AWA: synced'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.12.0'
          key: awa.cluster.synced
          tags: [{tag: component, value: cluster}]
          delay: 30s
          valuemap:
            name: 'AWA truth'
        - uuid: 035be475b38f489a8ca6acd04014f7b4
          name: 'AWA: viewer'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.15.0'
          key: awa.cluster.viewer
          tags: [{tag: component, value: cluster}]
          delay: 30s
          trends: '0'
          value_type: CHAR
        - uuid: 7a39f58ce974477885f6a46dc537af1b
          name: 'AWA: age of the data'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.16.0'
          key: awa.cluster.age
          tags: [{tag: component, value: cluster}]
          delay: 30s
          units: 'ms'
          triggers:
            - uuid: ce34e18cd5714c19836736abb3631824
              expression: 'min(/AWA by SNMP/awa.cluster.age,2m)>10000'
              name: 'AWA: the queried server has old data'
              opdata: 'Age: {ITEM.LASTVALUE1}'
              priority: WARNING
              tags: [{tag: scope, value: performance}]
        - uuid: f67a0caaffa94e4a8e79ff78883a6cde
          name: 'AWA: severity'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.17.0'
          key: awa.cluster.severity
          tags: [{tag: component, value: cluster}]
          delay: 30s
          valuemap:
            name: 'AWA severity'
        - uuid: c4f9b8280d6748cf8f0b6f1272bc2659
          name: 'AWA: worst problem'
          type: SNMP_AGENT
          snmp_oid: '{$AWA.ROOT}.1.1.18.0'
          key: awa.cluster.problem
          tags: [{tag: component, value: cluster}]
          delay: 30s
          trends: '0'
          value_type: CHAR
          preprocessing:
            - type: JAVASCRIPT
              parameters:
                - |
                  // Without the MIB, a text that is not ASCII arrives as hexadecimal bytes.
                  function decoded(text) {
                    if (/[^0-9A-F\s]/.test(text) || !/^..\s/.test(text)) return text;
                    try {
                      return decodeURIComponent(text.replace(/\s/g, '').replace(/../g, '%$&'));
                    } catch (notUtf8) {
                      return text;
                    }
                  }
                  return decoded(value);
        - uuid: 37fb4025508d4338904a79a693e36890
          name: 'AWA: alarms'
          type: SNMP_AGENT
          snmp_oid: 'discovery[{#CODE},{$AWA.ROOT}.1.12.1.2,{#SEVERITY},{$AWA.ROOT}.1.12.1.3,{#SUBJECT},{$AWA.ROOT}.1.12.1.4,{#MESSAGE},{$AWA.ROOT}.1.12.1.5,{#REMEDY},{$AWA.ROOT}.1.12.1.6,{#KNOWN},{$AWA.ROOT}.1.13.1.2,{#QUORUM},{$AWA.ROOT}.1.1.3,{#SYNCED},{$AWA.ROOT}.1.1.12,{#CLUSTER},{$AWA.ROOT}.1.1.1,{#VIEWER},{$AWA.ROOT}.1.1.15,{#AGE},{$AWA.ROOT}.1.1.16,{#MAINTENANCE},{$AWA.ROOT}.1.1.19]'
          key: awa.alarms
          tags: [{tag: component, value: raw}]
          delay: 30s
          history: '0'
          trends: '0'
          value_type: TEXT
          description: 'A line KEY=TEXT for each alarm. The key * stands for all others; it is missing while the node does not know the cluster, so that alarms keep their state.'
          preprocessing:
            - type: JAVASCRIPT
              parameters:
                - |
                  // Without the MIB, a text that is not ASCII arrives as hexadecimal bytes.
                  function decoded(text) {
                    if (/[^0-9A-F\s]/.test(text) || !/^..\s/.test(text)) return text;
                    try {
                      return decodeURIComponent(text.replace(/\s/g, '').replace(/../g, '%$&'));
                    } catch (notUtf8) {
                      return text;
                    }
                  }

                  // Returns the alarm of a node, job, package, service or health check if that has a trigger for the problem, and otherwise that of its code.
                  function keyOf(code, severity, subject) {
                    if (code === 'no-quorum') return 'quorum';
                    if (/^health check /.test(subject)) return subject;
                    if (code === 'node-offline' && severity === 'warning') return 'code instance-lost'; // its code a few seconds later
                    if (/^node-(offline|suspect|left)$/.test(code)) return 'node ' + subject;
                    if (/^(job-(failed|lost|overdue|hanging)|package-(not-running|not-stopped|failed))$/.test(code)) return subject;
                    return code === 'service-down' && severity === 'critical' ? subject : 'code ' + code;
                  }

                  function hash(text, limit) {
                    return parseInt(sha256(text).slice(0, 8), 16) % limit;
                  }

                  // The server with the lowest rank reports. The digits are: cluster (4), fitness (1), server (6).
                  function rankOf(cluster) {
                    var fitness = 0;
                    if (parseInt(cluster['{#MAINTENANCE}'], 10) > 0) fitness = 1;
                    if (cluster['{#SYNCED}'] !== '1') fitness = 2;
                    if (cluster['{#QUORUM}'] !== '1') fitness = 3;
                    if (parseInt(cluster['{#AGE}'], 10) > 10000) fitness = 4;
                    return hash(cluster['{#CLUSTER}'], 1e4) * 1e7 + fitness * 1e6 + hash(cluster['{#VIEWER}'], 1e6);
                  }

                  var rows = JSON.parse(value), alarms = {}, codes = {}, checks = {}, causes = [], count = 0, inMaintenance = false, health = 0, jobs = {}, lost = 0;
                  var cluster = rows.filter(function (row) { return row['{#QUORUM}']; })[0];
                  if (!cluster) throw 'The agent has no objects of AWA. Check the macro AWA.ROOT.';
                  var hasQuorum = cluster['{#QUORUM}'] === '1';
                  rows.forEach(function (row) {
                    var code = row['{#CODE}'], severity = {2: 'warning', 3: 'critical'}[row['{#SEVERITY}']], subject = decoded(row['{#SUBJECT}'] || '');
                    if (row['{#KNOWN}']) codes[row['{#KNOWN}']] = true;
                    if (code === 'maintenance' && subject === 'cluster') inMaintenance = true;
                    if (/^health check /.test(subject)) checks[subject.slice(13)] = true; // usually before the failure raises an alert
                    if (!code || !severity) return;
                    var key = keyOf(code, severity, subject), text = subject + ' [' + code + ']';
                    health = Math.max(health, severity === 'critical' ? 2 : 1);
                    if (/^job-(failed|lost|overdue|hanging)$/.test(code)) jobs[subject] = true;
                    if (key === 'code instance-lost') lost++;
                    if (++count <= 100) text = subject + ': ' + decoded(row['{#MESSAGE}'] || '') + ' [' + code + ']; ' + decoded(row['{#REMEDY}'] || '');
                    if (/^code /.test(key)) codes[key.slice(5)] = true;
                    if (hasQuorum || severity === 'critical') alarms[key] = alarms[key] || severity + ': ' + text;
                    else causes.push(text);
                  });
                  if (!hasQuorum && !inMaintenance) alarms.quorum = [alarms.quorum || 'critical: no quorum'].concat(causes.slice(0, 2)).join('. ');
                  alarms.quorum = alarms.quorum || 'ok';
                  if (hasQuorum && cluster['{#SYNCED}'] === '1') {
                    if (!alarms['code more-problems']) alarms['service *'] = 'ok';
                    alarms['*'] = 'ok';
                  }
                  var remaining = parseInt(cluster['{#MAINTENANCE}'], 10);
                  alarms.maintenance = remaining > 0 ? Math.round(Date.now() / 1000) + remaining : 0;
                  alarms.rank = rankOf(cluster);
                  alarms.health = hasQuorum || inMaintenance ? health : 2;
                  alarms.jobs = Object.keys(jobs).length;
                  alarms.lost = lost;
                  alarms.time = Math.floor((Date.now() - (parseInt(cluster['{#AGE}'], 10) || 0)) / 1000);
                  // Another cluster neither raises nor ends alarms.
                  var expected = '{$AWA.CLUSTER}', found = cluster['{#CLUSTER}'];
                  if (expected && found !== expected) alarms = {expected: 'the cluster ' + found + ' answers, not ' + expected};
                  else alarms.expected = 'ok';
                  alarms.count = String(count);
                  alarms.checks = JSON.stringify(Object.keys(checks).sort().map(function (name) { return {'{#NAME}': name}; }));
                  alarms.codes = JSON.stringify(Object.keys(codes).sort().map(function (code) {
                    var isLocal = /^(alerts-not-recorded|node-failed|status-outdated)$/.test(code); // no other server learns of these
                    return {'{#CODE}': code, '{#LOCAL}': isLocal ? 1 : 0};
                  }));
                  return Object.keys(alarms).map(function (key) { return (key + '=' + alarms[key]).replace(/\s+/g, ' '); }).join('\n');
        - uuid: 199b3094a1f749bb8639d4465d5438ce
          name: 'AWA: rank as reporter'
          type: DEPENDENT
          key: awa.rank
          tags: [{tag: component, value: polling}]
          delay: '0'
          history: 31d
          trends: '0'
          description: 'Of the hosts in AWA.GROUP that answer, the one with the lowest rank reports the problems of the cluster.'
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^rank=(.*)'
                - \1
              error_handler: DISCARD_VALUE
          master_item:
            key: 'awa.alarms'
        - uuid: 0dd9d9d857a947779109c9384a6d7277
          name: 'AWA: end of maintenance'
          type: DEPENDENT
          key: awa.maintenance.end
          tags: [{tag: component, value: polling}]
          delay: '0'
          history: 31d
          trends: '0'
          units: unixtime
          description: 'The end of the maintenance window in which this server was last seen; 0 if it had none.'
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^maintenance=(.*)'
                - \1
              error_handler: DISCARD_VALUE
          master_item:
            key: 'awa.alarms'
        - uuid: 3d2cd140dbda45259e431d185c7ee3ef
          name: 'AWA: in maintenance'
          type: CALCULATED
          key: awa.maintenance
          tags: [{tag: component, value: polling}]
          delay: 10s
          history: 7d
          trends: '0'
          params: |-
            last(//awa.maintenance.end)>now()
          description: 'Also known while the server is down.'
          valuemap:
            name: 'AWA flag'
          preprocessing:
            - type: CHECK_NOT_SUPPORTED
              parameters:
                - ''
              error_handler: CUSTOM_VALUE
              error_handler_params: '0'
            - type: DISCARD_UNCHANGED_HEARTBEAT
              parameters:
                - 1h
        - uuid: d0a6b7314b06449f9a4baec8e24cc61c
          name: 'AWA: deduplication'
          type: CALCULATED
          key: awa.grouped
          tags: [{tag: component, value: polling}]
          delay: 10s
          history: 7d
          trends: '0'
          params: |-
            "{$AWA.GROUP}"<>"" and
            max(last_foreach(/*/awa.rank?[group="{$AWA.GROUP}"]))-min(last_foreach(/*/awa.rank?[group="{$AWA.GROUP}"]))<5000000
          description: 'Whether AWA.GROUP names a host group with the servers of exactly one cluster. Otherwise every host reports every problem.'
          valuemap:
            name: 'AWA flag'
          preprocessing:
            - type: CHECK_NOT_SUPPORTED
              parameters:
                - ''
              error_handler: CUSTOM_VALUE
              error_handler_params: '0'
            - type: DISCARD_UNCHANGED_HEARTBEAT
              parameters:
                - 1h
        - uuid: 58eae90234144f7a82f63e8d10e01e71
          name: 'AWA: reports cluster problems'
          type: CALCULATED
          key: awa.reporter
          tags: [{tag: component, value: polling}]
          delay: 10s
          history: 7d
          trends: '0'
          params: |-
            last(//awa.grouped)=0 or
            (last(//awa.rank.recent)<999999999999 and last(//awa.rank.recent)<=last(//awa.rank.lowest))
          description: 'Whether this host raises new events for cluster problems. In case of doubt, it does.'
          valuemap:
            name: 'AWA flag'
          preprocessing:
            - type: CHECK_NOT_SUPPORTED
              parameters:
                - ''
              error_handler: CUSTOM_VALUE
              error_handler_params: '1'
            - type: DISCARD_UNCHANGED_HEARTBEAT
              parameters:
                - 1h
        - uuid: a1012cfa863349b3be81d7d9c521b8c5
          name: 'AWA: meaning of missing data'
          type: CALCULATED
          key: awa.silence
          tags: [{tag: component, value: polling}]
          delay: 10s
          history: 7d
          trends: '0'
          params: |-
            (last(//awa.grouped)=0)
            +2*(last(//awa.grouped)=1 and last(//awa.unpolled)=0 and last(//awa.rank.lowest)=999999999999
                and last(//awa.rank)<=min(last_foreach(/*/awa.rank?[group="{$AWA.GROUP}"])))
            +3*(last(//awa.grouped)=1 and last(//awa.unpolled)=1)
          description: 'Selects the trigger that fires if this server does not answer.'
          valuemap:
            name: 'AWA missing data'
          preprocessing:
            - type: CHECK_NOT_SUPPORTED
              parameters:
                - ''
              error_handler: CUSTOM_VALUE
              error_handler_params: '1'
        - uuid: d64ae1bb0ad44cff9c70cff3ce4bd007
          name: 'AWA: lowest rank in the group'
          type: CALCULATED
          key: awa.rank.lowest
          tags: [{tag: component, value: polling}]
          delay: 10s
          history: 7d
          trends: '0'
          params: |-
            min(max_foreach(/*/awa.rank?[group="{$AWA.GROUP}"],80s))
          description: '999999999999 if no server answers. A formula fails as a whole if one part has no data, so this is a separate item.'
          preprocessing:
            - type: CHECK_NOT_SUPPORTED
              parameters:
                - ''
              error_handler: CUSTOM_VALUE
              error_handler_params: '999999999999'
            - type: DISCARD_UNCHANGED_HEARTBEAT
              parameters:
                - 1h
        - uuid: 8581d84d1e5e4d9b9bc71b7b5b33179f
          name: 'AWA: online nodes that do not answer'
          type: CALCULATED
          key: awa.unpolled
          tags: [{tag: component, value: polling}]
          delay: 10s
          history: 7d
          trends: '0'
          params: |-
            max(max_foreach(/*/awa.cluster.online?[group="{$AWA.GROUP}"],80s))>count(max_foreach(/*/awa.rank?[group="{$AWA.GROUP}"],80s))
          description: 'Whether more nodes are online than hosts of the group answer.'
          valuemap:
            name: 'AWA flag'
          preprocessing:
            - type: CHECK_NOT_SUPPORTED
              parameters:
                - ''
              error_handler: CUSTOM_VALUE
              error_handler_params: '0'
            - type: DISCARD_UNCHANGED_HEARTBEAT
              parameters:
                - 1h
        - uuid: 08341e3610fa4d408d169563f8e73ab1
          name: 'AWA: recent rank'
          type: CALCULATED
          key: awa.rank.recent
          tags: [{tag: component, value: polling}]
          delay: 10s
          history: 7d
          trends: '0'
          params: |-
            max(//awa.rank,80s)
          description: '999999999999 if this server does not answer. The period tolerates one missed poll.'
          preprocessing:
            - type: CHECK_NOT_SUPPORTED
              parameters:
                - ''
              error_handler: CUSTOM_VALUE
              error_handler_params: '999999999999'
            - type: DISCARD_UNCHANGED_HEARTBEAT
              parameters:
                - 1h
        - uuid: 6c11a72f652640c6b1f8ea2544f95bdf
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
            key: 'awa.alarms'
          triggers:
            - uuid: 6b9ea955638a488786ef277d4bd503a9
              expression: 'count(/AWA by SNMP/awa.expected.alarm,#2,"ne","ok")=2'
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'count(/AWA by SNMP/awa.expected.alarm,#2,"ne","ok")=0'
              name: 'AWA: another cluster answers'
              opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
              priority: HIGH
              tags: [{tag: scope, value: notice}]
              description: 'The cluster of the macro AWA.CLUSTER is not monitored. Check the address and the port of this host.'
        - uuid: 2a675cd70e154fa282e9fe2e3dd7ea28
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
            key: 'awa.alarms'
        - uuid: c69ed7c65ada438da9dea33a942b1d90
          name: 'AWA: alarm of the quorum'
          type: DEPENDENT
          key: 'awa.quorum.alarm'
          tags: [{tag: component, value: cluster}]
          delay: '0'
          history: 7d
          trends: '0'
          value_type: TEXT
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^(?:quorum)=(.*)'
                - \1
              error_handler: DISCARD_VALUE
          master_item:
            key: 'awa.alarms'
          triggers:
            - uuid: a884fcd3d908434588d473d3b7972383
              expression: 'count(/AWA by SNMP/awa.quorum.alarm,#2,"regexp","^(warning|critical)")=2 and last(/AWA by SNMP/awa.reporter)=1'
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'count(/AWA by SNMP/awa.quorum.alarm,#2,"regexp","^(warning|critical)")=0'
              name: 'AWA: no quorum'
              opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
              priority: DISASTER
              tags: [{tag: scope, value: availability}]
              dependencies:
                - name: 'AWA: no server answers'
                  expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
        - uuid: e26958eac9994401896e3f2590f07834
          name: 'AWA: notification awaNodeStatusChanged'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.1|awaNodeStatusChanged)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: a84f145541064d36816b8ceb12187009
          name: 'AWA: notification awaLeaderChanged'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.2|awaLeaderChanged)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: f77477cb796d4c0ca7a80931e6ada96a
          name: 'AWA: notification awaMasterChanged'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.3|awaMasterChanged)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: c980fdbf207d4bc786a125a728ef2373
          name: 'AWA: notification awaQuorumLost'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.4|awaQuorumLost)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: fe35cc974320422e8121aecbafa06ea5
          name: 'AWA: notification awaQuorumRegained'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.5|awaQuorumRegained)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: 573a249ecb514b90bbbc6de6e7aa7a8c
          name: 'AWA: notification awaServiceStatusChanged'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.6|awaServiceStatusChanged)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: 13fa8b5c43b74be8ae9ef772846f1452
          name: 'AWA: notification awaPackageMoved'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.9|awaPackageMoved)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: 625915ba2d2a433a81d10f0091d3cc6b
          name: 'AWA: notification awaPackageFailed'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.10|awaPackageFailed)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: b79021f77284457b8bc04758ed096a0b
          name: 'AWA: notification awaJobFailed'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.11|awaJobFailed)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: 712fcbc6cf5d42a9945138ad3fba2b94
          name: 'AWA: notification awaJobRecovered'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.12|awaJobRecovered)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: 3625dbfe208348c7a8793397ee7449e6
          name: 'AWA: notification awaNodeFenced'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.13|awaNodeFenced)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: a288293d3ff84f659907e04a9cc16e34
          name: 'AWA: alert notifications'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.1[456]|awaAlert(Raised|Cleared|sReset))([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
          description: 'awaAlertRaised, awaAlertCleared and awaAlertsReset, as "STATE ID: MESSAGE". STATE is warning, critical, cleared or reset.'
          preprocessing:
            - type: JAVASCRIPT
              parameters:
                - |
                  // Reads the formats of snmptrapd and of the trap handlers of Zabbix, with or without the MIB.
                  function field(name, column) {
                    var match = value.match('(?:' + name + '|\\.1\\.4\\.1\\.' + column + ')\\.\\d+\\s+(?:= |type=\\d+\\s+value=)?(?:(?:Hex-)?STRING: |INTEGER: )?'
                      + '(?:"?((?:[0-9A-F]{2}\\s+){2,})|([^\\t\\n]*))');
                    if (!match) return '';
                    if (match[1]) return decodeURIComponent(match[1].replace(/\s/g, '').replace(/../g, '%$&'));
                    return match[2].replace(/^"|"$/g, '').replace(/\\(["\\])/g, '$1');
                  }
                  var kind = value.match(/29537\.0\.1[456]|awaAlert(Raised|Cleared|sReset)/)[0];
                  var state = /3|critical/.test(field('awaEventSeverity', 5)) ? 'critical' : 'warning';
                  if (/(15|Cleared)$/.test(kind)) state = 'cleared';
                  if (/(16|Reset)$/.test(kind)) state = 'reset';
                  return state + ' ' + field('awaEventAlert', 9) + ': ' + field('awaEventMessage', 7);
        - uuid: 727326e2ddd947d4ab2eeb1161311677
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
        - uuid: e43db8d16c854e2490c2889867e2bf6b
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
        - uuid: d443c3eaea424ca9899f25de0c2558d4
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
            key: 'awa.alarms'
        - uuid: 0ff5cf3d0fd84d9ea3c42bd43863ebf8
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
            key: 'awa.alarms'
        - uuid: 1d08337b34a247ad8f93d7da463b2c4f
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
            key: 'awa.alarms'
        - uuid: 10d9e0b0d5a34572b8bcda4680f818b6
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
            key: 'awa.alarms'
      discovery_rules:
        - uuid: fa6ea938461d475ebaf018d8866de96a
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
            key: 'awa.alarms'
          item_prototypes:
            - uuid: 4df0263241104907b96b57eec5025453
              name: 'AWA problem {#CODE}'
              type: DEPENDENT
              key: 'awa.problem[{#CODE}]'
              tags: [{tag: component, value: problem}, {tag: code, value: '{#CODE}'}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:code {#CODE}|\*)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'awa.alarms'
              trigger_prototypes:
                - uuid: 48461a4c077e425095c29ce28af383ae
                  expression: 'count(/AWA by SNMP/awa.problem[{#CODE}],#2,"regexp","^warning")=2 and (last(/AWA by SNMP/awa.reporter)=1 or {#LOCAL}=1)'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by SNMP/awa.problem[{#CODE}],#2,"regexp","^warning")=0'
                  name: 'AWA: warning {#CODE}'
                  event_name: 'AWA: warning {#CODE}{{ITEM.VALUE}.regsub("^\w+(.*?)(?: \[[a-z-]+\];.*)?$", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: WARNING
                  tags: [{tag: scope, value: availability}]
                  description: 'The manual explains it: troubleshooting.md#{#CODE}'
                  dependencies:
                    - name: 'AWA: no server answers'
                      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
                - uuid: aef62938182d4780a91bfba59aeb48f0
                  expression: 'count(/AWA by SNMP/awa.problem[{#CODE}],#2,"regexp","^critical")=2 and (last(/AWA by SNMP/awa.reporter)=1 or {#LOCAL}=1)'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by SNMP/awa.problem[{#CODE}],#2,"regexp","^critical")=0'
                  name: 'AWA: critical problem {#CODE}'
                  event_name: 'AWA: critical problem {#CODE}{{ITEM.VALUE}.regsub("^\w+(.*?)(?: \[[a-z-]+\];.*)?$", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: HIGH
                  tags: [{tag: scope, value: availability}]
                  description: 'The manual explains it: troubleshooting.md#{#CODE}'
                  dependencies:
                    - name: 'AWA: no server answers'
                      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
        - uuid: 00ccc3f0aa724592a9172b4fb2565ffb
          name: 'AWA: health checks'
          type: DEPENDENT
          key: awa.health.discovery
          delay: '0'
          lifetime: 30d
          description: 'The health checks of the application, each from its first failure.'
          preprocessing:
            - type: REGEX
              parameters:
                - '(?m)^checks=(.*)'
                - \1
            - type: DISCARD_UNCHANGED_HEARTBEAT
              parameters:
                - 1h
          master_item:
            key: 'awa.alarms'
          item_prototypes:
            - uuid: 2eeec5270faf4e58b200884740f72190
              name: 'AWA health check {#NAME}: alarm'
              type: DEPENDENT
              key: 'awa.health.alarm[{#NAME}]'
              tags: [{tag: component, value: health}, {tag: check, value: '{#NAME}'}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:health check {#NAME}|\*)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'awa.alarms'
              trigger_prototypes:
                - uuid: 28b1c3bb464f4ce0892b71459d9ec724
                  expression: 'count(/AWA by SNMP/awa.health.alarm[{#NAME}],#2,"regexp","^warning")=2 and last(/AWA by SNMP/awa.reporter)=1'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by SNMP/awa.health.alarm[{#NAME}],#2,"regexp","^warning")=0'
                  name: 'AWA: warning of health check {#NAME}'
                  event_name: 'AWA: warning of health check {#NAME}{{ITEM.VALUE}.regsub("^\w+(?:: [^:]*(: .*? \[[a-z-]+\]);)?", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: WARNING
                  tags: [{tag: scope, value: availability}]
                  description: 'The manual explains it: troubleshooting.md#health-check-failed'
                  dependencies:
                    - name: 'AWA: no server answers'
                      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
                - uuid: 269a6db12a5d4384a9d39d623ad0307d
                  expression: 'count(/AWA by SNMP/awa.health.alarm[{#NAME}],#2,"regexp","^critical")=2 and last(/AWA by SNMP/awa.reporter)=1'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by SNMP/awa.health.alarm[{#NAME}],#2,"regexp","^critical")=0'
                  name: 'AWA: critical problem of health check {#NAME}'
                  event_name: 'AWA: critical problem of health check {#NAME}{{ITEM.VALUE}.regsub("^\w+(?:: [^:]*(: .*? \[[a-z-]+\]);)?", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: HIGH
                  tags: [{tag: scope, value: availability}]
                  description: 'The manual explains it: troubleshooting.md#health-check-failed'
                  dependencies:
                    - name: 'AWA: no server answers'
                      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
        - uuid: 5fc66986828e40398a2a8892b7885d4c
          name: 'AWA: nodes'
          type: SNMP_AGENT
          snmp_oid: 'discovery[{#NAME},{$AWA.ROOT}.1.2.1.2]'
          key: awa.node.discovery
          delay: 1m
          lifetime: '{$AWA.NODE.LIFETIME}'
          item_prototypes:
            - uuid: cfbf1236f4b446008dd6b6d950dae56a
              name: 'AWA {#NAME}: status'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.2.1.5.{#SNMPINDEX}'
              key: 'awa.node.status[{#NAME}]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#NAME}'}]
              delay: 30s
              valuemap:
                name: 'AWA node status'
            - uuid: 94d8e5c190ef4844827682dfed913aa2
              name: 'AWA {#NAME}: alarm'
              type: DEPENDENT
              key: 'awa.node.alarm[{#NAME}]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#NAME}'}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:node {#NAME}|\*)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'awa.alarms'
              trigger_prototypes:
                - uuid: 109eed044536429e8371b1c8eca5e2d2
                  expression: 'count(/AWA by SNMP/awa.node.alarm[{#NAME}],#2,"regexp","node-(suspect|left)]")=2 and last(/AWA by SNMP/awa.reporter)=1'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by SNMP/awa.node.alarm[{#NAME}],#2,"regexp","node-(suspect|left)]")=0'
                  name: 'AWA: {#NAME} is suspect or has left'
                  event_name: 'AWA: {#NAME} is suspect or has left{{ITEM.VALUE}.regsub("^\w+(?:: [^:]*(: .*? \[[a-z-]+\]);)?", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: WARNING
                  tags: [{tag: scope, value: availability}]
                  dependencies:
                    - name: 'AWA: no server answers'
                      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
            - uuid: c1464fd6e16a43168fe5e10eb4102610
              name: 'AWA {#NAME}: role'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.2.1.6.{#SNMPINDEX}'
              key: 'awa.node.role[{#NAME}]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#NAME}'}]
              delay: 30s
              valuemap:
                name: 'AWA node role'
            - uuid: 5414bf01ea4e4bbaa51d03f9ee2aeace
              name: 'AWA {#NAME}: health'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.2.1.18.{#SNMPINDEX}'
              key: 'awa.node.health[{#NAME}]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#NAME}'}]
              delay: 30s
              valuemap:
                name: 'AWA node health'
              preprocessing:
                - type: CHECK_NOT_SUPPORTED
                  parameters:
                    - ''
                  error_handler: CUSTOM_VALUE
                  error_handler_params: '1'
            - uuid: 1ceffe3a8a0141a7b31c18f6fb39958d
              name: 'AWA {#NAME}: release'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.2.1.20.{#SNMPINDEX}'
              key: 'awa.node.release[{#NAME}]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#NAME}'}]
              delay: 1m
              trends: '0'
              value_type: CHAR
              preprocessing:
                - type: CHECK_NOT_SUPPORTED
                  parameters:
                    - ''
                  error_handler: CUSTOM_VALUE
                  error_handler_params: 'unknown'
            - uuid: b45e2786fa094dda81fdbcab4188bdf9
              name: 'AWA {#NAME}: version of its node table'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.2.1.7.{#SNMPINDEX}'
              key: 'awa.node.version[{#NAME}]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#NAME}'}]
              delay: 30s
            - uuid: 385083ac56d140ad8614a4b48310247e
              name: 'AWA {#NAME}: lag'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.2.1.8.{#SNMPINDEX}'
              key: 'awa.node.lag[{#NAME}]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#NAME}'}]
              delay: 30s
              units: 'changes'
            - uuid: ea3ca408264847878526df9e3ce3b60b
              name: 'AWA {#NAME}: latency'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.2.1.9.{#SNMPINDEX}'
              key: 'awa.node.latency[{#NAME}]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#NAME}'}]
              delay: 30s
              value_type: FLOAT
              units: 's'
              preprocessing:
                - type: MULTIPLIER
                  parameters:
                    - '0.000001'
            - uuid: 0615770451a649698b6c6ade671206e2
              name: 'AWA {#NAME}: uptime'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.2.1.12.{#SNMPINDEX}'
              key: 'awa.node.uptime[{#NAME}]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#NAME}'}]
              delay: 30s
              units: 'uptime'
            - uuid: 81865404f4114c8e8c0e640d2d1cd922
              name: 'AWA {#NAME}: reason'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.2.1.13.{#SNMPINDEX}'
              key: 'awa.node.reason[{#NAME}]'
              tags: [{tag: component, value: node}, {tag: node, value: '{#NAME}'}]
              delay: 30s
              trends: '0'
              value_type: CHAR
          trigger_prototypes:
            - uuid: 4e4dc1fed7bd4b448feb49a35a0ca296
              expression: 'count(/AWA by SNMP/awa.node.alarm[{#NAME}],#2,"regexp","node-offline]")=2 and last(/AWA by SNMP/awa.reporter)=1'
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'count(/AWA by SNMP/awa.node.alarm[{#NAME}],#2,"regexp","node-offline]")=0'
              name: 'AWA: {#NAME} is offline'
              opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
              priority: HIGH
              tags: [{tag: scope, value: availability}]
              dependencies:
                - name: 'AWA: no server answers'
                  expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
          graph_prototypes:
            - uuid: 67193a4bc641419e86e0c37bd4216046
              name: 'AWA {#NAME}: latency'
              graph_items:
                - color: 1A7C11
                  item:
                    host: 'AWA by SNMP'
                    key: 'awa.node.latency[{#NAME}]'
        - uuid: 66e629eedf7e434ba8bde1be7fd4bf74
          name: 'AWA: services'
          type: SNMP_AGENT
          snmp_oid: 'discovery[{#NAME},{$AWA.ROOT}.1.6.1.2]'
          key: awa.service.discovery
          delay: 1m
          lifetime: 30d
          item_prototypes:
            - uuid: 0d612de665174d35b17659b1d19732f6
              name: 'AWA service {#NAME}: code'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.6.1.3.{#SNMPINDEX}'
              key: 'awa.service.code[{#NAME}]'
              tags: [{tag: component, value: service}, {tag: service, value: '{#NAME}'}]
              delay: 30s
              trends: '0'
              value_type: CHAR
            - uuid: d459059f622b459bbd3352c36e07723b
              name: 'AWA service {#NAME}: alarm'
              type: DEPENDENT
              key: 'awa.service.alarm[{#NAME}]'
              tags: [{tag: component, value: service}, {tag: service, value: '{#NAME}'}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:service {#NAME}|service \*)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'awa.alarms'
              trigger_prototypes:
                - uuid: 28a36c750b974399a64ec4b62e8383bf
                  expression: 'count(/AWA by SNMP/awa.service.alarm[{#NAME}],#2,"regexp","^critical")=2 and last(/AWA by SNMP/awa.reporter)=1'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by SNMP/awa.service.alarm[{#NAME}],#2,"regexp","^critical")=0'
                  name: 'AWA: service {#NAME} is down'
                  event_name: 'AWA: service {#NAME} is down{{ITEM.VALUE}.regsub("^\w+(?:: [^:]*(: .*? \[[a-z-]+\]);)?", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: HIGH
                  tags: [{tag: scope, value: availability}]
                  dependencies:
                    - name: 'AWA: no server answers'
                      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
            - uuid: 4f2803cabad54c53a36103899bffd73e
              name: 'AWA service {#NAME}: state'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.6.1.4.{#SNMPINDEX}'
              key: 'awa.service.state[{#NAME}]'
              tags: [{tag: component, value: service}, {tag: service, value: '{#NAME}'}]
              delay: 30s
              trends: '0'
              value_type: CHAR
        - uuid: 38b06e42145d4dcf9a1b1b34c9bc32fb
          name: 'AWA: packages'
          type: SNMP_AGENT
          snmp_oid: 'discovery[{#NAME},{$AWA.ROOT}.1.9.1.2]'
          key: awa.package.discovery
          delay: 1m
          lifetime: 30d
          item_prototypes:
            - uuid: 204ad85dae714a9f88821c20a5893d3c
              name: 'AWA package {#NAME}: state'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.9.1.3.{#SNMPINDEX}'
              key: 'awa.package.state[{#NAME}]'
              tags: [{tag: component, value: package}, {tag: package, value: '{#NAME}'}]
              delay: 30s
              valuemap:
                name: 'AWA package state'
            - uuid: 695469d65bbb46b383bd4898921a152d
              name: 'AWA package {#NAME}: alarm'
              type: DEPENDENT
              key: 'awa.package.alarm[{#NAME}]'
              tags: [{tag: component, value: package}, {tag: package, value: '{#NAME}'}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:package {#NAME}|\*)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'awa.alarms'
              trigger_prototypes:
                - uuid: e446b9b16aa045e98ab894436fd9d583
                  expression: 'count(/AWA by SNMP/awa.package.alarm[{#NAME}],#2,"regexp","package-not-running]")=2 and last(/AWA by SNMP/awa.reporter)=1'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by SNMP/awa.package.alarm[{#NAME}],#2,"regexp","package-not-running]")=0'
                  name: 'AWA: no node runs package {#NAME}'
                  event_name: 'AWA: no node runs package {#NAME}{{ITEM.VALUE}.regsub("^\w+(?:: [^:]*(: .*? \[[a-z-]+\]);)?", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: HIGH
                  tags: [{tag: scope, value: availability}]
                  dependencies:
                    - name: 'AWA: no server answers'
                      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
                - uuid: 1f84e2ff68814625bac8eae4d4103610
                  expression: 'count(/AWA by SNMP/awa.package.alarm[{#NAME}],#2,"regexp","package-not-stopped]")=2 and last(/AWA by SNMP/awa.reporter)=1'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by SNMP/awa.package.alarm[{#NAME}],#2,"regexp","package-not-stopped]")=0'
                  name: 'AWA: package {#NAME} cannot be stopped'
                  event_name: 'AWA: package {#NAME} cannot be stopped{{ITEM.VALUE}.regsub("^\w+(?:: [^:]*(: .*? \[[a-z-]+\]);)?", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: HIGH
                  tags: [{tag: scope, value: availability}]
                  dependencies:
                    - name: 'AWA: no server answers'
                      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
                - uuid: b8c114d9ffb740528d09b7d1daad4a08
                  expression: 'count(/AWA by SNMP/awa.package.alarm[{#NAME}],#2,"regexp","^(warning|critical)")=2 and count(/AWA by SNMP/awa.package.alarm[{#NAME}],#2,"regexp","package-failed]")>0 and last(/AWA by SNMP/awa.reporter)=1'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by SNMP/awa.package.alarm[{#NAME}],#2,"regexp","^(warning|critical)")=0'
                  name: 'AWA: package {#NAME} is not well'
                  event_name: 'AWA: package {#NAME} is not well{{ITEM.VALUE}.regsub("^\w+(?:: [^:]*(: .*? \[[a-z-]+\]);)?", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: WARNING
                  tags: [{tag: scope, value: availability}]
                  dependencies:
                    - name: 'AWA: no server answers'
                      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
            - uuid: 8f644384f84f4e45bd6f47f2296b6bea
              name: 'AWA package {#NAME}: node'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.9.1.4.{#SNMPINDEX}'
              key: 'awa.package.node[{#NAME}]'
              tags: [{tag: component, value: package}, {tag: package, value: '{#NAME}'}]
              delay: 30s
              trends: '0'
              value_type: CHAR
        - uuid: 540c6dad2ea244ebb7551344c236666b
          name: 'AWA: jobs'
          type: SNMP_AGENT
          snmp_oid: 'discovery[{#NAME},{$AWA.ROOT}.1.11.1.2]'
          key: awa.job.discovery
          delay: 1m
          lifetime: 30d
          item_prototypes:
            - uuid: cd59157bcb404aa097908c2fcd223339
              name: 'AWA job {#NAME}: state'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.11.1.3.{#SNMPINDEX}'
              key: 'awa.job.state[{#NAME}]'
              tags: [{tag: component, value: job}, {tag: job, value: '{#NAME}'}]
              delay: 30s
              valuemap:
                name: 'AWA job state'
            - uuid: 40f1b66966484b67a303183196516552
              name: 'AWA job {#NAME}: alarm'
              type: DEPENDENT
              key: 'awa.job.alarm[{#NAME}]'
              tags: [{tag: component, value: job}, {tag: job, value: '{#NAME}'}]
              delay: '0'
              history: 7d
              trends: '0'
              value_type: TEXT
              preprocessing:
                - type: REGEX
                  parameters:
                    - '(?m)^(?:schedule {#NAME}|\*)=(.*)'
                    - \1
                  error_handler: DISCARD_VALUE
              master_item:
                key: 'awa.alarms'
              trigger_prototypes:
                - uuid: 5bcec878ed514316b9e7ce33bf7635e2
                  expression: 'count(/AWA by SNMP/awa.job.alarm[{#NAME}],#2,"regexp","^(warning|critical)")=2 and last(/AWA by SNMP/awa.reporter)=1'
                  recovery_mode: RECOVERY_EXPRESSION
                  recovery_expression: 'count(/AWA by SNMP/awa.job.alarm[{#NAME}],#2,"regexp","^(warning|critical)")=0'
                  name: 'AWA: job {#NAME} has failed, is overdue or hangs'
                  event_name: 'AWA: job {#NAME} has failed, is overdue or hangs{{ITEM.VALUE}.regsub("^\w+(?:: [^:]*(: .*? \[[a-z-]+\]);)?", "\1")}'
                  opdata: 'Latest poll: {{ITEM.LASTVALUE1}.regsub("(.*)", "\1")}'
                  priority: WARNING
                  tags: [{tag: scope, value: availability}]
                  dependencies:
                    - name: 'AWA: no server answers'
                      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
            - uuid: 26a971d89f6e42ba8c694f2099f93307
              name: 'AWA job {#NAME}: time since the last success'
              type: SNMP_AGENT
              snmp_oid: '{$AWA.ROOT}.1.11.1.8.{#SNMPINDEX}'
              key: 'awa.job.success.age[{#NAME}]'
              tags: [{tag: component, value: job}, {tag: job, value: '{#NAME}'}]
              delay: 1m
              units: s
      macros:
        - macro: '{$AWA.NODE.LIFETIME}'
          value: 1h
          description: 'How long the items of a deleted node or a retired instance are kept with their history.'
        - macro: '{$AWA.CLUSTER}'
          description: 'The name of the cluster that is expected at this host. If it is empty, any cluster counts.'
        - macro: '{$AWA.GROUP}'
          description: 'A host group that contains exactly the servers of this cluster. If it is set, only one of them reports each cluster problem.'
        - macro: '{$AWA.ROOT}'
          value: 1.3.6.1.4.1.8072.9999.9999.29537
          description: 'awa.snmp.root-oid of the servers'
      dashboards:
        - uuid: 12b9406179de409e917aea98ea7a042b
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
                    - {type: ITEM, name: itemid, value: {host: 'AWA by SNMP', key: 'awa.status'}}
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
                    - {type: ITEM, name: itemid, value: {host: 'AWA by SNMP', key: 'awa.data.age'}}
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
                    - {type: ITEM, name: itemid, value: {host: 'AWA by SNMP', key: 'awa.data.time'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Problems'
                  x: '0'
                  'y': '2'
                  width: '8'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by SNMP', key: 'awa.problem.count'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Failing jobs'
                  x: '8'
                  'y': '2'
                  width: '8'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by SNMP', key: 'awa.jobs.failing'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Lost instances'
                  x: '16'
                  'y': '2'
                  width: '8'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by SNMP', key: 'awa.instances.lost'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Quorum'
                  x: '0'
                  'y': '4'
                  width: '6'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by SNMP', key: 'awa.cluster.quorum'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Nodes online'
                  x: '6'
                  'y': '4'
                  width: '6'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by SNMP', key: 'awa.cluster.online'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Nodes in total'
                  x: '12'
                  'y': '4'
                  width: '6'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by SNMP', key: 'awa.cluster.total'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: ITEM
                  name: 'Leader'
                  x: '18'
                  'y': '4'
                  width: '6'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by SNMP', key: 'awa.cluster.leader'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: PLAIN_TEXT
                  name: 'Worst problem'
                  x: '0'
                  'y': '6'
                  width: '18'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemids, value: {host: 'AWA by SNMP', key: 'awa.cluster.problem'}}
                    - {type: INTEGER, name: show_lines, value: '1'}
                - type: ITEM
                  name: 'Reported by'
                  x: '18'
                  'y': '6'
                  width: '6'
                  height: '2'
                  fields:
                    - {type: ITEM, name: itemid, value: {host: 'AWA by SNMP', key: 'awa.cluster.viewer'}}
                    - {type: INTEGER, name: show, value: '2'}
                    - {type: INTEGER, name: decimal_places, value: '0'}
                    - {type: INTEGER, name: value_size, value: '30'}
                - type: GRAPH_CLASSIC
                  name: 'Nodes by state'
                  x: '0'
                  'y': '8'
                  width: '24'
                  height: '5'
                  fields:
                    - {type: GRAPH, name: graphid, value: {host: 'AWA by SNMP', name: 'AWA: nodes by state'}}
                - type: GRAPH_PROTOTYPE
                  name: 'Jobs: time since the last success'
                  x: '0'
                  'y': '13'
                  width: '24'
                  height: '4'
                  fields:
                    - {type: ITEM_PROTOTYPE, name: itemid, value: {host: 'AWA by SNMP', key: 'awa.job.success.age[{#NAME}]'}}
                    - {type: INTEGER, name: source_type, value: '3'}
                    - {type: INTEGER, name: columns, value: '3'}
      valuemaps:
        - uuid: 46193871c35c4e06b80402a8c2a4811b
          name: 'AWA data age'
          mappings:
            - value: '-1'
              newvalue: 'unknown'
        - uuid: 087930bd23f748f28f7d05494e5df231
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
        - uuid: 5236440694e44cd38481d0048927a8ed
          name: 'AWA flag'
          mappings:
            - value: '0'
              newvalue: 'no'
            - value: '1'
              newvalue: 'yes'
        - uuid: 66920aac5116496486f6d8de8b353a55
          name: 'AWA missing data'
          mappings:
            - value: '0'
              newvalue: 'another host reports it'
            - value: '1'
              newvalue: 'cluster state unknown'
            - value: '2'
              newvalue: 'cluster unreachable'
            - value: '3'
              newvalue: 'SNMP failure'
        - uuid: da9946c0b7714b7eb9a1115a996b30f1
          name: 'AWA node health'
          mappings:
            - value: '1'
              newvalue: 'unknown'
            - value: '2'
              newvalue: 'up'
            - value: '3'
              newvalue: 'degraded'
            - value: '4'
              newvalue: 'down'
        - uuid: e6523a7bca68458181a52a8f12a9e3f7
          name: 'AWA node role'
          mappings:
            - value: '1'
              newvalue: 'none'
            - value: '2'
              newvalue: 'observer'
            - value: '3'
              newvalue: 'voter'
            - value: '4'
              newvalue: 'leader'
            - value: '5'
              newvalue: 'witness'
        - uuid: b4b00d2cf49e48608ff141bbb3c38f50
          name: 'AWA node status'
          mappings:
            - value: '1'
              newvalue: 'unknown'
            - value: '2'
              newvalue: 'online'
            - value: '3'
              newvalue: 'suspect'
            - value: '4'
              newvalue: 'offline'
            - value: '5'
              newvalue: 'left'
        - uuid: bd174a40cdc5409589190e2a45c91039
          name: 'AWA job state'
          mappings:
            - value: '1'
              newvalue: 'waiting'
            - value: '2'
              newvalue: 'running'
            - value: '3'
              newvalue: 'retrying'
            - value: '4'
              newvalue: 'paused'
            - value: '5'
              newvalue: 'unregistered'
            - value: '6'
              newvalue: 'failed'
            - value: '7'
              newvalue: 'lost'
            - value: '8'
              newvalue: 'overdue'
            - value: '9'
              newvalue: 'hanging'
            - value: '10'
              newvalue: 'unknown'
        - uuid: 55385f91302c413c83b901ab0b59de51
          name: 'AWA package state'
          mappings:
            - value: '1'
              newvalue: 'waiting'
            - value: '2'
              newvalue: 'starting'
            - value: '3'
              newvalue: 'running'
            - value: '4'
              newvalue: 'degraded'
            - value: '5'
              newvalue: 'halting'
            - value: '6'
              newvalue: 'halted'
            - value: '7'
              newvalue: 'failing'
            - value: '8'
              newvalue: 'failed'
            - value: '9'
              newvalue: 'blocked'
        - uuid: 28172a7265f34b0688139d0fb8d9f736
          name: 'AWA severity'
          mappings:
            - value: '1'
              newvalue: 'info'
            - value: '2'
              newvalue: 'warning'
            - value: '3'
              newvalue: 'critical'
        - uuid: 7c858c95d92a43ab8ffe1dd439d3c5ea
          name: 'AWA truth'
          mappings:
            - value: '1'
              newvalue: 'yes'
            - value: '2'
              newvalue: 'no'
    - uuid: 86a9a0f8f51f48adbf2e99214b98c987
      template: 'AWA notifications by SNMP'
      name: 'AWA notifications by SNMP'
      tags: [{tag: class, value: software}, {tag: target, value: awa}]
      description: 'The notifications that a server of a cluster sends. Zabbix assigns them to the host whose SNMP interface has the address of the sender.'
      groups:
        - name: Templates/Applications
      items:
        - uuid: 5ddd256ab96f4f1680fca9de83ddaecf
          name: 'AWA: notification awaNodeStatusChanged'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.1|awaNodeStatusChanged)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: 2a44168b4a5d4f668d97ff456c41865f
          name: 'AWA: notification awaLeaderChanged'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.2|awaLeaderChanged)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: dc3bea8b58cb4fd28109996b9366f9f3
          name: 'AWA: notification awaMasterChanged'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.3|awaMasterChanged)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: 6fb6806e30b1404aa6a6170e7a4e62c5
          name: 'AWA: notification awaQuorumLost'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.4|awaQuorumLost)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: 3807252966db4887b102b54d0baf27ca
          name: 'AWA: notification awaQuorumRegained'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.5|awaQuorumRegained)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: 9cc61112426641aba9b964f6a013abbf
          name: 'AWA: notification awaServiceStatusChanged'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.6|awaServiceStatusChanged)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: f0e35ef807114c389c21c95f841c512f
          name: 'AWA: notification awaPackageMoved'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.9|awaPackageMoved)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: 475eb486ba5e4ff3b64797c670129d59
          name: 'AWA: notification awaPackageFailed'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.10|awaPackageFailed)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: 6952005e1ee449c2a8366c2f965c75aa
          name: 'AWA: notification awaJobFailed'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.11|awaJobFailed)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: bf7167dea47c4ab5bdf33ebeca1e7592
          name: 'AWA: notification awaJobRecovered'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.12|awaJobRecovered)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: 643bb60fd9124f3d8d3ad9375efa3fa8
          name: 'AWA: notification awaNodeFenced'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.13|awaNodeFenced)([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
        - uuid: a4bf39eec2924a1b89176105bcb78371
          name: 'AWA: alert notifications'
          type: SNMP_TRAP
          key: 'snmptrap["(29537\.0\.1[456]|awaAlert(Raised|Cleared|sReset))([^0-9.]|$)"]'
          tags: [{tag: component, value: trap}]
          delay: '0'
          history: 2w
          trends: '0'
          value_type: LOG
          description: 'awaAlertRaised, awaAlertCleared and awaAlertsReset, as "STATE ID: MESSAGE". STATE is warning, critical, cleared or reset.'
          preprocessing:
            - type: JAVASCRIPT
              parameters:
                - |
                  // Reads the formats of snmptrapd and of the trap handlers of Zabbix, with or without the MIB.
                  function field(name, column) {
                    var match = value.match('(?:' + name + '|\\.1\\.4\\.1\\.' + column + ')\\.\\d+\\s+(?:= |type=\\d+\\s+value=)?(?:(?:Hex-)?STRING: |INTEGER: )?'
                      + '(?:"?((?:[0-9A-F]{2}\\s+){2,})|([^\\t\\n]*))');
                    if (!match) return '';
                    if (match[1]) return decodeURIComponent(match[1].replace(/\s/g, '').replace(/../g, '%$&'));
                    return match[2].replace(/^"|"$/g, '').replace(/\\(["\\])/g, '$1');
                  }
                  var kind = value.match(/29537\.0\.1[456]|awaAlert(Raised|Cleared|sReset)/)[0];
                  var state = /3|critical/.test(field('awaEventSeverity', 5)) ? 'critical' : 'warning';
                  if (/(15|Cleared)$/.test(kind)) state = 'cleared';
                  if (/(16|Reset)$/.test(kind)) state = 'reset';
                  return state + ' ' + field('awaEventAlert', 9) + ': ' + field('awaEventMessage', 7);
          triggers:
            - uuid: 6161a7d2b48442d391ee5a35dec918d1
              expression: 'find(/AWA notifications by SNMP/snmptrap["(29537\.0\.1[456]|awaAlert(Raised|Cleared|sReset))([^0-9.]|$)"],,"regexp","^warning")=1 and {$AWA.TRAP.EVENTS}=1'
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'find(/AWA notifications by SNMP/snmptrap["(29537\.0\.1[456]|awaAlert(Raised|Cleared|sReset))([^0-9.]|$)"],,"regexp","^cleared")=1'
              correlation_mode: TAG_VALUE
              correlation_tag: alert
              name: 'AWA: warning alert'
              event_name: 'AWA: {{ITEM.VALUE}.regsub(": (.*)", "\1")}'
              opdata: 'Received as a trap'
              type: MULTIPLE
              manual_close: 'YES'
              priority: WARNING
              tags:
                - {tag: alert, value: '{{ITEM.VALUE}.regsub(" ([^:]*)", "\1")}'}
                - {tag: scope, value: availability}
            - uuid: 3b632f56f6d14f7293958fd5af83b116
              expression: 'find(/AWA notifications by SNMP/snmptrap["(29537\.0\.1[456]|awaAlert(Raised|Cleared|sReset))([^0-9.]|$)"],,"regexp","^critical")=1 and {$AWA.TRAP.EVENTS}=1'
              recovery_mode: RECOVERY_EXPRESSION
              recovery_expression: 'find(/AWA notifications by SNMP/snmptrap["(29537\.0\.1[456]|awaAlert(Raised|Cleared|sReset))([^0-9.]|$)"],,"regexp","^cleared")=1'
              correlation_mode: TAG_VALUE
              correlation_tag: alert
              name: 'AWA: critical alert'
              event_name: 'AWA: {{ITEM.VALUE}.regsub(": (.*)", "\1")}'
              opdata: 'Received as a trap'
              type: MULTIPLE
              manual_close: 'YES'
              priority: HIGH
              tags:
                - {tag: alert, value: '{{ITEM.VALUE}.regsub(" ([^:]*)", "\1")}'}
                - {tag: scope, value: availability}
      macros:
        - macro: '{$AWA.TRAP.EVENTS}'
          value: '0'
          description: '1 opens a problem for each awaAlertRaised. Keep 0 if Zabbix also polls the cluster, or you get each problem twice.'
  triggers:
    - uuid: a181a603769c4f98ad927e7367c7aa51
      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and count(/AWA by SNMP/awa.silence,#3,"eq","2")=3 and last(/AWA by SNMP/awa.maintenance)=0'
      name: 'AWA: the whole cluster is unreachable'
      opdata: 'Nodes online at the last answer: {ITEM.LASTVALUE1}'
      priority: DISASTER
      tags: [{tag: scope, value: availability}]
      description: 'No server in the host group AWA.GROUP answers.'
    - uuid: edc8245f45344c6db29c6b8e1d62e2a5
      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and count(/AWA by SNMP/awa.silence,#3,"regexp","[12]")=3 and last(/AWA by SNMP/awa.maintenance)=1'
      name: 'AWA: the cluster is unobserved during maintenance'
      opdata: 'Nodes online at the last answer: {ITEM.LASTVALUE1}'
      priority: WARNING
      tags: [{tag: scope, value: notice}]
      description: 'This server is in maintenance, and Zabbix reaches no other one. To avoid this, link the template to all servers, and set AWA.GROUP.'
    - uuid: b33aed8f3134496783dc39f9a7c95783
      expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and min(/AWA by SNMP/awa.silence,3m)=3 and last(/AWA by SNMP/awa.maintenance)=0'
      name: 'AWA: this server does not answer, but others do'
      opdata: 'Nodes online at the last answer: {ITEM.LASTVALUE1}'
      priority: WARNING
      tags: [{tag: scope, value: availability}]
      description: 'More nodes are online than Zabbix can poll. Check the SNMP settings and the firewall of this server.'
    - uuid: bb3da7b8c24c42e381c99e3e1d5973e3
      expression: 'count(/AWA by SNMP/awa.cluster.severity,#3,"eq","3")=3 and (max(/AWA by SNMP/awa.problem.count,#4)=0 or nodata(/AWA by SNMP/awa.problem.count,3m)=1) and nodata(/AWA by SNMP/awa.cluster.online,2m)=0'
      name: 'AWA: the cluster has a critical problem'
      opdata: 'Severity: {ITEM.LASTVALUE1}'
      priority: AVERAGE
      tags: [{tag: scope, value: availability}]
      description: 'Raised only if the list of problems cannot be read. See the items "worst problem" and "alarms".'
      dependencies:
        - name: 'AWA: no server answers'
          expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
    - uuid: dda7617c51e145ad8225e33553b41d7d
      expression: 'count(/AWA by SNMP/awa.cluster.severity,#3,"eq","2")=3 and (max(/AWA by SNMP/awa.problem.count,#4)=0 or nodata(/AWA by SNMP/awa.problem.count,3m)=1) and nodata(/AWA by SNMP/awa.cluster.online,2m)=0'
      name: 'AWA: the cluster has a warning'
      opdata: 'Severity: {ITEM.LASTVALUE1}'
      priority: WARNING
      tags: [{tag: scope, value: availability}]
      description: 'Raised only if the list of problems cannot be read. See the items "worst problem" and "alarms".'
      dependencies:
        - name: 'AWA: no server answers'
          expression: 'nodata(/AWA by SNMP/awa.cluster.online,2m)=1 and last(/AWA by SNMP/awa.silence)=1 and last(/AWA by SNMP/awa.maintenance)=0'
  graphs:
    - uuid: 7e92f32e28ae4c1e895f641ce9365b3b
      name: 'AWA: nodes by state'
      type: STACKED
      graph_items:
        - sortorder: '0'
          color: 1A7C11
          item:
            host: 'AWA by SNMP'
            key: awa.cluster.online
        - sortorder: '1'
          color: F63100
          item:
            host: 'AWA by SNMP'
            key: awa.cluster.suspect
        - sortorder: '2'
          color: A54F10
          item:
            host: 'AWA by SNMP'
            key: awa.cluster.offline
        - sortorder: '3'
          color: FC6EA3
          item:
            host: 'AWA by SNMP'
            key: awa.cluster.left
        - sortorder: '4'
          color: 6C59DC
          item:
            host: 'AWA by SNMP'
            key: awa.cluster.unknown
