package io.arewealive.core.security;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.core.base.files.FileModes;
import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.security.InitException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The join tokens that a server accepts. Each token is stored as an empty file in a directory next to the cluster's key
 * file. The file name consists of the token's expiry time and the digest of its secret.
 */
public final class JoinTokens {

    static final String DIRECTORY = "join-tokens";
    static final int MAX_TOKENS = 100;

    private static final Pattern FILE_NAME = Pattern.compile("(\\d{1,12})-([0-9a-f]+)");

    private final ClusterKeys keys;
    private final Path directory;
    private final InstantSource clock;

    /** Creates the token store of the server that uses these keys. */
    public JoinTokens(ClusterKeys keys) {
        this.keys = keys;
        this.directory = keys.file().toAbsolutePath().resolveSibling(DIRECTORY);
        this.clock = keys.clock();
    }

    private record Stored(Path file, Instant expiry, String digest) {}

    /**
     * Creates a token that any number of servers can use until it expires.
     *
     * @throws InitException if the token cannot be stored, or if the keys were not created by {@link Init}
     */
    public JoinToken create(Instant expiry) {
        ClusterFiles cluster = keys.clusterFiles();
        if (!cluster.exists()) {
            throw new InitException(
                    Reason.REFUSED,
                    keys.file()
                            + " was not created by AWA, so it cannot be fetched; copy it to the new server with scp");
        }
        JoinToken token = JoinToken.random(keys.presentedCertificate());
        try {
            FileModes.createPrivateDirectories(directory);
            for (Stored each : stored()) {
                if (!isValid(each)) {
                    BusyFiles.deleteIfExists(each.file());
                }
            }
            if (stored().size() >= MAX_TOKENS) {
                throw new InitException(
                        Reason.REFUSED, MAX_TOKENS + " join tokens are valid already; use one of them, or revoke them");
            }
            Files.createFile(directory.resolve(expiry.getEpochSecond() + "-" + digest(token.secret())));
            Ownership.transferToOwner(cluster.file(""), DIRECTORY::equals);
            return token;
        } catch (IOException e) {
            throw notWritable(e);
        }
    }

    /** Deletes all tokens, and returns how many of them were valid. */
    public int revokeAll() {
        try {
            int valid = 0;
            for (Stored each : stored()) {
                valid += BusyFiles.deleteIfExists(each.file()) && isValid(each) ? 1 : 0;
            }
            return valid;
        } catch (IOException e) {
            throw notWritable(e);
        }
    }

    boolean isAnyValid() throws IOException {
        return stored().stream().anyMatch(this::isValid);
    }

    boolean accepts(String secret) throws IOException {
        String digest = digest(secret);
        return stored().stream().anyMatch(each -> isValid(each) && each.digest().equals(digest));
    }

    private boolean isValid(Stored token) {
        return clock.instant().isBefore(token.expiry());
    }

    private static String digest(String secret) {
        return JoinToken.digest(secret.getBytes(US_ASCII));
    }

    private List<Stored> stored() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.flatMap(file -> parse(file).stream()).toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private static Optional<Stored> parse(Path file) {
        return Optional.of(FILE_NAME.matcher(String.valueOf(file.getFileName())))
                .filter(Matcher::matches)
                .map(name -> new Stored(file, Instant.ofEpochSecond(Long.parseLong(name.group(1))), name.group(2)));
    }

    private InitException notWritable(IOException cause) {
        return new InitException(
                Reason.NOT_WRITABLE,
                directory + " cannot be written (" + cause + "); run this command as root or as the user of the server",
                cause);
    }
}
