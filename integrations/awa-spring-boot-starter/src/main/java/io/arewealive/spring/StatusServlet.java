package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.http.Request;
import io.arewealive.http.Response;
import io.arewealive.http.StatusHandler;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.util.function.SingletonSupplier;

/** Serves a {@link StatusHandler} from a servlet container. */
final class StatusServlet extends HttpServlet {

    private static final long serialVersionUID = 1;

    private final transient Supplier<StatusHandler> anonymous;
    private final transient Supplier<StatusHandler> detailed;
    private final boolean isLocal;

    /**
     * Creates the servlet.
     *
     * @param awa supplies the node lazily, because the web server is created before the node
     * @param isLocal whether the web server listens only on loopback
     */
    StatusServlet(Supplier<Awa> awa, boolean isLocal) {
        this.anonymous = SingletonSupplier.of(() -> StatusHandler.of(awa.get()));
        this.detailed = SingletonSupplier.of(() -> StatusHandler.withFailureMessages(awa.get()));
        this.isLocal = isLocal;
    }

    @Override
    protected void service(HttpServletRequest in, HttpServletResponse out) throws IOException {
        Supplier<StatusHandler> handler = isLocal || in.getUserPrincipal() != null ? detailed : anonymous;
        Response response =
                in.getPathInfo() == null ? redirectToPage(in) : handler.get().handle(toRequest(in));
        out.setStatus(response.status());
        response.headers().forEach(out::setHeader);
        out.getOutputStream().write(response.body().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Redirects to the path with a trailing slash, which the page's relative links need. The location is relative, so
     * that the redirect also works behind a proxy.
     */
    private static Response redirectToPage(HttpServletRequest in) {
        String path = in.getServletPath();
        return Response.text(HttpServletResponse.SC_FOUND, "the path ends with a slash")
                .with("Location", path.substring(path.lastIndexOf('/') + 1) + "/");
    }

    private static Request toRequest(HttpServletRequest in) {
        Map<String, String> headers = Collections.list(in.getHeaderNames()).stream()
                .collect(Collectors.toMap(name -> name, in::getHeader, (first, second) -> first));
        return new Request(
                in.getMethod(), in.getPathInfo(), Objects.requireNonNullElse(in.getQueryString(), ""), headers);
    }
}
