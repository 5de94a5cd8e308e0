package io.arewealive.standalone.text;

import static io.arewealive.testkit.Statuses.cluster;
import static io.arewealive.testkit.Statuses.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.JobStatus;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import io.arewealive.testkit.Statuses;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the generated text. {@code testing/system/collectors} loads such objects into a real Nagios and a real Icinga. */
class NagiosObjectsTest {

    private static final Map<Character, NodeState> STATES = Map.of(
            '+',
            NodeState.ONLINE,
            '~',
            NodeState.SUSPECT,
            '-',
            NodeState.OFFLINE,
            '.',
            NodeState.LEFT,
            '?',
            NodeState.UNKNOWN);
    private static final NagiosObjects ONE =
            NagiosObjects.of(cluster(List.of(node("db-1", NodeState.ONLINE, ""))), List.of("db-1:1161", "db-2:1161"));

    @Test
    void createsNagiosHostsAndClusterService() {
        assertEquals("""
                # The cluster orders, by awa nagios config.
                define command {
                    command_name  awa-orders
                    command_line  $USER1$/check_awa --conf /etc/awa-snmp --cluster orders -H $ARG1$ $ARG2$
                }
                define host {
                    use            generic-host
                    host_name      db-1
                    address        db-1.example.com
                    check_command  awa-orders!db-1:1161,db-2:1161!--node db-1
                    parents        awa-orders
                    notification_options d,r
                    check_interval 1
                    retry_interval 1
                    max_check_attempts 2
                    contact_groups +admins
                    flap_detection_enabled 0
                }
                define host {
                    use            generic-host
                    host_name      awa-orders
                    address        127.0.0.1
                    check_command  awa-orders!db-1:1161,db-2:1161!-w offline=999999 --quorum ok
                    check_interval 1
                    retry_interval 1
                    max_check_attempts 2
                    contact_groups +admins
                    flap_detection_enabled 0
                }
                define service {
                    use                 generic-service
                    host_name           awa-orders
                    service_description AWA
                    check_command       awa-orders!db-1:1161,db-2:1161!--except-offline db-1
                    check_interval      1
                    retry_interval      1
                    max_check_attempts  2
                    flap_detection_enabled 0
                }""", String.join("\n", ONE.nagios()));
    }

    @Test
    void createsIcingaObjectsWithSeparateLimitsForHostAndService() {
        assertEquals("""
                // The cluster orders, by awa nagios config --icinga.
                object CheckCommand "awa-orders" {
                  command = [ PluginDir + "/check_awa" ]
                  arguments = {
                    "--conf" = "/etc/awa-snmp"
                    "--cluster" = "orders"
                    "-H" = "$awa_hosts$"
                    "--node" = "$awa_node$"
                    "--except-offline" = "$awa_except_offline$"
                    "--except" = "$awa_except$"
                    "--service" = "$awa_service$"
                    "--job" = "$awa_job$"
                    "--package" = "$awa_package$"
                    "--health" = "$awa_health$"
                    "--dependent" = { set_if = "$awa_dependent$" }
                    "--nodes-only" = { set_if = "$awa_nodes_only$" }
                    "--quorum" = "$awa_quorum$"
                    "-w" = "$awa_warning$"
                    "-c" = "$awa_critical$"
                    "--min-online" = "$awa_min_online$"
                  }
                }
                object CheckCommand "awa-orders-answers" {
                  import "awa-orders"
                  arguments += {
                    "-w" = "offline=999999"
                    "--quorum" = "ok"
                  }
                }
                object Host "db-1" {
                  check_command = "awa-orders"
                  address = "db-1.example.com"
                  vars.awa_hosts = "db-1:1161,db-2:1161"
                  vars.awa_node = "db-1"
                  vars.notification["mail"] = { groups = [ "icingaadmins" ] }
                  check_interval = 1m
                  retry_interval = 30s
                }
                object Host "awa-orders" {
                  check_command = "awa-orders-answers"
                  vars.awa_hosts = "db-1:1161,db-2:1161"
                  vars.notification["mail"] = { groups = [ "icingaadmins" ] }
                  check_interval = 30s
                  retry_interval = 30s
                }
                object Service "awa" {
                  host_name = "awa-orders"
                  check_command = "awa-orders"
                  vars.awa_hosts = "db-1:1161,db-2:1161"
                  vars.awa_except_offline = "db-1"
                  check_interval = 1m
                  retry_interval = 30s
                }
                apply Dependency "awa-orders" to Host {
                  parent_host_name = "awa-orders"
                  ignore_soft_states = false
                  assign where host.check_command == "awa-orders" && host.vars.awa_node
                }
                apply Dependency "awa-orders" to Service {
                  parent_host_name = "awa-orders"
                  ignore_soft_states = false
                  assign where host.name == "awa-orders" && service.name == "awa"
                }""", String.join("\n", ONE.icinga()));
    }

