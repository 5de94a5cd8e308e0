package io.arewealive.core.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.files.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damaged files are never read as if they were intact. */
class DamagedFilesIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private static Path temp;

    private static final Proof PROOF = new Proof(new Rows(7, 30));

    /** Creates a database as a killed process leaves it, with a part in the data file and the rest in the log, and one that was closed. */
    @BeforeAll
    static void fill() throws IOException {
        Path whole = temp.resolve("whole");
        var store = JpaStore.at(new StorePlace.Files(whole), TIMEOUT);
        store.open();
        for (int i = 0; i < 20; i++) {
            store.write(PROOF.batch());
        }
        store.close();
        store = JpaStore.at(new StorePlace.Files(whole), TIMEOUT);
        store.open();
        for (int i = 0; i < 20; i++) {
            store.write(PROOF.batch());
        }
        copy(whole, temp.resolve("killed"));
        store.close();
    }

    @Test
    void intactDatabaseIsSound() throws Exception {
        assertEquals("newest", outcome(copied("killed", "copy")));
        assertEquals("newest", outcome(copied("whole", "copy")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"killed", "whole"})
    void damageIsDetectedOrLosesOnlyTheNewestBatches(String base) throws Exception {
        damage(base, 0, 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"killed", "whole"})
    @Tag("long")
    void muchDamageIsDetectedOrLosesOnlyTheNewestBatches(String base) throws Exception {
        damage(base, 2, Integer.getInteger("test.damages", 100));
    }

    private void damage(String base, long firstSeed, long endSeed) throws Exception {
        for (long seed = firstSeed; seed < endSeed; seed++) {
            Path data = copied(base, "harmed");
            String damage = base + ", " + Damage.at(data.resolve("db"), seed);
            try {
                outcome(data);
            } catch (AssertionError e) {
                throw new AssertionError(damage, e);
            }
        }
    }

    @Test
    void truncatedLogLosesOnlyCompleteBatches() throws Exception {
        Path data = copied("killed", "cut");
        Path log = data.resolve("db").resolve("awa.log");
        byte[] bytes = Files.readAllBytes(log);
        Files.write(log, Arrays.copyOf(bytes, bytes.length / 2));

        assertEquals("older", outcome(data));
    }

    @ParameterizedTest
    @ValueSource(strings = {"awa.data", "awa.script"})
    void missingFileIsDamageAndNoEmptyDatabase(String name) throws Exception {
        Path data = copied("whole", "without");
        Files.delete(data.resolve("db").resolve(name));
        Path killed = copied("killed", "killed-without");
        Files.delete(killed.resolve("db").resolve(name));

        assertTrue(outcome(data).contains("the database in"));
        assertTrue(outcome(killed).contains("the database in"));
    }

    /** HSQLDB creates a new properties file. What it then reads must be correct or reported as damaged. */
    @Test
    void missingPropertiesNeverLeadToWrongContent() throws Exception {
        Path data = copied("whole", "without-properties");
        Files.delete(data.resolve("db").resolve("awa.properties"));

        String outcome = outcome(data);

        assertTrue("newest".equals(outcome) || outcome.contains("the database in"), outcome);
    }

    /** HSQLDB accepts this change. Only the checksums detect it. */
    @Test
    void detectsChangedByteThatHsqldbAccepts() throws Exception {
        Path data = copied("killed", "flipped");
        Path log = data.resolve("db").resolve("awa.log");
        String text = Files.readString(log, StandardCharsets.ISO_8859_1);
        int at = text.lastIndexOf("\"host\":\"10.0.");
        String flipped = text.substring(0, at) + "\"host\":\"10.9." + text.substring(at + "\"host\":\"10.0.".length());
        Files.writeString(log, flipped, StandardCharsets.ISO_8859_1);
        copy(data, temp.resolve("trusting"));

        Path accepted = temp.resolve("trusting").resolve("db");
        assertEquals(
                List.of("1"),
                Sql.rows(Hsql.inFiles(accepted), "SELECT COUNT(*) FROM nodes_changes WHERE data LIKE '%10.9.%'"));
        Hsql.release(accepted);
        assertTrue(outcome(data).contains("does not match its checksum (crc)"));
    }

    @Test
    void keepsTheNewestTwoDamagedDatabases() throws Exception {
        Path data = copied("whole", "often");
        for (int i = 0; i < 4; i++) {
            Files.writeString(data.resolve("db").resolve("awa.script"), "garbage " + i);
            var store = JpaStore.at(new StorePlace.Files(data), TIMEOUT);
            store.open();
            store.rebuild(PROOF.rows.image(0));
            store.close();
        }

        assertEquals(List.of("db", "db.damaged-3", "db.damaged-4"), names(data));
        assertEquals("garbage 3", Files.readString(data.resolve("db.damaged-4").resolve("awa.script")));
    }

    @Test
    void interruptedRebuildKeepsTheOldDatabase() throws Exception {
        Path data = copied("whole", "short");
        Files.createDirectories(data.resolve("db.new"));
        Files.writeString(data.resolve("db.new").resolve("awa.script"), "half of it");

        assertEquals("newest", outcome(data));
        assertEquals(List.of("db"), names(data));
    }

    @Test
    void rebuildInterruptedBetweenRenamesIsCompleted() throws Exception {
        Path data = copied("whole", "renamed");
        Files.move(data.resolve("db"), data.resolve("db.new"));

        assertEquals("newest", outcome(data));
        assertEquals(List.of("db"), names(data));
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    /**
     * Opens the database, compares the content if it is sound, and rebuilds it if it is damaged. Returns "newest", "older" or the damage.
     */
    private String outcome(Path data) throws Exception {
        var store = JpaStore.at(new StorePlace.Files(data), TIMEOUT);
        try {
            StoreState state = store.open();
            if (state instanceof StoreState.Sound sound) {
                PROOF.assertContent(sound, store, Hsql.inFiles(data.resolve("db")));
                return sound.version() == PROOF.rows.version() ? "newest" : "older";
            }
            store.rebuild(PROOF.rows.image(0));
            store.close();
            assertTrue(Files.exists(data.resolve("db.damaged-1")));
            store = JpaStore.at(new StorePlace.Files(data), TIMEOUT);
            assertEquals(PROOF.rows.sound(), store.open());
            return ((StoreState.Damaged) state).what();
        } finally {
            store.close();
        }
    }

    private Path copied(String from, String to) throws IOException {
        Path target = temp.resolve(to);
        Directories.delete(target);
        copy(temp.resolve(from), target);
        return target;
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> entries = Files.walk(from)) {
            entries.forEach(entry -> {
                try {
                    Files.copy(entry, to.resolve(from.relativize(entry).toString()));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }
}
