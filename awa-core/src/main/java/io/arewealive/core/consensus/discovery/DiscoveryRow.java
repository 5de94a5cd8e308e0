package io.arewealive.core.consensus.discovery;

import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A row of the discovery table.
 *
 * @param key unique among the rows of a cluster
 * @param revision positive, and different after each write
 * @param content one line of ASCII text
 */
public record DiscoveryRow(String key, long revision, String content) {
    /** The key of the row that holds the cluster's TLS keys. */
    public static final String KEYS = "keys";

    /** The prefix of the key of a tie-breaker row. The cluster id follows it. */
    public static final String TIE_BREAKER_PREFIX = "tie-breaker/";

    private static final String FORMAT = "1";

    /** Returns the row with this key. */
    public static Optional<DiscoveryRow> find(List<DiscoveryRow> rows, String key) {
        return rows.stream().filter(row -> row.key().equals(key)).findFirst();
    }

    /** Encodes values as the content of a row. The values must not contain spaces. */
    public static String contentOf(Object... values) {
        return Stream.of(values).map(String::valueOf).collect(Collectors.joining(" ", FORMAT + " ", ""));
    }

    /**
     * Decodes content that {@link #contentOf} produced. Later versions may append values.
     *
     * @throws IllegalArgumentException if the content has another format
     */
    public <T> T decode(Function<Iterator<String>, T> decoder) {
        Iterator<String> values = List.of(content.strip().split(" ", -1)).iterator();
        try {
            if (values.next().equals(FORMAT)) {
                return decoder.apply(values);
            }
        } catch (IllegalArgumentException | NoSuchElementException e) {
            // reported below, without the content, which may be secret
        }
        throw new IllegalArgumentException("the row \"" + key
                + "\" of the table awa_discovery is damaged, or was written by a newer version of AWA");
    }
}
