package io.arewealive.standalone.command.kv;

import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Base of the commands that write a value. An argument that begins with one dash is a value. An argument that begins
 * with two dashes is an option or an error. A value is therefore never silently mistaken for an option, nor an option
 * for a value.
 */
@Command(footer = {"", "Put -- before a value that starts with two dashes, or whose content you do not know."})
public abstract class KvValueCommand extends KvWriteCommand {

    private static final String UNREADABLE = "\ufffd";

    @Parameters(index = "0", arity = "0..1", paramLabel = "KEY", description = "The key, for example app/db/primary.")
    private @Nullable String key;

    @Option(
            names = "--file",
            paramLabel = "F",
            description = "Read the value verbatim from this file, or from standard input if F is -.")
    private @Nullable String file;

    @Option(
            names = "--lease",
            paramLabel = "L",
            description = "Bind the key to this lease. The key is deleted when the lease expires or is revoked.")
    private long lease;

    @Option(names = "--help", help = true, description = "Show this help message and exit.")
    private boolean help;

    private Optional<KvValue> read = Optional.empty();

    KvValueCommand(Shell shell) {
        super(shell);
    }

    /** Returns the arguments after the key. */
    abstract List<String> words();

    /**
     * Returns the write to execute.
     *
     * @param words the arguments after the key
     */
    abstract KvWrite write(String targetKey, long leaseId, List<String> words);

    @Override
    public Integer call() throws InterruptedException {
        if (!help) {
            return super.call();
        }
        if (key != null) {
            throw usageError("--help must precede KEY; to write it as a value, put -- before it");
        }
        shell().print(spec().commandLine().getUsageMessage().stripTrailing());
        return Exit.DONE;
    }

    @Override
    final KvWrite write() {
        if (key == null) {
            throw usageError("Missing required parameter: 'KEY'");
        }
        requireNoOption(key);
        words().forEach(this::requireNoOption);
        return write(KvKeys.requireKey(key), lease, words());
    }

    /**
     * Returns the value to write: the last argument, or the contents of the file.
     *
     * @param before the number of arguments that precede the value
     */
    KvValue value(List<String> words, int before) {
        int wanted = before + (file == null ? 1 : 0);
        if (words.size() != wanted) {
            throw usageError(
                    words.size() < wanted
                            ? "the value is missing; specify it, or use --file"
                            : file == null
                                    ? "too many arguments; quote a value that contains spaces"
                                    : "a value and --file cannot be used together");
        }
        return file == null ? text(words.get(before)) : fromFile(file);
    }

    /** Converts an argument to a value, and rejects an argument that was not valid UTF-8. */
    static KvValue text(String word) {
        if (word.contains(UNREADABLE)) {
            throw new IllegalArgumentException("the value is not valid UTF-8 text; read it from a file with --file");
        }
        return KvValue.of(word);
    }

    private KvValue fromFile(String from) {
        if (read.isEmpty()) {
            read = Optional.of(KvValue.of(bytes(from)));
        }
        return read.get();
    }

    private byte[] bytes(String from) {
        boolean standard = from.equals("-");
        try (InputStream stream = standard ? shell().terminal().bytes() : Files.newInputStream(Path.of(from))) {
            byte[] bytes = stream.readNBytes(KvValue.MAX_BYTES + 1);
            if (bytes.length > KvValue.MAX_BYTES) {
                throw new CommandFailed(
                        Exit.BAD_INPUT,
                        (standard ? "the standard input" : from) + " is larger than " + KvValue.MAX_BYTES
                                + " bytes, the maximum size of a value");
            }
            return bytes;
        } catch (IOException e) {
            throw new CommandFailed(Exit.BAD_INPUT, "cannot read " + from + ": " + e);
        }
    }

    private void requireNoOption(String word) {
        boolean ended = spec().commandLine().getParseResult().originalArgs().contains("--");
        if (word.startsWith("--") && !ended) {
            throw usageError("Unknown option: '" + word + "'; to write it as a value, put -- before it");
        }
    }
}
