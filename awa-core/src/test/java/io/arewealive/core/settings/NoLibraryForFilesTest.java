package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.settings.types.ValueTypes;
import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service needs no further library for a configuration file. */
class NoLibraryForFilesTest {

    @Test
    void readsFileWithoutConfigurationLibrary(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(
                directory.resolve("awa.properties"), "# peers\r\nawa.join = a:7800, \\\r\n  b:none\r\n");
        try (var service = new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
            assertThrows(
                    ClassNotFoundException.class,
                    () -> service.loadClass("org.apache.commons.configuration2.PropertiesConfiguration"));
            Class<?> builders = service.loadClass("io.arewealive.AwaBuilder");
            Object builder =
                    service.loadClass("io.arewealive.Awa").getMethod("builder").invoke(null);
            builders.getMethod("config", Path.class).invoke(builder, file);
            // Other resources need no configuration library either.
            builders.getMethod("resource", Class.class, Object.class)
                    .invoke(builder, InstantSource.class, InstantSource.system());

            var refused = assertThrows(
                    InvocationTargetException.class,
                    () -> builders.getMethod("start").invoke(builder));

            Throwable cause = refused.getCause();
            assertEquals(
                    "io.arewealive.config.ConfigException", cause.getClass().getName(), cause::toString);
            assertTrue(cause.getMessage().contains("b:none"), cause::getMessage);
            assertTrue(cause.getMessage().contains("awa.properties:2"), cause::getMessage);
        }
    }

    @Test
    void splitsListWithEscapesAndDropsEmptyParts() {
        assertEquals(List.of("a", "b,c", "d\\e", "f\\"), ValueTypes.split(" a ,, b\\,c,\td\\e , f\\"));
        assertEquals(List.of("a\\", "b"), ValueTypes.split("a\\\\,b"));
        assertEquals(List.of(), ValueTypes.split(" , "));
    }

    private static URL[] classPath() throws Exception {
        List<String> entries = Arrays.stream(
                        System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).getFileName().toString().startsWith("commons-"))
                .toList();
        URL[] urls = new URL[entries.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = Path.of(entries.get(i)).toUri().toURL();
        }
        return urls;
    }
}
