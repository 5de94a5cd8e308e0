package io.arewealive.snmp.agent;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.snmp4j.CommandResponderEvent;
import org.snmp4j.MessageDispatcher;
import org.snmp4j.PDU;
import org.snmp4j.Snmp;
import org.snmp4j.Target;
import org.snmp4j.TransportMapping;
import org.snmp4j.TransportStateReference;
import org.snmp4j.mp.MPv3;
import org.snmp4j.mp.PduHandle;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.security.SecurityLevel;
import org.snmp4j.security.UsmUserEntry;
import org.snmp4j.smi.Address;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.transport.TransportListener;

/**
 * An SNMP engine that sends notifications, using the engine identity of the agent.
 *
 * <p>The session accepts messages only from peers to which it is currently sending, and only a few messages for each
 * attempt. An attempt sends at most three datagrams (engine discovery, time synchronization, the notification),
 * regardless of what the peer returns. After a failed attempt, everything learned about the peer is discarded, because
 * another engine may have replaced the peer, or the peer may not have been an SNMP engine at all.
 */
public final class Session implements AutoCloseable {

    private static final int MAX_MESSAGES = 8; // the maximum number of messages that one attempt accepts
    private static final int MAX_ENGINES = 100; // the cache limit for discovered but unverified peer engines
    private static final InetAddress WILDCARD = new InetSocketAddress(0).getAddress();

    private final Engine engine;
    private final Snmp snmp;
    private final Optional<InetAddress> localAddress;
    private final ThreadFactory threads;
    private final Map<Integer, Attempt> attempts = new ConcurrentHashMap<>(); // by request id
    private final Map<InetAddress, Socket> sockets = new HashMap<>(); // by local address; guarded by this
    private boolean closed; // guarded by this

    private Session(Engine engine, Optional<InetAddress> own, ThreadFactory threads) {
        this.engine = engine;
        this.snmp = new Snmp(engine.dispatcher());
        this.localAddress = own;
        this.threads = threads;
    }

    /**
     * Creates a session. Sockets are opened on demand, on free ports.
     *
     * @param host the local address of the agent. It is used as the source address of notifications if it is a
     *     specific, non-loopback address of this machine with the same IP version as the target
     * @param threads creates the threads that receive responses
     */
    public static Session open(String host, EngineIdentity identity, List<User> users, ThreadFactory threads) {
        var engine = Engine.of(identity, users, true);
        engine.usm().getTimeTable().setMaxDiscoveredEntries(MAX_ENGINES);
        var session = new Session(engine, specificAddress(host), threads);
        session.recordReports();
        return session;
    }

