package io.arewealive.core.consensus.step;

import io.arewealive.ask.Requests;
import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.nodetable.ChangeCodec;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.raft.RaftCodec;
import io.arewealive.core.consensus.step.Message.JoinResult;
import io.arewealive.core.consensus.step.Message.SubmitResult;
import java.util.Optional;
import java.util.OptionalLong;

/** The binary form of messages. Message numbers are never reused, and unknown ones are rejected. */
public final class MessageCodec {

    private static final int IN_EPOCH = 20;
    private static final int MAX_TEXT = 4096;
    private static final int MAX_COMMAND = CommandLimits.MAX_BYTES;

    private MessageCodec() {}

    /** Writes a message. */
    public static Bytes encode(Message message) {
        var out = new WireWriter();
        if (message instanceof Message.InEpoch within) {
            out.u8(IN_EPOCH)
                    .i64(within.epoch().number())
                    .uuid(within.epoch().origin())
                    .raw(encode(within.message()).array());
        } else if (message instanceof Message.Raft raft) {
            RaftCodec.write(out.u8(1), raft.message());
        } else if (message instanceof Message.Heartbeat beat) {
            beat.facts().write(out.u8(2));
        } else if (message instanceof Message.Ping ask) {
            out.u8(3).i64(ask.number());
        } else if (message instanceof Message.PingReply answer) {
            out.u8(answer.starts().isPresent() ? 14 : 4).i64(answer.number());
            answer.starts().ifPresent(starts -> out.list(starts.numbers(), WireWriter::i64));
            answer.facts().write(out);
        } else if (message instanceof Message.Join join) {
            ChangeCodec.writeNode(out.u8(5), join.self());
            out.bool(join.replace());
            if (join.needsRow()) {
                out.bool(true);
            }
        } else if (message instanceof Message.JoinReply joined) {
            out.u8(6).uuid(joined.clusterId()).text(joined.result().name()).text(joined.message());
        } else if (message instanceof Message.Submit submit) {
            out.u8(7).bytes(submit.command());
        } else if (message instanceof Message.SubmitReply submitted) {
            writeTaken(out.u8(8).uuid(submitted.commandId().value()), submitted.result());
        } else if (message instanceof Message.Leaving) {
            out.u8(9);
        } else if (message instanceof Message.Left) {
            out.u8(10);
        } else if (message instanceof Message.ReadIndexRequest ask) {
            out.u8(12).i64(ask.number());
        } else if (message instanceof Message.ReadIndexReply at) {
            out.u8(13).i64(at.number()).i64(at.index().orElse(-1));
        } else if (message instanceof Message.Request question) {
            out.u8(15).i64(question.number()).text(question.topic()).bytes(question.body());
        } else if (message instanceof Message.Reply reply) {
            out.u8(16).i64(reply.number()).text(reply.refusal()).bytes(reply.body());
        } else if (message instanceof Message.Bootstrap founding) {
            founding.message().write(out.u8(11));
        } else if (message instanceof MonitoringMessage monitoring) {
            monitoring.write(out.u8(17));
        } else if (message instanceof LeaseMessage lease) {
            lease.write(out.u8(18));
        } else if (message instanceof DescriptionMessage description) {
            description.write(out.u8(21));
        } else if (message instanceof RoutedMessage routed) {
            routed.write(out.u8(19));
        } else {
            throw new AssertionError("unhandled " + message);
        }
        return out.toBytes();
    }

    /**
     * Reads a message.
     *
     * @throws WireException if the bytes contain no valid message
     */
    public static Message decode(Bytes bytes) {
        var in = new WireReader(bytes);
        Message message = read(in);
        in.expectEnd();
        return message;
    }

    private static Message read(WireReader in) {
        int number = in.u8();
        return number == IN_EPOCH ? new Message.InEpoch(readEpoch(in), readPlain(in.u8(), in)) : readPlain(number, in);
    }

