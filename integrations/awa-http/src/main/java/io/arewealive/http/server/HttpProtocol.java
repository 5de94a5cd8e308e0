package io.arewealive.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.http.Request;
import io.arewealive.http.Response;
import io.arewealive.http.StatusHandler;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpServerConnection;
import org.apache.hc.core5.http.impl.io.DefaultHttpRequestParserFactory;
import org.apache.hc.core5.http.impl.io.HttpService;
import org.apache.hc.core5.http.io.HttpServerRequestHandler.ResponseTrigger;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpResponse;
import org.apache.hc.core5.http.protocol.DefaultHttpProcessor;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.http.protocol.ResponseConnControl;
import org.apache.hc.core5.http.protocol.ResponseContent;
import org.apache.hc.core5.http.protocol.ResponseDate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves HTTP/1.0 and 1.1 on a connection, using Apache HttpCore. Thread-safe. */
final class HttpProtocol {

    private static final Logger LOG = LoggerFactory.getLogger(HttpProtocol.class);
    private static final Http1Config LIMITS = Http1Config.custom()
            .setMaxLineLength(ConnectionLimits.LINE_LENGTH)
            .setMaxHeaderCount(ConnectionLimits.HEADERS)
            .build();

    private final StatusHandler handler;
    private final Transport transport;
    private final HttpService service;

    /** Adds TLS to an accepted connection, or returns it unchanged. */
    interface Transport {
        Socket open(Socket accepted) throws IOException;
    }

    HttpProtocol(StatusHandler handler, Transport transport) {
        this.handler = handler;
        this.transport = transport;
        this.service = new HttpService(
                new DefaultHttpProcessor(new ResponseDate(), new ResponseContent(), new ResponseConnControl()),
                this::respond);
    }

    /**
     * Serves requests until the connection is closed, either by the client or as HTTP requires.
     *
     * @param afterResponse called after each response has been written
     */
    void serve(Socket accepted, Runnable afterResponse) throws IOException, HttpException {
        accepted.setTcpNoDelay(true);
        try (var connection = newConnection()) {
            connection.bind(transport.open(accepted));
            while (connection.isOpen()) {
                service.handleRequest(connection, HttpCoreContext.create());
                afterResponse.run();
            }
        }
    }

    /**
     * Creates a connection with an explicit request parser, because the default parser ignores the limit on the number
     * of headers.
     */
    private static DefaultBHttpServerConnection newConnection() {
        return new DefaultBHttpServerConnection(
                "http", LIMITS, null, null, null, null, new DefaultHttpRequestParserFactory(LIMITS), null);
    }

    private void respond(ClassicHttpRequest request, ResponseTrigger trigger, HttpContext context)
            throws HttpException, IOException {
        Response response = responseTo(request);
        ClassicHttpResponse message = new BasicClassicHttpResponse(response.status());
        response.headers().forEach(message::setHeader);
        if (response.status() != HttpStatus.SC_NOT_MODIFIED) {
            message.setEntity(new ByteArrayEntity(response.body().getBytes(UTF_8), null));
        }
        if (request.getEntity() != null && request.getEntity().getContentLength() != 0) {
            request.setEntity(null); // drop the unneeded body, or HttpCore would read all of it
            message.setHeader("Connection", "close");
        }
        trigger.submitResponse(message);
    }

    private Response responseTo(ClassicHttpRequest request) {
        URI target;
        try {
            target = new URI("//host" + request.getPath());
        } catch (URISyntaxException e) {
            return Response.text(400, "the path is not valid: " + e.getReason());
        }
        Map<String, String> headers = new HashMap<>();
        for (Header header : request.getHeaders()) {
            headers.putIfAbsent(header.getName(), Objects.requireNonNullElse(header.getValue(), ""));
        }
        try {
            return handler.handle(new Request(
                    request.getMethod(),
                    Objects.requireNonNullElse(target.getPath(), ""),
                    Objects.requireNonNullElse(target.getRawQuery(), ""),
                    headers));
        } catch (RuntimeException e) {
            LOG.error("responding to {} failed", target.getRawPath(), e);
            return Response.text(500, "internal error; see the log of this node");
        }
    }
}
