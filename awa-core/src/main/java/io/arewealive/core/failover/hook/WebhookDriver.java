package io.arewealive.core.failover.hook;

import io.arewealive.core.senders.Webhook;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverProvider;
import io.arewealive.failover.Takeover;
import io.arewealive.part.PartSettings;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.time.Duration;

/**
 * Reports leader changes to a web server with an HTTP POST. The JSON body has the fields {@code text},
 * {@code leadership}, {@code node}, {@code leads}, {@code token}, {@code since}, {@code before} and {@code why}. A
 * request without a successful response is retried, so a receiver may get the same message twice.
 */
public final class WebhookDriver implements Driver {

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(4);

    private final Webhook webhook;

    private WebhookDriver(Webhook webhook) {
        this.webhook = webhook;
    }

    /** Creates drivers of the kind {@code webhook}. */
    public static final class Provider implements DriverProvider {
        @Override
        public String kind() {
            return "webhook";
        }

        @Override
        public Driver create(PartSettings settings) {
            return new WebhookDriver(Webhook.of(settings));
        }
    }

    @Override
    public boolean isNotification() {
        return true;
    }

    @Override
    public void start(Takeover takeover) throws IOException {
        send(takeover, true);
    }

    @Override
    public void stop(Takeover takeover) throws IOException {
        if (takeover.token() > 0) { // nothing to report if this node never was the leader
            send(takeover, false);
        }
    }

    private void send(Takeover takeover, boolean leads) throws IOException {
        JsonArrayBuilder why = Json.createArrayBuilder();
        takeover.reasons().forEach(why::add);
        JsonObjectBuilder body = Json.createObjectBuilder()
                .add("text", text(takeover, leads)) // Mattermost and Slack show this field, and require it
                .add("leadership", takeover.leadership())
                .add("node", takeover.node())
                .add("leads", leads)
                .add("token", takeover.token())
                .add("since", takeover.since().toString());
        takeover.before().ifPresentOrElse(before -> body.add("before", before), () -> body.addNull("before"));
        webhook.post(body.add("why", why).build().toString(), RESPONSE_TIMEOUT);
    }

    private static String text(Takeover takeover, boolean leads) {
        return leads
                ? takeover.node() + " is now the leader of " + takeover.leadership()
                        + takeover.before()
                                .map(before -> " (before: " + before + ")")
                                .orElse("")
                : takeover.node() + " is no longer the leader of " + takeover.leadership();
    }
}
