package io.arewealive.snmp.agent;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import java.io.IOException;
import java.util.OptionalInt;

/**
 * The address on which an agent listens.
 *
 * @param host a local address; {@code 0.0.0.0} and {@code ::} stand for all
 * @param port the configured port; empty for the first free one from 1161 to 1170
 */
public record ListenAddress(String host, OptionalInt port) {

    /** The first port to try if none is configured. */
    static final int FIRST_PORT = 1161;

    private static final int LAST_PORT = 1170;

    /**
     * Opens a socket for this address. If the machine does not have the address yet, the socket waits for it, and the status reports this.
     *
     * @throws StartException if the port is in use, or this process may not use it
     */
    Socket open(Agent.Host owner) {
        int last = port.orElse(LAST_PORT);
        for (int candidate = port.orElse(FIRST_PORT); candidate <= last; candidate++) {
            try {
                var socket = new Socket(candidate, owner.threads());
                try {
                    new AddressBinder(this, socket, owner.node(), owner.problemListener()).start();
                    return socket;
                } catch (IOException e) {
                    socket.close();
                    throw e;
                }
            } catch (IOException e) {
                if (!AddressBinder.isTaken(e, candidate)) {
                    throw new StartException(
                            Reason.INCOMPLETE,
                            "the SNMP agent cannot listen on " + host + ", port " + candidate + ": " + e.getMessage()
                                    + "; set awa.snmp.port to 1024 or more, or permit the process to use this port",
                            e);
                }
            }
        }
        throw new StartException(
                Reason.PORT_IN_USE,
                "UDP port " + (port.isPresent() ? "" : FIRST_PORT + " to ") + last + " on " + host
                        + " is in use; set awa.snmp.port to a free one, or end the process that uses it");
    }
}
