package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvListener;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextValuesIT {

    @Test
    void lambdaReceivesTextThatIsWrittenAfterWatchBegins(@TempDir Path directory) {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(Ports.free(), "a")) {
            KeyValue store = cluster.node("a").keyValue();
            assertEquals(Optional.empty(), store.getText("app/city"));
            store.setText("app/city", "Bern").orElseThrow();
            List<String> received = new CopyOnWriteArrayList<>();

            store.watch(
                    "app/", change -> received.add(change.value().orElseThrow().text()));
            store.setText("app/city", "Zürich").orElseThrow();

            assertEquals(Optional.of("Zürich"), store.getText("app/city"));
            awaiting().until(() -> received.contains("Zürich"));
            assertEquals(List.of("Zürich"), received);
        }
    }

    @Test
    void lambdaDoesNotIgnoreMissedChanges() {
        KvListener listener = change -> {};

        assertThrows(IllegalStateException.class, () -> listener.lost(3, 9));
    }
}
