package io.arewealive.core.consensus.bootstrap;

import io.arewealive.core.consensus.step.BootstrapMessage.Agreed;
import io.arewealive.core.consensus.step.BootstrapMessage.Content;
import io.arewealive.core.consensus.step.BootstrapMessage.Prepare;
import io.arewealive.core.consensus.step.BootstrapMessage.Promise;
import io.arewealive.core.consensus.step.BootstrapMessage.Propose;
import io.arewealive.core.consensus.step.BootstrapMessage.Rejected;
import io.arewealive.core.consensus.step.BootstrapPromise;
import io.arewealive.core.consensus.step.BootstrapPromise.Accepted;
import io.arewealive.core.consensus.step.BootstrapPromise.Ballot;
import java.util.Optional;

/**
 * The acceptor of the bootstrap protocol, as in "Paxos Made Simple": makes promises and accepts proposals. Called from
 * the node's loop only.
 */
final class Acceptor {

    private BootstrapPromise promise;

    Acceptor(BootstrapPromise promise) {
        this.promise = promise;
    }

    /**
     * A reply that may be sent only when the promise is on disk.
     *
     * @param promiseChanged whether the promise has changed and must be written
     */
    record Answer(Content word, boolean promiseChanged) {}

    BootstrapPromise promise() {
        return promise;
    }

    Answer prepare(Prepare prepare) {
        Ballot ballot = prepare.ballot();
        if (ballot.compareTo(promise.promised()) < 0) {
            return new Answer(new Rejected(promise.promised()), false);
        }
        boolean changed = !ballot.equals(promise.promised());
        promise = new BootstrapPromise(ballot, promise.accepted());
        return new Answer(new Promise(ballot, promise.accepted()), changed);
    }

    Answer propose(Propose propose) {
        Ballot ballot = propose.ballot();
        if (ballot.compareTo(promise.promised()) < 0) {
            return new Answer(new Rejected(promise.promised()), false);
        }
        var accepted = Optional.of(new Accepted(ballot, propose.choice()));
        boolean changed = !accepted.equals(promise.accepted());
        promise = new BootstrapPromise(ballot, accepted);
        return new Answer(new Agreed(ballot), changed);
    }
}
