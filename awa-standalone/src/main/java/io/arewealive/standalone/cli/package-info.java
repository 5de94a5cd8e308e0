/** Code that all commands share: terminal, output, exit codes, and argument formats. */
@NullMarked
package io.arewealive.standalone.cli;

import org.jspecify.annotations.NullMarked;
