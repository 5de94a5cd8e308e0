package io.arewealive.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.http.Request;
import io.arewealive.http.Response;
import io.arewealive.http.StatusHandler;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessTest {

    private static final StatusHandler ALL = request -> Response.text(200, "");
    private static final Map<String, String> PASSWORDS = Map.of("alice", "pass:wörd", "bob", "another-one");

    @ParameterizedTest
    @CsvSource({
        "alice:pass:wörd, 200",
        "bob:another-one, 200",
        "alice:another-one, 401",
        "alice:pass, 401",
        "alice:, 401",
        "'', 401",
        "carol:another-one, 401"
    })
    void requiresPasswordOfThatUser(String credentials, int expected) {
        String header = "basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));

        assertEquals(expected, status(new PasswordCheck(ALL, PASSWORDS, false), "/", "Authorization", header));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Basic", "Basic ***", "Bearer Ym9iOmFub3RoZXItb25l"})
    void refusesOtherAuthorization(String header) {
        assertEquals(401, status(new PasswordCheck(ALL, PASSWORDS, false), "/", "Authorization", header));
    }

    @ParameterizedTest
    @CsvSource({
        "/health, 200",
        "/ready, 200",
        "/master, 200",
        "/leadership/a, 200",
        "/package/a, 200",
        "/, 401",
        "/metrics, 401",
        "/status.json, 401",
        "/health/../metrics, 401"
    })
    void permitsProbesWithoutPasswordOnlyIfConfigured(String path, int expected) {
        assertEquals(
                expected,
                new PasswordCheck(ALL, PASSWORDS, true)
                        .handle(new Request("GET", path))
                        .status());
        assertEquals(
                401,
                new PasswordCheck(ALL, PASSWORDS, false)
                        .handle(new Request("GET", path))
                        .status());
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:8080, 200",
        "LOCALHOST, 200",
        "127.0.0.1:1, 200",
        "[::1]:8080, 200",
        "[::1], 200",
        "Status.test:443, 200",
        "other.test, 403",
        "localhost.other.test, 403",
        "127.0.0.1.other.test:80, 403"
    })
    void refusesForeignHostNamesExceptForProbes(String host, int expected) {
        var check = new HostCheck(ALL, List.of("status.test"));

        assertEquals(expected, status(check, "/status.json", "Host", host));
        assertEquals(200, status(check, "/ready", "Host", host));
    }

    private static int status(StatusHandler handler, String path, String header, String value) {
        return handler.handle(new Request("GET", path, "", Map.of(header, value)))
                .status();
    }
}
