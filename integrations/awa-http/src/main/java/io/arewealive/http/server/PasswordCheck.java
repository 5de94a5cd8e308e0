package io.arewealive.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.http.Request;
import io.arewealive.http.Response;
import io.arewealive.http.StatusHandler;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Requires a user name and password, using HTTP Basic authentication. */
final class PasswordCheck implements StatusHandler {

    private static final String SCHEME = "Basic ";

    private final StatusHandler next;
    private final List<byte[]> credentials;
    private final boolean publicProbes;

    /**
     * Creates a handler that passes authenticated requests on to {@code next}.
     *
     * @param passwords the password of each user
     * @param publicProbes whether health checks are allowed without a password
     */
    PasswordCheck(StatusHandler next, Map<String, String> passwords, boolean publicProbes) {
        this.next = next;
        this.credentials = passwords.entrySet().stream()
                .map(user -> (user.getKey() + ":" + user.getValue()).getBytes(UTF_8))
                .toList();
        this.publicProbes = publicProbes;
    }

    @Override
    public Response handle(Request request) {
        if ((publicProbes && request.isProbe())
                || request.header("Authorization").filter(this::isValid).isPresent()) {
            return next.handle(request);
        }
        return Response.text(
                        401,
                        "log in as a user of awa.jmx.users"
                                + (request.isProbe() ? ", or set awa.http.public-probes=true" : ""))
                .with("WWW-Authenticate", "Basic realm=\"AWA\", charset=\"UTF-8\"");
    }

    private boolean isValid(String header) {
        if (!header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return false;
        }
        try {
            byte[] given =
                    Base64.getDecoder().decode(header.substring(SCHEME.length()).strip());
            return credentials.stream().anyMatch(known -> MessageDigest.isEqual(given, known));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
