/** The database table through which instances find each other: its entries, and the rules for forming a cluster. */
@NullMarked
package io.arewealive.core.consensus.discovery;

import org.jspecify.annotations.NullMarked;
