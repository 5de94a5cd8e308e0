package io.arewealive.core.fleet.service;

import java.util.List;

/**
 * Selects nodes by their names.
 *
 * @param patterns names, each of which may end with {@code *}; empty for all nodes
 */
public record NodeNames(List<String> patterns) {
    public static final NodeNames ALL = new NodeNames(List.of());

    public NodeNames {
        patterns = List.copyOf(patterns);
    }

    /**
     * Parses a comma-separated list of patterns.
     *
     * @throws IllegalArgumentException if the text is not such a list
     */
    public static NodeNames parse(String text) {
        List<String> patterns = List.of(text.strip().split("\\s*,\\s*", -1));
        if (!patterns.stream().allMatch(each -> each.matches("[^\\s*]+\\*?"))) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" must be a comma-separated list of node names, such as web-1,db-*");
        }
        return new NodeNames(patterns);
    }

    public NodeNames renamed(String previous, String name) {
        return new NodeNames(patterns.stream()
                .map(each -> each.equals(previous) ? name : each)
                .toList());
    }

    public boolean contains(String node) {
        return patterns.isEmpty()
                || patterns.stream()
                        .anyMatch(each -> each.endsWith("*")
                                ? node.startsWith(each.substring(0, each.length() - 1))
                                : node.equals(each));
    }
}
