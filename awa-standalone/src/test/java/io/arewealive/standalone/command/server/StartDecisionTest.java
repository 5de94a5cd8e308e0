package io.arewealive.standalone.command.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.standalone.CommandFixture;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("A4")
class StartDecisionTest {

    @TempDir
    Path home;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private Optional<StartDecision> decide(String typed) {
        return StartDecision.ask(new CommandFixture(home).onTerminal(typed).shell(new ByteArrayOutputStream(), output));
    }

    @ParameterizedTest
    @ValueSource(strings = {"y\n", "YES\n", "what?\ny\n"})
    void startsFirstNodeOnYes(String typed) {
        assertEquals(Optional.of(new StartDecision(Optional.empty())), decide(typed));
    }

    @Test
    void asksForHostAndPortOnNo() {
        assertEquals(Optional.of(new StartDecision(Optional.of("db-1:7801"))), decide("n\ndb-1\n7801\n"));
        assertEquals(
                "Is this the first node of a new cluster? [y/N] Host of a running node of the cluster: Its port [7800]: ",
                output.toString(StandardCharsets.UTF_8));
    }

    @Test
    void usesDefaultsOnEnter() {
        assertEquals(Optional.of(new StartDecision(Optional.of("10.0.0.1:7800"))), decide("\n10.0.0.1\n\n"));
    }

    @Test
    void addsBracketsToIpv6Address() {
        assertEquals(Optional.of(new StartDecision(Optional.of("[::1]:7800"))), decide("n\n::1\n\n"));
    }

    @ParameterizedTest
    @CsvSource({
        "db-1:7801,db-1:7801",
        "[::1]:7801,[::1]:7801",
        "'[::1]\n',[::1]:7800",
        "'fe80::1%eth0\n',[fe80::1%eth0]:7800"
    })
    void acceptsHostWithPortOrBrackets(String typed, String address) {
        assertEquals(Optional.of(new StartDecision(Optional.of(address))), decide("n\n" + typed + "\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "db-1:x", "db-1:99999", "a/b", "a:b:c"})
    void repeatsQuestionWithReasonAfterInvalidHost(String typed) {
        assertEquals(Optional.of(new StartDecision(Optional.of("db-1:7800"))), decide("n\n" + typed + "\ndb-1\n\n"));
        assertEquals(2, output.toString(StandardCharsets.UTF_8).lines().count(), output::toString);
    }

    @Test
    void repeatsQuestionAfterInvalidAnswer() {
        assertEquals(Optional.of(new StartDecision(Optional.of("db-1:7801"))), decide("n\na b\ndb-1\nx\n7801\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n\n", "n\ndb-1\n", "a\nb\nc\nd\n", "n\ndb-1\n0\n0\n0\n"})
    void startsNothingWithoutValidAnswer(String typed) {
        assertEquals(Optional.empty(), decide(typed));
    }
}
