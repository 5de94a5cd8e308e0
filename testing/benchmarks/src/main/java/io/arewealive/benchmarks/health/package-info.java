/** Benchmarks of application health: failure detection beside Spring Boot Admin, and the cost of checks. */
@NullMarked
package io.arewealive.benchmarks.health;

import org.jspecify.annotations.NullMarked;
