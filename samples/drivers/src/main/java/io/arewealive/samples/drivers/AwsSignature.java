package io.arewealive.samples.drivers;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs requests with AWS Signature Version 4.
 *
 * @param region for example {@code us-east-1}
 * @param service for example {@code ec2}
 * @param id the ID of the access key
 * @param secret the secret of the access key
 */
record AwsSignature(String region, String service, String id, String secret) {

    static final String CONTENT_TYPE = "application/x-www-form-urlencoded; charset=utf-8";

    private static final String SIGNED_HEADERS = "content-type;host;x-amz-date";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    static String time(Instant now) {
        return TIME.format(now);
    }

    /** Returns the {@code Authorization} header for a request with the headers {@code Content-Type}, {@code Host} and {@code X-Amz-Date}. */
    String authorization(String method, URI uri, String body, Instant now) throws GeneralSecurityException {
        String time = time(now);
        String day = time.substring(0, time.indexOf('T'));
        String query = uri.getRawQuery() == null ? "" : uri.getRawQuery();
        String request = String.join(
                "\n",
                method,
                uri.getRawPath().isEmpty() ? "/" : uri.getRawPath(),
                query,
                "content-type:" + CONTENT_TYPE,
                "host:" + uri.getAuthority(),
                "x-amz-date:" + time,
                "",
                SIGNED_HEADERS,
                hash(body));
        String scope = String.join("/", day, region, service, "aws4_request");
        String text = String.join("\n", "AWS4-HMAC-SHA256", time, scope, hash(request));
        byte[] key = ("AWS4" + secret).getBytes(StandardCharsets.UTF_8);
        for (String part : scope.split("/", -1)) {
            key = sign(key, part);
        }
        return "AWS4-HMAC-SHA256 Credential=" + id + "/" + scope + ", SignedHeaders=" + SIGNED_HEADERS + ", Signature="
                + HexFormat.of().formatHex(sign(key, text));
    }

    private static String hash(String text) throws GeneralSecurityException {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static byte[] sign(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }
}
