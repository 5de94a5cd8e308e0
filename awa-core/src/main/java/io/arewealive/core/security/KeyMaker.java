package io.arewealive.core.security;

import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.core.base.files.FileModes;
import io.arewealive.core.base.files.PrivateFile;
import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.security.InitException.Reason;
import io.arewealive.core.security.KeyFile.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Creates keys and certificates with this Java installation's {@code keytool}, because the JDK has no API for signing
 * certificates. The password is passed in the environment, never on the command line. Temporary files are kept in a
 * directory that only this user can access.
 */
final class KeyMaker {

    private static final int ITERATIONS = 1_000;
    private static final String PASSWORD = "AWA_KEYTOOL_PASSWORD";
    private static final long TIMEOUT_SECONDS = 60;
    private static final int MAX_OUTPUT_BYTES = 8_192;

    /**
     * The validity period: ten years plus one day. Certificates are backdated by one day, because the clocks of other
     * machines may be behind.
     */
    private static final String VALIDITY_DAYS = Integer.toString(3_653 + 1);

    /** The alias of a server's own key in a file with the keys of the cluster. */
    static final String SERVER = "server";

    private static final String FILE = "new.p12";

    private final Path javaHome;
    private final String remedy;

    KeyMaker(Path javaHome) {
        this(javaHome, "use a JDK or JRE that includes it");
    }

    private KeyMaker(Path javaHome, String remedy) {
        this.javaHome = javaHome;
        this.remedy = remedy;
    }

    static KeyMaker ofThisJava() {
        return new KeyMaker(Path.of(System.getProperty("java.home", "")));
    }

    /**
     * Returns a copy whose error message for a missing keytool also suggests {@code alternative}, another way to obtain
     * the keys. The caller supplies this text, because only the caller knows the alternatives.
     */
    KeyMaker withAlternative(String alternative) {
        return new KeyMaker(javaHome, remedy + ", or " + alternative);
    }

    /** Creates a key file with one new cluster key, which can sign server certificates. */
    KeyFile make(Path directory, String cluster, String password) {
        try {
            Path work = FileModes.createPrivateTempDirectory(directory, ".keys-");
            return make(
                    work,
                    password,
                    List.of(
                            "-alias",
                            "key-1",
                            "-dname",
                            "CN=AWA cluster " + cluster,
                            "-validity",
                            VALIDITY_DAYS,
                            "-ext",
                            "BC:critical=ca:true,pathlen:0",
                            "-ext",
                            "KU=digitalSignature,keyCertSign"));
        } catch (IOException e) {
            throw new InitException(Reason.NOT_WRITABLE, "cannot create keys in " + directory + ": " + e, e);
        }
    }

    /**
     * Returns a copy of the cluster's key file with an additional key for one server, under the alias {@link #SERVER}.
     *
     * @param signer the key that signs the new certificate; the signer's certificate must allow signing
     * @param names the server's names and addresses in keytool's notation, such as {@code DNS:db-1}
     */
    KeyFile sign(KeyFile keys, Entry signer, Collection<String> names) {
        try {
            Path work = FileModes.createPrivateTempDirectory("awa-keys-");
            PrivateFile.write(work.resolve(FILE), keys.bytes(), PrivateFile.OWNER);
            return make(
                    work,
                    keys.password(),
                    List.of(
                            "-alias",
                            SERVER,
                            "-signer",
                            signer.alias(),
                            "-dname",
                            "CN=AWA server",
                            "-validity",
                            VALIDITY_DAYS,
                            "-ext",
                            "KU=digitalSignature",
                            "-ext",
                            "SAN=" + String.join(",", names)));
        } catch (IOException e) {
            throw new InitException(Reason.NOT_WRITABLE, "cannot create a certificate for this server: " + e, e);
        }
    }

    /** Runs keytool, reads the resulting file, and deletes the working directory. */
    private KeyFile make(Path work, String password, List<String> what) throws IOException {
        Path file = work.resolve(FILE);
        try {
            run(file, password, what);
            return KeyFile.read(file, password);
        } finally {
            BusyFiles.deleteIfExists(file);
            BusyFiles.deleteIfExists(work);
        }
    }

    private void run(Path file, String password, List<String> what) throws IOException {
        Path tool = javaHome.resolve("bin").resolve(OperatingSystem.isWindows() ? "keytool.exe" : "keytool");
        if (!Files.isExecutable(tool)) {
            throw new InitException(
                    Reason.INCOMPLETE, "this Java installation has no " + tool + ", which creates the keys; " + remedy);
        }
        Process process = process(tool, file, password, what);
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new InitException(Reason.REFUSED, tool + " did not finish within " + TIMEOUT_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InitException(Reason.REFUSED, "interrupted while the keys were created", e);
        } finally {
            // Kill the process through its handle. Process.destroyForcibly() would also close the process's output,
            // which is read below.
            process.toHandle().destroyForcibly();
        }
        if (process.exitValue() != 0) {
            byte[] said = process.getInputStream().readNBytes(MAX_OUTPUT_BYTES);
            throw new InitException(
                    Reason.REFUSED, tool + " failed: " + new String(said, StandardCharsets.UTF_8).strip());
        }
    }

    private static Process process(Path tool, Path file, String password, List<String> what) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                tool.toString(),
                "-J-Duser.language=en",
                "-J-XX:TieredStopAtLevel=1",
                iterationOption("keyPbe"),
                iterationOption("certPbe"),
                iterationOption("mac"),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-sigalg",
                "SHA256withECDSA",
                "-startdate",
                "-1d",
                "-ext",
                "EKU=serverAuth,clientAuth",
                "-storetype",
                KeyFile.TYPE,
                "-keystore",
                file.toString(),
                "-storepass:env",
                PASSWORD));
        command.addAll(what);
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        // Remove the JVM options, because agents in them would try to open ports that this process already uses.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        builder.environment().put(PASSWORD, password);
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }

    /**
     * Returns the JVM option that sets a low PKCS12 iteration count. The password consists of 32 random characters, so
     * more iterations would not improve security, but would increase the startup time by a tenth.
     */
    private static String iterationOption(String what) {
        return "-J-Dkeystore.pkcs12." + what + "IterationCount=" + ITERATIONS;
    }
}
