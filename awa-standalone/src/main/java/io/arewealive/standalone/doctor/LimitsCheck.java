package io.arewealive.standalone.doctor;

import io.arewealive.core.base.values.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the limit of open files and connections. */
final class LimitsCheck {

    private static final String SUBJECT = "limits";
    private static final long RECOMMENDED_FILES = 1_024;
    private static final long MIN_FILES = 256;
    private static final Pattern OPEN_FILES = Pattern.compile("(?m)^Max open files +(\\S+) +(\\S+)");

    private LimitsCheck() {}

    static List<Finding> findings(DoctorContext context) {
        if (OperatingSystem.isWindows()) {
            return List.of(Finding.ok(SUBJECT, "open files: no limit"));
        }
        String process = context.pid().isPresent() ? Long.toString(context.pid().getAsLong()) : "self";
        try {
            return List.of(evaluate(Files.readString(Path.of("/proc", process, "limits"))));
        } catch (IOException e) {
            return List.of(Finding.warn(
                    SUBJECT,
                    "the open file limit is unknown on this machine",
                    "make sure that ulimit -n is at least " + RECOMMENDED_FILES));
        }
    }

    static Finding evaluate(String limits) {
        Matcher matcher = OPEN_FILES.matcher(limits);
        Optional<String> soft = matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
        if (soft.filter(text -> text.matches("\\d{1,18}")).isEmpty()) {
            return Finding.ok(SUBJECT, "open files: " + soft.orElse("no limit"));
        }
        long files = Long.parseLong(soft.get());
        String remedy = "raise ulimit -n (LimitNOFILE= in systemd) to at least " + RECOMMENDED_FILES;
        if (files < MIN_FILES) {
            return Finding.fail(SUBJECT, "open files: " + files, remedy);
        }
        return files < RECOMMENDED_FILES
                ? Finding.warn(SUBJECT, "open files: " + files, remedy)
                : Finding.ok(SUBJECT, "open files: " + files);
    }
}
