package io.arewealive.jmx;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.Jobs;
import io.arewealive.jmx.bean.JobsBean;
import java.time.Duration;

/** Manages jobs through the Jobs MBean of a server. */
record RemoteJobs(Link link, String author) implements Jobs {
    @Override
    public CommandId newCommandId() {
        return link.newCommandId();
    }

    @Override
    public Outcome change(CommandId commandId, JobOperation operation, String name, Duration timeout) {
        return RemoteCommand.run(link, author, JobsBean.TYPE, JobsBean.name(operation), commandId, timeout, name);
    }
}
