package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.spi.TrafficState;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Publishes the application's health contributors and its URL, from the moment when the application is ready until its
 * shutdown begins. Thread-safe.
 */
final class ApplicationHealth implements SmartLifecycle {

    private final ApplicationContext context;
    private final ImportedChecks checks;
    private final HttpTag tag;
    private final TrafficState traffic;
    private final boolean isTest;
    private boolean isRunning;
    private boolean isClosing;
    private boolean isReady;
    private boolean acceptsTraffic;

    ApplicationHealth(Awa awa, ApplicationContext context, Launch launch) {
        this.context = context;
        this.checks = new ImportedChecks(awa, context, ImportRules.of(context.getEnvironment()));
        this.tag = new HttpTag(awa, context.getEnvironment());
        this.traffic = awa instanceof TrafficState node ? node : refuses -> {};
        this.isTest = launch != Launch.APPLICATION;
        traffic.setRefusesTraffic(isStartedBySpringBoot());
    }

    /**
     * Returns the listener to register. The bean itself is not a listener, because any early event would then create
     * the bean, and with it the node.
     */
    ApplicationListener<ApplicationEvent> listener() {
        return new Events();
    }

    @Override
    public synchronized void start() {
        isRunning = true;
        update();
    }

    @Override
    public synchronized void stop() {
        isRunning = false;
        update();
    }

    @Override
    public synchronized boolean isRunning() {
        return isRunning;
    }

    /**
     * Only records that the application is ready. Spring Boot changes the readiness state next, after all listeners of
     * this event have run, so checks that the application registers in those listeners keep their names.
     */
    private synchronized void ready(ApplicationContext source) {
        // A context that Spring Boot has not started gets no event of its own, so the event of a child counts.
        isReady |= source.equals(context) || !isStartedBySpringBoot();
    }

    private boolean isStartedBySpringBoot() {
        return context.containsLocalBean("springApplicationArguments");
    }

    private synchronized void readinessChanged(ReadinessState state) {
        acceptsTraffic = state == ReadinessState.ACCEPTING_TRAFFIC;
        traffic.setRefusesTraffic(!acceptsTraffic);
        update();
    }

    private synchronized void closing() {
        isClosing = true;
        update();
    }

    private void update() {
        boolean isActive = isReady && isRunning && !isClosing;
        Runnable updateChecks = isActive && !isTest ? checks::open : checks::close;
        Runnable updateTag = isActive && acceptsTraffic ? tag::add : tag::remove;
        attempt("the health contributors", updateChecks);
        attempt("the tag http", updateTag);
    }

    /** Logs a failure, which would otherwise stop the application. */
    private static void attempt(String what, Runnable update) {
        try {
            update.run();
        } catch (RuntimeException e) {
            LogFactory.getLog("io.arewealive").warn("AWA cannot publish " + what + " of this application", e);
        }
    }

    /** Runs first, so that it sees the events in order even if another listener responds by publishing an event. */
    private final class Events implements ApplicationListener<ApplicationEvent>, Ordered {

        @Override
        public void onApplicationEvent(ApplicationEvent event) {
            if (event instanceof ApplicationReadyEvent started) {
                ready(started.getApplicationContext());
            } else if (event instanceof AvailabilityChangeEvent<?> change
                    && change.getState() instanceof ReadinessState state) {
                readinessChanged(state);
            } else if (event instanceof ContextClosedEvent && event.getSource().equals(context)) {
                closing();
            }
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
