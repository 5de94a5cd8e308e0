package io.arewealive.core.packages.agents;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.base.files.SmallFile;
import io.arewealive.core.settings.FileOwnerCheck;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The fence configuration file. It has a line {@code NODE = AGENT NAME=VALUE …} for each node, and {@code NODE/2 = …}
 * for the node's second device. The file is not parsed as a properties file, because passwords may contain backslashes.
 *
 * @param agents the agents from the valid lines, by node name
 * @param errors why the file or one of its lines cannot be used. The other lines still apply
 */
public record FenceFile(Path file, Map<String, FenceChain> agents, List<String> errors) {
    /** The setting that names the file. */
    public static final String SETTING = "awa.packages.fence";

    private static final int MAX_BYTES = 256 * 1024;
    private static final Pattern LINE = Pattern.compile("([\\w.-]+)(?:/([1-9]))?\\s*=(.*)");

    public static FenceFile read(Path file) {
        try {
            byte[] bytes = SmallFile.read(file, MAX_BYTES)
                    .orElseThrow(() -> new IOException("it is longer than " + MAX_BYTES + " bytes"));
            return FileOwnerCheck.refusal(file)
                    .map(why -> unusable(file, why))
                    .orElseGet(() -> parse(file, SmallFile.decode(bytes).lines().toList()));
        } catch (NoSuchFileException e) {
            return unusable(file, file + " does not exist; create it");
        } catch (AccessDeniedException e) {
            return unusable(file, file + " is not readable by user " + Ownership.processUser() + "; change its owner");
        } catch (IOException e) {
            return unusable(file, file + " cannot be read: " + e.getMessage());
        }
    }

    private static FenceFile unusable(Path file, String why) {
        return new FenceFile(file, Map.of(), List.of(why));
    }

    private static FenceFile parse(Path file, List<String> lines) {
        Map<String, FenceAgent> agents = new TreeMap<>();
        Set<String> devices = new HashSet<>();
        List<String> errors = new ArrayList<>();
        for (int index = 0; index < lines.size(); index++) {
            String text = lines.get(index).strip();
            if (text.isEmpty() || text.startsWith("#")) {
                continue;
            }
            String place = file + ", line " + (index + 1) + ": ";
            Matcher line = LINE.matcher(text);
            if (!line.matches()) {
                errors.add(place + "no node is specified; write NODE = AGENT NAME=VALUE on one line");
                continue;
            }
            String device = line.group(1) + "/" + Objects.requireNonNullElse(line.group(2), "1");
            if (!devices.add(device)) {
                agents.remove(device); // use neither line, because one may power off another host
                errors.add(place + "duplicate entry for " + line.group(1) + "; keep one, or number its devices as in "
                        + line.group(1) + "/2");
            } else {
                try {
                    agents.put(
                            device,
                            new FenceAgent(
                                    line.group(1),
                                    AgentLine.parse(SmallFile.requireDecoded(line.group(3)))
                                            .withFiles(file)));
                } catch (IllegalArgumentException e) {
                    errors.add(place + e.getMessage());
                }
            }
        }
        Map<String, FenceChain> chains = agents.values().stream()
                .collect(Collectors.groupingBy(
                        FenceAgent::node,
                        TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), FenceChain::new)));
        return new FenceFile(file, Collections.unmodifiableMap(chains), List.copyOf(errors));
    }

    public Optional<FenceChain> find(String node) {
        return Optional.ofNullable(agents.get(node));
    }

    /** Returns why a node has no agent. */
    public String describeMissing(String node) {
        return errors.stream().findFirst().orElse(file + " has no line for " + node);
    }
}
