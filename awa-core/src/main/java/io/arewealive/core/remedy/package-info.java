/**
 * The operations that error messages and problem remedies recommend to users, with separate texts for the command line,
 * for Java and for Spring Boot.
 */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.remedy;
