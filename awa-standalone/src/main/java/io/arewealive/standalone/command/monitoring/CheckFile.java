package io.arewealive.standalone.command.monitoring;

import io.arewealive.check.CheckSeal;
import io.arewealive.check.CheckTerms;
import io.arewealive.check.Checks;
import io.arewealive.core.base.files.SmallFile;
import io.arewealive.core.fleet.check.CheckDefinition;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.UUID;

/** Reads files with check definitions, and signs their contents. */
public final class CheckFile {

    private static final int MAX_BYTES = Checks.MAX_CHARACTERS * 4;
    private static final int MAX_KEY_BYTES = 64 * 1024;
    private static final String REST_OF_OPTION = "ile=";

    private CheckFile() {}

    /** Returns the contents of a file with checks, or of the standard input for {@code -}. */
    public static String read(Shell shell, String name) {
        // Accept gossipcheck's "-file=NAME", which picocli parses as the option "-f" with the value "ile=NAME".
        boolean isOfGossipcheck = name.startsWith(REST_OF_OPTION) && !Files.exists(path(shell, name));
        String checks = TextFile.read(
                shell,
                isOfGossipcheck ? name.substring(REST_OF_OPTION.length()) : name,
                MAX_BYTES,
                "checks in JSON, or - for the standard input");
        warnings(checks).forEach(warning -> shell.say("warning: " + warning));
        return checks;
    }

    private static List<String> warnings(String checks) {
        try {
            return CheckDefinition.read(checks).stream()
                    .flatMap(check -> check.warnings().stream())
                    .toList();
        } catch (IllegalArgumentException e) {
            // Return no warnings. The server validates the checks too, and reports the error.
            return List.of();
        }
    }

    private static Path path(Shell shell, String name) {
        return shell.sources().get().workingDirectory().resolve(name);
    }

    /** Signs checks for a single execution with the private key in a PEM file. */
    public static CheckSeal sign(Shell shell, String key, String cluster, String checks, CheckTerms terms) {
        return sign(shell, key, cluster, "", terms.validity(), checks, terms);
    }

    /**
     * Signs a scheduled check.
     *
     * @param time how long the signature is valid
     */
    static CheckSeal signSchedule(Shell shell, String key, String cluster, String check, Duration time) {
        return sign(shell, key, cluster, ScheduledCheck.SEAL_ID_PREFIX, time, check, CheckTerms.ALL);
    }

    private static CheckSeal sign(
            Shell shell,
            String key,
            String cluster,
            String idPrefix,
            Duration validity,
            String checks,
            CheckTerms terms) {
        try (InputStream in = Files.newInputStream(path(shell, key))) {
            byte[] content = SmallFile.pem(in.readNBytes(MAX_KEY_BYTES));
            String id = idPrefix + UUID.randomUUID();
            Instant expires = Instant.now().plus(validity).truncatedTo(ChronoUnit.MILLIS);
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(content)));
            signature.update(CheckSeal.text(cluster, id, expires, terms.nodes(), terms.repairs(), checks));
            return new CheckSeal(id, expires, Base64.getEncoder().encodeToString(signature.sign()));
        } catch (IOException e) {
            throw new CommandFailed(
                    Exit.BAD_INPUT, key + " cannot be read: " + e + "; specify the file of a" + " private key");
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new CommandFailed(
                    Exit.BAD_INPUT,
                    key + " contains no Ed25519 private key in PEM format: " + e.getMessage()
                            + "; create one with: openssl genpkey -algorithm ed25519 -out KEY.pem");
        }
    }
}
