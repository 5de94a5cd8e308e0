package io.arewealive.standalone.command.recovery;

import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerOptions;
import io.arewealive.standalone.command.failover.ScriptVariables;
import io.arewealive.standalone.control.NoServerException;
import io.arewealive.standalone.control.NotPermittedException;
import io.arewealive.standalone.control.ServerProcessInfo;
import io.arewealive.standalone.doctor.Doctor;
import io.arewealive.standalone.doctor.DoctorContext;
import io.arewealive.standalone.doctor.Finding;
import io.arewealive.standalone.doctor.Finding.Level;
import io.arewealive.status.ClusterStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the input of the doctor's checks and runs them. */
final class DoctorRun {

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);

    private final Shell shell;
    private final ServerOptions serverOptions;

    DoctorRun(Shell shell, ServerOptions serverOptions) {
        this.shell = shell;
        this.serverOptions = serverOptions;
    }

    List<Finding> of(List<HostPort> peers) {
        List<Finding> found = new ArrayList<>();
        Optional<AwaConfig> config = config(found);
        Path data = serverOptions.dataDirectory(shell);
        Optional<ClusterStatus> status = status(found);
        found.addAll(Doctor.examine(
                new DoctorContext(config, data, status, ServerProcessInfo.pid(data), peers, Instant.now())));
        if (found.stream()
                .noneMatch(each -> each.level() == Level.FAIL && each.subject().equals("resources"))) {
            config.map(ScriptVariables::refusals)
                    .orElse(List.of())
                    .forEach(why -> found.add(new Finding(Level.WARN, "packages", why, "")));
        }
        return found;
    }

    private Optional<AwaConfig> config(List<Finding> found) {
        try {
            AwaConfig config = serverOptions.settings(shell);
            config.warnings()
                    .forEach(warning -> found.add(new Finding(Level.WARN, "settings", warning.toString(), "")));
            if (config.warnings().isEmpty()) {
                found.add(new Finding(Level.OK, "settings", "the server settings on this machine are valid", ""));
            }
            return Optional.of(config);
        } catch (ConfigException e) {
            for (ConfigProblem problem : e.problems()) {
                found.add(new Finding(
                        Level.FAIL,
                        "settings",
                        problem.toString(),
                        "a server started by this user would fail on this setting; run this command as the server's"
                                + " user, or correct the setting"));
            }
            return Optional.empty();
        }
    }

    private Optional<ClusterStatus> status(List<Finding> found) {
        try (Server server = serverOptions.connect(shell)) {
            return Optional.of(server.refreshStatus(STATUS_TIMEOUT));
        } catch (NoServerException e) {
            return Optional.empty();
        } catch (NotPermittedException e) {
            found.add(new Finding(Level.WARN, "server", String.valueOf(e.getMessage()), ""));
            return Optional.empty();
        } catch (RemoteAwaException e) {
            found.add(new Finding(
                    Level.WARN, "server", String.valueOf(e.getMessage()), "check the server's log and" + " process"));
            return Optional.empty();
        }
    }
}
