package io.arewealive.core.consensus.health;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.health.CheckReport.Trait;
import io.arewealive.status.NodeKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a process publishes about itself: its release, its tags and its health checks.
 *
 * @param isServing whether the node has joined its cluster and is not stopping
 * @param refusesTraffic whether the application refuses traffic for a reason of its own
 */
public record NodeDescription(
        NodeKind kind,
        boolean isServing,
        Optional<String> release,
        Map<String, String> tags,
        List<CheckReport> checks,
        boolean refusesTraffic) {

    /** The description of a process that has published nothing. */
    public static final NodeDescription NONE =
            new NodeDescription(NodeKind.UNKNOWN, false, Optional.empty(), Map.of(), List.of(), false);

    public static final int MAX_CHECKS = 64;
    public static final int MAX_TAGS = 32;
    public static final int MAX_RELEASE = 64;
    public static final int MAX_TAG_VALUE = 256;

    private static final int MAX_TEXT_BYTES = 4 * MAX_TAG_VALUE;
    private static final Pattern TAG_NAME = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    /** Copies the collections. */
    public NodeDescription {
        tags = Collections.unmodifiableMap(new TreeMap<>(tags));
        checks = List.copyOf(checks);
    }

    /**
     * Checks the name of a tag, and returns it.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    public static String requireTagName(String name) {
        if (!TAG_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "the tag name \"" + name + "\" must have 1 to 64 letters, digits, '_' and '-'");
        }
        return name;
    }

    /**
     * Checks a release or the value of a tag, and returns it. The message omits the text, which may contain a secret.
     *
     * @throws IllegalArgumentException if the text is too long or is not a single line
     */
    public static String requireText(String what, String text, int maxLength) {
        if (text.length() > maxLength) {
            throw new IllegalArgumentException(
                    what + " has " + text.length() + " characters, but may have at most " + maxLength);
        }
        if (text.codePoints().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(what + " must not contain line breaks or other control characters");
        }
        return text;
    }

    public Optional<CheckReport> check(String name) {
        return checks.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    Stream<CheckReport> essentialChecks() {
        return checks.stream().filter(each -> each.has(Trait.ESSENTIAL));
    }

    /**
     * Returns a copy in which each optional check counts as proven if one of the given descriptions shows that it has
     * worked. A new instance thereby keeps an alert open after the instances that saw the check work are gone.
     */
    public NodeDescription withProofsOf(Collection<NodeDescription> others) {
        List<CheckReport> marked = new ArrayList<>(checks);
        marked.replaceAll(each -> each.mayBeUnused() && isProven(each.name(), others) ? each.proven() : each);
        return new NodeDescription(kind, isServing, release, tags, marked, refusesTraffic);
    }

    private static boolean isProven(String name, Collection<NodeDescription> descriptions) {
        return descriptions.stream()
                .flatMap(each -> each.check(name).stream())
                .anyMatch(check -> check.has(Trait.PROVEN));
    }

    /** Returns the binary form. */
    @SuppressWarnings("EnumOrdinal") // RecordedInterfaceTest fixes the order of the constants
    public Bytes encode() {
        return new WireWriter()
                .u8(kind.ordinal())
                .bool(isServing)
                .optional(release, (out, text) -> out.text(text, MAX_TEXT_BYTES))
                .list(tags.entrySet(), (out, tag) -> out.text(tag.getKey()).text(tag.getValue(), MAX_TEXT_BYTES))
                .list(checks, (out, check) -> check.write(out))
                .bool(refusesTraffic)
                .toBytes();
    }

    /**
     * Reads the binary form. Trailing data was added by a later version, and is ignored.
     *
     * @throws io.arewealive.core.base.wire.WireException if the bytes contain no valid description
     */
    public static NodeDescription decode(Bytes bytes) {
        var in = new WireReader(bytes);
        return new NodeDescription(
                in.constant(NodeKind.values()),
                in.bool(),
                in.optional(each -> each.text(MAX_TEXT_BYTES)),
                readTags(in),
                in.list(MAX_CHECKS, CheckReport::read),
                in.bool());
    }

    private static Map<String, String> readTags(WireReader in) {
        Map<String, String> tags = new TreeMap<>();
        for (int left = in.count(MAX_TAGS); left > 0; left--) {
            tags.put(in.text(MAX_TEXT_BYTES), in.text(MAX_TEXT_BYTES));
        }
        return tags;
    }
}
