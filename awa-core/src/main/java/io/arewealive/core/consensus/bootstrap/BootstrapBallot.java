package io.arewealive.core.consensus.bootstrap;

import io.arewealive.core.consensus.step.BootstrapMessage.Promise;
import io.arewealive.core.consensus.step.BootstrapPromise.Accepted;
import io.arewealive.core.consensus.step.BootstrapPromise.Ballot;
import io.arewealive.core.consensus.step.BootstrapPromise.Choice;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * One attempt of this node to get a bootstrap node chosen: counts promises and acceptances of its ballot. Called from
 * the node's loop only.
 */
final class BootstrapBallot {

    private final Ballot ballot;
    private final int majority;
    private final Set<String> promised = new HashSet<>();
    private final Set<String> agreed = new HashSet<>();
    private Optional<Accepted> latest = Optional.empty();
    private Optional<Choice> proposed = Optional.empty();

    BootstrapBallot(Ballot ballot, int majority) {
        this.ballot = ballot;
        this.majority = majority;
    }

    Ballot ballot() {
        return ballot;
    }

    /**
     * Counts a promise. Once a majority has promised, returns the choice to propose. If any of those nodes has already
     * accepted a choice, the result is the accepted choice with the highest ballot, because that choice may already be
     * final. Otherwise the result is {@code own}.
     */
    Optional<Choice> promised(String voter, Promise promise, Choice own) {
        if (!promise.ballot().equals(ballot) || proposed.isPresent()) {
            return Optional.empty();
        }
        promised.add(voter);
        promise.accepted()
                .filter(accepted -> latest.isEmpty()
                        || Comparator.comparing(Accepted::ballot).compare(accepted, latest.get()) > 0)
                .ifPresent(accepted -> latest = Optional.of(accepted));
        if (promised.size() < majority) {
            return Optional.empty();
        }
        proposed = Optional.of(latest.map(Accepted::choice).orElse(own));
        return proposed;
    }

    /** Counts an acceptance. Returns the choice once a majority has accepted it. */
    Optional<Choice> agreed(String voter, Ballot to) {
        if (!to.equals(ballot) || proposed.isEmpty()) {
            return Optional.empty();
        }
        agreed.add(voter);
        return agreed.size() >= majority ? proposed : Optional.empty();
    }
}
