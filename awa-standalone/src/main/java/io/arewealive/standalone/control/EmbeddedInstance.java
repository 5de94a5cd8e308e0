package io.arewealive.standalone.control;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.internal.show.FailureText;
import io.arewealive.jmx.RemoteServer;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An AWA node that is embedded in an application on this host. Commands reach the node through the JVM's attach API, as
 * JConsole does. The attach API admits root and the user who owns the process.
 *
 * @param pid the process id of the application
 * @param data the data directory that the node has locked
 */
record EmbeddedInstance(long pid, Path data) {

    private static final String LOCK = "lock";

    /**
     * Finds the embedded node that uses a data directory. Returns empty if no embedded node has locked the directory,
     * or if its process belongs to another user.
     */
    static Optional<EmbeddedInstance> of(Path data) {
        try {
            String holder = Files.readString(data.resolve(LOCK)).strip();
            return holder.matches("[0-9]{1,10}") && LocalServers.isEmbedded(Long.parseLong(holder), data.toRealPath())
                    ? Optional.of(new EmbeddedInstance(Long.parseLong(holder), data))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // the directory was never used, or this user cannot read it
        }
    }

    /** Reads the id of the node that now owns the directory, which tells it apart from other nodes in the JVM. */
    NodeId node() {
        try {
            return DataDirectory.readNodeId(data);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot read the node's identity (" + FailureText.of(e) + "); if the node is starting, try again",
                    e);
        }
    }

    /** Starts the local JMX connector of the JVM and returns its address. */
    RemoteServer access() {
        try {
            VirtualMachine jvm = VirtualMachine.attach(Long.toString(pid));
            try {
                return new RemoteServer(jvm.startLocalManagementAgent(), "", "");
            } finally {
                jvm.detach();
            }
        } catch (IOException | AttachNotSupportedException | NoClassDefFoundError e) {
            throw unreachable(
                    e
                            + "; run the command with a JDK as the user who owns that process, or open a JMX port in"
                            + " the service and"
                            + " use --at HOST:PORT; a Spring Boot application also has /actuator/awa",
                    e);
        }
    }

    /** Returns the exception for a node that cannot be reached; {@code why} states the cause and the remedy. */
    NoServerException unreachable(String why, Throwable cause) {
        return new NoServerException(
                "process " + pid + " has an embedded instance with the data directory " + data
                        + ", which commands cannot reach: " + why,
                cause);
    }
}
