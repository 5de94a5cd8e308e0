package io.arewealive.snmp.trap;

import io.arewealive.snmp.agent.EngineIdentity;
import io.arewealive.snmp.agent.MessageOutcome;
import io.arewealive.snmp.agent.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.snmp4j.CommunityTarget;
import org.snmp4j.PDU;
import org.snmp4j.Target;
import org.snmp4j.UserTarget;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.security.SecurityLevel;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.UdpAddress;

/**
 * The pending notifications for one receiver, and the thread that sends them in order.
 *
 * <p>A notification that fails is repeated for 15 minutes at increasing intervals. If more than {@link #MAX_PENDING} are pending, the oldest is
 * dropped. After three failed attempts, the receiver is logged once; it is logged again when a notification succeeds.
 */
final class ReceiverQueue implements AutoCloseable {

    static final int MAX_PENDING = 256;

    private static final Logger LOG = LoggerFactory.getLogger(ReceiverQueue.class);
    private static final long INITIAL_INTERVAL_MILLIS = 1_000;
    private static final long MAX_INTERVAL_MILLIS = 30_000;
    private static final int ATTEMPTS_BEFORE_WARNING = 3; // before a warning is logged
    private static final long MAX_RETRY_NANOS = 900_000_000_000L;

    private final Receiver receiver;
    private final EngineIdentity identity;
    private final Session session;
    private final BlockingQueue<Notification> queue = new ArrayBlockingQueue<>(MAX_PENDING);
    private final Thread thread;
    private volatile boolean closed;
    private long lost; // guarded by this
    private int pending; // including the one that is being sent; guarded by this
    private volatile boolean isFailureLogged;

    ReceiverQueue(Receiver receiver, EngineIdentity identity, Session session, ThreadFactory threads) {
        this.receiver = receiver;
        this.identity = identity;
        this.session = session;
        this.thread = threads.newThread(this::run);
        thread.start();
    }

    /** Adds a notification if the receiver wants it. Thread-safe; never waits for the receiver. */
    synchronized void add(Notification notification) {
        if (!receiver.accepts(notification)) {
            return;
        }
        pending++;
        while (!queue.offer(notification)) {
            if (queue.poll() != null) {
                pending--;
                lost("more than " + MAX_PENDING + " are pending");
            }
        }
    }

    private void run() {
        try {
            while (!closed) {
                deliver(queue.take());
                synchronized (this) {
                    pending--;
                    notifyAll();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void deliver(Notification notification) throws InterruptedException {
        long begin = System.nanoTime();
        long wait = INITIAL_INTERVAL_MILLIS;
        for (int tries = 1; !closed; tries++) {
            long next = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(wait);
            Optional<DeliveryError> error = send(notification, wait);
            if (error.isEmpty()) {
                delivered();
                return;
            }
            if (tries == ATTEMPTS_BEFORE_WARNING) {
                failed(error.get());
            }
            if (System.nanoTime() - begin > MAX_RETRY_NANOS) {
                lost("it does not confirm " + notification.event().message());
                return;
            }
            TimeUnit.NANOSECONDS.sleep(
                    next - System.nanoTime()); // the rest of the interval, if the attempt failed early
            wait = Math.min(2 * wait, MAX_INTERVAL_MILLIS);
        }
    }

    private void delivered() {
        if (isFailureLogged) {
            isFailureLogged = false;
            LOG.info("snmp: receiver {} at {} can be notified again", receiver.name(), receiver.target());
        }
    }

    private void failed(DeliveryError error) {
        if (!isFailureLogged) {
            isFailureLogged = true;
            LOG.warn(
                    "snmp: receiver {} at {} cannot be notified: {}; {}; AWA keeps trying",
                    receiver.name(),
                    receiver.target(),
                    error.cause(),
                    error.remedy());
        }
    }

    /**
     * Sends a notification once.
     *
     * @return why it failed; empty if a trap was sent, or an inform was confirmed
     */
    private Optional<DeliveryError> send(Notification notification, long waitMillis) {
        try {
            PDU pdu = receiver.user().isPresent() ? (PDU) notification.pdu().clone() : plain(notification.pdu());
            pdu.setType(receiver.inform() ? PDU.INFORM : PDU.TRAP);
            MessageOutcome answer = session.send(pdu, target(waitMillis));
            return answer.taken() ? Optional.empty() : Optional.of(DeliveryError.of(receiver, answer));
        } catch (IOException | RuntimeException e) {
            LOG.debug("snmp: {} cannot be notified: {}", receiver.name(), e.toString());
            return Optional.of(DeliveryError.of(receiver, e));
        }
    }

    private static PDU plain(PDU scoped) {
        return new PDU(scoped.getType(), scoped.getVariableBindings());
    }

    private Target<UdpAddress> target(long waitMillis) throws UnknownHostException {
        var address = new UdpAddress(InetAddress.getByName(receiver.host()), receiver.port());
        Target<UdpAddress> target;
        if (receiver.user().isPresent()) {
            var user = new UserTarget<UdpAddress>();
            user.setSecurityLevel(SecurityLevel.AUTH_PRIV);
            user.setSecurityName(octets(receiver.user().get()));
            if (!receiver.inform()) {
                user.setAuthoritativeEngineID(identity.id().getValue());
            }
            user.setVersion(SnmpConstants.version3);
            target = user;
        } else {
            var community = new CommunityTarget<UdpAddress>();
            community.setCommunity(octets(receiver.community().text()));
            community.setVersion(SnmpConstants.version2c);
            target = community;
        }
        target.setAddress(address);
        target.setTimeout(waitMillis);
        target.setRetries(0);
        return target;
    }

    private synchronized void lost(String why) {
        lost++;
        if (Long.bitCount(lost) == 1) { // the 1st, 2nd, 4th, 8th, …
            LOG.warn(
                    "snmp: receiver {} has missed {} notifications: {}; the missed events are in awaEventTable",
                    receiver.name(),
                    lost,
                    why);
        }
    }

    private static OctetString octets(String text) {
        return new OctetString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Sends what is pending until this time, unless the receiver is known to fail. No other node would send it. */
    synchronized void drain(long endNanos) {
        try {
            while (pending > 0 && !isFailureLogged && endNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (pending > 0) {
            LOG.warn("snmp: receiver {} misses {} notifications, because the agent stops", receiver.name(), pending);
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            thread.join(INITIAL_INTERVAL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
