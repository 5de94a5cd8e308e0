package io.arewealive.core.storage.log;

import static io.arewealive.core.storage.log.FileLogDamageTest.SMALL;
import static io.arewealive.core.storage.log.FileLogDamageTest.intactDisk;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.raft.RecoveredState;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log in processes whose locale has other digits than 0 to 9. */
@Isolated("changes the default locale")
class FileLogLocaleTest {

    private static final List<String> NAMES =
            List.of("segment-0000000001", "segment-0000000002", "segment-0000000003", "snapshot-00000000000000000004");

    @ParameterizedTest
    @ValueSource(strings = {"ar-SA", "fa-IR", "mr-IN", "th-TH-u-nu-thai"})
    void namesFilesWithAsciiDigits(String languageTag) throws IOException {
        Locale before = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag(languageTag));
        try {
            assertEquals(NAMES, intactDisk().list());
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, before);
        }
    }

    /** Any number of files may already have their new names, because a crash can interrupt the renaming. */
    @ParameterizedTest
    @ValueSource(chars = {'\u0660', '\u06f0', '\u0966', '\u0e50'})
    void opensFilesThatWereNamedWithOtherDigits(char zero) throws IOException {
        RecoveredState expected = recover(intactDisk());
        for (int renamed = 0; renamed < NAMES.size(); renamed++) {
            SimDisk disk = intactDisk();
            for (String name : NAMES.subList(renamed, NAMES.size())) {
                disk.rename(name, withDigitsFrom(zero, name));
            }

            assertEquals(expected, recover(disk));
            assertEquals(NAMES, disk.list());
        }
    }

    private static String withDigitsFrom(char zero, String name) {
        var localized = new StringBuilder();
        name.chars().forEach(each -> localized.append((char) (Character.isDigit(each) ? each - '0' + zero : each)));
        return localized.toString();
    }

    private static RecoveredState recover(SimDisk disk) throws IOException {
        try (FileLog log = FileLog.open(disk, SMALL, () -> 0)) {
            return log.recovered();
        }
    }
}
