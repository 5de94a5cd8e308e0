package io.arewealive.core.fleet.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.base.files.NoFollowFile;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Checks whether a file exists or contains a text, like {@code file_exists} and {@code file_contains} of gossipcheck.
 * Does not follow links out of the allowed directories.
 */
final class FileProbe implements HostProbe, ProbeContext.ContextAware {

    private static final int MAX_TEXT_BYTES = 16 << 10;

    private final Path path;
    private final Optional<byte[]> text;
    private volatile Optional<ProbeContext> context = Optional.empty();

    private FileProbe(PartSettings settings, Optional<byte[]> text) {
        this.path = settings.require("path", PathPolicy::requireAbsolute);
        this.text = text;
    }

    private static byte[] bytes(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        if (bytes.length < 1 || bytes.length > MAX_TEXT_BYTES) {
            throw new IllegalArgumentException("it must have 1 to " + MAX_TEXT_BYTES + " bytes, not " + bytes.length);
        }
        return bytes;
    }

    /** Checks that the path exists, whatever its type. */
    public static final class Exists implements ProbeProvider {
        @Override
        public String kind() {
            return "file_exists";
        }

        @Override
        public Probe create(PartSettings settings) {
            return new FileProbe(settings, Optional.empty());
        }
    }

    /** Checks that the file contains a text. */
    public static final class Contains implements ProbeProvider {
        @Override
        public String kind() {
            return "file_contains";
        }

        @Override
        public Probe create(PartSettings settings) {
            return new FileProbe(settings, Optional.of(settings.require("check", FileProbe::bytes)));
        }
    }

    @Override
    public StateCode silent() {
        return StateCode.UNKNOWN;
    }

    @Override
    public void setContext(ProbeContext where) {
        context = Optional.of(where);
    }

    @Override
    public Finding look(Instant now, Duration timeout) throws IOException {
        ProbeContext.AccessibleFiles allowed = context.orElseThrow().files();
        PathPolicy place = PathPolicy.find(path, allowed.roots());
        if (place.real().isEmpty()) {
            return place.missing() ? wrong(place.problem()) : unknown(place.problem());
        }
        Path real = place.real().get();
        return text.isEmpty()
                ? Finding.RUNNING
                : read(place.root().orElseThrow(), real, text.get(), allowed.maxBytes());
    }

    private Finding read(Path root, Path real, byte[] wanted, long most) throws IOException {
        if (Files.isDirectory(real, LinkOption.NOFOLLOW_LINKS)) {
            return unknown(path + " is a directory, which cannot be searched for text");
        }
        try (NoFollowFile file = NoFollowFile.open(root, real)) {
            if (file.attributes().size() > most) {
                return unknown(path + " has " + file.attributes().size() + " bytes, but the limit is " + most
                        + "; see awa.checks.max-file");
            }
            return contains(file.channel(), wanted, most)
                    ? Finding.RUNNING
                    : wrong(path + " has no \"" + new String(wanted, UTF_8) + "\"");
        } catch (NoFollowFile.NotRegularException e) {
            return unknown(path + " is not a regular file, so it cannot be searched for text");
        } catch (AccessDeniedException e) {
            return unknown(path + " cannot be read by the user of the node");
        } catch (NoSuchFileException e) {
            return wrong(path + " was deleted while it was checked");
        }
    }

    /** Returns a finding with an unknown state, which never triggers a repair. */
    private static Finding unknown(String why) {
        return Finding.of(StateCode.UNKNOWN, why);
    }

    private static Finding wrong(String why) {
        return Finding.of(StateCode.WRONG_ANSWER, why);
    }

    /**
     * Returns whether the channel contains the bytes. Reads no further than the first match.
     *
     * @throws IOException if it has more than {@code most} bytes
     */
    static boolean contains(ReadableByteChannel in, byte[] wanted, long most) throws IOException {
        var search = new ByteSearch(wanted);
        for (long read = 0; read <= most; ) {
            int more = in.read(search.block());
            if (more < 0) {
                return false;
            }
            read += more;
            if (search.isFound()) {
                return true;
            }
        }
        throw new IOException("it has more than " + most + " bytes, see awa.checks.max-file");
    }
}
