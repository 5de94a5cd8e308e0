package io.arewealive.config;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Repeatable;
import java.time.Duration;
import java.util.List;

/**
 * Reads the settings of a node, and changes cluster-wide settings at runtime.
 *
 * <pre>{@code
 * Settings settings = awa.settings();
 * settings.set(settings.newCommandId(), "awa.lease", "5s", Duration.ofSeconds(5)).orElseThrow();
 * }</pre>
 *
 * <p>Implementations are thread-safe.
 */
public interface Settings extends Repeatable {

    /** Returns every setting with its value and origin, ordered by key; secrets are masked. */
    List<Setting> effective();

    /**
     * Changes a setting on all nodes, through the replicated log.
     *
     * @param key a cluster-wide setting, or a shared setting (SNMP or the backup schedule), which then overrides each
     *     node's own value
     * @param value the new value; an empty string restores the default
     */
    Outcome set(CommandId commandId, String key, String value, Duration timeout);
}
