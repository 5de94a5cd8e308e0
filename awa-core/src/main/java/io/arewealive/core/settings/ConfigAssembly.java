package io.arewealive.core.settings;

import io.arewealive.core.security.OwnAddress;
import io.arewealive.core.security.OwnName;
import io.arewealive.core.settings.AwaConfig.Identity;
import io.arewealive.core.settings.AwaConfig.Network;
import io.arewealive.core.settings.AwaConfig.Place;
import io.arewealive.core.settings.AwaConfig.Retention;
import io.arewealive.core.settings.AwaConfig.Security;
import io.arewealive.core.settings.AwaConfig.Start;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.Keys;
import io.arewealive.core.settings.keys.SettingTexts;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.core.settings.types.KeystoreSettings;
import io.arewealive.core.settings.types.LivenessSettings;
import io.arewealive.core.settings.types.Loopback;
import io.arewealive.core.settings.types.Origins;
import io.arewealive.core.settings.types.Profile;
import io.arewealive.core.settings.types.StoreMode;
import io.arewealive.node.Lifetime;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Builds an {@link AwaConfig} from the setting values, and computes the defaults that depend on other settings. */
final class ConfigAssembly {

    private final SettingValues values;
    private final Surroundings surroundings;

    ConfigAssembly(SettingValues values, Surroundings surroundings) {
        this.values = values;
        this.surroundings = surroundings;
    }

    /**
     * The properties of the process and its host that affect defaults and validation.
     *
     * @param standalone whether the node runs in the launcher
     * @param hostName supplies the name of this machine
     * @param workingDirectory the base of relative paths
     * @param stateDirectories the directories for files that must outlast the working directory
     * @param dataSource whether the host application provides a general-purpose {@code DataSource}
     * @param hasDataSource tests whether a {@code DataSource} is available for the setting with a given key
     */
    record Surroundings(
            boolean standalone,
            Supplier<String> hostName,
            Path workingDirectory,
            List<Path> stateDirectories,
            boolean dataSource,
            Predicate<String> hasDataSource) {

        Surroundings withHostName(Supplier<String> newHostName) {
            return new Surroundings(
                    standalone, newHostName, workingDirectory, stateDirectories, dataSource, hasDataSource);
        }
    }

    AwaConfig assemble() {
        values.checkAll();
        Profile profile = values.get(Keys.PROFILE);
        var discovery = DiscoverySettings.of(values, values.get(Keys.LEASE, Origins.profile(profile), profile.lease()));
        String bind = values.get(Keys.BIND, Origins.DEFAULT, defaultBind(discovery));
        Identity identity = identity(bind);
        Start start = new Start(
                values.get(Keys.FIRST),
                values.find(Keys.JOIN).orElse(List.of()),
                values.get(Keys.BOOTSTRAP),
                values.get(Keys.REPLACE),
                discovery);
        Network network = new Network(bind);
        Optional<KeystoreSettings> keystore = values.find(Keys.KEYSTORE)
                .map(surroundings.workingDirectory()::resolve)
                .map(KeystoreSettings::at);
        Consumer<String> encodingError =
                message -> values.problems().error(Keys.KEYSTORE.name(), values.origin(Keys.KEYSTORE), message);
        Security security = new Security(
                keystore.map(KeystoreSettings::file),
                values.find(Keys.KEYSTORE_PASSWORD).or(() -> keystore.flatMap(each -> each.password(encodingError))),
                values.get(Keys.INSECURE));
        Place place = place();

        LivenessSettings liveness = liveness(profile);
        Retention retention = new Retention(values.get(Keys.EVENTS_KEEP), values.get(Keys.EVENTS_QUEUE));
        values.get(
                Keys.MASTER,
                Origins.DEFAULT,
                surroundings.standalone()); // default false if embedded: the application must request all work
        int voters = values.get(Keys.MAX_VOTERS);
        Catalogue.all().stream()
                // Apply the fixed defaults last, so that the defaults computed above take precedence.
                .filter(spec -> spec.defaultText().isPresent())
                .forEach(values::get);
        new SettingRules(values, surroundings).check(identity, start, network, security, place, liveness);
        return new AwaConfig(
                identity,
                start,
                network,
                security,
                place,
                profile,
                liveness,
                voters,
                retention,
                new SettingTexts(values.texts()),
                values.problems().warnings());
    }

