package io.arewealive.core.packages.agents;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Warns about units that run a Docker container. Such a unit's control group contains only the Docker client, so the
 * container can keep running after the unit has stopped.
 */
final class ContainerWarnings {

    /**
     * Matches a Docker command up to its verb: the program, followed by options or words such as {@code compose}, all
     * within one shell command.
     */
    private static final String DOCKER = "[\\s/=]docker(-compose)?\\s(?:[^;&|]*\\s)?";

    private static final Pattern STARTS = Pattern.compile(DOCKER + "(run|start|up)\\s");
    private static final Pattern STOPS =
            Pattern.compile(DOCKER + "(rm\\s(?:[^;&|]*\\s)?(-v?fv?|--force)|kill|stop|down)\\s");

    private ContainerWarnings() {}

    /**
     * Returns a warning for each unit that starts a container but does not stop it in {@code ExecStopPost}.
     * {@code ExecStop} is not enough, because systemd skips it after a failed start, and killing the unit interrupts
     * it.
     *
     * @param properties the lines that the action {@code inspect} of {@code systemd-unit.sh} prints, with an empty line
     *     between two units
     */
    static List<String> find(List<String> properties) {
        List<String> warnings = new ArrayList<>();
        for (String block : String.join("\n", properties).split("\n\n", -1)) {
            if (has(block, "ExecStart=", STARTS) && !has(block, "ExecStopPost=", STOPS)) {
                String unit = block.lines()
                        .filter(line -> line.startsWith("Id="))
                        .map(line -> line.substring("Id=".length()))
                        .findFirst()
                        .orElse("it");
                warnings.add(unit
                        + " runs a Docker container, which can keep running after the unit has stopped, so it may run on two hosts at once;"
                        + " use the resource ocf:heartbeat:docker instead, or remove the container in the unit, as in"
                        + " ExecStopPost=-docker rm -f NAME");
            }
        }
        return warnings;
    }

    private static boolean has(String block, String property, Pattern command) {
        return block.lines()
                .anyMatch(line ->
                        line.startsWith(property) && command.matcher(line).find());
    }
}
