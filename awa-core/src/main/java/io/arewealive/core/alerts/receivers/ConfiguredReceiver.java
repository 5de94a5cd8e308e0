package io.arewealive.core.alerts.receivers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.alerts.AlertReceiver;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.ElasticExecutor;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ReceiverSettings;
import io.arewealive.core.settings.keys.ReceiverKeys;
import io.arewealive.status.Severity;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * An alert receiver that is defined in the node's configuration. Each receiver has its own threads, so that it cannot
 * delay other receivers. Thread-safe.
 */
public final class ConfiguredReceiver {
    /**
     * The maximum number of concurrent connections. A second connection keeps mail flowing when the server stalls on
     * one recipient, and mail providers permit only a few connections.
     */
    private static final int MAX_CONNECTIONS = 2;

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    private final Threads threads;
    private final AwaConfig config;
    private final ReceiverSettings settings;
    private final InstantSource clock;
    private final List<Destination> destinations = new ArrayList<>();
    private final ElasticExecutor executor;

    public ConfiguredReceiver(Threads threads, AwaConfig config, ReceiverSettings settings, InstantSource clock) {
        this.threads = threads;
        this.config = config;
        this.settings = settings;
        this.clock = clock;
        switch (settings.kind()) {
            case WEBHOOK -> add(name(), WebhookChannel.of(settings, new HttpSender(settings, clock, config::masked)));
            case HEARTBEAT -> add(name(), new HeartbeatChannel(new HttpSender(settings, clock, config::masked)));
            case MAIL ->
                settings.recipients()
                        .forEach(recipient -> add(idOf(recipient), new MailChannel(settings, recipient, clock)));
        }
        int maxPending = Math.max(1, destinations.size());
        this.executor = new ElasticExecutor(
                threads.factory("awa-receiver-" + threads.node() + "-" + name()),
                Math.min(MAX_CONNECTIONS, maxPending),
                maxPending);
    }

    private void add(String id, ReceiverChannel channel) {
        destinations.add(new Destination(id, new ReconnectDelay(channel)));
    }

    /**
     * Returns the id under which a mail recipient's delivery position is stored. The first recipient's id is the plain
     * receiver name. Earlier versions store one position for all recipients under the receiver name, so after an
     * upgrade the first recipient continues from the old position.
     */
    private String idOf(String recipient) {
        return destinations.isEmpty() ? name() : name() + "." + UUID.nameUUIDFromBytes(recipient.getBytes(UTF_8));
    }

    public String name() {
        return settings.name();
    }

    /**
     * Returns the destinations of this receiver. A mail receiver has one destination per recipient, so that a failing
     * recipient does not hold up the others. Any other receiver has a single destination.
     */
    public List<AlertReceiver> destinations() {
        return List.copyOf(destinations);
    }

    /** Sends a test message to all destinations, and returns the first failure. */
    public Optional<String> test() {
        AlertMessage message = testMessage();
        Optional<String> failure = destinations.isEmpty() ? Optional.of("it has no recipient") : Optional.empty();
        for (Destination destination : destinations) {
            SendResult result = destination.send(message);
            failure = failure.or(result::failure);
        }
        return failure;
    }

    private AlertMessage testMessage() {
        return AlertMessage.test(config.identity().cluster(), name(), threads.node(), clock.instant());
    }

    /** Stops accepting notices, and interrupts any send in progress. */
    public void close() {
        executor.shutdownNow();
    }

    private final class Destination implements AlertReceiver {
        private final String id;
        private final ReceiverChannel channel;
        private volatile boolean isFailing;

        Destination(String id, ReceiverChannel channel) {
            this.id = id;
            this.channel = channel;
        }

        @Override
        public String name() {
            return settings.name();
        }

        @Override
        public String id() {
            return id;
        }

        @Override
        public Severity minimum() {
            return settings.minimum();
        }

        @Override
        public boolean isHeartbeat() {
            return settings.kind() == ReceiverKeys.Kind.HEARTBEAT;
        }

        @Override
        public void send(Notice notice, Consumer<SendResult> then) {
            try {
                executor.execute(() -> {
                    SendResult result = send(
                            isHeartbeat()
                                    ? testMessage()
                                    : AlertMessage.of(notice, config.identity().cluster()));
                    log(result);
                    then.accept(result);
                });
            } catch (RejectedExecutionException | OutOfMemoryError e) {
                then.accept(SendResult.failed("no thread is available: " + e));
            }
        }

        private SendResult send(AlertMessage message) {
            SendResult result;
            try {
                result = channel.send(message);
            } catch (RuntimeException | Error e) {
                result = SendResult.failed(e.toString());
            }
            return new SendResult(result.status(), result.failure().map(config::masked), result.retryAfter());
        }

        private void log(SendResult result) {
            if (result.failure().isPresent() && !isFailing) {
                LOG.warn(
                        "node={} alerts cannot be delivered to the receiver {}: {}",
                        threads.node(),
                        name(),
                        result.failure().get());
            } else if (result.failure().isEmpty() && isFailing) {
                LOG.info("node={} the receiver {} accepts alerts again", threads.node(), name());
            }
            isFailing = result.failure().isPresent();
        }
    }
}
