/** What the controllers of a node share. */
@NullMarked
package io.arewealive.core.controller;

import org.jspecify.annotations.NullMarked;
