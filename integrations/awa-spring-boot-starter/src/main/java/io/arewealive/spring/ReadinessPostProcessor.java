package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.status.Fitness;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeKind;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.availability.ApplicationAvailability;

/**
 * Makes the readiness probe fail while the node is {@linkplain Fitness#AVOIDED avoided} or drained, or if it could not start, by replacing
 * Actuator's {@code readinessState} indicator with a subclass.
 *
 * <p>The application's own readiness state is only read. Publishing a state instead would overwrite the application's
 * state, and would feed back into the {@link HttpTag} and into health indicators that read the state.
 */
final class ReadinessPostProcessor implements BeanPostProcessor {

    private final ObjectProvider<Awa> awa;
    private final ObjectProvider<ApplicationAvailability> availability;

    ReadinessPostProcessor(ObjectProvider<Awa> awa, ObjectProvider<ApplicationAvailability> availability) {
        this.awa = awa;
        this.availability = availability;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        // Compare the exact class, because the application's own subclass cannot be replaced.
        String type = bean.getClass().getName();
        if (!type.equals(Boot3Actuator.READINESS) && !type.equals(Boot4Actuator.READINESS)) {
            return bean;
        }
        ApplicationAvailability application = availability.getIfUnique();
        if (application == null) {
            return bean;
        }
        return type.equals(Boot3Actuator.READINESS)
                ? Boot3Actuator.readinessIndicator(application, this::isUnready)
                : Boot4Actuator.readinessIndicator(application, this::isUnready);
    }

    private boolean isUnready() {
        Awa node = awa.getIfUnique();
        return node != null
                && OwnNode.of(node)
                        .map(own ->
                                own.info().fitness() == Fitness.AVOIDED || (own.isDrained() && hasReadyInstance(node)))
                        .orElseGet(() -> hasFailedToStart(node));
    }

    /** No other node can report this failure, and a rollout must not replace working instances with such instances. */
    private static boolean hasFailedToStart(Awa node) {
        return node.localState().phase() == LocalState.Phase.FAILED && node.awaitsFirstJoin();
    }

    /** Maintenance may be meant only to mute alerts, so it never takes the last instance out of service. */
    private static boolean hasReadyInstance(Awa node) {
        return node.status().nodes().stream()
                .anyMatch(each -> each.info().kind() == NodeKind.APPLICATION
                        && each.info().isReady());
    }
}
