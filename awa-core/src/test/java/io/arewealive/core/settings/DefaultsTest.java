package io.arewealive.core.settings;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.mock;

import io.arewealive.core.security.OwnAddress;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.types.EventRetention;
import io.arewealive.core.settings.types.LivenessSettings;
import io.arewealive.core.settings.types.StoreMode;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Votes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultsTest {

    @TempDir
    Path directory;

    private ConfigFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new ConfigFixture(directory);
    }

    @Test
    void launcherIsPermanentAndStoresDataInWorkingDirectory() {
        AwaConfig config = fixture.load();

        assertEquals(Lifetime.PERMANENT, config.identity().lifetime());
        assertEquals(Optional.of(fixture.home().resolve("data")), config.place().directory());
        assertEquals(StoreMode.FILE, config.place().store());
    }

    @Test
    void embeddedNodeIsEphemeralWithOwnDirectory() {
        AwaConfig config = fixture.embedded()
                .option("awa.cluster", "orders")
                .option("awa.node.name", "web-1")
                .load();

        assertEquals(Lifetime.EPHEMERAL, config.identity().lifetime());
        assertEquals(
                Optional.of(fixture.home().resolve("awa-data/orders/web-1")),
                config.place().directory());
    }

    @Test
    void embeddedNodeIgnoresClusterInfo() {
        fixture.embedded().file("cluster_info.json", "{\"my_name\":\"info\"}");

        assertEquals("build-7", fixture.load().identity().name());
    }

    @Test
    void usesLoopbackFreePortAndThreeVoters() {
        AwaConfig config = fixture.load();

        assertEquals("awa", config.identity().cluster());
        assertEquals("127.0.0.1", config.identity().host());
        assertEquals(OptionalInt.empty(), config.identity().port());
        assertEquals(Votes.AUTO, config.identity().votes());
        assertTrue(config.network().isLoopback());
        assertEquals(3, config.votersMax());
        assertEquals("10000", config.setting("awa.changes.keep").orElseThrow());
        assertEquals(
                new EventRetention(Duration.ofDays(90), 100_000),
                config.retention().events());
        assertEquals(new LivenessSettings(ofMillis(200), ofMillis(600), ofMillis(150)), config.liveness());
    }

    @ParameterizedTest
    @CsvSource({"awa.node.host, 127.0.0.5, 127.0.0.5", "awa.join, 127.0.0.1:7801, 127.0.0.1", "awa.join, db-1:7801, "})
    void listensWhereOtherNodesReachEmbeddedNodeWithKeys(String key, String value, String bind) {
        fixture.embedded().option("awa.security.keystore", "keys").option(key, value);
        String reachable = OwnAddress.choose(List.of()).text();

        AwaConfig config = fixture.load();

        assertEquals(bind == null ? reachable : bind, config.network().bind());
        assertEquals(config.network().bind(), config.identity().host());
        assertEquals(
                "127.0.0.1",
                fixture.option("awa.bind", "127.0.0.1").load().network().bind());
    }

    @Test
    void warnsOfRemotePeersWhileListeningOnLoopback() {
        assertEquals(
                "awa.join (builder): 10.0.0.1:7800 is on another machine, but this node listens on 127.0.0.1 only; set"
                        + " awa.security.keystore to the cluster's keys, and awa.bind to an address of this machine",
                fixture.embedded()
                        .option("awa.join", "127.0.0.1:7800,10.0.0.1:7800")
                        .load()
                        .warnings()
                        .get(0)
                        .toString());
    }

    @Test
    void singleSettingOverridesProfile() {
        fixture.option("awa.profile", "fast").option("awa.liveness.suspect", "300ms");

        assertEquals(
                new LivenessSettings(ofMillis(40), ofMillis(300), ofMillis(80)),
                fixture.load().liveness());
        assertEquals("profile fast", fixture.setting("awa.liveness.beat").origin());
    }

    @Test
    void announcesBindAddress() {
        fixture.option("awa.bind", "10.1.2.3").option("awa.security.insecure", "true");

        assertEquals("10.1.2.3", fixture.load().identity().host());
    }

    @Test
    void announcesHostNameWhenBoundToAllAddresses() {
        fixture.option("awa.bind", "0.0.0.0").option("awa.security.insecure", "true");

        assertEquals("build-7.example.com", fixture.load().identity().host());
    }

    @Test
    void keepsDataInMemoryOnRequest() {
        AwaConfig config = fixture.option("awa.data", "memory").load();

        assertEquals(Optional.empty(), config.place().directory());
        assertEquals(StoreMode.MEMORY, config.place().store());
    }

    @Test
    void usesDataSourceOfApplication() {
        fixture.resource(DataSource.class, mock(DataSource.class));

        assertEquals(StoreMode.DATASOURCE, fixture.load().place().store());
    }

    @Test
    void hasEffectiveValueForEachDefault() {
        AwaConfig config = fixture.load();

        List<String> missing = Catalogue.all().stream()
                .filter(spec -> spec.defaultText().isPresent())
                .map(KeySpec::name)
                .filter(key -> config.setting(key).isEmpty())
                .toList();
        assertEquals(List.of(), missing);
    }
}
