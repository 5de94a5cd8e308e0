/** A Spring Boot Admin server that reports the status changes of its clients to the benchmark. */
@NullMarked
package io.arewealive.benchmarks.admin;

import org.jspecify.annotations.NullMarked;
