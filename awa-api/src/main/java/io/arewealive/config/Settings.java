package io.arewealive.config;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Repeatable;
import java.time.Duration;
import java.util.List;

/** The settings of an instance. Thread-safe. */
public interface Settings extends Repeatable {

    /** Returns every setting with its value and origin, ordered by key; secrets are masked. */
    List<Setting> effective();

    /**
     * Changes a cluster-wide setting on all nodes, through the replicated log.
     *
     * @param key a cluster-wide setting, or one of SNMP or of the backup schedule, which then overrides the value of each node
     * @param value the new value; the empty text restores the default
     */
    Outcome set(CommandId commandId, String key, String value, Duration timeout);
}
