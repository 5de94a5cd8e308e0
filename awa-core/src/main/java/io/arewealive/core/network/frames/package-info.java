/** The frames that carry AWA's messages. */
@NullMarked
package io.arewealive.core.network.frames;

import org.jspecify.annotations.NullMarked;
