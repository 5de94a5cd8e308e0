package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWatch;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients of the key-value store, which include the read-only role, cannot read the password of a check. */
class CheckPasswordsIT {

    private static final String KEY = "awa/checks/page";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    @Test
    void everyKindOfReadMasksThePassword() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP).withLongLease()) {
            Awa node = cluster.startAll(Ports.free(), "a").node("a");
            KeyValue store = node.keyValue();
            List<KvValue> values = new CopyOnWriteArrayList<>();
            KvWatch watch = store.watch(KEY, 0, change -> change.value().ifPresent(values::add));
            String answer = node.command("{level:'checks',command:{action:'schedule',checks:{page:{type:'http',"
                    + "url:'http://127.0.0.1:" + Ports.free() + "/',user:'alice',password:'top-secret'}}}}");
            assertTrue(answer.contains(StateCode.RUNNING.code()), answer);
            awaiting().until(() -> !values.isEmpty());
            watch.close();

            for (Consistency consistency : Consistency.values()) {
                values.add(store.get(KEY, consistency, MINUTE)
                        .orElseThrow()
                        .orElseThrow()
                        .value());
            }
            var changes = (KvChanges.Changes) store.changes(KEY, 0, 10, MINUTE);
            values.add(changes.changes().get(0).value().orElseThrow());

            for (KvValue value : values) {
                assertTrue(value.text().contains("alice"), value::text);
                assertFalse(value.text().contains("top-secret"), value::text);
            }
        }
    }
}
