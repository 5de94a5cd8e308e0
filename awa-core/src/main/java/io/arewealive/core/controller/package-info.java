/** The node access, cluster time and protocol checks that all controllers of a node share. */
@NullMarked
package io.arewealive.core.controller;

import org.jspecify.annotations.NullMarked;
