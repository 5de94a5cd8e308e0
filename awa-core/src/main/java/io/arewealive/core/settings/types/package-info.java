/** The value types of settings, and their parsers. */
@NullMarked
package io.arewealive.core.settings.types;

import org.jspecify.annotations.NullMarked;
