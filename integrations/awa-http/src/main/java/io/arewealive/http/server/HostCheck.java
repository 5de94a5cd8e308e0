package io.arewealive.http.server;

import io.arewealive.http.Request;
import io.arewealive.http.Response;
import io.arewealive.http.StatusHandler;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Rejects requests with an unknown {@code Host} header when the server listens on loopback, where no password is
 * required. Otherwise a website could point its own name at 127.0.0.1 and read the status through a visitor's browser
 * (DNS rebinding).
 *
 * @param hosts the permitted names besides {@code localhost} and IP addresses
 */
record HostCheck(StatusHandler next, List<String> hosts) implements StatusHandler {

    private static final Pattern PORT = Pattern.compile(":\\d*$");
    private static final Pattern LOCAL = Pattern.compile("(?i)|localhost|\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-f:.]+]");

    @Override
    public Response handle(Request request) {
        return request.isProbe()
                        || request.header("Host").map(this::isPermitted).orElse(true)
                ? next.handle(request)
                : Response.text(
                        403, "unknown host name; use localhost or an IP address, or add the name to awa.http.hosts");
    }

    private boolean isPermitted(String header) {
        String host = PORT.matcher(header).replaceFirst("");
        return LOCAL.matcher(host).matches() || hosts.stream().anyMatch(host::equalsIgnoreCase);
    }
}
