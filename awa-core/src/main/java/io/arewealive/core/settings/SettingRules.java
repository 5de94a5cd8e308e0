package io.arewealive.core.settings;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.settings.AwaConfig.Identity;
import io.arewealive.core.settings.AwaConfig.Network;
import io.arewealive.core.settings.AwaConfig.Place;
import io.arewealive.core.settings.AwaConfig.Security;
import io.arewealive.core.settings.AwaConfig.Start;
import io.arewealive.core.settings.ConfigAssembly.Surroundings;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.keys.Keys;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.Bootstrap;
import io.arewealive.core.settings.types.LivenessSettings;
import io.arewealive.core.settings.types.Loopback;
import io.arewealive.core.settings.types.StoreMode;
import java.util.Optional;

/** Validates combinations of settings. */
final class SettingRules {

    /**
     * The minimum suspect timeout, in heartbeat intervals. One late heartbeat and one lost heartbeat must not make a
     * node suspect.
     */
    private static final int MIN_HEARTBEATS = 3;

    private final SettingValues values;
    private final Surroundings surroundings;

    SettingRules(SettingValues values, Surroundings surroundings) {
        this.values = values;
        this.surroundings = surroundings;
    }

    void check(
            Identity identity,
            Start start,
            Network network,
            Security security,
            Place place,
            LivenessSettings liveness) {
        if (!start.discovery().keysInDatabase()) {
            requireKeysBeyondLoopback(network, security, start);
        }
        start.discovery().check(start, security, surroundings.hasDataSource(), this::error);
        checkHost(identity, network);
        checkPort();
        checkPeers(start, network);
        checkFirst(start);
        checkSeeds(start);
        checkSuspicionTime(liveness);
        checkStore(place);
        checkWitness(identity);
        checkTieBreaker();
        TagSettings.check(values);
        ExecSettings.check(values);
        CheckSettings.check(values);
        DriverSettings.check(values);
        ReceiverSettings.check(values);
        ServiceSettings.check(values);
        WorkerSettings.check(values);
        QuotedCommands.check(values);
        MissingModules.check(values);
        new JmxRules(values).check(security, surroundings.standalone());
        new HttpRules(values, otherKeySource(start))
                .check(
                        security.keystore().isPresent() || start.discovery().keysInDatabase(),
                        surroundings.standalone());
    }

    private void requireKeysBeyondLoopback(Network network, Security security, Start start) {
        if (!network.isLoopback() && security.keystore().isEmpty() && !security.insecure()) {
            error(
                    Keys.BIND,
                    "\"" + network.bind() + "\" is reachable from other machines, and " + Keys.KEYSTORE.name()
                            + " is not set; set it to the cluster's keys" + otherKeySource(start) + ", or "
                            + Keys.INSECURE.name()
                            + "=true if every host in this network may join the cluster and read its data, or "
                            + Keys.BIND.name()
                            + "=127.0.0.1 if all nodes are on this machine");
        }
    }

    /**
     * Returns a suffix for error messages that ask for a keystore. The suffix suggests storing the keys in the database
     * instead. Returns an empty string if the node does not use database discovery.
     */
    private static String otherKeySource(Start start) {
        return start.discovery().database()
                ? ", or awa.discovery.keys=database if anyone who can read the database may join the cluster"
                : "";
    }

    private void checkHost(Identity identity, Network network) {
        boolean unreachable =
                network.isLoopback() && Loopback.isAddress(identity.host()) && !Loopback.is(identity.host());
        if (unreachable) {
            values.problems()
                    .warn(
                            Keys.HOST.name(),
                            values.origin(Keys.HOST),
                            "other nodes connect to \"" + identity.host() + "\", but this node listens on "
                                    + network.bind() + " only; set " + Keys.BIND.name()
                                    + " to an address of this machine");
        }
    }

    private void checkPort() {
        if (surroundings.standalone() && values.find(Keys.PORT).equals(Optional.of(0))) {
            error(Keys.PORT, "\"0\" must lie between 1 and 65535; only an embedded node can use any free port");
        }
    }

