package io.arewealive.spi;

import io.arewealive.Awa;
import io.arewealive.part.Registration;
import io.arewealive.status.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The services that an instance provides to a management interface. */
public interface ExtensionContext extends ExtensionSettings {

    /** Returns the instance to manage. */
    Awa awa();

    /**
     * Returns the object of this type that the host application passed to the builder, for example its
     * {@code MBeanServer}.
     */
    <T> Optional<T> resource(Class<T> type);

    /**
     * Returns whether the instance is embedded in an application rather than run by the launcher. A
     * management interface cannot abort the startup of an embedded instance; see {@link NodeExtension#open}.
     */
    boolean isEmbedded();

    /**
     * Returns the instance's data directory, in which this interface can store a small file; empty if the instance
     * stores nothing on disk.
     */
    Optional<Path> directory();

    /** Returns the TLS configuration that uses the cluster's keys; empty if the instance has no keys. */
    Optional<ServerTls> tls();

    /**
     * Adds problems to the status of this instance. Replaces the problems that this interface reported earlier.
     *
     * @param problems the current problems; empty if there are none
     */
    void reportProblems(List<Problem> problems);

    /**
     * Creates a daemon thread for this interface, without starting it. If {@code work} throws, the failure is logged
     * and reported in the status of this instance, and {@code work} is restarted after a short delay. This repeats
     * until {@code work} returns normally or the thread is interrupted.
     */
    Thread thread(String name, Runnable work);

    /**
     * Delivers the cluster events that a receiver accepts, in order and at least once. Receivers with the same name on
     * several nodes count as one receiver: the first online node sends the events, and the next node takes over if that
     * node fails. A receiver that keeps failing is reported as a problem in the status.
     *
     * <p>The receiver also gets events with the number 0: when the quorum is lost, when the quorum is regained, and
     * after a gap in the events. After a gap, the receiver gets a {@code RESYNC} event, followed by the open alerts.
     *
     * @param name the receiver name, consisting of letters, digits and {@code ._-}
     */
    Registration deliverTo(String name, EventReceiver receiver);
}
