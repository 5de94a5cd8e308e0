package io.arewealive.status;

import io.arewealive.show.Column;
import io.arewealive.show.Columns;
import java.util.List;

/**
 * A problem that an operator should know about, with its remedy.
 *
 * @param code its kind, which programs can rely on, unlike the message
 * @param severity how severe it is
 * @param subject what it affects: a node's name, {@code cluster}, {@code store}, …
 * @param message what is wrong
 * @param remedy what to do about it
 */
public record Problem(ProblemCode code, Severity severity, String subject, String message, String remedy) {

    /** The columns of this record. */
    public static final Columns<Problem> COLUMNS = new Columns<>(
            "Problem",
            "A problem with its remedy.",
            List.of(
                    Column.word("severity", "How severe it is: info, warning or critical.", Problem::severity),
                    Column.text(
                            "subject",
                            "What it affects, for example a node's name, cluster or store.",
                            Problem::subject),
                    Column.text("message", "What is wrong, in one sentence.", Problem::message),
                    Column.text("remedy", "What to do about it.", Problem::remedy),
                    Column.word("code", "Its kind, such as no-quorum; the same in later versions.", Problem::code)),
            row -> new Problem(
                    row.maybeText("code").map(ProblemCode::ofWord).orElse(ProblemCode.UNKNOWN),
                    row.word("severity", Severity.class),
                    row.text("subject"),
                    row.text("message"),
                    row.text("remedy")));

    /** Creates a problem with the code {@link ProblemCode#UNKNOWN}. */
    public Problem(Severity severity, String subject, String message, String remedy) {
        this(ProblemCode.UNKNOWN, severity, subject, message, remedy);
    }
}
