package io.arewealive.samples.drivers;

import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverProvider;
import io.arewealive.failover.Takeover;
import io.arewealive.part.PartSettings;
import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Points a DNS record to this node when it becomes the leader, using an API like that of Cloudflare. Changes no other record, and this one
 * only if its content differs.
 */
public final class DnsDriver implements Driver {

    private static final Logger LOG = LoggerFactory.getLogger(DnsDriver.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private final Api api;
    private final DnsRecord record;
    private final boolean isDryRun;

    /** @param isDryRun whether to log the change instead of making it */
    public DnsDriver(Api api, DnsRecord record, boolean isDryRun) {
        this.api = api;
        this.record = record;
        this.isDryRun = isDryRun;
    }

    /**
     * The API that changes the records.
     *
     * @param records the URL of all records of a zone, {@code https://…/zones/ZONE/dns_records}
     * @param token authenticates this node
     */
    public record Api(URI records, String token) {}

    /**
     * The content of the record while this node is the leader.
     *
     * @param type for example {@code A}
     * @param ttl the time to live in seconds; with 1, the server chooses it
     * @param proxied whether clients connect through the provider's proxy
     */
    public record DnsRecord(String type, String name, String value, int ttl, boolean proxied) {}

    /**
     * Creates drivers from {@code url}, {@code password} and these {@code settings}: {@code name}, {@code value}, {@code type}, {@code ttl},
     * {@code proxied} and {@code dry-run}.
     */
    public static final class Provider implements DriverProvider {
        @Override
        public String kind() {
            return "dns";
        }

        @Override
        public Driver create(PartSettings settings) {
            return new DnsDriver(
                    new Api(URI.create(settings.require("url")), settings.require("password")),
                    new DnsRecord(
                            settings.find("type").orElse("A"),
                            settings.require("name"),
                            settings.require("value"),
                            settings.find("ttl", Integer::valueOf).orElse(1),
                            Boolean.parseBoolean(settings.find("proxied").orElse("false"))),
                    Boolean.parseBoolean(settings.find("dry-run").orElse("false")));
        }
    }

    /** Returns true: the API would not be more reachable from another node, so this node remains the leader and retries. */
    @Override
    public boolean isNotification() {
        return true;
    }

    @Override
    public void start(Takeover takeover) throws IOException, InterruptedException {
        List<JsonObject> found = send(
                        "GET", api.records() + "?type=" + encode(record.type()) + "&name=" + encode(record.name()), "")
                .getJsonArray("result")
                .getValuesAs(JsonObject.class)
                .stream()
                .filter(each -> each.getString("type").equals(record.type())
                        && each.getString("name").equals(record.name()))
                .toList();
        if (found.size() != 1) {
            throw new IOException("there must be one record " + record.type() + " " + record.name()
                    + " in the zone, not " + found.size());
        }
        JsonObject current = found.get(0);
        boolean isCurrent = current.getString("content").equals(record.value())
                && current.getInt("ttl") == record.ttl()
                && current.getBoolean("proxied", false) == record.proxied();
        if (isCurrent) {
            return;
        }
        LOG.info("{} {} {} {}", isDryRun ? "would change" : "changes", current, "to", record);
        if (!isDryRun) {
            send(
                    "PATCH",
                    api.records() + "/" + current.getString("id"),
                    Json.createObjectBuilder()
                            .add("content", record.value())
                            .add("ttl", record.ttl())
                            .add("proxied", record.proxied())
                            .build()
                            .toString());
        }
    }

    @Override
    public void stop(Takeover takeover) {
        // the next leader changes the record
    }

    private JsonObject send(String method, String url, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + api.token())
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response =
                HttpClient.newBuilder().connectTimeout(TIMEOUT).build().send(request, BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2) {
            throw new IOException(
                    method + " " + url + " was answered with " + response.statusCode() + ": " + response.body());
        }
        try (var reader = Json.createReader(new StringReader(response.body()))) {
            return reader.readObject();
        } catch (JsonException e) {
            throw new IOException(method + " " + url + " was answered with invalid JSON", e);
        }
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
