package io.arewealive.standalone.client;

import io.arewealive.core.storage.log.KnownNodes;
import io.arewealive.standalone.cli.Printing;
import io.arewealive.standalone.cli.Shell;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base class of the commands that query a running server. Holds their common options. */
public abstract class AskingCommand {

    private final Shell shell;

    @Mixin
    private ServerOptions serverOptions = new ServerOptions();

    @Mixin
    private Printing printing = new Printing();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    protected AskingCommand(Shell shell) {
        this.shell = shell;
    }

    public Shell shell() {
        return shell;
    }

    protected ServerOptions serverOptions() {
        return serverOptions;
    }

    public Printing printing() {
        return printing;
    }

    protected CommandSpec spec() {
        return spec;
    }

    /** Returns the value of {@code --timeout}, if it was given explicitly. */
    public Optional<Duration> explicitTimeout() {
        boolean isGiven = spec.commandLine().getParseResult().hasMatchedOption("--timeout");
        return isGiven ? Optional.of(serverOptions.timeout()) : Optional.empty();
    }

    /** Returns the nodes known from the data directory; empty if the server was selected by its address. */
    protected Optional<KnownNodes> knownNodes() {
        return serverOptions.isSelectedByAddress()
                ? Optional.empty()
                : KnownNodes.read(serverOptions.dataDirectory(shell));
    }

    public boolean usesColors() {
        return printing.usesColors(shell.terminal());
    }

    protected ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /**
     * Rejects list options that contain an empty name, for example from an unset shell variable. Such a list could end
     * up empty, and an empty list means "all".
     */
    protected void requireFullLists() {
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            boolean isFull = option.splitRegex().isEmpty()
                    || option.originalStringValues().stream()
                            .flatMap(text -> Stream.of(text.split(option.splitRegex(), -1)))
                            .noneMatch(String::isBlank);
            if (!isFull) {
                throw usageError(option.longestName() + " \"" + String.join(",", option.originalStringValues())
                        + "\" contains an empty name; omit the option to use its default");
            }
        }
    }

    /** Runs a validation and reports its {@link IllegalArgumentException} as a usage error. */
    protected void require(Runnable rule) {
        try {
            rule.run();
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }
}
