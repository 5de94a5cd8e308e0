/** Writes the metrics of a node in the Prometheus text format. */
@NullMarked
package io.arewealive.http.metrics;

import org.jspecify.annotations.NullMarked;
