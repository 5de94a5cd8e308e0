package io.arewealive.standalone;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists the classes of AWA's modules. */
final class ModuleClasses {

    private ModuleClasses() {}

    /** Returns all classes in the archives or directories that contain the given ones. */
    static List<Class<?>> of(Class<?>... samples) throws IOException, URISyntaxException, ClassNotFoundException {
        var all = new ArrayList<Class<?>>();
        for (Class<?> sample : samples) {
            Path source = Path.of(
                    sample.getProtectionDomain().getCodeSource().getLocation().toURI());
            try (var system =
                    Files.isDirectory(source) ? null : FileSystems.newFileSystem(source, (ClassLoader) null)) {
                Path root = system == null ? source : system.getPath("/");
                try (Stream<Path> files = Files.walk(root)) {
                    for (Path each : files.filter(file -> file.toString().endsWith(".class"))
                            .filter(file -> !file.toString().endsWith("-info.class"))
                            .sorted()
                            .toList()) {
                        String name = root.relativize(each)
                                .toString()
                                .replace(root.getFileSystem().getSeparator(), ".")
                                .replaceAll("\\.class$", "");
                        all.add(Class.forName(name, false, sample.getClassLoader()));
                    }
                }
            }
        }
        return all;
    }
}
