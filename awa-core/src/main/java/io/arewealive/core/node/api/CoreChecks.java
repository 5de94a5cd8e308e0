package io.arewealive.core.node.api;

import io.arewealive.check.CheckRun;
import io.arewealive.check.CheckTerms;
import io.arewealive.check.Checks;
import io.arewealive.core.fleet.check.CheckService;
import java.time.Duration;

/** Implements the checks of the public API for one author. Contains no logic. */
record CoreChecks(CheckService service, CommandSubmitter commands) implements Checks {

    @Override
    public CheckRun begin(String checks, CheckTerms terms) {
        return service.begin(
                checks, terms, commands.author(), commands.newCommandId().toString());
    }

    @Override
    public CheckRun follow(String id, int known, Duration wait) throws InterruptedException {
        return service.follow(id, known, wait);
    }

    @Override
    public long refused() {
        return service.refused();
    }
}
