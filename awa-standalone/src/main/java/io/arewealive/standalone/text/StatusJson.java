package io.arewealive.standalone.text;

import io.arewealive.internal.StatusDocument;
import io.arewealive.status.ClusterStatus;
import jakarta.json.Json;
import jakarta.json.JsonObject;

/** Converts the {@link StatusDocument} to JSON. */
public final class StatusJson {

    private StatusJson() {}

    /** Returns the whole status. */
    public static JsonObject of(ClusterStatus status) {
        return Json.createObjectBuilder(StatusDocument.of(status)).build();
    }

    /**
     * Returns the last known status, which is read from a file when no node responds. Values that would describe the
     * present are {@code null}.
     */
    public static JsonObject lastKnown(ClusterStatus status) {
        return Json.createObjectBuilder(of(status))
                .addNull("quorum")
                .addNull("term")
                .addNull("epoch")
                .addNull("security")
                .build();
    }
}