    private static Optional<InetAddress> specificAddress(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isAnyLocalAddress() || address.isLoopbackAddress() ? Optional.empty() : Optional.of(address);
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /**
     * Sends a message. If the message needs a confirmation, waits for the confirmation until the target's timeout
     * expires.
     *
     * @throws IOException if the message cannot be sent
     */
    public MessageOutcome send(PDU pdu, Target<UdpAddress> target) throws IOException {
        Socket socket = socketTo(target.getAddress().getInetAddress());
        if (!pdu.isConfirmedPdu()) {
            snmp.send(pdu, target, socket);
            return new MessageOutcome(true, false, Optional.empty());
        }
        int number = snmp.getNextRequestID();
        pdu.setRequestID(new Integer32(number));
        var attempt = new Attempt(target.getAddress());
        attempts.put(number, attempt);
        boolean taken = false;
        try {
            PDU answer = snmp.send(pdu, target, socket).getResponse();
            taken = answer != null && answer.getType() == PDU.RESPONSE;
            return new MessageOutcome(taken, taken || attempt.isAnswered, attempt.report);
        } finally {
            attempts.remove(number);
            if (!taken) {
                forget(target);
            }
        }
    }

    private synchronized Socket socketTo(InetAddress target) throws IOException {
        if (closed) {
            throw new IOException("closed");
        }
        InetAddress from = localAddress
                .filter(address -> address.getAddress().length == target.getAddress().length)
                .orElse(WILDCARD);
        try {
            return socketFrom(from);
        } catch (BindException e) { // the machine does not have this address at the moment
            return socketFrom(WILDCARD);
        }
    }

    private Socket socketFrom(InetAddress from) throws IOException {
        Socket open = sockets.get(from);
        if (open != null) {
            return open;
        }
        Socket socket = Socket.bind(from, 0, threads);
        sockets.put(from, socket);
        MessageDispatcher dispatcher = engine.dispatcher();
        dispatcher.addTransportMapping(socket);
        socket.addTransportListener(new ResponseFilter(dispatcher));
        socket.listen();
        return socket;
    }

    private void forget(Target<UdpAddress> target) {
        if (!(engine.dispatcher().getMessageProcessingModel(MPv3.ID) instanceof MPv3 v3)) {
            return;
        }
        OctetString known = v3.removeEngineID(target.getAddress());
        if (known != null) {
            engine.usm().removeEngineTime(known);
        }
        for (UsmUserEntry entry : engine.usm().getUserTable().getUserEntries(target.getSecurityName())) {
            if (entry.getEngineID().length() > 0) {
                engine.usm().removeAllUsers(entry.getUserName(), entry.getEngineID());
            }
        }
    }

    private void recordReports() {
        Snmp.ReportHandler defaultHandler = snmp.getReportHandler();
        snmp.setReportHandler(new Snmp.ReportHandler() {
            @Override
            public <A extends Address> void processReport(PduHandle handle, CommandResponderEvent<A> event) {
                Attempt talk = attempts.get(handle.getTransactionID());
                if (talk != null && event.getPDU().size() > 0) {
                    talk.record(
                            event.getPDU().get(0).getOid(), event.getSecurityLevel() != SecurityLevel.NOAUTH_NOPRIV);
                }
                defaultHandler.processReport(handle, event);
            }
        });
    }

    Engine engine() {
        return engine;
    }

    @Override
    public void close() throws IOException {
        synchronized (this) {
            closed = true;
        }
        snmp.close();
    }

    /** A send attempt that is waiting for its response. */
    private static final class Attempt {

        private final UdpAddress peer;
        private final AtomicInteger messagesLeft = new AtomicInteger(MAX_MESSAGES);
        private final Set<OID> expectedReports = ConcurrentHashMap.newKeySet();
        private volatile boolean isAnswered;
        private volatile Optional<OID> report = Optional.empty();

        Attempt(UdpAddress peer) {
            this.peer = peer;
        }

        /**
         * Records a report PDU from the peer. Two reports are normal during an attempt, each at most once: a report of
         * the peer's engine id, and an authenticated report of the peer's time. Any other report is recorded as an
         * error.
         */
        void record(OID oid, boolean isAuthenticated) {
            isAnswered = true;
            boolean isExpected = oid.equals(SnmpConstants.usmStatsUnknownEngineIDs)
                    || (isAuthenticated && oid.equals(SnmpConstants.usmStatsNotInTimeWindows));
            if (!isExpected || !expectedReports.add(oid)) {
                report = Optional.of(oid);
            }
        }

        boolean accepts(Address from) {
            return peer.equals(from) && messagesLeft.getAndUpdate(count -> Math.max(0, count - 1)) > 0;
        }
    }

    /** Forwards a message to the dispatcher only if an attempt is waiting for a message from that peer. */
    private final class ResponseFilter implements TransportListener {

        private final MessageDispatcher dispatcher;

        ResponseFilter(MessageDispatcher dispatcher) {
            this.dispatcher = dispatcher;
        }

        @Override
        public <A extends Address> void processMessage(
                TransportMapping<? super A> transport, A from, ByteBuffer message, TransportStateReference reference) {
            if (attempts.values().stream().anyMatch(talk -> talk.accepts(from))) {
                dispatcher.processMessage(transport, from, message, reference);
            }
        }
    }
}
