/** What all commands share: terminal, output, exit codes, and the formats of arguments. */
@NullMarked
package io.arewealive.standalone.cli;

import org.jspecify.annotations.NullMarked;
