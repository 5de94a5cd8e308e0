package io.arewealive.core.node.api;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.config.Setting;
import io.arewealive.config.Settings;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.settings.ClusterSettings;
import io.arewealive.core.settings.HeapCheck;
import io.arewealive.core.settings.SharedSettings;
import io.arewealive.core.settings.keys.Catalogue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Implements the settings of the public API. Changes of cluster-wide settings are submitted to the loop. */
public record CoreSettings(EffectiveSettings from, CommandSubmitter commands) implements Settings {

    @Override
    public CommandId newCommandId() {
        return commands.newCommandId();
    }

    @Override
    public List<Setting> effective() {
        return from.all();
    }

    @Override
    public Outcome set(CommandId commandId, String key, String said, Duration timeout) {
        String value = Catalogue.normalize(key, said);
        boolean isShared = SharedSettings.isShared(key);
        Optional<String> refusal = (isShared
                        ? from.shared().refusal(key, value)
                        : ClusterSettings.refusal(from.clusterWide(), key, value))
                .or(() -> HeapCheck.ofProcess()
                        .refusal(Map.of(key, value), commands.wording())
                        .map(why -> key + ": " + why));
        if (refusal.isPresent()) {
            return new Outcome.Refused(commandId, Refusal.INVALID, refusal.get());
        }
        return commands.submit(
                commandId, new Command.Assign(key, isShared ? from.shared().stored(key, value) : value), timeout);
    }
}
