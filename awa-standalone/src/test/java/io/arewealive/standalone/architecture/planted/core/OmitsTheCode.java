package io.arewealive.standalone.architecture.planted.core;

import io.arewealive.status.Problem;
import io.arewealive.status.Severity;

final class OmitsTheCode {
    Problem problem() {
        return new Problem(Severity.INFO, "a", "b", "c");
    }
}
