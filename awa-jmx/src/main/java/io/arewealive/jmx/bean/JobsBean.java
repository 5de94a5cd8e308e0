package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobStatus;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.Parameter;
import java.util.List;

/** The MBean that manages scheduled jobs. */
public final class JobsBean {
    /** The {@code type} key in the name of this MBean. */
    public static final String TYPE = "Jobs";

    private static final String JOB = "job";

    private JobsBean() {}

    static OpenBean<Cluster> of(Cluster cluster) {
        OpenBean.Builder<Cluster> bean = OpenBean.<Cluster>describe(
                        "Manages scheduled jobs. Their states and recent runs are in the Cluster MBean.", () -> cluster)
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

    /** Returns the name of the MBean operation for a job operation. */
    public static String name(JobOperation operation) {
        return operation == JobOperation.RUN_NOW ? "runNow" : Words.of(operation);
    }

    private static String description(JobOperation operation) {
        return switch (operation) {
            case RUN_NOW ->
                "Triggers one run of a job on one of the instances that have registered it. If a run is in"
                        + " progress, the new run starts afterward.";
            case PAUSE -> "Pauses a job, so that no further scheduled runs start.";
            case RESUME -> "Resumes a paused job.";
            case FORGET -> "Deletes a job that is no longer registered on any instance, including its run history.";
        };
    }
}
