/** A Spring Boot application whose failures are detected either by AWA or by Spring Boot Admin. */
@NullMarked
package io.arewealive.benchmarks.instance;

import org.jspecify.annotations.NullMarked;
