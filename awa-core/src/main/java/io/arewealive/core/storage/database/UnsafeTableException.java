package io.arewealive.core.storage.database;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.sql.SQLException;

/** Thrown if a table is readable, but using it could lose data. */
public final class UnsafeTableException extends SQLException {
    private static final long serialVersionUID = 1;

    /** An SQL state that callers do not mistake for a missing table. */
    private static final String DATA_ERROR = "22000";

    private final ProblemCode code;
    private final Severity severity;
    private final String finding;
    private final String remedy;

    public UnsafeTableException(ProblemCode code, Severity severity, String finding, String remedy) {
        super(finding + "; " + remedy, DATA_ERROR);
        this.code = code;
        this.severity = severity;
        this.finding = finding;
        this.remedy = remedy;
    }

    public Problem problem(String subject) {
        return new Problem(code, severity, subject, finding, remedy);
    }
}
