package io.arewealive.snmp.trap;

import io.arewealive.event.Event;
import io.arewealive.snmp.agent.EngineIdentity;
import io.arewealive.snmp.agent.MessageOutcome;
import io.arewealive.snmp.agent.Session;
import io.arewealive.spi.EventReceiver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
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
 * Sends notifications to one receiver, in order, on a dedicated thread. Each notification is attempted up to three
 * times. If all attempts fail, a warning is logged once, and the recovery is logged when a notification next succeeds.
 */
final class ReceiverSender implements EventReceiver, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReceiverSender.class);
    private static final int MAX_PENDING = 256;
    private static final long INITIAL_INTERVAL_MILLIS = 1_000;
    private static final int ATTEMPTS = 3;

    private final Receiver receiver;
    private final NotificationSelector selector;
    private final BiFunction<String, Event, PDU> content;
    private final EngineIdentity identity;
    private final Session session;
    private final BlockingQueue<Batch> queue = new ArrayBlockingQueue<>(MAX_PENDING);
    private final Thread thread;
    private volatile boolean closed;
    private int pending; // batches, including the one being sent; guarded by this
    private volatile boolean isFailureLogged;

    private record Batch(List<Event> events, Consumer<Optional<String>> then) {}

    /**
     * Creates a sender, and starts its thread.
     *
     * @param content creates the PDU from a notification name and an event
     */
    ReceiverSender(
            Receiver receiver,
            BiFunction<String, Event, PDU> content,
            EngineIdentity identity,
            Session session,
            ThreadFactory threads) {
        this.receiver = receiver;
        this.selector = new NotificationSelector(receiver.types());
        this.content = content;
        this.identity = identity;
        this.session = session;
        this.thread = threads.newThread(this::run);
        thread.start();
    }

    String name() {
        return receiver.name();
    }

    @Override
    public boolean accepts(Event event) {
        return selector.of(event).isPresent();
    }

    @Override
    public synchronized void send(List<Event> events, Consumer<Optional<String>> then) {
        if (queue.offer(new Batch(events, then))) {
            pending++;
        } else {
            then.accept(Optional.of("more than " + MAX_PENDING + " notifications are pending"));
        }
    }

    private void run() {
        try {
            while (!closed) {
                deliver(queue.take());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void deliver(Batch batch) throws InterruptedException {
        Optional<String> failure = Optional.of("the sending thread was ended");
        try {
            failure = deliver(batch.events()).map(error -> error.cause() + "; " + error.remedy());
        } finally {
            synchronized (this) {
                pending--;
                notifyAll();
            }
            batch.then().accept(failure);
        }
    }

    private Optional<DeliveryError> deliver(List<Event> events) throws InterruptedException {
        for (Event event : events) {
            Optional<DeliveryError> error =
                    deliver(content.apply(selector.of(event).orElseThrow(), event));
            if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }

    private Optional<DeliveryError> deliver(PDU notification) throws InterruptedException {
        Optional<DeliveryError> error = Optional.empty();
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            long waitMillis = INITIAL_INTERVAL_MILLIS << (attempt - 1);
            long nextNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
            error = sendOnce(notification, waitMillis);
            if (error.isEmpty()) {
                delivered();
                break;
            }
            if (closed) {
                break;
            }
            if (attempt == ATTEMPTS) {
                failed(error.get());
            }
            // If the attempt failed early, wait for the rest of the interval between attempts.
            TimeUnit.NANOSECONDS.sleep(nextNanos - System.nanoTime());
        }
        return error;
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
     * @return the reason for the failure; empty if a trap was sent or an inform was confirmed
     */
    private Optional<DeliveryError> sendOnce(PDU notification, long waitMillis) {
        try {
            PDU pdu = receiver.user().isPresent() ? (PDU) notification.clone() : plain(notification);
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

    private static OctetString octets(String text) {
        return new OctetString(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Waits until all pending batches are sent or the deadline has passed. Does not wait if the receiver is known to be
     * failing.
     */
    synchronized void drain(long endNanos) {
        try {
            while (pending > 0 && !isFailureLogged && endNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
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
