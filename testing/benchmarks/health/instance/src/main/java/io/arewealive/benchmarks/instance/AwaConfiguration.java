package io.arewealive.benchmarks.instance;

import io.arewealive.Awa;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.health.HealthResult;
import io.arewealive.part.Registration;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.PeerEvent;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans that exist only if the starter is on the class path. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "io.arewealive.Awa")
class AwaConfiguration {

    @Bean
    HealthSwitch reporter(Awa awa) {
        HealthReporter reporter = awa.healthReporter("pushed", HealthOptions.DEFAULT);
        reporter.report(HealthResult.UP);
        return isUp -> reporter.report(isUp ? HealthResult.UP : HealthResult.down("switched off"));
    }

    /** Prints {@code STATUS}, the name of an instance and its status at each change. */
    @Bean
    Registration statusPrinter(Awa awa) {
        return awa.addPeerListener(
                event -> System.out.println("STATUS " + event.node().name() + " " + status(event)));
    }

    private static String status(PeerEvent event) {
        if (event.type() == PeerEvent.Type.LOST) {
            return "OFFLINE";
        }
        // The health of a node can be milder than the result of its failing check.
        NodeInfo info = event.node().info();
        return info.failingChecks().isEmpty() ? info.health().name() : "DOWN";
    }
}
