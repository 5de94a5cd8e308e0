package io.arewealive.benchmarks.instance;

import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.stereotype.Component;

/** Stands for a dependency of the application, such as a message queue. */
@Component("indicator")
class SwitchedIndicator implements HealthIndicator, HealthSwitch {

    private volatile boolean isUp = true;

    @Override
    public void setUp(boolean isUp) {
        this.isUp = isUp;
    }

    @Override
    public Health health() {
        return (isUp ? Health.up() : Health.down()).build();
    }
}
