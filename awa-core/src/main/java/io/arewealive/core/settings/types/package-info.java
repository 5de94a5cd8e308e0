/** The values that settings can have, and how they are parsed. */
@NullMarked
package io.arewealive.core.settings.types;

import org.jspecify.annotations.NullMarked;
