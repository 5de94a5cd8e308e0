/** Benchmarks of AWA and of comparable products, which are called peers. */
@NullMarked
package io.arewealive.benchmarks;

import org.jspecify.annotations.NullMarked;