    private void checkPeers(Start start, Network network) {
        start.join().stream()
                .filter(peer -> network.isLoopback() && Loopback.isAddress(peer.host()) && !Loopback.is(peer.host()))
                .findFirst()
                .ifPresent(peer -> values.problems()
                        .warn(
                                Keys.JOIN.name(),
                                values.origin(Keys.JOIN),
                                peer + " is on another machine, but this node listens on " + network.bind()
                                        + " only; set " + Keys.KEYSTORE.name() + " to the cluster's keys"
                                        + otherKeySource(start) + ", and " + Keys.BIND.name()
                                        + " to an address of this machine"));
    }

    private void checkFirst(Start start) {
        if (start.first() && !start.join().isEmpty() && start.bootstrap() == Bootstrap.EXPLICIT) {
            error(
                    Keys.FIRST,
                    "a node cannot both bootstrap a cluster and join one; remove " + Keys.FIRST.name() + " or "
                            + Keys.JOIN.name() + " (" + values.origin(Keys.JOIN) + ")");
        }
    }

    private void checkSeeds(Start start) {
        if (start.bootstrap() == Bootstrap.SEEDS && start.join().isEmpty()) {
            error(
                    Keys.BOOTSTRAP,
                    "\"seeds\" requires the list of initial nodes; set " + Keys.JOIN.name()
                            + "=HOST:PORT,HOST:PORT,… with the same value on all of them");
        }
        if (start.bootstrap() == Bootstrap.SEEDS
                && start.join().stream().distinct().count() == 1) {
            error(
                    Keys.BOOTSTRAP,
                    "\"seeds\" with one address would let every node behind it bootstrap a cluster of its own; list each"
                            + " node in "
                            + Keys.JOIN.name() + ", or set " + Keys.FIRST.name() + "=true if there is only one node");
        }
        if (start.bootstrap() == Bootstrap.SEEDS && start.first()) {
            error(
                    Keys.FIRST,
                    "a node that bootstraps the cluster together with others cannot be the first node; remove "
                            + Keys.FIRST.name() + " or " + Keys.BOOTSTRAP.name() + "=seeds ("
                            + values.origin(Keys.BOOTSTRAP) + ")");
        }
    }

    private void checkSuspicionTime(LivenessSettings liveness) {
        if (liveness.suspect().compareTo(liveness.heartbeatInterval().multipliedBy(MIN_HEARTBEATS)) < 0) {
            error(
                    Keys.SUSPECT,
                    Units.format(liveness.suspect()) + " is shorter than three heartbeats of "
                            + Keys.HEARTBEAT_INTERVAL.name() + "="
                            + Units.format(liveness.heartbeatInterval()) + "; set it to at least "
                            + Units.format(liveness.heartbeatInterval().multipliedBy(MIN_HEARTBEATS)));
        }
    }

    private void checkStore(Place place) {
        if (place.store() == StoreMode.FILE && place.directory().isEmpty()) {
            error(Keys.STORE, "\"file\" requires a data directory, but awa.data=memory; set it to memory or none");
        }
        if (place.store() == StoreMode.DATASOURCE
                && !surroundings.hasDataSource().test(Keys.STORE.name())) {
            error(Keys.STORE, "\"datasource\" requires builder.store(dataSource); set it to file, memory or none");
        }
    }

    private void checkWitness(Identity identity) {
        if (identity.witness() && identity.votes() == io.arewealive.node.Votes.NEVER) {
            error(Keys.WITNESS, "a witness must be able to vote; remove awa.node.votes=never");
        }
    }

    private void checkTieBreaker() {
        boolean wanted =
                values.find(Keys.TIE_BREAKER).filter("datasource"::equals).isPresent();
        if (wanted && !surroundings.hasDataSource().test(Keys.TIE_BREAKER.name())) {
            error(
                    Keys.TIE_BREAKER,
                    "\"datasource\" requires builder.tieBreaker(dataSource); set it to jdbc:URL or file:DIRECTORY");
        }
    }

    private void error(KeySpec<?> spec, String message) {
        values.problems().error(spec.name(), values.origin(spec), message);
    }
}
