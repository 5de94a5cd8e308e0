package io.arewealive.standalone;

import static io.arewealive.testkit.Statuses.cluster;
import static io.arewealive.testkit.Statuses.leadership;
import static io.arewealive.testkit.Statuses.node;
import static io.arewealive.testkit.Statuses.vacantLeadership;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;
import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import io.arewealive.config.Setting;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.kv.KvChanges;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.status.ZoneStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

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
