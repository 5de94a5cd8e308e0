package io.arewealive.core.failover.jobs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DebugAgentTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-agentlib:jdwp=transport=dt_socket,address=127.0.0.1:5005,suspend=y,server=n",
                "-agentlib:jdwp=transport=dt_socket,suspend=n,address=localhost:5005",
                "-agentlib:jdwp=transport=dt_socket,server=y,address=5005",
                "-Xrunjdwp:transport=dt_shmem,server=y,suspend=y",
                "-agentpath:C:\\Program Files\\jdk\\bin\\jdwp.dll=transport=dt_socket,address=5005",
                "-agentpath:lib/libjdwp.so=transport=dt_socket,address=5005"
            })
    void jvmThatNeedsADebuggerToStartIsDebugged(String argument) {
        assertTrue(DebugAgent.isLaunchedForDebugging(List.of("-Xmx1g", argument)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=*:5005",
                "-Xrunjdwp:suspend=n,transport=dt_socket,server=y",
                "-agentlib:jdwp=transport=dt_socket,server=y,onuncaught=y,launch=notify",
                "-agentlib:jdwp=transport=dt_socket,server=y,onthrow=java.io.IOError,launch=notify",
                "-agentlib:jdwp=transport=dt_socket,server=y,onjcmd=y",
                "-Dchild.options=-agentlib:jdwp=transport=dt_socket,address=5005",
                "-agentpath:lib/libprofiler.so=start"
            })
    void jvmThatStartsWithoutADebuggerIsNotDebugged(String argument) {
        assertFalse(DebugAgent.isLaunchedForDebugging(List.of("-Xmx1g", argument)));
    }
}
