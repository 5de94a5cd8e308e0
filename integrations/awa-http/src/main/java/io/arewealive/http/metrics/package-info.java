/** Writes the metrics of a node in the text format of Prometheus. */
@NullMarked
package io.arewealive.http.metrics;

import org.jspecify.annotations.NullMarked;