    /**
     * Returns the default address to listen on.
     *
     * <p>An embedded node that has the cluster's keys is meant to be reached by other machines. Such a node listens on
     * {@code awa.node.host} if that setting is an address of this machine. Otherwise, it listens on the local address
     * from which this machine reaches the other nodes. Host names are not resolved.
     *
     * <p>For the launcher, {@code awa init} writes the address to the configuration.
     */
    private String defaultBind(DiscoverySettings discovery) {
        if (surroundings.standalone() || !(values.isSet(Keys.KEYSTORE) || discovery.keysInDatabase())) {
            return Keys.BIND.defaultText().orElseThrow();
        }
        return values.find(Keys.HOST)
                .filter(Loopback::isAddress)
                .flatMap(OwnAddress::ofThisMachine)
                .orElseGet(() -> OwnAddress.choose(values.find(Keys.JOIN).orElse(List.of()).stream()
                                .filter(peer -> Loopback.isAddress(peer.host()))
                                .map(HostPort::toString)
                                .toList())
                        .text());
    }

    private Identity identity(String bind) {
        Lifetime lifetime = surroundings.standalone() ? Lifetime.PERMANENT : Lifetime.EPHEMERAL;
        return new Identity(
                values.get(Keys.CLUSTER),
                values.get(Keys.NAME, Origins.DEFAULT, nodeName()),
                values.get(
                        Keys.HOST,
                        Origins.DEFAULT,
                        values.find(Keys.HOST).orElseGet(() -> Loopback.isWildcard(bind) ? hostOfMachine() : bind)),
                values.find(Keys.PORT)
                        .filter(port -> port != 0)
                        .map(OptionalInt::of)
                        .orElse(OptionalInt.empty()),
                values.get(Keys.LIFETIME, Origins.DEFAULT, lifetime),
                values.get(Keys.VOTES),
                values.get(Keys.WITNESS));
    }

    /**
     * Returns the default data directory of an embedded node. An ephemeral node falls back to memory if the directory
     * cannot be created, as in many container images. A node with {@code awa.first} does not fall back, because it
     * would bootstrap a new cluster after every restart.
     */
    private Path embeddedDefault(Path directory) {
        boolean isEphemeral = values.find(Keys.LIFETIME).orElse(Lifetime.EPHEMERAL) == Lifetime.EPHEMERAL;
        boolean wouldBootstrapAgain = values.find(Keys.FIRST).orElse(false);
        return isEphemeral
                        && !wouldBootstrapAgain
                        && new DefaultDirectory(surroundings
                                        .workingDirectory()
                                        .resolve(directory)
                                        .toAbsolutePath())
                                .isImpossible()
                ? Path.of(Keys.DATA_IN_MEMORY)
                : directory;
    }

    /** Returns the data directory of this node; empty if nothing is stored on disk. */
    Optional<Path> directory() {
        String cluster = values.find(Keys.CLUSTER).or(Keys.CLUSTER::defaultText).orElseThrow();
        Path standard = values.find(Keys.DATA)
                .orElseGet(() -> surroundings.standalone()
                        ? Path.of("data")
                        : embeddedDefault(DefaultDirectory.relative(cluster, nodeName())));
        Path said = values.get(Keys.DATA, Origins.DEFAULT, standard);
        return said.toString().equals(Keys.DATA_IN_MEMORY)
                ? Optional.empty()
                : Optional.of(surroundings
                        .workingDirectory()
                        .resolve(said)
                        .toAbsolutePath()
                        .normalize());
    }

    private Place place() {
        Optional<Path> directory = directory();
        return new Place(
                directory,
                values.get(Keys.STORE, Origins.DEFAULT, store(directory)),
                new AwaConfig.Snapshots(values.get(Keys.SNAPSHOT_ENTRIES), values.get(Keys.SNAPSHOT_BYTES)),
                values.isSet(Keys.DATA) ? List.of() : surroundings.stateDirectories());
    }

    private StoreMode store(Optional<Path> directory) {
        if (surroundings.dataSource()) {
            return StoreMode.DATASOURCE;
        }
        return directory.isPresent() ? StoreMode.FILE : StoreMode.MEMORY;
    }

    private LivenessSettings liveness(Profile profile) {
        String origin = Origins.profile(profile);
        LivenessSettings standard = profile.liveness();
        return new LivenessSettings(
                values.get(Keys.HEARTBEAT_INTERVAL, origin, standard.heartbeatInterval()),
                values.get(Keys.SUSPECT, origin, standard.suspect()),
                values.get(Keys.CONFIRM, origin, standard.confirm()));
    }

    private String nodeName() {
        return values.find(Keys.NAME)
                .orElseGet(() -> OwnName.nodeOn(surroundings.hostName().get()));
    }

    private String hostOfMachine() {
        String host = surroundings.hostName().get();
        return host.isEmpty() ? "localhost" : host;
    }
}
