package io.arewealive.standalone.control;

import io.arewealive.jmx.RemoteServer;
import io.arewealive.jmx.Server;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Finds running servers. */
public interface Servers {

    /**
     * Returns the data directories of the servers on this machine that are visible to this user, and the standard
     * directory of packaged installations, if it exists.
     */
    List<Path> here();

    /**
     * Connects to the server with this data directory.
     *
     * @param timeout the timeout for connecting and for each response
     * @throws NoServerException if no server responds
     * @throws NotPermittedException if this user has no access to it
     * @throws io.arewealive.jmx.RemoteAwaException if it responds and rejects the connection
     */
    Server of(Path data, Duration timeout);

    /**
     * Returns the address of the server with this data directory, and this user's credentials for that server.
     *
     * @throws NoServerException if no server runs there
     */
    RemoteServer access(Path data);

    /**
     * Connects to the server with this JMX port.
     *
     * @param timeout the timeout for connecting and for each response
     */
    Server at(Access access, Duration timeout);

    /** Returns whether a running application, and not a standalone server, uses this data directory. */
    boolean isEmbedded(Path data);
}
