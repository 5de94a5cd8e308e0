package io.arewealive.jmx;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.management.Attribute;
import javax.management.InstanceNotFoundException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * A connection to the MBeans of one node. A broken connection is not re-established. Every call has a timeout.
 * Thread-safe.
 */
final class Connection implements AutoCloseable {

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private static final Pattern REGISTRY = Pattern.compile("/jndi/rmi://([^/]+)/.*");

    private final String server;
    private final BeanSearch search;
    private final Deadlines deadlines;
    private final JMXConnector connector;
    private final MBeanServerConnection connection;
    private volatile ObjectName cluster;

    private Connection(String server, BeanSearch search, Deadlines calls, JMXConnector connector) throws Exception {
        this.server = server;
        this.search = search;
        this.deadlines = calls;
        this.connector = connector;
        this.connection = connector.getMBeanServerConnection();
        this.cluster = search.cluster(connection, server);
    }

    static Connection open(RemoteServer to, BeanSearch search, Duration timeout) {
        JMXServiceURL url = to.address();
        var server = label(url);
        var calls = new Deadlines(server);
        try {
            return calls.callWithin("connect", timeout, () -> {
                var connector = connect(url, environment(to, timeout));
                try {
                    var opened = new Connection(server, search, calls, connector);
                    calls.requireOpen();
                    return opened;
                } catch (Exception e) {
                    connector.close();
                    throw e;
                }
            });
        } catch (RuntimeException e) {
            calls.close();
            throw e;
        }
    }

    /** Reads attributes in one call, so that their values are consistent, and returns them by name. */
    Map<String, Object> attributes(String type, List<String> names, Duration timeout) {
        return call("read " + type, type, timeout, bean -> {
            var values = new HashMap<String, Object>();
            for (Attribute attribute :
                    connection.getAttributes(bean, names.toArray(new String[0])).asList()) {
                values.put(attribute.getName(), attribute.getValue());
            }
            return values;
        });
    }

    Object invoke(String type, String operation, Duration timeout, Object... arguments) {
        var signature = Arrays.stream(arguments)
                .map(argument -> argument.getClass().getName())
                .toArray(String[]::new);
        return call(operation, type, timeout, bean -> connection.invoke(bean, operation, arguments, signature));
    }

    /** Returns a thread dump of the server's JVM. */
    String threads(Duration timeout) {
        return deadlines.callWithin(
                "create a thread dump",
                timeout,
                () -> ThreadText.of(ManagementFactory.newPlatformMXBeanProxy(
                        connection, ManagementFactory.THREAD_MXBEAN_NAME, ThreadMXBean.class)));
    }

    @Override
    public void close() {
        try {
            deadlines.callWithin("close", CLOSE_TIMEOUT, () -> {
                connector.close();
                return true;
            });
        } catch (RemoteAwaException e) {
            // The server has exited or hangs. Nothing remains to be closed on the client side.
        } finally {
            deadlines.close();
        }
    }

    private <T> T call(String what, String type, Duration timeout, Call<T> call) {
        return deadlines.callWithin(what, timeout, () -> {
            try {
                return call.invoke(BeanSearch.sibling(cluster, type));
            } catch (InstanceNotFoundException e) {
                cluster = search.cluster(connection, server);
                return call.invoke(BeanSearch.sibling(cluster, type));
            }
        });
    }

    /** Returns the host and port, for messages. */
    private static String label(JMXServiceURL url) {
        var registry = REGISTRY.matcher(url.getURLPath());
        if (registry.matches()) {
            return registry.group(1);
        }
        return url.getPort() > 0 ? url.getHost() + ":" + url.getPort() : url.getHost();
    }

    @SuppressWarnings("BanJNDI") // the address comes only from the caller, who chose this server
    private static JMXConnector connect(JMXServiceURL url, Map<String, Object> environment) throws IOException {
        return JMXConnectorFactory.connect(url, environment);
    }

    private static Map<String, Object> environment(RemoteServer to, Duration timeout) {
        var environment = new HashMap<String, Object>();
        environment.put("jmx.remote.x.client.connection.check.period", 0L);
        environment.put("com.sun.jndi.rmi.factory.socket", new BoundedSockets((int) timeout.toMillis(), to.tls()));
        environment.put(JMXConnectorFactory.DEFAULT_CLASS_LOADER, Connection.class.getClassLoader());
        if (!to.user().isEmpty()) {
            environment.put(JMXConnector.CREDENTIALS, new String[] {to.user(), to.password()});
        }
        return environment;
    }

    /** A call to an MBean. */
    @FunctionalInterface
    private interface Call<T> {
        T invoke(ObjectName bean) throws Exception;
    }
}
