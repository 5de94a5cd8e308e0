package io.arewealive.jmx.shape;

import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Operator;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The text format for a batch of atomic writes. Each write is one line of words separated by spaces, such as
 * {@code set KEY VALUE LEASE}. Keys and values are in Base64, or {@code -} if empty. If the call that submits the batch
 * also grants a lease, the word {@code new} stands for the id of that lease.
 */
public final class WriteLines {

    private static final String EMPTY = "-";
    private static final String NEW_LEASE = "new";

    private WriteLines() {}

    /** Formats a batch of writes. */
    public static String of(KvWrite.All all) {
        return all.writes().stream().map(WriteLines::line).collect(Collectors.joining("\n"));
    }

    private static String line(KvWrite write) {
        if (write instanceof KvWrite.Set set) {
            return joinWords("set", key(set), bytes(set.value()), lease(set));
        } else if (write instanceof KvWrite.SetIf set) {
            return joinWords(
                    "setIf", key(set), set.operator().sign(), bytes(set.operand()), bytes(set.value()), lease(set));
        } else if (write instanceof KvWrite.CompareAndSet set) {
            return set.expected()
                    .map(expected ->
                            joinWords("compareAndSet", key(set), bytes(expected), bytes(set.value()), lease(set)))
                    .orElseGet(() -> joinWords("setIfMissing", key(set), bytes(set.value()), lease(set)));
        } else if (write instanceof KvWrite.SetAtRevision set) {
            return joinWords("setAtRevision", key(set), set.revision() + "", bytes(set.value()), lease(set));
        } else if (write instanceof KvWrite.Unset unset) {
            return joinWords("unset", key(unset));
        } else if (write instanceof KvWrite.UnsetAtRevision unset) {
            return joinWords("unsetAtRevision", key(unset), unset.revision() + "");
        } else if (write instanceof KvWrite.RequireRevision require) {
            return joinWords("requireRevision", key(require), require.revision() + "");
        } else if (write instanceof KvWrite.RequireLease require) {
            return joinWords("requireLease", require.lease() + "");
        } else if (write instanceof KvWrite.Renew renew) {
            return joinWords("renew", renew.lease() + "");
        } else if (write instanceof KvWrite.Revoke revoke) {
            return joinWords("revoke", revoke.lease() + "");
        } else if (write instanceof KvWrite.Grant grant) {
            return joinWords("grant", grant.timeToLive().toMillis() + "");
        }
        throw new AssertionError("unhandled " + write);
    }

    /**
     * Parses a batch of writes.
     *
     * @throws IllegalArgumentException if a line is invalid
     */
    public static KvWrite.All read(String lines) {
        List<KvWrite> writes = new ArrayList<>();
        for (String line : lines.lines().toList()) {
            Iterator<String> words = Arrays.asList(line.strip().split(" +")).iterator();
            try {
                writes.add(read(words.next(), words));
            } catch (java.util.NoSuchElementException e) {
                throw new IllegalArgumentException("\"" + line + "\" is incomplete", e);
            }
        }
        return new KvWrite.All(writes);
    }

    private static KvWrite read(String what, Iterator<String> words) {
        return switch (what) {
            case "set" -> new KvWrite.Set(text(words), value(words), lease(words));
            case "setIf" ->
                new KvWrite.SetIf(text(words), Operator.of(words.next()), value(words), value(words), lease(words));
            case "compareAndSet" ->
                new KvWrite.CompareAndSet(text(words), Optional.of(value(words)), value(words), lease(words));
            case "setIfMissing" -> new KvWrite.CompareAndSet(text(words), Optional.empty(), value(words), lease(words));
            case "setAtRevision" -> {
                String key = text(words);
                long revision = number(words);
                yield new KvWrite.SetAtRevision(key, revision, value(words), lease(words));
            }
            case "unset" -> new KvWrite.Unset(text(words));
            case "unsetAtRevision" -> new KvWrite.UnsetAtRevision(text(words), number(words));
            case "requireRevision" -> new KvWrite.RequireRevision(text(words), number(words));
            case "requireLease" -> new KvWrite.RequireLease(number(words));
            case "renew" -> new KvWrite.Renew(number(words));
            case "revoke" -> new KvWrite.Revoke(number(words));
            case "grant" -> new KvWrite.Grant(Duration.ofMillis(number(words)));
            default -> throw new IllegalArgumentException("unknown write \"" + what + "\"");
        };
    }

    private static String joinWords(String... words) {
        return String.join(" ", words);
    }

    private static String key(KvWrite.OfKey write) {
        return encode(write.key().getBytes(StandardCharsets.UTF_8));
    }

    private static String bytes(KvValue value) {
        return encode(value.bytes());
    }

    private static String lease(KvWrite.Put put) {
        return put.lease() == KvWrite.NEW_LEASE ? NEW_LEASE : Long.toString(put.lease());
    }

    private static String encode(byte[] bytes) {
        return bytes.length == 0 ? EMPTY : Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] decode(Iterator<String> words) {
        String word = words.next();
        return word.equals(EMPTY) ? new byte[0] : Base64.getDecoder().decode(word);
    }

    private static String text(Iterator<String> words) {
        return new String(decode(words), StandardCharsets.UTF_8);
    }

    private static KvValue value(Iterator<String> words) {
        return KvValue.of(decode(words));
    }

    private static long number(Iterator<String> words) {
        return Long.parseLong(words.next());
    }

    private static long lease(Iterator<String> words) {
        String word = words.next();
        return word.equals(NEW_LEASE) ? KvWrite.NEW_LEASE : Long.parseLong(word);
    }
}
