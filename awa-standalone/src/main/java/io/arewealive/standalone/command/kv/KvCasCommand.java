package io.arewealive.standalone.command.kv;

import io.arewealive.kv.KvWrite;
import io.arewealive.standalone.cli.Shell;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a value if the key has the expected value or revision. */
@Command(
        name = "cas",
        description = "Compare and set: write a value only if the current value is exactly OLD, if the key does not"
                + " exist (--absent), or if the key was last written at a given revision (--revision).")
final class KvCasCommand extends KvValueCommand {

    @Parameters(
            index = "1..*",
            paramLabel = "[OLD] NEW",
            description = "The expected value and the new value. Omit OLD with --absent or --revision, and omit NEW"
                    + " with --file.")
    private List<String> words = List.of();

    @Option(names = "--absent", description = "Write only if the key does not exist.")
    private boolean absent;

    @Option(
            names = "--revision",
            paramLabel = "R",
            description = "Write only if the key was last written at this" + " revision.")
    private @Nullable Long revision;

    KvCasCommand(Shell shell) {
        super(shell);
    }

    @Override
    List<String> words() {
        return words;
    }

    @Override
    KvWrite write(String targetKey, long leaseId, List<String> arguments) {
        if (absent && revision != null) {
            throw usageError("--absent and --revision cannot be used together");
        }
        if (revision != null) {
            return new KvWrite.SetAtRevision(targetKey, revision, value(arguments, 0), leaseId);
        }
        if (absent) {
            return new KvWrite.CompareAndSet(targetKey, Optional.empty(), value(arguments, 0), leaseId);
        }
        if (arguments.isEmpty()) {
            throw usageError("specify the expected state of the key: OLD, --absent or --revision");
        }
        return new KvWrite.CompareAndSet(targetKey, Optional.of(text(arguments.get(0))), value(arguments, 1), leaseId);
    }
}
