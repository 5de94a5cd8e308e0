package io.arewealive.standalone.client;

import io.arewealive.command.CommandId;
import io.arewealive.command.Repeatable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --id} option, with which a command can be retried without being executed twice. */
public final class CommandIdOption {

    @Option(
            names = "--id",
            paramLabel = "ID",
            converter = AnyId.class,
            description = "Command id of an earlier attempt, or from awa changes --new-id. The command is executed at"
                    + " most once.")
    private @Nullable CommandId id;

    /** Returns true if an id was given, which means that an earlier attempt may have been executed. */
    boolean isRepeated() {
        return id != null;
    }

    /** Returns the given id, or a new one. */
    CommandId id(Repeatable target) {
        return id == null ? target.newCommandId() : id;
    }

    /** Parses the id of a command. */
    public static final class AnyId implements ITypeConverter<CommandId> {
        @Override
        public CommandId convert(String text) {
            try {
                return CommandId.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException("\"" + text + "\" must be a command id, which is a UUID");
            }
        }
    }
}
