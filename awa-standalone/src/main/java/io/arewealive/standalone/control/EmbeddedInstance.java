package io.arewealive.standalone.control;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.arewealive.jmx.RemoteServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An instance of AWA embedded in a service on this host. Commands reach it through the attach API of its JVM, as JConsole does, which admits the same user and
 * root.
 *
 * @param pid the process id of the service
 * @param data the data directory that it has locked
 */
record EmbeddedInstance(long pid, Path data) {

    private static final String LOCK = "lock";

    /** Finds the instance by its data directory; empty if the directory is not locked, or by a process of another user. */
    static Optional<EmbeddedInstance> of(Path data) {
        try {
            String holder = Files.readString(data.resolve(LOCK)).strip();
            return holder.matches("[0-9]{1,10}") && LocalServers.isEmbedded(Long.parseLong(holder), data.toRealPath())
                    ? Optional.of(new EmbeddedInstance(Long.parseLong(holder), data))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // never used, or not readable for this user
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

    /** A failure to reach it, with its cause and what to do. */
    NoServerException unreachable(String why, Throwable cause) {
        return new NoServerException(
                "process " + pid + " has an embedded instance with the data directory " + data
                        + ", which commands cannot reach: " + why,
                cause);
    }
}
