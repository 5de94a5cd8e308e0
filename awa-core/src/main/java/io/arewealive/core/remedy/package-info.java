/** The operations that messages recommend, worded for the command line, for Java and for Spring Boot. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.remedy;
