package io.arewealive.standalone.dist;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

class LicensesIT {
    private static final Path LICENSES = Path.of("target/awa/share/licenses");

    @Test
    void distributionHasTheLicenseOfEachLibrary() throws IOException {
        List<String> lines = Files.readAllLines(LICENSES.resolve("README.txt"));
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of("target/awa/lib"), "*.jar")) {
            for (Path jar : jars) {
                String library = jar.getFileName().toString().replaceFirst("-\\d.*", "");
                boolean isListed = lines.stream()
                        .map(line -> line.strip().split(" +", -1))
                        .anyMatch(words -> words[0].equals(library) && Files.exists(LICENSES.resolve(words[1])));
                assertTrue(isListed || containsLicense(jar), "add the license of " + library + " to share/licenses");
            }
        }
    }

    private static boolean containsLicense(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            return zip.stream().anyMatch(entry -> entry.getName().matches("(META-INF/)?(LICENSE.*|\\w+_lic\\.txt)"));
        }
    }
}