    @Test
    void clusterCheckLeavesOutExactlyTheObjectsWithTheirOwnCheck() {
        ClusterStatus status = Examples.addTo(cluster(List.of()));
        List<JobStatus> jobs = Stream.concat(
                        Stream.of("a;b", "Outer$Inner.run"),
                        IntStream.range(0, 1_000).mapToObj(i -> "report-" + i))
                .map(name -> JobStatus.COLUMNS.with(status.jobs().get(0), Map.of("name", name)))
                .toList();

        List<String> lines = NagiosObjects.of(status.with(Section.JOBS, jobs), List.of("db-1"))
                .nagios();

        String own = lines.stream()
                .filter(line -> line.endsWith(" --dependent"))
                .map(line -> line.replaceAll(".*!--(.*) (.*) --dependent", "$1:$2"))
                .collect(Collectors.joining(","));
        assertTrue(own.startsWith("package:db,service:shop,job:report-0,") && own.length() <= 6_000, own);
        assertTrue(lines.contains("    check_command       awa-orders!db-1!--except " + own));
    }

    @Test
    void healthCheckGetsOneServiceForAllNodes() {
        ClusterStatus status = cluster(List.of())
                .with(
                        Section.HEALTH_CHECKS,
                        List.of(
                                Examples.queueDown("web-1", Severity.CRITICAL, ""),
                                Examples.queueDown("web-2", Severity.CRITICAL, "")));

        List<String> commands = NagiosObjects.of(status, List.of("db-1")).nagios().stream()
                .filter(line -> line.contains("check_command") && line.contains("queue"))
                .toList();

        assertEquals(
                List.of(
                        "    check_command       awa-orders!db-1!--except health:queue",
                        "    check_command       awa-orders!db-1!--health queue --dependent"),
                commands);
    }

    @Test
    void disablesFlapDetectionForEveryHostAndService() {
        ClusterStatus status = Examples.addTo(cluster(List.of(node("db-1", NodeState.ONLINE, ""))));

        List<String> lines = NagiosObjects.of(status, List.of("db-1")).nagios();

        assertEquals(
                lines.stream().filter(line -> line.contains(" generic-")).count(),
                lines.stream().filter("    flap_detection_enabled 0"::equals).count());
    }

    @Test
    void putsIpv6AddressInBracketsBeforePort() {
        var node = NodeStatus.unknown(
                new NodeId(new UUID(1, 6)), "db-6", "fd00::6", 7800, Lifetime.PERMANENT, Statuses.NOON, "");

        List<String> lines = NagiosObjects.of(cluster(List.of(node)), List.of()).icinga();

        assertTrue(lines.contains("  address6 = \"fd00::6\""), lines::toString);
        assertTrue(lines.contains("  vars.awa_hosts = \"[fd00::6]\""), lines::toString);
    }

    @Test
    void queriesFirstThreeNodesByDefault() {
        List<String> names = List.of("db-1", "db-2", "db-3", "db-4");

        var objects = NagiosObjects.of(
                cluster(names.stream()
                        .map(name -> node(name, NodeState.ONLINE, ""))
                        .toList()),
                List.of());

        assertEquals("db-1.example.com,db-2.example.com,db-3.example.com", objects.hosts());
    }

