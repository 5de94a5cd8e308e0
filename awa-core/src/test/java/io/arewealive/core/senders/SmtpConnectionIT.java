package io.arewealive.core.senders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.settings.ReceiverSettings;
import io.arewealive.testkit.RefusingSmtp;
import io.arewealive.testkit.Statuses;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the greeting and the disconnect against a mail server on loopback. */
class SmtpConnectionIT {

    private static final String OPS = "ops@shop.test";

    @AutoClose
    private final RefusingSmtp smtp = new RefusingSmtp(OPS);

    SmtpConnectionIT() throws IOException {}

    private ReceiverSettings settings() {
        return new ReceiverSettings("ops", Map.of("url", smtp.url(), "from", OPS, "to", OPS, "timeout", "1m"));
    }

    @ParameterizedTest
    @CsvSource({"web-1.shop.test, web-1.shop.test", "localhost, [127.0.0.1]", "::1, [IPv6:0:0:0:0:0:0:0:1]"})
    void greetsWithAnAddressOnlyIfTheHostNameHasNoDot(String hostName, String greeting) throws Exception {
        MailServer server = MailServer.of(settings(), InstantSource.system());
        server.session().getProperties().setProperty("mail.smtp.localhost", hostName);

        server.connect().close();

        assertEquals(List.of(greeting), smtp.greetings());
    }

    @Test
    void acceptedMailIsDeliveredDespiteAResetAtQuit() throws Exception {
        smtp.resetAtQuit();
        Mailer mailer = settings().mailer(InstantSource.system());
        var mail = new Mail("<a@shop>", Optional.empty(), Statuses.NOON, "subject", "text");

        assertEquals(Optional.empty(), mailer.send(mail));
        assertEquals(List.of(OPS), smtp.delivered());
    }
}
