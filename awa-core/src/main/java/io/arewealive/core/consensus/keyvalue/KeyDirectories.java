package io.arewealive.core.consensus.keyvalue;

import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvListing;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * Lists directories in a sorted map of keys. All keys below a directory are adjacent, so that each subdirectory is
 * skipped in one step.
 */
final class KeyDirectories {

    private static final char AFTER_SLASH = '/' + 1;

    private final NavigableMap<String, KvEntry> keys;

    KeyDirectories(NavigableMap<String, KvEntry> keys) {
        this.keys = keys;
    }

    KvListing list(String directory, String after, int limit) {
        String prefix = directory.isEmpty() ? "" : directory + "/";
        boolean exists = directory.isEmpty() || startsWith(keys.ceilingKey(prefix), prefix);
        List<String> children = new ArrayList<>();
        String key = after.isEmpty() ? keys.ceilingKey(prefix) : firstKeyAfter(prefix, after);
        while (key != null && key.startsWith(prefix) && children.size() < limit) {
            String child = child(key.substring(prefix.length()));
            children.add(child);
            key = firstKeyAfter(prefix, child);
        }
        return new KvListing(exists, children, startsWith(key, prefix));
    }

    List<KvEntry> withPrefix(String prefix) {
        return keys.tailMap(prefix, true).values().stream()
                .takeWhile(entry -> entry.key().startsWith(prefix))
                .toList();
    }

    private static String child(String rest) {
        int slash = rest.indexOf('/');
        return slash < 0 ? rest : rest.substring(0, slash + 1);
    }

    private @Nullable String firstKeyAfter(String prefix, String child) {
        return child.endsWith("/")
                ? keys.ceilingKey(prefix + child.substring(0, child.length() - 1) + AFTER_SLASH)
                : keys.higherKey(prefix + child);
    }

    private static boolean startsWith(@Nullable String key, String prefix) {
        return key != null && key.startsWith(prefix);
    }
}
