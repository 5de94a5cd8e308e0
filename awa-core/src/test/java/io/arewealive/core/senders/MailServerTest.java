package io.arewealive.core.senders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.core.settings.ReceiverSettings;
import java.time.InstantSource;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MailServerTest {

    private static MailServer server(Map<String, String> settings) {
        return MailServer.of(new ReceiverSettings("ops", settings), InstantSource.system());
    }

    @ParameterizedTest
    @CsvSource({
        "smtp://mail.test, false, 25 false false false",
        "smtp://mail.test, true, 587 false true true",
        "smtps://mail.test, false, 465 true false false",
        "smtps://mail.test, true, 465 true false false",
        "smtp://mail.test:26, true, 26 false true true"
    })
    void schemeAndLoginDecideAboutPortAndTls(String url, boolean hasUser, String expected) {
        var session = server(hasUser ? Map.of("url", url, "user", "awa", "password", "secret") : Map.of("url", url))
                .session();
        assertEquals(
                expected,
                Stream.of("port", "ssl.enable", "starttls.enable", "starttls.required")
                        .map(key -> session.getProperty("mail.smtp." + key))
                        .collect(Collectors.joining(" ")));
        assertEquals("true", session.getProperty("mail.smtp.ssl.checkserveridentity"));
        assertEquals("10000", session.getProperty("mail.smtp.timeout"));
        assertEquals("10000", session.getProperty("mail.smtp.connectiontimeout"));
    }

    @ParameterizedTest
    @CsvSource({"http://mail.test, from", "smtp://mail.test, user", "smtp://mail.test, password"})
    void otherSchemeOrHalfALoginIsRefused(String url, String setting) {
        assertThrows(IllegalArgumentException.class, () -> server(Map.of("url", url, setting, "awa")));
    }
}
