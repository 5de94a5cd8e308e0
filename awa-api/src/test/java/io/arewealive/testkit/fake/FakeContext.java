package io.arewealive.testkit.fake;

import io.arewealive.Awa;
import io.arewealive.config.Setting;
import io.arewealive.event.AwaListener;
import io.arewealive.event.EventStream;
import io.arewealive.part.Registration;
import io.arewealive.spi.EventReceiver;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.ServerTls;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** What a node gives to a management interface: settings, and resources such as the MBean server of the application. */
public class FakeContext implements ExtensionContext {

    public final Map<String, String> settings = new HashMap<>();
    public final Map<Class<?>, Object> resources = new HashMap<>();
    public final List<Problem> reportedProblems = new CopyOnWriteArrayList<>();
    public Optional<Path> directory = Optional.empty();

    private final Awa awa;

    public FakeContext(Awa awa) {
        this.awa = awa;
    }

    public static <T> FakeContext of(Awa awa, Class<T> type, T resource) {
        var context = new FakeContext(awa);
        context.resources.put(type, resource);
        return context;
    }

    @Override
    public Awa awa() {
        return awa;
    }

    @Override
    public Optional<String> setting(String key) {
        return Optional.ofNullable(settings.get(key));
    }

    @Override
    public <T> Optional<T> resource(Class<T> type) {
        return Optional.ofNullable(type.cast(resources.get(type)));
    }

    @Override
    public Thread thread(String name, Runnable work) {
        return new Thread(work, name);
    }

    @Override
    public Optional<Path> directory() {
        return directory;
    }

    @Override
    public void reportProblems(List<Problem> problems) {
        reportedProblems.addAll(problems);
    }

    @Override
    public List<Setting> effective() {
        return awa.settings().effective();
    }

    @Override
    public boolean isEmbedded() {
        return false;
    }

    @Override
    public Optional<ServerTls> tls() {
        return Optional.empty();
    }

    /** Sends each cluster event once, while the node is the Raft leader. */
    @Override
    public Registration deliverTo(String name, EventReceiver receiver) {
        AwaListener listener = event -> {
            ClusterStatus status = awa.status();
            if (event.stream() == EventStream.CLUSTER
                    && status.leader().equals(Optional.of(status.viewer()))
                    && receiver.accepts(event)) {
                receiver.send(List.of(event), failure -> {});
            }
        };
        awa.addListener(listener);
        return () -> awa.removeListener(listener);
    }
}
