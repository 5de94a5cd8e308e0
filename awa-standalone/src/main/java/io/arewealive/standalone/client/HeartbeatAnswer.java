package io.arewealive.standalone.client;

import io.arewealive.heartbeat.StateCode;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Printing;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.text.JsonText;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.StringReader;
import java.util.Set;
import java.util.TreeSet;

/**
 * The response of a server to a JSON command for services and instances.
 *
 * @param response the whole response
 */
public record HeartbeatAnswer(JsonObject response) {

    public static HeartbeatAnswer of(Server server, JsonObjectBuilder command) {
        return of(server, command.build().toString());
    }

    public static HeartbeatAnswer of(Server server, String command) {
        try (var reader = Json.createReader(new StringReader(server.command(command)))) {
            return new HeartbeatAnswer(reader.readObject());
        }
    }

    public String code() {
        return response.getJsonObject("return").getString("code");
    }

    public String message() {
        return response.getJsonObject("return").getString("message");
    }

    public boolean isDone() {
        return !code().equals(StateCode.NOT_UNDERSTOOD.code())
                && !code().equals(StateCode.REFUSED.code())
                && !code().equals(StateCode.NO_HEARTBEAT.code());
    }

    /** Returns the ids of the actions in the response. */
    public Set<Long> ids() {
        Set<Long> ids = new TreeSet<>();
        if (response.get("actions") instanceof JsonArray actions) {
            actions.getValuesAs(JsonObject.class)
                    .forEach(each -> ids.add(each.getJsonNumber("id").longValueExact()));
        }
        return ids;
    }

    /** Prints the message, or with {@code --json} the whole response. Returns the exit code. */
    public int show(Shell shell, Printing printing) {
        if (printing.json()) {
            shell.print(JsonText.pretty(response));
        } else if (isDone()) {
            shell.print(message());
        } else {
            shell.say("awa: " + message());
        }
        return isDone() ? Exit.DONE : Exit.FAILED;
    }
}
