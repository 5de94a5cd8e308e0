package io.arewealive.benchmarks.instance;

/** A source of health results that the benchmark turns up and down. */
@FunctionalInterface
interface HealthSwitch {
    void setUp(boolean isUp);
}
