package io.arewealive.benchmarks.health;

import java.io.IOException;

/** A failure of one instance. */
enum Fault {
    CRASH,
    HANG,
    FAILED_CHECK,
    PUSHED_RESULT;

    void inject(SpringProcess victim) throws IOException, InterruptedException {
        switch (this) {
            case CRASH -> victim.process().kill();
            case HANG -> victim.process().signal("STOP");
            case FAILED_CHECK -> victim.process().send("indicator down");
            case PUSHED_RESULT -> victim.process().send("reporter down");
        }
    }

    /** Removes the fault. After a crash, it only waits for the exit, because a restart would disturb other victims. */
    void clear(SpringProcess victim) throws IOException, InterruptedException {
        switch (this) {
            case CRASH -> victim.stop();
            case HANG -> victim.process().signal("CONT");
            case FAILED_CHECK -> victim.process().send("indicator up");
            case PUSHED_RESULT -> victim.process().send("reporter up");
        }
    }

    /** Returns the status that an observer prints when it has detected the fault. */
    String status() {
        return this == CRASH || this == HANG ? "OFFLINE" : "DOWN";
    }
}
