package io.arewealive.core.network.frames;

import io.arewealive.core.base.wire.Bytes;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jgroups.Address;

/** Receives the events of the protocols in this package. Called on JGroups threads. */
public interface ProtocolListener {

    /** Called with data that starts like a frame. */
    void frame(Address from, byte[] data, int offset, int length);

    /** Called when the physical address of a node has become known. */
    void addressKnown(Address address);

    /** Called when another node has sent a discovery request to this one. */
    void discoveryRequested(Address caller);

    /**
     * Called when this node should introduce itself to a peer, because the peer may know neither this node nor its
     * cluster. That happens after the peer has sent a discovery request, and after this node has connected to the peer.
     * Called only while the JGroups view is suspended.
     */
    void greetingNeeded(Address peer);

    /** Called when a peer has connected, before its handshake. */
    void connectionAccepted();

    /** Called when the connection to a member has closed. */
    void connectionClosed(Address member);

    /** Called with the configured peer addresses that lead to this node itself. */
    void ownAddressesFound(Set<String> addresses);

    /** Called with the configured peer addresses whose host names currently cannot be resolved. */
    void unresolvedNamesChanged(Set<String> addresses);

    /** Called when the number of hosts to which a configured peer address resolves has changed. */
    default void nameResolved(String address, int hosts) {}

    /** Called with the addresses of a configured peer at which a member of a cluster may be running. */
    default void unansweredAddressesChanged(String peer, Set<String> addresses) {}

    /** Called when the membership rejects this node, because another process with its id is a member. */
    void duplicateNodeFound(String message);

    /**
     * Returns the encoded status for a non-node client at this address, or empty if the client must not get an answer.
     */
    Optional<Bytes> encodedStatus(String from, UUID clusterId);

    /**
     * Called when a client reports that a process has exited. The secret that is meant to prove the exit has not been
     * verified.
     */
    void exitNoticeReceived(String secret);

    /** Called when received data is rejected. */
    void refused(String from, String why);
}
