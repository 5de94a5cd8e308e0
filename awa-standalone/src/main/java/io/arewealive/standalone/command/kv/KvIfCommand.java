package io.arewealive.standalone.command.kv;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Operator;
import io.arewealive.standalone.cli.Shell;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Writes a value if a comparison with the current value is true. */
@Command(
        name = "if",
        description = {
            "Write a value only if a comparison with the current value is true: awa kv if KEY = V set W.",
            "The operators = != < <= > >= compare numerically if both values are numbers, and otherwise"
                    + " byte by byte (quote < and > in the shell). The operators -eq -ne -lt -le -gt -ge compare"
                    + " numbers, and are false for other values."
        })
final class KvIfCommand extends KvValueCommand {

    private static final int KEY_MISSING = 7;
    private static final int OPERATOR = 0;
    private static final int OPERAND = 1;
    private static final int SET = 2;

    @Parameters(
            index = "1..*",
            paramLabel = "OP V set W",
            description =
                    "The operator, the value to compare with, the word set, and the new value. Omit W with --file.")
    private List<String> words = List.of();

    KvIfCommand(Shell shell) {
        super(shell);
    }

    @Override
    List<String> words() {
        return words;
    }

    @Override
    KvWrite write(String targetKey, long leaseId, List<String> arguments) {
        if (arguments.size() <= SET || !arguments.get(SET).equals("set")) {
            throw usageError("the syntax is: awa kv if KEY OP V set W");
        }
        return new KvWrite.SetIf(
                targetKey,
                Operator.of(arguments.get(OPERATOR)),
                text(arguments.get(OPERAND)),
                value(arguments, SET + 1),
                leaseId);
    }

    @Override
    protected int exitCode(Outcome outcome) {
        return outcome.isRefused(Refusal.KEY_MISSING) ? KEY_MISSING : super.exitCode(outcome);
    }
}
