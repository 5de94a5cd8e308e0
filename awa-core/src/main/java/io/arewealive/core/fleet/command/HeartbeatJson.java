package io.arewealive.core.fleet.command;

import io.arewealive.core.fleet.action.Action;
import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.show.Words;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.spi.JsonProvider;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Writes services, instances and actions in the format of ScrambleDB, with additional fields. */
final class HeartbeatJson {

    static final JsonProvider JSON = JsonProvider.provider();

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "EEE MMM ppd HH:mm:ss yyyy", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private HeartbeatJson() {}

    /** Writes each element as an object that maps its name to its fields. */
    private static <T> JsonArray list(List<T> all, Function<T, String> name, Function<T, JsonObjectBuilder> form) {
        JsonArrayBuilder list = JSON.createArrayBuilder();
        all.forEach(each -> list.add(JSON.createObjectBuilder().add(name.apply(each), form.apply(each))));
        return list.build();
    }

    static JsonArray services(List<ServiceStatus> services) {
        return list(services, ServiceStatus::name, service -> {
            JsonObjectBuilder form = JSON.createObjectBuilder()
                    .add("code", service.code().code())
                    .add("ip", service.host())
                    .add("mode", service.mode())
                    .add("name", service.name())
                    .add("state", service.code().text())
                    .add("status", service.role())
                    .add("time", time(service.since()))
                    .add("kind", service.kind())
                    .add("cluster", service.cluster());
            service.problem().ifPresent(problem -> form.add("problem", problem));
            return form;
        });
    }

    static JsonArray instances(List<InstanceStatus> instances) {
        return list(instances, InstanceStatus::name, instance -> {
            JsonObjectBuilder form = JSON.createObjectBuilder().add("id", instance.name());
            if (instance.ip().isEmpty()) {
                form.addNull("ip");
            } else {
                form.add("ip", instance.ip());
            }
            form.add("state", instance.code().text())
                    .add("code", instance.code().code())
                    .add("provider", instance.provider());
            instance.problem().ifPresent(problem -> form.add("problem", problem));
            return form;
        });
    }

    /** Formats a time in UTC, because the format has no time zone. */
    private static String time(Instant time) {
        return TIME.format(time);
    }

    /** Writes actions as JSON, with the same fields that are used to request them, plus their progress. */
    static JsonArray actions(List<Action> actions, Function<Action, Optional<String>> waitsFor) {
        JsonArrayBuilder list = JSON.createArrayBuilder();
        for (Action action : actions) {
            JsonObjectBuilder form = JSON.createObjectBuilder().add("id", action.id());
            action.when().ifPresent(when -> {
                form.add("event_ip", when.ip())
                        .add("event_type", when.level().word())
                        .add("event_state", when.state());
                when.name().ifPresent(name -> form.add("event_name", name));
            });
            form.add("do_action", action.order().type().word())
                    .add("do_group", action.order().name())
                    .add("do_level", action.order().level().word())
                    .add("state", Words.of(action.progress().state()))
                    .add("author", action.author());
            action.progress().assignment().ifPresent(turn -> form.add("node", turn.name()));
            waitsFor.apply(action)
                    .map(what -> "waits " + what)
                    .or(() -> action.progress().problem())
                    .ifPresent(problem -> form.add("problem", problem));
            list.add(form);
        }
        return list.build();
    }

    /** Returns the result of a successful command. */
    static JsonObjectBuilder done(String message) {
        return result(StateCode.RUNNING, "done", message);
    }

    /** Returns the result of a command. */
    static JsonObjectBuilder result(StateCode code, String state, String message) {
        return JSON.createObjectBuilder()
                .add("code", code.code())
                .add("state", state)
                .add("message", message);
    }
}
