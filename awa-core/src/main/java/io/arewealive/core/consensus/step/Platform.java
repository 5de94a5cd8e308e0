package io.arewealive.core.consensus.step;

import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Information that a node reports about the platform it runs on. A component is empty if the node runs an earlier
 * version that does not report it. In a message, other facts follow this record, so a new value must be added at the
 * end of {@link NodeFacts} instead of here.
 *
 * @param java the Java version
 * @param packageHost the node's incarnation, if it is set up to run failover packages. Other nodes then wait for its
 *     probes
 * @param quorum the node's {@code awa.discovery.quorum}, if it has a database
 * @param zone the node's {@code awa.node.zone}
 */
public record Platform(
        Optional<String> java, OptionalLong packageHost, Optional<QuorumSetting> quorum, Optional<String> zone) {

    /** The platform of a node that reports nothing about it. */
    public static final Platform UNKNOWN =
            new Platform(Optional.empty(), OptionalLong.empty(), Optional.empty(), Optional.empty());

    /** The platform of this process. */
    public static final Platform CURRENT = new Platform(
            Optional.of(System.getProperty("java.version", "")),
            OptionalLong.empty(),
            Optional.empty(),
            Optional.empty());

    private static final int MAX_TEXT = 64;

    void write(WireWriter out) {
        write(out, java);
        out.bool(packageHost.isPresent());
        packageHost.ifPresent(out::i64);
        write(out, quorum.map(QuorumSetting::name));
        write(out, zone);
    }

    /** Reads as many components as the message contains. */
    static Platform read(WireReader in) {
        return new Platform(
                readText(in),
                in.remaining() > 0 && in.bool() ? OptionalLong.of(in.i64()) : OptionalLong.empty(),
                readText(in)
                        .flatMap(name -> Stream.of(QuorumSetting.values())
                                .filter(each -> each.name().equals(name))
                                .findFirst()),
                readText(in));
    }

    private static void write(WireWriter out, Optional<String> text) {
        out.text(text.orElse(""), MAX_TEXT);
    }

    private static Optional<String> readText(WireReader in) {
        return in.remaining() > 0 ? Optional.of(in.text(MAX_TEXT)).filter(text -> !text.isEmpty()) : Optional.empty();
    }
}
