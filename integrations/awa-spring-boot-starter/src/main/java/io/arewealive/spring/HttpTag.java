package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.part.Registration;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.PeerEvent;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Publishes the URL of the web server as the tag {@code http}, unless the application has set that tag. Thread-safe. */
final class HttpTag {

    private static final String NAME = "http";

    /** Spring Boot sets this property to the actual port once the web server has started. */
    private static final String PORT = "local.server.port";

    private final Awa awa;
    private final Environment environment;
    private Optional<Registration> joinListener = Optional.empty();
    private boolean isWanted;

    /** Whether this class has ever set the tag. If so, a tag in the status is not the application's own tag. */
    private boolean ownsTag;

    HttpTag(Awa awa, Environment environment) {
        this.awa = awa;
        this.environment = environment;
    }

    /** Adds the tag. The node's host is known only from the node table, so this may take until the node has joined. */
    synchronized void add() {
        isWanted = port() > 0
                && environment.getProperty("awa.node.tags." + NAME, "").isEmpty();
        if (!isWanted) {
            return;
        }
        Optional<NodeStatus> own = OwnNode.of(awa);
        if (own.isPresent()) {
            publish(own.get());
        } else if (joinListener.isEmpty()) {
            joinListener = Optional.of(awa.addPeerListener(this::onPeerEvent));
        }
    }

    synchronized void remove() {
        isWanted = false;
        if (ownsTag) {
            awa.removeTag(NAME);
        }
    }

    private void onPeerEvent(PeerEvent event) {
        if (event.node().id().equals(awa.id())) {
            joined(event.node()).ifPresent(Registration::close); // closing may wait, so it must not hold the lock
        }
    }

    /** Returns the listener, which is no longer needed. */
    private synchronized Optional<Registration> joined(NodeStatus own) {
        publish(own);
        Optional<Registration> listener = joinListener;
        joinListener = Optional.empty();
        return listener;
    }

    private void publish(NodeStatus own) {
        if (isWanted && (ownsTag || !own.info().tags().containsKey(NAME))) {
            awa.setTag(NAME, url(own.host()));
            ownsTag = true;
        }
    }

    String url(String host) {
        String authority = host.contains(":") ? "[" + host.replace("%", "%25") + "]" : host;
        return (usesTls() ? "https://" : "http://") + authority + ":" + port();
    }

    private int port() {
        return environment.getProperty(PORT, Integer.class, 0);
    }

    /** As in Spring Boot, any {@code server.ssl} property turns TLS on, unless it is disabled explicitly. */
    private boolean usesTls() {
        Binder binder = Binder.get(environment);
        Map<String, String> ssl = binder.bind("server.ssl", Bindable.mapOf(String.class, String.class))
                .orElseGet(Map::of);
        return binder.bind("server.ssl.enabled", Boolean.class).orElse(!ssl.isEmpty());
    }
}
