package io.arewealive.check;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/**
 * The authorization of a check run by an operator: an Ed25519 signature (RFC 8032) of {@link #text}.
 *
 * @param id the id of the run, chosen by the operator; no id is executed twice
 * @param expires when the authorization expires
 * @param signature the signature in Base64
 */
public record CheckSeal(String id, Instant expires, String signature) {

    /** The maximum length of an id, in characters. */
    public static final int MAX_ID = 64;

    public CheckSeal {
        if (!id.matches("[A-Za-z0-9-]{8," + MAX_ID + "}")) {
            throw new IllegalArgumentException("the id of a run must have 8 to 64 letters, digits and '-'");
        }
    }

    /**
     * Returns the signed text, which contains everything that determines what runs, and where.
     *
     * @param cluster the name of the cluster
     * @param nodes the names of the target nodes; empty for all
     * @param repairs whether repair actions run
     */
    public static byte[] text(
            String cluster, String id, Instant expires, List<String> nodes, boolean repairs, String checks) {
        return String.join(
                        "\n",
                        "awa checks 1",
                        cluster,
                        id,
                        Long.toString(expires.toEpochMilli()),
                        String.join(",", nodes),
                        Boolean.toString(repairs),
                        checks)
                .getBytes(StandardCharsets.UTF_8);
    }
}
