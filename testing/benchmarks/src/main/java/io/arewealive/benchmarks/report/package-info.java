/** Results, targets, tables and the chart. The script {@code run} compiles this package alone, so it uses only the JDK. */
@NullMarked
package io.arewealive.benchmarks.report;

import org.jspecify.annotations.NullMarked;
