package io.arewealive.core.fleet.handler;

import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.core.settings.WorkerSettings;
import io.arewealive.exec.Execution;
import io.arewealive.heartbeat.ServiceChange;
import io.arewealive.heartbeat.Worker;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.util.List;

/** Passes changes to a program on its standard input, as {@code {"events":[…]}}. */
public record ProgramWorker(WorkerSettings settings, NodeExec exec) implements Worker {

    @Override
    public void work(List<ServiceChange> changes) throws IOException, InterruptedException {
        ProgramCall job = ProgramCall.of(List.of("/bin/sh", "-c", settings.command()), settings.timeout())
                .withInput(text(changes));
        Execution run = exec.run("worker " + settings.name(), job);
        if (!run.isDone()) {
            throw new IOException("its program " + ExitDescriptions.describe(run));
        }
    }

    /** Returns the JSON text for the program's standard input, with one object for each change. */
    static String text(List<ServiceChange> changes) {
        JsonProvider json = JsonProvider.provider();
        JsonArrayBuilder all = json.createArrayBuilder();
        for (ServiceChange change : changes) {
            JsonObjectBuilder object = json.createObjectBuilder()
                    .add("number", change.number())
                    .add("time", change.time().toString());
            change.details().forEach(object::add);
            all.add(object);
        }
        return json.createObjectBuilder().add("events", all).build() + "\n";
    }
}
