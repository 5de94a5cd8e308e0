package io.arewealive.core.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A snapshot of the processes on this host, by process id. On Linux, the processes are read from {@code /proc}, because
 * the methods of {@link ProcessHandle} keep retrying, and do not return, while the number of processes is growing.
 * Other systems use those methods.
 */
public final class ProcessTable {

    private static final Path PROC = Path.of("/proc");
    private static final boolean IS_LINUX = Files.isReadable(PROC.resolve("self/stat"));

    private final Map<Long, Entry> entries = new LinkedHashMap<>();

    /** A process that has not exited. */
    private record Entry(long parent, long session) {}

    private ProcessTable() {}

    /** Reads the current processes. */
    static ProcessTable read() {
        var table = new ProcessTable();
        if (!IS_LINUX) {
            ProcessHandle.allProcesses()
                    .forEach(each -> table.entries.put(
                            each.pid(),
                            new Entry(each.parent().map(ProcessHandle::pid).orElse(0L), 0)));
            return table;
        }
        try (DirectoryStream<Path> all = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path process : all) {
                find(process)
                        .ifPresent(entry -> table.entries.put(
                                Long.valueOf(process.getFileName().toString()), entry));
            }
        } catch (IOException | DirectoryIteratorException e) {
            return table; // return the processes found so far
        }
        return table;
    }

    /**
     * Reads the entry of a process. Returns empty if the process has exited, even if its exit status has not been
     * collected yet.
     */
    private static Optional<Entry> find(Path process) {
        try {
            String line = Files.readString(process.resolve("stat"), ISO_8859_1);
            String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", 5); // state, parent, group, session
            return fields[0].equals("Z") || fields[0].equals("X")
                    ? Optional.empty()
                    : Optional.of(new Entry(Long.parseLong(fields[1]), Long.parseLong(fields[3])));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the processes of this host. */
    public static Stream<ProcessHandle> all() {
        return read().entries.keySet().stream().flatMap(pid -> ProcessHandle.of(pid).stream());
    }

    /**
     * Returns the process, its descendants and the other members of its session, excluding processes that have exited.
     */
    Set<Long> familyOf(long pid) {
        Map<Long, List<Long>> children = new LinkedHashMap<>();
        entries.forEach((each, entry) -> children.computeIfAbsent(entry.parent(), unused -> new ArrayList<>())
                .add(each));
        Set<Long> found = new HashSet<>();
        List<Long> open = new ArrayList<>(List.of(pid));
        entries.forEach((each, entry) -> {
            if (entry.session() == pid) {
                open.add(each);
            }
        });
        while (!open.isEmpty()) {
            long next = open.remove(open.size() - 1);
            if (found.add(next)) {
                open.addAll(children.getOrDefault(next, List.of()));
            }
        }
        found.retainAll(entries.keySet());
        return found;
    }

    /**
     * Returns the processes whose environment contains this variable, given as NAME=VALUE, excluding the known
     * processes.
     */
    Set<Long> withVariable(String variable, Set<Long> known) {
        Set<Long> found = new HashSet<>();
        for (long pid : entries.keySet()) {
            if (!known.contains(pid) && hasVariable(pid, variable)) {
                found.add(pid);
            }
        }
        return found;
    }

    private static boolean hasVariable(long pid, String variable) {
        try {
            String environment = Files.readString(PROC.resolve(pid + "/environ"), ISO_8859_1);
            return ("\0" + environment).contains("\0" + variable + "\0");
        } catch (IOException e) {
            return false; // the process has exited or belongs to another user, or this is not Linux
        }
    }
}
