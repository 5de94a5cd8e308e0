/** What nodes publish about their application, and the rules that derive health, readiness and problems from it. */
@NullMarked
package io.arewealive.core.consensus.health;

import org.jspecify.annotations.NullMarked;