    @Test
    void prefersOnlineNodesAndSkipsUnknownOnes() {
        assertEquals(
                "db-5.example.com,db-4.example.com,db-3.example.com", queriedHosts("?db-1 .db-2 -db-3 ~db-4 +db-5"));
        assertEquals("db-3.example.com,db-4.example.com,db-5.example.com", queriedHosts("-db-2 +db-3 +db-4 +db-5"));
        assertEquals("db-4.example.com,db-2.example.com", queriedHosts("?db-1 -db-2 ?db-3 +db-4"));
    }

    @Test
    void queriesUnknownNodesIfThereAreNoOthers() {
        assertEquals("db-1.example.com,db-2.example.com,db-3.example.com", queriedHosts("?db-1 ?db-2 ?db-3 ?db-4"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "db-1",
                "db-1.example.com:1162",
                "10.0.0.1:1",
                "[::1]",
                "[fd00::6]:65535",
                "[fe80::1%eth0]:1161",
                "[::ffff:10.0.0.1]"
            })
    void acceptsHostWithAndWithoutPort(String host) {
        assertEquals(host, NagiosObjects.requireAgent(host));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " db-1",
                "db-9:x;id",
                "x;id",
                "db-1:",
                ":1161",
                "db-1:0",
                "db-1:65536",
                "db-1:99999999999999999999",
                "db-1:+80",
                "db-1:1161:1162",
                "::1",
                "[::1",
                "::1]",
                "[]",
                "[db-1]",
                "[db-1:x]",
                "[::1]1161",
                "[::1]:",
                "[::1]:1161x",
                "[::1;id]:1161",
                "[[::1]]",
                "db-1!-x",
                "$(id)",
                "db-1\ndb-2",
                "db-1\n",
                "db-1:1161\n"
            })
    void rejectsInvalidAgentWithRule(String host) {
        var failure = assertThrows(IllegalArgumentException.class, () -> NagiosObjects.requireAgent(host));

        assertTrue(failure.getMessage().contains("\"" + host + "\""), failure::getMessage);
        assertTrue(failure.getMessage().contains("HOST, HOST:PORT, [IPV6] or [IPV6]:PORT"), failure::getMessage);
    }

    @Test
    void instancesGetNoHostThatADeploymentWouldEnd() {
        NodeStatus instance =
                NodeStatus.COLUMNS.with(node("shop-7f9c", NodeState.ONLINE, ""), Map.of("lifetime", "ephemeral"));

        var objects = NagiosObjects.of(cluster(List.of(instance)), List.of("shop.test"));

        assertFalse((objects.nagios() + " " + objects.icinga()).contains("shop-7f9c"));
        assertTrue(objects.nagios().contains("    check_command       awa-orders!shop.test"));
    }

    @Test
    void instancesAreQueriedOnlyIfThereIsNoPermanentNode() {
        NodeStatus server = node("monitor", NodeState.ONLINE, "");
        NodeStatus instance =
                NodeStatus.COLUMNS.with(node("shop", NodeState.ONLINE, ""), Map.of("lifetime", "ephemeral"));

        assertEquals(
                server.host(),
                NagiosObjects.of(cluster(List.of(instance, server)), List.of()).hosts());
        assertEquals(
                instance.host(),
                NagiosObjects.of(cluster(List.of(instance)), List.of()).hosts());
    }

    /** Returns the hosts that are queried for nodes that are online (+), suspect (~), offline (-), left (.) or unknown (?). */
    private static String queriedHosts(String nodes) {
        List<NodeStatus> rows = Stream.of(nodes.split(" "))
                .map(each -> node(each.substring(1), STATES.get(each.charAt(0)), ""))
                .toList();
        return NagiosObjects.of(cluster(rows), List.of()).hosts();
    }
}
