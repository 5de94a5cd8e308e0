package io.arewealive.core.network.transport;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.security.JoinServer;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import javax.net.ssl.SSLSocket;
import org.jgroups.util.Util;

/**
 * Performs the handshake of inbound connections, beginning with TLS if the cluster has keys.
 *
 * <p>A client that sends nothing does not delay others and is disconnected after a timeout. The number of simultaneous
 * handshakes is limited, both in total and per remote address.
 */
final class InboundHandshake {

    /** Uses the project's root logger name, like {@link KeyFileWatch}. */
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    /** A TLS 1.3 alert: fatal, handshake_failure. */
    private static final byte[] NO_KEYS_ALERT = {21, 3, 3, 0, 2, 2, 40};

    /** The cost of a handshake without TLS, in microseconds of CPU time. */
    private static final int PLAIN_HANDSHAKE_COST = 250;

    private static final int TLS_HANDSHAKE_COST = 1_000;

    private final Rules rules;
    private final HandshakeErrors handshakeErrors;
    private final Server server;
    private final Map<InetAddress, Integer> handshakesByAddress = new ConcurrentHashMap<>();

    InboundHandshake(Rules rules, HandshakeErrors refusals, Server house) {
        this.rules = rules;
        this.handshakeErrors = refusals;
        this.server = house;
    }

    /**
     * The rules for inbound connections.
     *
     * @param executor runs the handshakes; connections are rejected when it is saturated
     * @param maxPerAddress the maximum number of simultaneous handshakes per remote address
     * @param nonMemberLimits limits the CPU time for peers that are not members
     * @param timeoutScheduler schedules the task that aborts a handshake after its timeout, unless the task is canceled
     * @param timeoutMillis the timeout for each read
     * @param keys the keys that a peer must have; empty if the cluster has none
     * @param exitNoticeListener receives the exit proof of each {@link ExitNotice}, whether valid or not
     */
    record Rules(
            Executor executor,
            int maxPerAddress,
            NonMemberLimits nonMemberLimits,
            Function<Runnable, Future<?>> timeoutScheduler,
            IntSupplier timeoutMillis,
            Optional<ClusterKeys> keys,
            Consumer<String> exitNoticeListener) {}

    /** Receives the connections that have passed the checks. */
    interface Server {
        /**
         * Handles a connection whose certificates have been checked, if the cluster has keys. Any exception closes it.
         */
        void receive(Socket checked) throws Exception;
    }

    /** Starts the handshake of a new connection. Returns immediately. */
    void start(Socket caller) {
        InetAddress from = caller.getInetAddress();
        if (handshakesByAddress.merge(from, 1, Integer::sum) > rules.maxPerAddress()) {
            reject(caller, "more than " + rules.maxPerAddress() + " unfinished handshakes from this address");
            return;
        }
        try {
            rules.executor().execute(() -> performHandshake(caller));
        } catch (RejectedExecutionException e) {
            reject(caller, "all threads for handshakes are in use");
        }
    }

    private void reject(Socket caller, String why) {
        done(caller);
        Util.close(caller);
        handshakeErrors.rejected(caller.getInetAddress().getHostAddress(), why);
    }

    private void done(Socket caller) {
        handshakesByAddress.computeIfPresent(
                caller.getInetAddress(), (from, callers) -> callers == 1 ? null : callers - 1);
    }

    private void performHandshake(Socket caller) {
        Future<?> limit = rules.timeoutScheduler().apply(() -> Util.close(caller));
        try {
            rules.nonMemberLimits()
                    .await(
                            caller.getInetAddress(),
                            rules.keys().isPresent() ? TLS_HANDSHAKE_COST : PLAIN_HANDSHAKE_COST);
            if (rules.keys().isPresent()) {
                if (receive(caller, rules.keys().get())) {
                    rules.nonMemberLimits().refund(caller.getInetAddress(), TLS_HANDSHAKE_COST);
                }
            } else {
                server.receive(caller);
            }
        } catch (Exception e) {
            if (HandshakeErrors.isCausedByMissingKeys(e)) {
                sendNoKeysAlert(caller);
            }
            Util.close(caller); // the peer does not use this protocol
            handshakeErrors.failed(caller.getInetAddress().getHostAddress(), e);
        } finally {
            limit.cancel(false);
            done(caller);
        }
    }

    /** Sends a TLS alert, so that the peer can report the cause as well. */
    private static void sendNoKeysAlert(Socket caller) {
        try {
            caller.getOutputStream().write(NO_KEYS_ALERT);
        } catch (IOException e) {
            // the peer has closed the connection
        }
    }

    /**
     * Handles a connection in a cluster with keys. Exit notices and join token requests need no key; any other
     * connection must present a key of the cluster. Returns true if the peer presented such a key.
     */
    private boolean receive(Socket caller, ClusterKeys keys) throws Exception {
        caller.setSoTimeout(rules.timeoutMillis().getAsInt());
        byte[] first = caller.getInputStream().readNBytes(Integer.BYTES);
        int magic = first.length == Integer.BYTES ? ByteBuffer.wrap(first).getInt() : 0;
        if (magic == ExitNotice.MAGIC) {
            rules.exitNoticeListener().accept(ExitNotice.read(new DataInputStream(caller.getInputStream())));
            Util.close(caller);
            return false;
        }
        if (magic == JoinServer.MAGIC) {
            String from = caller.getInetAddress().getHostAddress();
            if (JoinServer.answer(caller, keys)) {
                LOG.info("keys: sent the cluster's files to {}, which has a valid join token", from);
            }
            return false;
        }
        server.receive(checked(keys.server(caller, new ByteArrayInputStream(first)), keys));
        return true;
    }

    private Socket checked(SSLSocket tlsSocket, ClusterKeys keys) throws IOException {
        tlsSocket.setSoTimeout(rules.timeoutMillis().getAsInt());
        tlsSocket.startHandshake();
        keys.check(tlsSocket.getSession());
        tlsSocket.setSoTimeout(0);
        return tlsSocket;
    }
}
