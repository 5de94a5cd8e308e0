package io.arewealive.core.packages.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            true  ~ case $1 in start) a ;; *) exit 2 ;; esac # no fence
            true  ~ case "$1" in start|up) a ;; echo) case $2 in x) b ;; esac ;; *) echo "usage: {start|stop}"; exit 1 ;; esac
            false ~ case $1 in start) a ;; fence) exit 0 ;; *) exit 2 ;; esac
            false ~ case $1 in start) a || exit 1 ;; *) exit 0 ;; esac
            false ~ case $1 in start) a ;; echo) case $2 in *) exit 1 ;; esac ;; esac
            """)
    void findsADefaultBranchThatFails(boolean rejects, String text) {
        assertEquals(rejects, ScriptText.rejectsFence(text));
    }
}
