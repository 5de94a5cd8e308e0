import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;

/** {@code java IsFresh.java ROOT} exits with 3 if the sources have changed since the launcher was built. Batch files cannot compare times. */
final class IsFresh {

    private static final List<String> MODULES = List.of(
            "awa-api",
            "awa-core",
            "awa-jmx",
            "awa-snmp",
            "awa-standalone",
            "integrations/awa-http",
            "integrations/awa-jconsole");

    public static void main(String[] args) throws IOException {
        Path root = Path.of(args[0]);
        Path stamp = root.resolve("awa-standalone/target/awa/.built");
        System.exit(Files.exists(stamp) && !hasChanged(root, Files.getLastModifiedTime(stamp)) ? 0 : 3);
    }

    private static boolean hasChanged(Path root, FileTime built) throws IOException {
        for (String module : MODULES) {
            if (isNewer(root.resolve(module + "/pom.xml"), built) || isNewer(root.resolve(module + "/src"), built)) {
                return true;
            }
        }
        return isNewer(root.resolve("pom.xml"), built) || isNewer(root.resolve(".mvn"), built);
    }

    private static boolean isNewer(Path path, FileTime built) throws IOException {
        if (path.endsWith("src/test")) {
            return false;
        }
        if (Files.isDirectory(path)) {
            try (Stream<Path> entries = Files.list(path)) {
                for (Path entry : entries.toList()) {
                    if (isNewer(entry, built)) {
                        return true;
                    }
                }
            }
        }
        return Files.getLastModifiedTime(path).compareTo(built) > 0;
    }
}
