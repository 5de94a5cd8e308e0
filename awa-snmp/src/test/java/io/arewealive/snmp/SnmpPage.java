package io.arewealive.snmp;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the examples of docs/snmp.md, so that tests run the text that users copy. */
final class SnmpPage {

    private static final String FENCE = "```";

    private SnmpPage() {}

    /** Adds the AWA settings of a section to a node. */
    static ExampleNode configure(ExampleNode node, String heading) throws IOException {
        for (String line : examples(heading, "properties")) {
            String[] setting = line.split("=", 2);
            node.with(setting[0], setting[1]);
        }
        return node;
    }

    /** Returns the lines that a section gives for the configuration file of snmpd or snmptrapd. */
    static String netSnmpConfig(String heading) throws IOException {
        return String.join("\n", examples(heading, "")) + "\n";
    }

    private static List<String> examples(String heading, String language) throws IOException {
        List<String> section = Files.readAllLines(Path.of("../docs/snmp.md")).stream()
                .dropWhile(line -> !line.equals("## " + heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("##"))
                .toList();
        List<String> examples = new ArrayList<>();
        String openFence = "";
        for (String line : section) {
            if (line.startsWith(FENCE)) {
                openFence = openFence.isEmpty() ? line : "";
            } else if (openFence.equals(FENCE + language)) {
                examples.add(line);
            }
        }
        if (examples.isEmpty()) {
            throw new AssertionError("docs/snmp.md has no such example below the heading " + heading);
        }
        return examples;
    }
}
