/** The command line. The script {@code run} compiles this package alone, so it uses only the JDK. */
@NullMarked
package io.arewealive.benchmarks.options;

import org.jspecify.annotations.NullMarked;
