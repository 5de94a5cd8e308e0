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
    /** The key of the row with the keys of the cluster. */
    public static final String KEYS = "keys";

    /** Precedes the id of the cluster in the key of its tie-breaker. */
    public static final String TIE_BREAKER_PREFIX = "tie-breaker/";

    private static final String FORMAT = "1";

    /** Returns the row with this key. */
    public static Optional<DiscoveryRow> find(List<DiscoveryRow> rows, String key) {
        return rows.stream().filter(row -> row.key().equals(key)).findFirst();
    }

    /** Encodes values without spaces as the content of a row. */
    public static String contentOf(Object... values) {
        return Stream.of(values).map(String::valueOf).collect(Collectors.joining(" ", FORMAT + " ", ""));
    }

    /**
     * Decodes what {@link #contentOf} has encoded. Later versions may append values.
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
