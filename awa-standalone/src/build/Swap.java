import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * {@code java Swap.java STAGE TARGET} replaces the distribution in TARGET with the one in STAGE, and creates its class archive. The old files are
 * moved instead of overwritten, because a server may be running from them.
 */
final class Swap {

    private static final boolean IS_WINDOWS = System.getProperty("os.name").startsWith("Windows");
    private static final int MAX_ATTEMPTS = IS_WINDOWS ? 50 : 1;

    public static void main(String[] args) throws InterruptedException {
        Path target = Path.of(args[1]);
        Path old = Path.of(args[1] + ".old");
        try {
            delete(old);
            if (Files.exists(target)) {
                move(target, old);
            }
            move(Path.of(args[0]), target);
            Files.write(target.resolve(".built"), new byte[0]);
            if (!IS_WINDOWS) {
                createClassArchive(target);
            }
        } catch (IOException e) {
            System.err.println("Cannot replace " + target + ": " + e
                    + (IS_WINDOWS ? ". Stop the programs that run from this directory, and build again." : ""));
            System.exit(1);
        }
    }

    /** Retries on Windows, where a virus scanner may still be reading the new files. */
    private static void move(Path from, Path to) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.move(from, to);
                return;
            } catch (IOException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                Thread.sleep(100);
            }
        }
    }

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** A failure is ignored, because the launcher also works without the archive. */
    private static void createClassArchive(Path home) throws IOException, InterruptedException {
        var launcher = new ProcessBuilder("sh", home.resolve("bin/awa").toString(), "--version")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        launcher.environment().put("AWA_CDS", "now");
        launcher.start().waitFor(5, TimeUnit.MINUTES);
    }
}
