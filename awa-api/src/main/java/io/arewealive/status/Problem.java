package io.arewealive.status;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.util.List;

/**
 * A problem that an operator should know about, with its remedy.
 *
 * @param code the type of the problem; programs can rely on the code, but not on the message
 * @param severity the severity of the problem
 * @param subject the subject of the problem: a node name, {@code cluster}, {@code store}, …
 * @param message a description of the problem
 * @param remedy how to resolve the problem
 */
public record Problem(ProblemCode code, Severity severity, String subject, String message, String remedy) {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<Problem> COLUMNS = new Columns<>(
            "Problem",
            "A problem with its remedy.",
            List.of(
                    Column.word("severity", "Severity of the problem: info, warning or critical.", Problem::severity),
                    Column.text(
                            "subject",
                            "Subject of the problem, for example a node name, cluster or store.",
                            Problem::subject),
                    Column.text("message", "Description of the problem, in one sentence.", Problem::message),
                    Column.text("remedy", "How to resolve the problem.", Problem::remedy),
                    Column.word(
                            "code",
                            "Problem code, such as no-quorum. Codes stay the same in later versions.",
                            Problem::code)),
            row -> new Problem(
                    row.maybeText("code").map(ProblemCode::ofWord).orElse(ProblemCode.UNKNOWN),
                    row.word("severity", Severity.class),
                    row.text("subject"),
                    row.text("message"),
                    row.text("remedy")));

    /**
     * Returns the subject as people should read it. The subject {@code schedule NAME}, which programs match, reads
     * {@code job NAME}. All other subjects are unchanged.
     */
    public String displaySubject() {
        return displaySubject(subject);
    }

    /** Like {@link #displaySubject()}, for the subject of an alert or an event. */
    public static String displaySubject(String subject) {
        return subject.startsWith("schedule ") ? "job " + subject.substring("schedule ".length()) : subject;
    }
}
