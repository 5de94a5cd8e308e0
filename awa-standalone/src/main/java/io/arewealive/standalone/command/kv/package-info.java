/** The commands of the key-value store. */
@NullMarked
package io.arewealive.standalone.command.kv;

import org.jspecify.annotations.NullMarked;
