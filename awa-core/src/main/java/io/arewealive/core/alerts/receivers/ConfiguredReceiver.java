package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.Receiver;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.ElasticExecutor;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.senders.Webhook;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ReceiverSettings;
import io.arewealive.status.Severity;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/** A receiver of the configuration. It has a thread of its own, so that it delays no other one. Thread-safe. */
public final class ConfiguredReceiver implements Receiver {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    private final Threads threads;
    private final AwaConfig config;
    private final ReceiverSettings settings;
    private final InstantSource clock;
    private final Channel channel;
    private final ElasticExecutor executor;
    private volatile boolean isFailing;

    public ConfiguredReceiver(Threads threads, AwaConfig config, ReceiverSettings settings, InstantSource clock) {
        this.threads = threads;
        this.config = config;
        this.settings = settings;
        this.clock = clock;
        this.channel = settings.isMail() ? new MailChannel(settings, clock) : new WebhookChannel(Webhook.of(settings));
        this.executor = new ElasticExecutor(threads.factory("awa-receiver-" + threads.node() + "-" + name()), 1, 1);
    }

    @Override
    public String name() {
        return settings.name();
    }

    @Override
    public Severity minimum() {
        return settings.minimum();
    }

    @Override
    public void send(Notice notice, Consumer<Result> then) {
        try {
            executor.execute(() -> {
                Result result = send(Message.of(notice, config.identity().cluster()));
                log(result);
                then.accept(result);
            });
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            then.accept(new Result(false, Optional.of("no thread is available: " + e)));
        }
    }

    /** Sends a test message, and waits for the result. */
    public Result test() {
        return send(Message.test(config.identity().cluster(), name(), threads.node(), clock.instant()));
    }

    private Result send(Message message) {
        Result result;
        try {
            result = channel.send(message);
        } catch (RuntimeException | Error e) {
            result = new Result(false, Optional.of(e.toString()));
        }
        return new Result(result.isDelivered(), result.failure().map(config::masked));
    }

    private void log(Result result) {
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

    /** Accepts no further notice, and interrupts the current one. */
    public void close() {
        executor.shutdownNow();
    }
}
