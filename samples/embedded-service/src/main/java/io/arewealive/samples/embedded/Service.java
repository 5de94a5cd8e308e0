package io.arewealive.samples.embedded;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.configuration2.CompositeConfiguration;
import org.apache.commons.configuration2.Configuration;
import org.apache.commons.configuration2.EnvironmentConfiguration;
import org.apache.commons.configuration2.XMLConfiguration;
import org.apache.commons.configuration2.ex.ConfigurationException;
import org.apache.commons.configuration2.io.FileHandler;
import org.hsqldb.jdbc.JDBCDataSource;

/**
 * A plain web service with an embedded AWA node. {@code GET /} returns the instances of the service and their states, and {@code GET /sql}
 * returns the node table from HSQLDB. The MBeans and the SNMP agent need no code, only awa-jmx, awa-snmp and {@code service.xml}.
 */
public final class Service implements AutoCloseable {

    private final JDBCDataSource database = new JDBCDataSource();
    private final HttpServer http;
    private final Awa awa;

    Service(String name, int httpPort, int awaPort, String... seeds) throws IOException, ConfigurationException {
        database.setUrl("jdbc:hsqldb:mem:" + name);
        database.setUser("SA");
        database.setPassword("");
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), httpPort), 0);
        AwaBuilder builder = Awa.builder()
                .resource(Configuration.class, settings())
                .store(database) // AWA writes the node table to this database through JPA
                .name(name)
                .port(awaPort);
        awa = (seeds.length == 0 ? builder.first() : builder.join(seeds)).start();
        http.createContext("/", this::showStatus);
        http.createContext("/sql", this::showTable);
        http.start();
    }

    /** Returns the settings of the service. Environment variables override the XML file. */
    private static Configuration settings() throws ConfigurationException {
        var file = new XMLConfiguration();
        new FileHandler(file).load(Service.class.getResource("/service.xml"));
        return new CompositeConfiguration(List.of(new EnvironmentConfiguration(), file));
    }

    private void showStatus(HttpExchange exchange) throws IOException {
        String nodes = awa.status().nodes().stream()
                .map(node -> node.name() + " " + node.state().title() + "\n")
                .collect(Collectors.joining());
        respond(exchange, 200, nodes);
    }

    private void showTable(HttpExchange exchange) throws IOException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT name, host, port FROM awa_nodes ORDER BY name")) {
            var text = new StringBuilder();
            while (rows.next()) {
                text.append(rows.getString("name") + " " + rows.getString("host") + ":" + rows.getInt("port") + "\n");
            }
            respond(exchange, 200, text.toString());
        } catch (SQLException e) {
            respond(exchange, 503, "cannot read awa_nodes (" + e.getMessage() + "); try again after startup\n");
        }
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        try (exchange) {
            exchange.getResponseBody().write(body);
        }
    }

    /** Leaves the cluster gracefully. */
    @Override
    public void close() {
        http.stop(0);
        awa.close();
    }

    /** Arguments: name, HTTP port, AWA port, and for all but the first instance the {@code HOST:PORT} of a running one. */
    public static void main(String... args) throws IOException, ConfigurationException {
        if (args.length < 3) {
            System.err.println("arguments: NAME HTTP_PORT AWA_PORT [HOST:PORT...]");
            System.exit(64);
        }
        var seeds = Arrays.copyOfRange(args, 3, args.length);
        var service = new Service(args[0], Integer.parseInt(args[1]), Integer.parseInt(args[2]), seeds);
        Runtime.getRuntime().addShutdownHook(new Thread(service::close));
    }
}
