package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MaskedSecretsTest {

    @Test
    void masksSecretsAndCredentialsButNoWellKnownWords(@TempDir Path directory) {
        AwaConfig config = new ConfigFixture(directory)
                .option("awa.cluster", "orders")
                .variable("AWA_SNMP_V2C_COMMUNITY", "public")
                .variable("AWA_JMX_CLIENT_PASSWORD", "s3cret-of-client")
                .load();

        assertEquals(
                "public.orders: ****** at jdbc:mysql://******@db/orders",
                config.masked("public.orders: s3cret-of-client at jdbc:mysql://u:p4ss@db/orders"));
    }
}
