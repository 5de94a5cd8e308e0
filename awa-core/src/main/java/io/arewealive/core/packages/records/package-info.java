/** What the cluster stores about packages: definitions, desired states, reports and presences. No I/O, thread or clock. */
@NullMarked
package io.arewealive.core.packages.records;

import org.jspecify.annotations.NullMarked;
