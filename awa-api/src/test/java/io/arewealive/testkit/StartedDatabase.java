package io.arewealive.testkit;

import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Starts a database server for the tests of a class and skips them if the server is not installed. */
public final class StartedDatabase<S extends DatabaseServer> implements BeforeAllCallback, AfterAllCallback {

    private final Starter<S> starter;
    private Optional<S> server = Optional.empty();

    /** Starts a server; empty if it is not installed. */
    public interface Starter<S> {
        Optional<S> start() throws Exception;
    }

    public StartedDatabase(Starter<S> starter) {
        this.starter = starter;
    }

    public S server() {
        return server.orElseThrow();
    }

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        server = starter.start();
        Assumptions.assumeTrue(server.isPresent(), "this database is not installed");
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        if (server.isPresent()) {
            server.get().close();
        }
    }
}
