package io.arewealive.core.node;

import io.arewealive.AwaProvider;
import io.arewealive.StartException;
import io.arewealive.command.Outcome;
import io.arewealive.show.FailureText;
import io.arewealive.status.Problem;
import java.util.function.UnaryOperator;

/** Applies the wording of a node to everything in which it passes messages to its application. */
record Messages(UnaryOperator<String> wording) {
    /** The wording of the launcher, in which all messages are written. */
    static final Messages UNCHANGED = new Messages(UnaryOperator.identity());

    static Messages of(AwaProvider.Plan plan) {
        Wording wording =
                plan.resource(Wording.class).orElse(plan.standalone() ? Wording.COMMANDS : Wording.JAVA_CALLS);
        return wording == Wording.COMMANDS ? UNCHANGED : new Messages(wording.translation());
    }

    Problem in(Problem problem) {
        return new Problem(
                problem.severity(),
                problem.subject(),
                wording.apply(problem.message()),
                wording.apply(problem.remedy()));
    }

    Outcome in(Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            return new Outcome.Refused(
                    refused.commandId(), refused.reason(), refused.revision(), wording.apply(refused.message()));
        }
        return outcome;
    }

    StartException in(StartException failure) {
        String message = wording.apply(FailureText.of(failure));
        return message.equals(failure.getMessage()) ? failure : new StartException(failure.reason(), message, failure);
    }
}
