package io.arewealive.face;

import io.arewealive.Awa;
import io.arewealive.config.Setting;
import io.arewealive.status.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** @deprecated Use {@link io.arewealive.spi.ExtensionContext}. */
@Deprecated
public interface FaceContext extends FaceSettings {

    /** Returns the instance to manage. */
    Awa awa();

    @Override
    default List<Setting> effective() {
        return awa().settings().effective();
    }

    /**
     * Returns the object that the host application gave to the builder for this type, for example its
     * {@code MBeanServer}.
     */
    <T> Optional<T> resource(Class<T> type);

    /**
     * Returns the data directory of the instance, for a small file of this interface; empty if the instance stores
     * nothing on disk.
     */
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
    default void reportProblems(List<Problem> problems) {
        tell(problems);
    }

    /** @deprecated Use {@link #reportProblems(List)}. */
    @Deprecated
    default void tell(List<Problem> problems) {}

    /**
     * Creates a daemon thread for this interface, without starting it. If the work throws anything, the log and the
     * status of this instance report it, and the work is started again after a moment, until it returns or the thread
     * is interrupted.
     */
    Thread thread(String name, Runnable work);
}
