package io.arewealive.benchmarks.cluster;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Pattern;

/** A client for the HTTP gateway of etcd members on this machine. Thread-safe. */
final class EtcdClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();

    String get(int port, String path) throws IOException, InterruptedException {
        return send(request(port, path).timeout(TIMEOUT));
    }

    String post(int port, String path, String body, Duration timeout) throws IOException, InterruptedException {
        return send(request(port, path).timeout(timeout).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private static HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException("etcd responded with status " + response.statusCode() + " " + response.body());
        }
        return response.body();
    }

    /** Returns the first numeric field of this name, or an empty string if there is none. The gateway omits fields whose value is 0. */
    static String field(String json, String name) {
        var found = Pattern.compile("\"" + name + "\":\"(\\d+)\"").matcher(json);
        return found.find() ? found.group(1) : "";
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
