package io.arewealive.core.storage.log;

import java.io.IOException;
import java.util.List;

/**
 * Migrates log files that an earlier build numbered with locale-specific digits, such as Arabic or Devanagari digits.
 */
final class LocalizedNames {

    private LocalizedNames() {}

    /** Renames such files to names with ASCII digits. After a crash, the next call renames the remaining files. */
    static void migrate(Disk disk) throws IOException {
        List<String> files = disk.list();
        for (String file : files) {
            String ascii = withAsciiDigits(file);
            boolean isOfLog = file.startsWith(LogRecovery.SEGMENT) || file.startsWith(SnapshotFile.PREFIX);
            // Rename only if no file has the ASCII name yet. This skips files whose names are already correct, and
            // never replaces a file.
            if (isOfLog && !files.contains(ascii)) {
                disk.rename(file, ascii);
                disk.forceDirectory();
            }
        }
    }

    private static String withAsciiDigits(String name) {
        var ascii = new StringBuilder();
        name.codePoints()
                .map(each -> Character.isDigit(each) ? '0' + Character.digit(each, 10) : each)
                .forEach(ascii::appendCodePoint);
        return ascii.toString();
    }
}
