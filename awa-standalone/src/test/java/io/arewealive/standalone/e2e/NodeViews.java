package io.arewealive.standalone.e2e;

import io.arewealive.jmx.Server;
import io.arewealive.status.NodeStatus;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.remote.JMXConnector;

/** Reads the state of each node, and its start time, from every view of a server that {@link Readers} has prepared. */
final class NodeViews {

    private static final String NODE_TABLE = ".1.2.1";
    private static final List<String> SNMP_STATES = List.of("", "unknown", "online", "suspect", "offline", "left");

    private final HttpClient client = HttpClient.newHttpClient();

    /** The state of a node. The time is cut to tenths of a second, which is the resolution of SNMP. */
    record State(String word, Instant since) {
        State {
            since = Instant.ofEpochMilli(since.toEpochMilli() / 100 * 100);
        }
    }

    /** Returns the states by node name, for each view. */
    Map<String, Map<String, State>> of(LaunchedServer server) throws IOException, InterruptedException, JMException {
        return Map.of(
                "Java", ofJava(server),
                "JSON", ofJson(server.status()),
                "JMX", ofJmx(server),
                "SNMP", ofSnmp(server),
                "HTTP", ofHttp(server));
    }

    static Map<String, State> ofJava(LaunchedServer server) {
        Map<String, State> states = new TreeMap<>();
        try (Server connection = server.connect()) {
            for (NodeStatus node : connection.status().nodes()) {
                states.put(node.name(), new State(node.state().word(), node.since()));
            }
        }
        return states;
    }

    private static Map<String, State> ofJson(JsonObject status) {
        Map<String, State> states = new TreeMap<>();
        for (JsonObject node : status.getJsonArray("nodes").getValuesAs(JsonObject.class)) {
            states.put(
                    node.getString("name"),
                    new State(node.getString("status"), Instant.parse(node.getString("since"))));
        }
        return states;
    }

    private static Map<String, State> ofJmx(LaunchedServer server) throws IOException, JMException {
        Map<String, State> states = new TreeMap<>();
        try (JMXConnector connector = Beans.connect(server.data(), "monitor")) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();
            ObjectName cluster = beans.queryNames(new ObjectName("io.arewealive:type=Cluster,*"), null)
                    .iterator()
                    .next();
            for (Object each : (Object[]) beans.getAttribute(cluster, "Nodes")) {
                var node = (CompositeData) each;
                states.put((String) node.get("name"), new State((String) node.get("status"), Instant.parse((String)
                        node.get("since"))));
            }
        }
        return states;
    }

    private static Map<String, State> ofSnmp(LaunchedServer server) {
        Map<String, String> table = Agent.of(server).walk(NODE_TABLE);
        Map<String, State> states = new TreeMap<>();
        String names = NODE_TABLE + ".2.";
        table.forEach((oid, name) -> {
            if (oid.startsWith(names)) {
                String index = oid.substring(names.length());
                String word = SNMP_STATES.get(Integer.parseInt(table.get(NODE_TABLE + ".5." + index)));
                states.put(Agent.text(name), new State(word, Agent.time(table.get(NODE_TABLE + ".11." + index))));
            }
        });
        return states;
    }

    private Map<String, State> ofHttp(LaunchedServer server) throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(Readers.page(server, "/status.json")).build();
        String body = client.send(request, HttpResponse.BodyHandlers.ofString()).body();
        return ofJson(Json.createReader(new StringReader(body)).readObject());
    }
}
