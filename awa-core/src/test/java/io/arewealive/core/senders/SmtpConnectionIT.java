package io.arewealive.core.senders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.security.OwnAddress;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the greeting and the disconnect against a mail server on loopback. */
class SmtpConnectionIT {

    private static final String OPS = "ops@shop.test";

    @AutoClose
    private final RefusingSmtp smtp = new RefusingSmtp(OPS);

    SmtpConnectionIT() throws IOException {}

    private ReceiverSettings settings() {
        return new ReceiverSettings("ops", Map.of("url", smtp.url(), "from", OPS, "to", OPS, "timeout", "1m"));
    }

    @Test
    void greetsWithAQualifiedHostName() throws Exception {
        assertEquals("web-1.shop.test", greetingOf("web-1.shop.test"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"web-1", "localhost", "localhost.localdomain", "127.0.1.1", "[127.0.0.1]", "::1"})
    void otherwiseGreetsWithAnAddressThatIsNotLoopback(String hostName) throws Exception {
        String greeting = greetingOf(hostName);

        String address = greeting.replaceFirst("^\\[(?:IPv6:)?(.*)]$", "$1");
        assertTrue(
                OwnAddress.all().isEmpty()
                        ? greeting.equals("localhost")
                        : OwnAddress.all().contains(address),
                greeting);
    }

    private String greetingOf(String hostName) throws Exception {
        MailServer server = MailServer.of(settings(), InstantSource.system());
        server.session().getProperties().setProperty("mail.smtp.localhost", hostName);
        server.connect().close();
        return smtp.greetings().get(0);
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
