package io.arewealive.standalone;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import java.nio.file.Path;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands against fake servers, and checks after each test that all connections were closed. */
abstract class CommandTestBase {

    static final CommandId ID = CommandId.parse("00000000-04d2-8c55-9d5e-0f7a3a1b2c3d");
    static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    static final Node ROW = new Node(
            new NodeId(new UUID(1, 2)), "db-2", "10.0.0.2", 7800, Lifetime.PERMANENT, Votes.AUTO, false, true, false);

    @TempDir
    Path home;

    CommandFixture awa;

    @BeforeEach
    void setUp() {
        awa = new CommandFixture(home);
    }

    @AfterEach
    void assertConnectionsClosed() {
        assertTrue(awa.servers.allClosed());
    }
}
