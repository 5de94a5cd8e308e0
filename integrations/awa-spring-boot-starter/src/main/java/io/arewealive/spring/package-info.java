/** Runs an AWA node in a Spring Boot application, and annotated methods on one of its instances. */
@NullMarked
package io.arewealive.spring;

import org.jspecify.annotations.NullMarked;
