package io.arewealive.core.security;

import io.arewealive.core.base.files.FileModes;
import io.arewealive.core.base.files.PrivateFile;
import io.arewealive.core.base.files.SmallFile;
import io.arewealive.core.security.InitException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The settings file of this server, which contains its name and addresses. */
final class NodePart {

    static final String SETTINGS = "node.properties";

    private final Path file;

    private final List<String> furtherLines;

    NodePart(Path directory, List<String> furtherLines) {
        this.furtherLines = List.copyOf(furtherLines);
        this.file = directory.resolve(SETTINGS);
    }

    /** Creates the file unless it exists, and returns a human-readable report. */
    List<String> write(InitRequest request) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            if (request.hasNodeSettings()) {
                throw new InitException(
                        Reason.REFUSED,
                        file
                                + " already exists and is not overwritten; edit it, or move it away and run this command again");
            }
            return List.of("kept " + file);
        }
        return create(request, Map.of());
    }

    private List<String> create(InitRequest request, Map<String, String> overrides) {
        String name = request.name().orElseGet(() -> OwnName.nodeOn(OwnName.ofThisMachine()));
        OwnAddress bind = bind(request);
        String host = request.host().orElse(bind.text());
        try {
            PrivateFile.write(file, text(request, name, host, bind, overrides), PrivateFile.EVERYONE);
        } catch (IOException e) {
            throw new InitException(
                    Reason.NOT_WRITABLE,
                    file + " cannot be written (" + e + "); check the owner and the free space",
                    e);
        }
        return messages(request, name, host, bind);
    }

    /**
     * Creates the file for a joining server. If the file exists, only sets {@code awa.join} and the overrides, and
     * removes {@code awa.first}.
     */
    List<String> writeForJoin(InitRequest request, Map<String, String> overrides) {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return create(request, overrides);
        }
        Map<String, String> settings = new TreeMap<>(overrides);
        settings.put("awa.join", request.join().orElseThrow());
        String join = String.join(" and ", lines(settings));
        if (Files.isSymbolicLink(file)) {
            return List.of("kept " + file + ", which is a link; set " + join + " in it");
        }
        try {
            String kept = SmallFile.text(Files.readAllBytes(file))
                    .lines()
                    .filter(line ->
                            !settings.containsKey(key(line)) && !key(line).equals("awa.first"))
                    .collect(Collectors.joining("\n", "", "\n"));
            PrivateFile.write(file, kept + String.join("\n", lines(settings)) + "\n", FileModes.of(file));
        } catch (IOException e) {
            throw new InitException(
                    Reason.NOT_WRITABLE, file + " cannot be changed (" + e + "); set " + join + " in it", e);
        }
        return List.of("kept the name and address in " + file + ", and set " + join);
    }

    private static String key(String line) {
        return line.split("[=:]", 2)[0].strip();
    }

    private static List<String> lines(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .toList();
    }

    private List<String> messages(InitRequest request, String name, String host, OwnAddress bind) {
        List<String> report = new ArrayList<>();
        report.add("made " + file + ": node " + name + ", reachable at " + host
                + (host.equals(bind.text()) ? "" : ", listening on " + bind.text()) + " (" + bind.why() + ")");
        List<String> others = OwnAddress.all().stream()
                .filter(address -> !address.equals(bind.text()))
                .toList();
        if (!others.isEmpty() && request.host().isEmpty()) {
            report.add("this machine also has " + String.join(", ", others) + "; choose with --host, or edit the file");
        }
        return report;
    }

    private static OwnAddress bind(InitRequest request) {
        List<String> peers =
                request.join().map(list -> List.of(list.split(",", -1))).orElse(List.of());
        return request.host()
                .flatMap(host -> OwnAddress.ofThisMachine(host).map(address -> new OwnAddress(address, "as specified")))
                .orElseGet(() -> OwnAddress.choose(peers));
    }

    private String text(InitRequest request, String name, String host, OwnAddress bind, Map<String, String> overrides) {
        List<String> lines = new ArrayList<>(List.of(
                "# The settings of this server. Created by awa init and never overwritten; awa config rules lists all settings.",
                "awa.node.name=" + name,
                "# The address at which other nodes reach this one, and the local address to listen on: " + bind.why()
                        + ".",
                "awa.node.host=" + host,
                "awa.bind=" + bind.text()));
        request.port().ifPresent(port -> lines.add("awa.node.port=" + port));
        request.join().ifPresent(join -> lines.add("awa.join=" + join));
        lines.addAll(lines(overrides));
        lines.addAll(furtherLines);
        return String.join("\n", lines) + "\n";
    }
}
