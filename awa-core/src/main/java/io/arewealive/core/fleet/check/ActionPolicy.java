package io.arewealive.core.fleet.check;

import io.arewealive.check.CheckSeal;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.exec.ExecMode;
import io.arewealive.exec.NamedCommand;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides whether this node may run the command or the repair action of a check. The decision depends only on this
 * node's own configuration.
 *
 * @param cluster the name of the cluster
 * @param settings this node's settings for running programs
 * @param keys the public keys of operators whose signatures are valid, read from their files on each call
 */
record ActionPolicy(String cluster, ExecSettings settings, Supplier<List<PublicKey>> keys) {

    /** The call to run, or the reason for a refusal. */
    record PolicyDecision(Optional<ProgramCall> call, String refusal) {

        private static PolicyDecision refuse(String why) {
            return new PolicyDecision(Optional.empty(), why);
        }
    }

    PolicyDecision decide(String action, CheckBatch batch, Map<String, String> environment, Duration timeout) {
        return switch (settings.mode()) {
            case NONE -> PolicyDecision.refuse("refused: awa.exec.mode is none on this node");
            case NAMED -> named(action, environment);
            case SIGNED ->
                isSigned(batch)
                        ? shell(action, environment, timeout)
                        : PolicyDecision.refuse(
                                "refused: this node runs only commands that are signed with a key in awa.exec.keys"
                                        + " and have not expired");
            case SHELL -> shell(action, environment, timeout);
        };
    }

    private PolicyDecision named(String action, Map<String, String> environment) {
        return settings.commands().stream()
                .filter(command -> command.id().equals(action))
                .findFirst()
                .map(command -> new PolicyDecision(Optional.of(job(command, environment)), ""))
                .orElseGet(() -> PolicyDecision.refuse("refused: this node has no " + describe(action)
                        + " in awa.exec.commands, and awa.exec.mode is named"));
    }

    /** Quotes only a name, because a command line may contain a password, and refusals are stored and logged. */
    private static String describe(String action) {
        return action.matches("[\\w./-]*") ? "command \"" + action + "\"" : "such command";
    }

    private static ProgramCall job(NamedCommand command, Map<String, String> environment) {
        return new ProgramCall(command.argv(), command.user(), Optional.empty(), environment, command.timeout(), true);
    }

    private static PolicyDecision shell(String action, Map<String, String> environment, Duration timeout) {
        List<String> argv = List.of("/bin/sh", "-c", action);
        return new PolicyDecision(
                Optional.of(new ProgramCall(argv, Optional.empty(), Optional.empty(), environment, timeout, true)), "");
    }

    private boolean isSigned(CheckBatch batch) {
        return settings.mode() == ExecMode.SIGNED
                && batch.signature()
                        .filter(signature -> keys.get().stream().anyMatch(key -> isBy(key, signature, batch)))
                        .isPresent();
    }

    private boolean isBy(PublicKey key, String signature, CheckBatch batch) {
        try {
            Signature check = Signature.getInstance("Ed25519");
            check.initVerify(key);
            check.update(CheckSeal.text(
                    cluster, batch.id(), batch.expires(), batch.nodes(), batch.repairs(), batch.checks()));
            return check.verify(Base64.getDecoder().decode(signature));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return false;
        }
    }
}
