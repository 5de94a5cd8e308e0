package io.arewealive.standalone.control;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.jmx.RemoteAwa;
import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.jmx.RemoteAwaException.Reason;
import io.arewealive.jmx.RemoteServer;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.system.Installation;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Finds servers by the files in their data directories, and connects to them with JMX. */
public final class JmxServers implements Servers {

    private final String caller;

    /**
     * Creates an instance that records a local user as the author of changes.
     *
     * @param caller the name of the user; empty if the user is unknown
     */
    public JmxServers(String caller) {
        this.caller = caller;
    }

    @Override
    public List<Path> here() {
        return LocalServers.directories();
    }

    @Override
    public Server of(Path data, Duration timeout) {
        var files = new RunFiles(data);
        access(files, data);
        Supplier<RemoteServer> server = () -> access(files, data); // the address changes if the process restarts
        Optional<EmbeddedInstance> embedded = EmbeddedInstance.of(data);
        try {
            return withAuthor(
                    embedded.isPresent()
                            ? RemoteAwa.connectToNode(server, embedded.get()::node, timeout)
                            : RemoteAwa.connect(List.of(server), timeout));
        } catch (RemoteAwaException e) {
            throw hasEnded(files) ? withoutServer(data, e) : e;
        }
    }

    private static RuntimeException withoutServer(Path data, RemoteAwaException e) {
        return EmbeddedInstance.of(data)
                .map(embedded ->
                        e.reason() == Reason.NO_NODE ? embedded.unreachable(String.valueOf(e.getMessage()), e) : e)
                .orElseGet(() -> new NoServerException(ended(data), e));
    }

    @Override
    public RemoteServer access(Path data) {
        return access(new RunFiles(data), data);
    }

    @Override
    public boolean isEmbedded(Path data) {
        return EmbeddedInstance.of(data).isPresent();
    }

    @Override
    public Server at(Access access, Duration timeout) {
        // Set the JVM's default SSLContext, because RMI's TLS sockets cannot be configured in any other way.
        access.tls().ifPresent(SSLContext::setDefault);
        var server = new RemoteServer(
                access.address(), access.user(), access.password(), access.tls().isPresent());
        return withAuthor(RemoteAwa.connect(List.of(() -> server), timeout));
    }

    /**
     * Returns the address and credentials of the most privileged role whose file this user can read. If there are no
     * such files, looks for an embedded node.
     */
    private static RemoteServer access(RunFiles files, Path data) {
        Optional<IOException> failure = Optional.empty();
        for (UserRole role : UserRole.values()) {
            try {
                Optional<Map<String, String>> access = files.read(role);
                if (access.isPresent()) {
                    return server(access.get());
                }
            } catch (IOException e) {
                failure = Optional.of(e);
            }
        }
        Optional<EmbeddedInstance> embedded = failure.isPresent() ? Optional.empty() : EmbeddedInstance.of(data);
        if (embedded.isPresent()) {
            return embedded.get().access();
        }
        throw failure.map(e -> unreadable(files, data, e))
                .orElseGet(
                        () -> new NoServerException(
                                "no server runs with the data directory " + data
                                        + LocalServers.ownerOfHidden()
                                                .map(owner -> ", but user " + owner
                                                        + " runs one on this machine: put sudo -u " + owner
                                                        + " before the command to connect to it")
                                                .orElse(
                                                        "; start one with: " + Installation.startCommand(data)
                                                                + ", or specify another directory. If the directory belongs to an application that embeds AWA,"
                                                                + " start that application instead; to reach it on another host, use its JMX port: --at HOST:PORT")));
    }

    private static RemoteServer server(Map<String, String> access) {
        return new RemoteServer(
                access.getOrDefault("url", ""), access.getOrDefault("user", ""), access.getOrDefault("password", ""));
    }

    private static RuntimeException unreadable(RunFiles files, Path data, IOException e) {
        return e instanceof AccessDeniedException
                ? new NotPermittedException(accessDeniedMessage(files, data), e)
                : new NoServerException("cannot read " + files.directory() + ": " + e, e);
    }

    private static String accessDeniedMessage(RunFiles files, Path data) {
        String user = Ownership.processUser();
        try {
            PosixFileAttributes about =
                    Files.readAttributes(Files.isReadable(data) ? files.directory() : data, PosixFileAttributes.class);
            String owner = about.owner().getName();
            String group = about.group().getName();
            return "user " + user + " may not access the server of " + data + ": only user " + owner
                    + (owner.equals("root") ? "" : " and root") + " may, and group " + group
                    + " has read access; put sudo -u " + owner + " before the command";
        } catch (IOException | UnsupportedOperationException unknown) {
            return "user " + user + " may not access the server of " + data + "; run the command as the server's user";
        }
    }

    private static boolean hasEnded(RunFiles files) {
        try {
            return files.readPublic()
                    .map(about -> about.getOrDefault("pid", ""))
                    .filter(pid -> pid.matches("\\d{1,18}"))
                    .map(pid -> ProcessHandle.of(Long.parseLong(pid)).isEmpty())
                    .orElse(true);
        } catch (IOException e) {
            return true;
        }
    }

    private static String ended(Path data) {
        return "the server of " + data + " has exited; start it with: " + Installation.startCommand(data);
    }

    private Server withAuthor(RemoteAwa server) {
        return caller.isEmpty() ? server : server.by(caller);
    }
}
