package io.arewealive.core.packages.agents;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds units whose Docker container can outlive them. Such a unit's control group contains only the Docker client, so
 * the container can keep running after the unit has stopped.
 */
final class ContainerUnits {

    /**
     * Matches a Docker command up to its verb: the program, followed by options or words such as {@code compose}, all
     * within one shell command.
     */
    private static final String DOCKER = "[\\s/=]docker(-compose)?\\s(?:[^;&|]*\\s)?";

    private static final Pattern STARTS = Pattern.compile(DOCKER + "(run|start|up)\\s");
    private static final Pattern STOPS =
            Pattern.compile(DOCKER + "(rm\\s(?:[^;&|]*\\s)?(-v?fv?|--force)|kill|stop|down)\\s");

    private static final Pattern COMPOSE = Pattern.compile(DOCKER + "up\\s");

    private ContainerUnits() {}

    /**
     * Returns an error for each unit that starts a container but does not stop it in {@code ExecStopPost}.
     * {@code ExecStop} is not enough, because systemd skips it after a failed start, and killing the unit interrupts
     * it.
     *
     * @param properties the lines that the action {@code inspect} of {@code systemd-unit.sh} prints, with an empty line
     *     between two units
     */
    static List<String> errors(List<String> properties) {
        List<String> errors = new ArrayList<>();
        for (String block : String.join("\n", properties).split("\n\n", -1)) {
            if (has(block, "ExecStart=", STARTS) && !has(block, "ExecStopPost=", STOPS)) {
                String unit = block.lines()
                        .filter(line -> line.startsWith("Id="))
                        .map(line -> line.substring("Id=".length()))
                        .findFirst()
                        .orElse("it");
                String remedy = has(block, "ExecStart=", COMPOSE)
                        ? "ExecStopPost=-docker compose down, with the same project options as in ExecStart"
                        : "ExecStopPost=-docker rm -f NAME, with the name of the container";
                errors.add(unit
                        + " runs a Docker container, which can keep running after the unit has stopped, so it may run on two hosts at once;"
                        + " on each host, add this line to the unit's [Service] section: " + remedy);
            }
        }
        return errors;
    }

    private static boolean has(String block, String property, Pattern command) {
        return block.lines()
                .anyMatch(line ->
                        line.startsWith(property) && command.matcher(line).find());
    }
}
