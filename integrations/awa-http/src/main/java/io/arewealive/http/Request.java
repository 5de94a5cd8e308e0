package io.arewealive.http;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An HTTP request.
 *
 * @param method the method, such as {@code GET}
 * @param path the decoded path below the place where the handler is mounted, such as {@code /ready}
 * @param query the query without the question mark; empty if there is none
 * @param headers the first value of each header. Only {@code If-None-Match} is used; without it, the page is sent again
 *     at each update
 */
public record Request(String method, String path, String query, Map<String, String> headers) {

    /** Copies the headers, with their names in lower case. */
    public Request {
        headers = headers.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        header -> header.getKey().toLowerCase(Locale.ROOT),
                        Map.Entry::getValue,
                        (first, second) -> first));
    }

    /** Creates a request without query and headers. */
    public Request(String method, String path) {
        this(method, path, "", Map.of());
    }

    /** Returns the value of a header, whatever the case of its name. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
    }

    /**
     * Returns whether this is a health check, whose response contains no data of the cluster. A web server may permit
     * these to anyone.
     */
    public boolean isProbe() {
        return Probes.isProbe(path);
    }

    List<String> parameters() {
        return List.of(query.split("&", -1));
    }
}
