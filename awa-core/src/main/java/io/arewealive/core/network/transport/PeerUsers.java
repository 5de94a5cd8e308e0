package io.arewealive.core.network.transport;

import io.arewealive.core.consensus.step.RefusalCause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The local users who may be at the other end of a connection. Without keys, only the owner of a loopback connection
 * tells a node from another user's program. Root is always admitted, because root can read the data directory anyway.
 *
 * @param user the id of the admitted user; empty to admit everyone
 */
public record PeerUsers(Optional<Long> user) {
    /** Admits every user. */
    public static final PeerUsers ANY = new PeerUsers(Optional.empty());

    private static final long ROOT = 0;

    /** Admits the user who listens at this address. Admits everyone if the system does not show that user. */
    static PeerUsers ofListener(InetSocketAddress address) throws IOException {
        return new PeerUsers(TcpTable.find(address.getPort(), entry -> entry.listensAt(address))
                .flatMap(TcpTable.Entry::user));
    }

    /** Admits the owner of a file. Admits everyone if the system does not show the owners of connections. */
    public static PeerUsers ofOwner(Path file) throws IOException {
        return TcpTable.listsSockets()
                ? new PeerUsers(Optional.of(Integer.toUnsignedLong((Integer) Files.getAttribute(file, "unix:uid"))))
                : ANY;
    }

    /**
     * Checks the user at the other end of a connection.
     *
     * @param isDialled whether this process has opened the connection, which the peer may not have accepted yet
     * @throws OtherUserException if the user is not admitted
     * @throws SocketException if the peer has closed the connection, which hides its user
     */
    void check(Socket socket, boolean isDialled) throws IOException {
        if (user.isEmpty()) {
            return;
        }
        var own = new InetSocketAddress(socket.getLocalAddress(), socket.getLocalPort());
        var peer = new InetSocketAddress(socket.getInetAddress(), socket.getPort());
        Predicate<TcpTable.Entry> isPeer = entry -> entry.connects(peer, own) || (isDialled && entry.listensAt(peer));
        Predicate<TcpTable.Entry> isOwnedPeer = isPeer.and(entry -> entry.user().isPresent());
        Optional<TcpTable.Entry> found = TcpTable.find(peer.getPort(), isOwnedPeer);
        if (found.isEmpty()) {
            // The kernel can skip an entry while other sockets change.
            found = TcpTable.find(peer.getPort(), isPeer);
        }
        Optional<Long> owner = found.flatMap(TcpTable.Entry::user);
        if (owner.isPresent()) {
            if (!owner.equals(user) && owner.get() != ROOT) {
                throw new OtherUserException(owner.get(), user.get());
            }
        } else if (found.isPresent()
                || TcpTable.find(own.getPort(), entry -> entry.connects(own, peer) && entry.isEstablished())
                        .isEmpty()) {
            // Only an open connection without a local peer has an unknown owner, as from Windows to WSL.
            throw new SocketException("the peer has closed the connection");
        }
    }

    /** The peer runs as a user who is not admitted. */
    static final class OtherUserException extends IOException {
        private static final long serialVersionUID = 1;

        OtherUserException(long peer, long admitted) {
            super(RefusalCause.ANOTHER_USER.describe(
                    "it has the user id " + peer + ", and a node without keys trusts only its own user, " + admitted));
        }
    }
}
