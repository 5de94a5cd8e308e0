package io.arewealive.standalone.control;

import com.sun.tools.attach.VirtualMachine;
import io.arewealive.core.storage.log.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;

/** Recognizes embedded nodes on systems without {@code /proc}, by the JDK's list of the current user's JVMs. */
final class JavaProcesses {

    private static final String SERVER = "io.arewealive.standalone.Main server";

    private JavaProcesses() {}

    /**
     * Returns true if the directory is locked and the process is a JVM other than a standalone server. The process id
     * alone is not enough: it may be left over from a crash, and now belong to another process. Attaching to a process
     * that is not a JVM can terminate that process.
     */
    static boolean isEmbedded(long pid, Path data) throws IOException {
        try {
            return VirtualMachine.list().stream()
                            .anyMatch(jvm -> jvm.id().equals(Long.toString(pid))
                                    && !jvm.displayName().startsWith(SERVER))
                    && DataDirectory.isInUse(data);
        } catch (NoClassDefFoundError e) {
            return false; // a runtime without the attach API cannot reach the node either
        }
    }
}
