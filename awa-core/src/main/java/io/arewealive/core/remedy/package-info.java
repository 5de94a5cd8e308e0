/** The operations that messages advise, and their names for the command line, for Java and for Spring Boot. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.remedy;
