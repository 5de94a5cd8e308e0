package io.arewealive.config;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.util.List;

/**
 * A setting and its effective value.
 *
 * @param key for example {@code awa.node.name}
 * @param value its value, masked if it is a secret
 * @param origin the source of the value: {@code builder}, {@code option --name}, {@code environment AWA_NODE_NAME}, a
 *     file, {@code cluster}, {@code default}
 * @param clusterWide whether the setting is stored in the replicated log and is the same on all nodes
 * @param description one sentence
 */
public record Setting(String key, String value, String origin, boolean clusterWide, String description) {
    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<Setting> COLUMNS = new Columns<>(
            "Setting",
            "A setting and its effective value.",
            List.of(
                    Column.text("key", "Name of the setting, for example awa.node.name.", Setting::key),
                    Column.text("value", "Effective value, masked if it is a secret.", Setting::value),
                    Column.text(
                            "origin",
                            "Source of the value: builder, an option, the environment, a file, cluster, default.",
                            Setting::origin),
                    Column.flag(
                            "clusterWide",
                            "Whether the setting is the same on all nodes and can be set for all at once.",
                            Setting::clusterWide),
                    Column.text("description", "Short description of the setting.", Setting::description)),
            row -> new Setting(
                    row.text("key"),
                    row.text("value"),
                    row.text("origin"),
                    row.flag("clusterWide"),
                    row.text("description")));
}
