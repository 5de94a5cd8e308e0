package io.arewealive.core.process.guard;

import java.util.regex.Pattern;

/**
 * The address at which a node receives exit notices.
 *
 * @param host a host name or an address
 * @param port the cluster port of the node
 */
public record GuardEndpoint(String host, int port) {

    /**
     * Matches the text that a shell and its programs always interpret as a host, and never as an option or shell
     * syntax.
     */
    private static final Pattern HOST = Pattern.compile("[0-9A-Za-z:][0-9A-Za-z.:%_-]*");

    /** Returns whether a shell can safely connect to this host. */
    public boolean isSafeForShell() {
        return HOST.matcher(host).matches();
    }

    @Override
    public String toString() {
        return host + " " + port;
    }
}
