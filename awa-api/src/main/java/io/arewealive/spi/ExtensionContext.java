package io.arewealive.spi;

import io.arewealive.Awa;
import io.arewealive.config.Setting;
import io.arewealive.event.AwaListener;
import io.arewealive.event.EventStream;
import io.arewealive.face.ServerTls;
import io.arewealive.part.Registration;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The services that an instance provides to a management interface. */
public interface ExtensionContext extends ExtensionSettings {

    /** Returns the instance to manage. */
    Awa awa();

    @Override
    default List<Setting> effective() {
        return awa().settings().effective();
    }

    /** Returns the object that the host application gave to the builder for this type, for example its {@code MBeanServer}. */
    <T> Optional<T> resource(Class<T> type);

    /**
     * Returns whether the instance runs in an application, and not in the launcher; false by default. A management interface cannot prevent the
     * start of such an instance; see {@link NodeExtension#open}.
     */
    default boolean isEmbedded() {
        return false;
    }

    /** Returns the data directory of the instance, for a small file of this interface; empty if the instance stores nothing on disk. */
    default Optional<Path> directory() {
        return Optional.empty();
    }

    /** Returns TLS with the keys of the cluster; empty if the instance has no keys. */
    default Optional<ServerTls> tls() {
        return Optional.empty();
    }

    /**
     * Adds problems to the status of this instance. Replaces those that this interface reported before.
     *
     * @param problems the current problems; empty if there are none
     */
    void reportProblems(List<Problem> problems);

    /**
     * Creates a daemon thread for this interface, without starting it. If the work throws anything, the log and the status of this instance
     * report it, and the work is started again after a moment, until it returns or the thread is interrupted.
     */
    Thread thread(String name, Runnable work);

    /**
     * Delivers the cluster events that a receiver accepts, in order and at least once. Receivers of one name on several nodes count as one: the
     * first online node sends, and the next one continues if it fails. A receiver that keeps failing is a problem in the status.
     *
     * <p>The receiver also gets events with the number 0: the loss of the quorum and its end, and after a gap one of the type {@code RESYNC},
     * followed by the open alerts.
     *
     * <p>The default is for contexts that no node provides. It sends each cluster event once, while the instance is the Raft leader.
     *
     * @param name letters, digits and {@code ._-}
     */
    default Registration deliverTo(String name, EventReceiver receiver) {
        AwaListener listener = event -> {
            ClusterStatus status = awa().status();
            if (event.stream() == EventStream.CLUSTER
                    && status.leader().equals(Optional.of(status.viewer()))
                    && receiver.accepts(event)) {
                receiver.send(List.of(event), failure -> {});
            }
        };
        awa().addListener(listener);
        return () -> awa().removeListener(listener);
    }

    /** Returns a view of a context of the former type, for code that calls an extension itself. */
    @SuppressWarnings("deprecation")
    static ExtensionContext of(io.arewealive.face.FaceContext former) {
        return new FormerContext(former);
    }
}
