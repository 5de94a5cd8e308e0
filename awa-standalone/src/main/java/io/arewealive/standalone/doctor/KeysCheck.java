package io.arewealive.standalone.doctor;

import io.arewealive.core.base.files.FileModes;
import io.arewealive.core.security.InitException;
import io.arewealive.core.security.KeyStatus;
import io.arewealive.core.settings.AwaConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the cluster's keys: whether the keystore can be opened, its certificates, and their expiry dates. */
final class KeysCheck {

    private static final String SUBJECT = "keys";
    private static final Duration EXPIRY_WARNING_PERIOD = Duration.ofDays(60);
    private static final String RENEW = "renew them with: awa keys renew";
    private static final String REPLACE = "create new keys and copy them to all nodes, as docs/security.md describes";

    private KeysCheck() {}

    static List<Finding> findings(DoctorContext context) {
        return context.config().map(config -> findings(config, context.now())).orElse(List.of());
    }

    private static List<Finding> findings(AwaConfig config, Instant now) {
        Optional<Path> file = config.security().keystore();
        if (file.isEmpty()) {
            return List.of(
                    config.network().isLoopback()
                            ? Finding.ok(SUBJECT, "no keys; not required on loopback")
                            : Finding.warn(
                                    SUBJECT,
                                    "no keys: connections are neither encrypted nor authenticated",
                                    "create keys with awa init, and remove awa.security.insecure"));
        }
        if (!Files.exists(file.get())) {
            return List.of(Finding.fail(
                    SUBJECT,
                    file.get() + " does not exist",
                    "create it with awa init, or copy it from another" + " server"));
        }
        try {
            List<KeyStatus> entries =
                    KeyStatus.read(file.get(), config.security().password().orElse(""));
            return evaluate(file.get() + " (mode " + mode(file.get()) + ")", entries, now);
        } catch (InitException e) {
            return List.of(Finding.fail(
                    SUBJECT, String.valueOf(e.getMessage()), "copy the cluster.* files from a working server"));
        }
    }

    static List<Finding> evaluate(String file, List<KeyStatus> entries, Instant now) {
        List<Finding> found = new ArrayList<>();
        Optional<KeyStatus> presented = entries.stream()
                .filter(KeyStatus::isKey)
                .filter(entry -> entry.isValid(now))
                .findFirst();
        if (presented.isEmpty()) {
            boolean early = !entries.isEmpty() && entries.stream().allMatch(entry -> now.isBefore(entry.begins()));
            found.add(Finding.fail(
                    SUBJECT,
                    file + " contains no private key that is valid now, " + date(now),
                    early ? "correct this machine's clock: the keys were created later" : REPLACE));
        }
        for (KeyStatus entry : entries) {
            boolean used = presented.filter(entry::equals).isPresent();
            String said = file + ": " + entry.alias() + ", " + entry.subject() + ", until " + date(entry.ends())
                    + (used ? ", presented" : ", trusted");
            if (!entry.isValid(now)) {
                found.add(Finding.warn(SUBJECT, said + ", currently not valid", "remove it at the next renewal"));
            } else if (used && entry.ends().isBefore(now.plus(EXPIRY_WARNING_PERIOD))) {
                found.add(Finding.warn(SUBJECT, said + ", expires soon", RENEW));
            } else {
                found.add(Finding.ok(SUBJECT, said));
            }
        }
        return found;
    }

    private static LocalDate date(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }

    private static String mode(Path file) {
        try {
            return PosixFilePermissions.toString(FileModes.of(file));
        } catch (IOException | UnsupportedOperationException e) {
            return "unknown";
        }
    }
}
