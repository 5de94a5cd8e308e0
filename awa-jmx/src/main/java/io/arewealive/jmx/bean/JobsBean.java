package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobStatus;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.show.Words;
import java.util.List;

/** The MBean that operates scheduled jobs. */
public final class JobsBean {
    /** The type in the name of the MBean. */
    public static final String TYPE = "Jobs";

    private static final String JOB = "job";

    private JobsBean() {}

    static OpenBean<Cluster> of(Cluster cluster) {
        OpenBean.Builder<Cluster> bean = OpenBean.<Cluster>describe(
                        "Operates scheduled jobs. The MBean Cluster has their states and last runs.", () -> cluster)
                .attribute(Field.texts(
                        "jobNames",
                        "Names of all jobs.",
                        shown -> shown.status().jobs().stream()
                                .map(JobStatus::name)
                                .toList()));
        for (JobOperation operation : JobOperation.values()) {
            bean.operations(WriteOperations.operations(
                    cluster,
                    name(operation),
                    description(operation),
                    List.of(Parameter.text(JOB, "Name of the job.")),
                    List.of(),
                    (signed, arguments) -> signed.jobs()
                            .change(
                                    CommandIds.readOptional(arguments, signed.jobs()),
                                    operation,
                                    arguments.text(JOB),
                                    Timeouts.LOG.read(arguments))));
        }
        return bean.build();
    }

    /** Returns the name of the MBean operation. */
    public static String name(JobOperation operation) {
        return operation == JobOperation.RUN_NOW ? "runNow" : Words.of(operation);
    }

    private static String description(JobOperation operation) {
        return switch (operation) {
            case RUN_NOW -> "Runs a job once on one of its instances, after a run that is in progress.";
            case PAUSE -> "Starts no further scheduled run of a job.";
            case RESUME -> "Ends the pause of a job.";
            case FORGET -> "Deletes a job that no instance has any more, with its runs.";
        };
    }
}
