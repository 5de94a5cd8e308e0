package io.arewealive.core.base.values;

import java.net.URI;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host and port of a URL. Accepts host names with an underscore, which containers often have and {@link URI}
 * rejects.
 *
 * @param name the host
 * @param port the port, or -1 if the URL names none
 */
public record UrlHost(String name, int port) {

    private static final Pattern AUTHORITY = Pattern.compile("(?:[^@]*@)?([A-Za-z0-9._-]+)(?::(\\d{1,5})?)?");
    private static final Pattern HOSTS =
            Pattern.compile("^[^/?;]*?//(?:[^@/?;]*@)?([\\w.:,%\\[\\]-]+)(?:[/?;#\\\\]|$)");

    /** Returns the host and port of a URL; empty if it has no host. */
    public static Optional<UrlHost> of(URI url) {
        if (url.getHost() != null) {
            return Optional.of(new UrlHost(url.getHost(), url.getPort()));
        }
        return Optional.ofNullable(url.getRawAuthority())
                .map(AUTHORITY::matcher)
                .filter(Matcher::matches)
                .map(found ->
                        new UrlHost(found.group(1), found.group(2) == null ? -1 : Integer.parseInt(found.group(2))));
    }

    /** Returns the host of a URL, or its hosts with commas between them. A JDBC URL need not be a valid URI. */
    public static Optional<String> namesIn(String url) {
        Matcher hosts = HOSTS.matcher(url);
        return hosts.find() ? Optional.of(hosts.group(1).replaceAll(":\\d*(,|$)", "$1")) : Optional.empty();
    }
}
