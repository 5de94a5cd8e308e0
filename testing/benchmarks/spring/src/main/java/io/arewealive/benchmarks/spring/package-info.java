/** A Spring Boot application whose start is measured with and without the starter of AWA. */
@NullMarked
package io.arewealive.benchmarks.spring;

import org.jspecify.annotations.NullMarked;
