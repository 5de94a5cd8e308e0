package io.arewealive.standalone.command.failover;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.RunStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.internal.text.SectionTable;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.StatusQueryCommand;
import io.arewealive.standalone.client.WriteCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import jakarta.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands for scheduled jobs. */
@Command(
        name = "schedule",
        description = "Show and manage scheduled jobs. Each scheduled run executes once in the cluster.",
        synopsisSubcommandLabel = "COMMAND")
public final class ScheduleGroup extends Group {

    private final Shell shell;

    public ScheduleGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(
                new ListCommand(shell),
                new HistoryOfJob(shell),
                new Run(shell),
                new Pause(shell),
                new Resume(shell),
                new Forget(shell));
    }

    @Command(
            name = "list",
            description = "List all scheduled jobs and the results of their last runs.",
            footer = {
                "",
                "Exit codes: 0 if no job needs attention; 1 if a run failed, is overdue, is hanging or"
                        + " has an unknown result."
            })
    private static final class ListCommand extends StatusQueryCommand {

        ListCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int show(ClusterStatus status, Optional<Server> server) {
            List<ScheduleStatus> all = status.schedules();
            if (printing().json()) {
                shell().print(JsonText.pretty(Json.createObjectBuilder(
                                JsonText.list("schedules", ScheduleStatus.COLUMNS, all))
                        .addAll(Json.createObjectBuilder(JsonText.list("jobs", JobStatus.COLUMNS, status.jobs())))
                        .build()));
            } else if (status.jobs().isEmpty()) {
                // Stored data may contain last runs without a record of their job.
                shell().print(SectionTable.lines(Section.SCHEDULES, all, usesColors()));
            } else {
                shell().print(SectionTable.lines(Section.JOBS, status.jobs(), usesColors()));
                if (!all.isEmpty()) {
                    shell().print("");
                    shell().print(SectionTable.lines(Section.SCHEDULES, all, usesColors()));
                }
            }
            boolean isHealthy = status.failingJobs().isEmpty()
                    && status.jobs().stream().allMatch(job -> job.state().isHealthy());
            return isHealthy ? Exit.DONE : Exit.FAILED;
        }
    }

    @Command(name = "history", description = "Show the recent runs of a job, with node, duration and outcome.")
    private static final class HistoryOfJob extends StatusQueryCommand {
        @Parameters(paramLabel = "NAME", description = "The name of the job.")
        private String name = "";

        HistoryOfJob(Shell shell) {
            super(shell);
        }

        @Override
        protected int show(ClusterStatus status, Optional<Server> server) {
            if (status.jobs().stream().noneMatch(job -> job.name().equals(name))) {
                throw new CommandFailed(
                        Exit.FAILED, "there is no job \"" + name + "\"; list all with awa schedule list");
            }
            List<RunStatus> runs = status.sections().of(Section.RUNS).stream()
                    .filter(run -> run.job().equals(name))
                    .toList();
            if (printing().json()) {
                shell().print(JsonText.pretty(JsonText.list("runs", RunStatus.COLUMNS, runs)));
            } else {
                shell().print(SectionTable.lines(Section.RUNS, runs, usesColors()));
            }
            return Exit.DONE;
        }
    }

    private abstract static class OperationCommand extends WriteCommand {
        private final JobOperation operation;
        private final String result;

        @Parameters(paramLabel = "NAME", description = "The name of the job.")
        private String name = "";

        OperationCommand(Shell shell, JobOperation operation, String result) {
            super(shell);
            this.operation = operation;
            this.result = result;
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            return server.jobs().change(id, operation, name, timeout);
        }

        @Override
        protected String numberName() {
            return "revision";
        }

        @Override
        protected void done(Server server, Outcome.Done done) {
            shell().print(name + " " + result);
        }
    }

    @Command(name = "run", description = "Trigger one run of a job now, or after the current run finishes.")
    private static final class Run extends OperationCommand {
        Run(Shell shell) {
            super(shell, JobOperation.RUN_NOW, "will run as soon as possible; awa schedule history shows the outcome");
        }
    }

    @Command(name = "pause", description = "Pause a job, so that no further scheduled runs start.")
    private static final class Pause extends OperationCommand {
        Pause(Shell shell) {
            super(shell, JobOperation.PAUSE, "is paused; a run in progress continues");
        }
    }

    @Command(
            name = "resume",
            description = "Resume a paused job. Runs that were scheduled during the pause count as missed.")
    private static final class Resume extends OperationCommand {
        Resume(Shell shell) {
            super(shell, JobOperation.RESUME, "is resumed");
        }
    }

    @Command(
            name = "forget",
            description = "Delete a job that is no longer registered on any instance, including its run history.")
    private static final class Forget extends OperationCommand {
        Forget(Shell shell) {
            super(shell, JobOperation.FORGET, "is deleted");
        }
    }
}
