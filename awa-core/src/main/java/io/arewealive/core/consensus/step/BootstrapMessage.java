package io.arewealive.core.consensus.step;

import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.step.BootstrapPromise.Accepted;
import io.arewealive.core.consensus.step.BootstrapPromise.Ballot;
import io.arewealive.core.consensus.step.BootstrapPromise.Choice;
import java.util.Optional;
import java.util.UUID;

/**
 * A message between the nodes that bootstrap a cluster together. They elect the bootstrap node with Paxos.
 *
 * @param list identifies the list of members that the sender is configured with
 * @param place the sender's position in the list, starting at 0
 */
public record BootstrapMessage(UUID list, int place, Content content) {

    /** The content of a message. */
    public sealed interface Content {}

    /** Announces that the sender is running and belongs to no cluster. */
    public record Ready() implements Content {}

    /** Paxos phase 1: asks for a promise to ignore lower ballots, and for the choice accepted so far. */
    public record Prepare(Ballot ballot) implements Content {}

    /** The reply to {@link Prepare}, sent after the promise is on disk. */
    public record Promise(Ballot ballot, Optional<Accepted> accepted) implements Content {}

    /** Paxos phase 2: asks to accept a choice. */
    public record Propose(Ballot ballot, Choice choice) implements Content {}

    /** The reply to {@link Propose}, sent after the acceptance is on disk. */
    public record Agreed(Ballot ballot) implements Content {}

    /** Rejects a ballot because the sender has promised a higher one. */
    public record Rejected(Ballot promised) implements Content {}

    /** Announces the choice that a majority has accepted. It is final. */
    public record Chosen(Choice choice) implements Content {}

    void write(WireWriter out) {
        out.uuid(list).i32(place);
        if (content instanceof Ready) {
            out.u8(1);
        } else if (content instanceof Prepare prepare) {
            prepare.ballot().write(out.u8(2));
        } else if (content instanceof Promise promise) {
            promise.ballot().write(out.u8(3));
            out.optional(promise.accepted(), (w, each) -> each.write(w));
        } else if (content instanceof Propose propose) {
            propose.ballot().write(out.u8(4));
            propose.choice().write(out);
        } else if (content instanceof Agreed agreed) {
            agreed.ballot().write(out.u8(5));
        } else if (content instanceof Rejected late) {
            late.promised().write(out.u8(6));
        } else if (content instanceof Chosen chosen) {
            chosen.choice().write(out.u8(7));
        } else {
            throw new AssertionError("unhandled " + content);
        }
    }

    static BootstrapMessage read(WireReader in) {
        return new BootstrapMessage(in.uuid(), in.i32(), readContent(in));
    }

    private static Content readContent(WireReader in) {
        int number = in.u8();
        return switch (number) {
            case 1 -> new Ready();
            case 2 -> new Prepare(Ballot.read(in));
            case 3 -> new Promise(Ballot.read(in), in.optional(Accepted::read));
            case 4 -> new Propose(Ballot.read(in), Choice.read(in));
            case 5 -> new Agreed(Ballot.read(in));
            case 6 -> new Rejected(Ballot.read(in));
            case 7 -> new Chosen(Choice.read(in));
            default -> throw new WireException("unknown bootstrap message number " + number);
        };
    }
}
