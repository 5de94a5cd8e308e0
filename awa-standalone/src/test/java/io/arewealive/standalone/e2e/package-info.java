/** Tests of what AWA promises to users, from outside: real servers, real failures, and everything that users may see of them. */
@NullMarked
package io.arewealive.standalone.e2e;

import org.jspecify.annotations.NullMarked;
