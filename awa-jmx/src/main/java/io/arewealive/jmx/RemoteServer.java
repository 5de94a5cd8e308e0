package io.arewealive.jmx;

import java.net.MalformedURLException;
import javax.management.remote.JMXServiceURL;

/**
 * The address of a server's JMX connector and the credentials for it.
 *
 * @param url {@code service:jmx:…}, or {@code host:port} for a connector behind an RMI registry
 * @param user the user name; empty for a connector without authentication
 * @param password the password of the user
 * @param tls whether the RMI registry uses TLS. If true, a registry without TLS is rejected. The trusted certificates
 *     come from the JVM: from {@code javax.net.ssl.trustStore}, or from the default {@code SSLContext}. The JDK's RMI
 *     sockets support no other setting
 */
public record RemoteServer(String url, String user, String password, boolean tls) {

    /** Creates an address without TLS. */
    public RemoteServer(String url, String user, String password) {
        this(url, user, password, false);
    }

    /**
     * Returns the address as a service URL.
     *
     * @throws IllegalArgumentException if the address is invalid
     */
    JMXServiceURL address() {
        try {
            return new JMXServiceURL(
                    url.startsWith("service:") ? url : "service:jmx:rmi:///jndi/rmi://" + url + "/jmxrmi");
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(
                    "\"" + url
                            + "\" is not a valid JMX address; use host:port or"
                            + " service:jmx:rmi:///jndi/rmi://host:port/jmxrmi",
                    e);
        }
    }

    /** Returns the user name and address, but not the password. */
    @Override
    public String toString() {
        return user.isEmpty() ? url : user + "@" + url;
    }
}
