package io.arewealive.standalone.cli;

import io.arewealive.AwaProvider;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The settings from the command line, for reading the configuration without starting a node. */
public record LauncherPlan(Map<String, String> settings) implements AwaProvider.Plan {

    @Override
    public String toString() {
        return "LauncherPlan" + settings.keySet();
    }

    @Override
    public <T> Optional<T> resource(Class<T> type) {
        return Optional.empty();
    }

    @Override
    public boolean standalone() {
        return true;
    }

    @Override
    public boolean failFast() {
        return false;
    }

    @Override
    public Map<String, String> origins() {
        Map<String, String> origins = new TreeMap<>();
        settings.keySet().forEach(key -> origins.put(key, "option"));
        return origins;
    }
}
