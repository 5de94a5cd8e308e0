package io.arewealive.benchmarks.startup;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.server.RMIServerSocketFactory;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import javax.management.remote.JMXAuthenticator;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.rmi.RMIConnectorServer;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.Subject;
import org.jgroups.JChannel;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.NAKACK4;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UNICAST4;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.util.DefaultSocketFactory;

/**
 * The least that a server has to do at its start: it loads the keys in its working directory, if there are any, and starts TLS, JGroups and a
 * JMX connector. Then it prints {@code READY} and the address of the connector.
 *
 * <p>Arguments: its port, the port of the member to join or its own, and the JMX password. Further arguments are ignored.
 */
public final class FloorServer {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int JOIN_TIMEOUT_MILLIS = 10_000;

    private FloorServer() {}

    /** Runs until stdin is closed. */
    public static void main(String... args) throws Exception {
        int port = Integer.parseInt(args[0]);
        int seed = Integer.parseInt(args[1]);
        JChannel channel = channel(port, seed).name("floor-" + port).connect("floor");
        if (seed != port && channel.getView().size() < 2) {
            System.err.println("did not join the member on port " + seed);
            System.exit(1);
        }
        System.out.println("READY " + startConnector(args[2]));
        System.in.readAllBytes();
        channel.close();
        System.exit(0);
    }

    private static JChannel channel(int port, int seed) throws Exception {
        var tcp = new TCP();
        tcp.setBindAddress(LOOPBACK);
        tcp.setBindPort(port);
        tcp.setPortRange(0);
        tcp.tcpNodelay(true);
        tcp.setSockConnTimeout(JOIN_TIMEOUT_MILLIS);
        tcp.setPeerAddrReadTimeout(JOIN_TIMEOUT_MILLIS);
        Path keyFile = Path.of("cluster.p12");
        if (Files.exists(keyFile)) {
            var sockets = new DefaultSocketFactory(tls(keyFile));
            sockets.setServerSocketConfigurator(socket -> ((SSLServerSocket) socket).setNeedClientAuth(true));
            tcp.setSocketFactory(sockets);
        }
        var discovery = new TCPPING();
        discovery.setInitialHosts(List.of(new InetSocketAddress(LOOPBACK, seed)));
        discovery.setPortRange(0);
        GMS membership = new GMS().printLocalAddress(false).setJoinTimeout(seed == port ? 1 : JOIN_TIMEOUT_MILLIS);
        var channel = new JChannel(tcp, discovery, new MERGE3(), new NAKACK4(), new UNICAST4(), membership);
        tcp.getDiagnosticsHandler().setEnabled(false);
        return channel;
    }

    private static SSLContext tls(Path keyFile) throws IOException, GeneralSecurityException {
        char[] password = Files.readString(Path.of("cluster.password")).strip().toCharArray();
        var store = KeyStore.getInstance(keyFile.toFile(), password);
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var tls = SSLContext.getInstance("TLSv1.3");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return tls;
    }

    private static JMXServiceURL startConnector(String password) throws IOException {
        System.setProperty("java.rmi.server.hostname", LOOPBACK.getHostAddress());
        RMIServerSocketFactory sockets = port -> new ServerSocket(port, 0, LOOPBACK);
        JMXAuthenticator authenticator = credentials -> {
            if (!password.equals(credentials)) {
                throw new SecurityException("wrong password");
            }
            return new Subject();
        };
        var connector = new RMIConnectorServer(
                new JMXServiceURL("rmi", LOOPBACK.getHostAddress(), 0),
                Map.of(
                        RMIConnectorServer.RMI_SERVER_SOCKET_FACTORY_ATTRIBUTE,
                        sockets,
                        RMIConnectorServer.AUTHENTICATOR,
                        authenticator),
                ManagementFactory.getPlatformMBeanServer());
        connector.start();
        return connector.getAddress();
    }
}
