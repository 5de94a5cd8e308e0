package io.arewealive.standalone.command.status;

import io.arewealive.internal.text.StatusTable;
import io.arewealive.standalone.elsewhere.BackgroundTask;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.rmi.server.UID;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Initializes the classes that {@code awa status} needs, while picocli builds the command on the main thread. */
public final class StatusPreloader {

    private StatusPreloader() {}

    /**
     * Runs the action while the classes are initialized, and waits for both. The wait is needed, because the classes of
     * the status refer to each other, so two threads that initialize them could deadlock.
     *
     * @param action must not use the classes of the status
     */
    public static <T> T during(Supplier<T> action) {
        CompletableFuture<Boolean> loading = BackgroundTask.call("awa-preload", StatusPreloader::load);
        T result = action.get();
        loading.exceptionally(failure -> false).join(); // the command reports a failure when it needs the class
        return result;
    }

    private static boolean load() throws IOException, IllegalAccessException {
        for (Class<?> type : List.of(Section.class, ClusterStatus.class, StatusTable.class)) {
            MethodHandles.lookup().ensureInitialized(type);
        }
        var unused = new UID(); // seeds the random numbers of RMI
        JMXConnectorFactory.newJMXConnector(new JMXServiceURL("rmi", "127.0.0.1", 0), null)
                .close(); // does not connect
        return true;
    }
}
