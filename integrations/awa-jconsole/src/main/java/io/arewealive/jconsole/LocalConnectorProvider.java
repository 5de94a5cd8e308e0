package io.arewealive.jconsole;

import java.io.IOException;
import java.net.MalformedURLException;
import java.util.Map;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXConnectorProvider;
import javax.management.remote.JMXProviderException;
import javax.management.remote.JMXServiceURL;

/**
 * Connects JConsole to the local node that {@code awa jconsole} has selected.
 *
 * <p>JConsole accepts a password only in its dialog, and other users can read a command line. The command therefore
 * passes {@link #URL} to JConsole, and puts the real address and the login into environment variables.
 */
public final class LocalConnectorProvider implements JMXConnectorProvider {

    private static final String PROTOCOL = "awa";

    /** The placeholder address that JConsole connects to. The real address is in {@link #URL_VARIABLE}. */
    public static final String URL = "service:jmx:" + PROTOCOL + "://127.0.0.1";

    /** The environment variable with the JMX service URL of the node. */
    public static final String URL_VARIABLE = "JCONSOLE_AWA_URL";

    /** The environment variable with the user name, which is empty if the node needs no login. */
    public static final String USER_VARIABLE = "JCONSOLE_AWA_USER";

    /** The environment variable with the password. */
    public static final String PASSWORD_VARIABLE = "JCONSOLE_AWA_PASSWORD";

    private final Map<String, String> variables;

    /** Creates the provider. The JDK calls this constructor through the service loader. */
    public LocalConnectorProvider() {
        this(System.getenv());
    }

    LocalConnectorProvider(Map<String, String> variables) {
        this.variables = variables;
    }

    /**
     * Returns a connector that is already connected. JConsole would otherwise demand TLS, although the connection does
     * not leave this host.
     */
    @Override
    @SuppressWarnings("BanJNDI") // the address comes from the user's own launcher
    public JMXConnector newJMXConnector(JMXServiceURL address, Map<String, ?> environment) throws IOException {
        if (!address.getProtocol().equals(PROTOCOL)) {
            // This exception makes the JDK try its next provider.
            throw new MalformedURLException("unsupported protocol: " + address.getProtocol());
        }
        String url = variables.get(URL_VARIABLE);
        if (url == null) {
            throw new JMXProviderException(URL_VARIABLE + " is not set; start JConsole with: awa jconsole");
        }
        String user = variables.getOrDefault(USER_VARIABLE, "");
        String[] credentials = {user, variables.getOrDefault(PASSWORD_VARIABLE, "")};
        Map<String, String[]> login = user.isEmpty() ? Map.of() : Map.of(JMXConnector.CREDENTIALS, credentials);
        return JMXConnectorFactory.connect(new JMXServiceURL(url), login);
    }
}
