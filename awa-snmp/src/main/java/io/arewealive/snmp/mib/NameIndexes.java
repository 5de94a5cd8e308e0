package io.arewealive.snmp.mib;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32;

/**
 * Computes row indexes from row names: an index is 31 bits of the CRC-32 of the name. Every agent therefore uses the
 * same index without coordination, even after an entry was deleted and added again. If two names collide, the
 * alphabetically later name gets the next free index.
 */
public final class NameIndexes {

    private static final long MAX_INDEX = Integer.MAX_VALUE;

    private NameIndexes() {}

    /** Returns the index of each name. */
    public static Map<String, Long> of(Collection<String> names) {
        Map<String, Long> indexes = new HashMap<>(names.size() * 2);
        Set<Long> taken = new HashSet<>(names.size() * 2);
        for (String name : new TreeSet<>(names)) {
            long index = preferred(name);
            while (!taken.add(index)) {
                index = index % MAX_INDEX + 1;
            }
            indexes.put(name, index);
        }
        return indexes;
    }

    /** Returns the index that a name gets if there is no collision. */
    static long preferred(String name) {
        var crc = new CRC32();
        crc.update(name.getBytes(StandardCharsets.UTF_8));
        return Math.max(1, crc.getValue() & MAX_INDEX);
    }
}
