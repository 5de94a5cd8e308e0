/**
 * The entry point of AWA. Start a cluster node with {@link io.arewealive.AwaBuilder}, and use it through
 * {@link io.arewealive.Awa}.
 */
@NullMarked
package io.arewealive;

import org.jspecify.annotations.NullMarked;
