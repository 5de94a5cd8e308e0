package org.springframework.samples.clinic;

import io.arewealive.spring.WhileLeader;

/** An application's bean in a package that starts like Spring's own, as in projects that are based on Spring's samples. */
public class Reminders {

    @WhileLeader("reminders")
    public void send() {}
}
