package io.arewealive.core.consensus.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.command.CommandId;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/**
 * Checks that log commands have the same encoding and effect as in release 13aaea89. Otherwise, nodes that apply the same log during an upgrade
 * or after a rollback would reach different states.
 */
class LogReplayTest {

    /** Each line has the checksums of one log entry and of the snapshot after it, as that release computes them. */
    private static final Path RECORDING = Path.of("src/test/resources/log-replay.txt");

    private static final int ENTRIES = 1_500;

    @Test
    void commandsKeepTheirEncodingAndEffect() throws IOException {
        List<String> recorded = Files.readAllLines(RECORDING);
        var random = new Random(1);
        var state = new ClusterState(new UUID(0, 1));
        var commands = new RandomCommands(random, state);
        var voters = Membership.of(Set.of(new NodeId(new UUID(0, 2))));
        long timeMillis = 1_800_000_000_000L;

        for (int index = 1; index <= ENTRIES; index++) {
            timeMillis += random.nextInt(10_000);
            Command command = commands.next();
            String author = random.nextBoolean() ? ClusterState.OWN_AUTHOR : "operator";
            Bytes payload =
                    new Envelope(new CommandId(new UUID(0, index)), timeMillis, author, command, index - 1).encode();
            var applied = state.apply(new Entry(index, 1, Entry.Kind.COMMAND, payload), voters);
            applied.leases().forEach(commands::useLease);

            assertEquals(
                    recorded.get(index - 1),
                    checksum(payload) + " " + checksum(state.snapshot()),
                    () -> "The encoding or effect of this command has changed; see \"Rollback\" in CONTRIBUTING.md: "
                            + command + " gave " + applied);
        }
    }

    private static String checksum(Bytes bytes) {
        var crc = new CRC32C();
        crc.update(bytes.array());
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