    private static Epoch readEpoch(WireReader in) {
        long number = in.i64();
        if (number < 1) {
            throw new WireException("the epoch must be at least 1, but is " + number);
        }
        return new Epoch(number, in.uuid());
    }

    private static Message readPlain(int number, WireReader in) {
        return switch (number) {
            case 1 -> new Message.Raft(RaftCodec.read(in));
            case 2 -> new Message.Heartbeat(NodeFacts.read(in));
            case 3 -> new Message.Ping(in.i64());
            case 4 -> new Message.PingReply(in.i64(), NodeFacts.read(in), Optional.empty());
            case 5 -> new Message.Join(ChangeCodec.readNode(in), in.bool(), in.remaining() > 0 && in.bool());
            case 6 -> new Message.JoinReply(in.uuid(), word(JoinResult.class, in), in.text(MAX_TEXT));
            case 7 -> new Message.Submit(in.bytes(MAX_COMMAND));
            case 8 -> readSubmitted(in);
            case 9 -> new Message.Leaving();
            case 10 -> new Message.Left();
            case 11 -> new Message.Bootstrap(BootstrapMessage.read(in));
            case 12 -> new Message.ReadIndexRequest(in.i64());
            case 13 -> readReadAt(in);
            case 14 -> readAnswerWithStarts(in);
            case 15 -> new Message.Request(in.i64(), in.text(MAX_TEXT), in.bytes(Requests.MAX_BYTES));
            case 16 -> new Message.Reply(in.i64(), in.text(MAX_TEXT), in.bytes(Requests.MAX_BYTES));
            case 17 -> MonitoringMessage.read(in);
            case 18 -> LeaseMessage.read(in);
            case 19 -> RoutedMessage.read(in);
            case 21 -> DescriptionMessage.read(in);
            default -> throw new WireException("unknown message number " + number);
        };
    }

    private static Message readAnswerWithStarts(WireReader in) {
        long question = in.i64();
        var starts = new IncarnationHistory(in.list(IncarnationHistory.MAX_STARTS, WireReader::i64));
        return new Message.PingReply(question, NodeFacts.read(in), Optional.of(starts));
    }

    private static Message readReadAt(WireReader in) {
        long question = in.i64();
        long index = in.i64();
        return new Message.ReadIndexReply(question, index < 0 ? OptionalLong.empty() : OptionalLong.of(index));
    }

    private static void writeTaken(WireWriter out, SubmitResult taken) {
        if (taken instanceof SubmitResult.NotAppended) {
            out.u8(0);
        } else if (taken instanceof SubmitResult.LeadershipLost) {
            out.u8(1);
        } else if (taken instanceof SubmitResult.Done done) {
            boolean already = done.outcome() instanceof Outcome.Done was && was.already();
            int copies = done.outcome() instanceof Outcome.Done was ? was.copies() : 1;
            CommandResult.of(done.outcome())
                    .orElseThrow()
                    .write(out.u8(2).i64(done.index()).bool(already).i32(copies));
        } else {
            throw new AssertionError("unhandled " + taken);
        }
    }

    private static Message readSubmitted(WireReader in) {
        var id = new CommandId(in.uuid());
        int number = in.u8();
        SubmitResult taken = switch (number) {
            case 0 -> new SubmitResult.NotAppended();
            case 1 -> new SubmitResult.LeadershipLost();
            case 2 -> {
                long index = in.i64();
                boolean already = in.bool();
                int copies = in.i32();
                Outcome outcome = CommandResult.read(in).outcome(id, already);
                yield new SubmitResult.Done(
                        outcome instanceof Outcome.Done done ? done.withCopies(copies) : outcome, index);
            }
            default -> throw new WireException("unknown number of a submission reply: " + number);
        };
        return new Message.SubmitReply(id, taken);
    }

    private static <E extends Enum<E>> E word(Class<E> type, WireReader in) {
        String word = in.text(64);
        try {
            return Enum.valueOf(type, word);
        } catch (IllegalArgumentException e) {
            throw new WireException("unknown constant of " + type.getSimpleName() + ": " + word);
        }
    }
}
