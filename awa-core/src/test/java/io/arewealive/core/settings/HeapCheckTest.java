package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.remedy.Wording;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapCheckTest {

    private static final Pattern MEBIBYTES = Pattern.compile("set it to (\\d+)MiB at most");
    private static final Pattern MORE = Pattern.compile("-Xmx(\\d+)m");

    @Test
    void rejectsStoreLargerThanHeapWithRemedies() {
        var launcher = new HeapCheck(255L << 20); // -Xmx256m, minus the part that the garbage collector keeps free

        assertEquals(Optional.empty(), launcher.refusal(Map.of(), Wording.COMMANDS));
        assertEquals(Optional.empty(), launcher.refusal(sized("37MiB"), Wording.COMMANDS));
        assertEquals(
                "\"128MiB\" is more than the heap of this JVM, 255MiB, can hold: set it to 37MiB at most, or increase the heap"
                        + " (-Xmx744m; for awa server in AWA_JAVA_OPTS)",
                launcher.refusal(sized("128MiB"), Wording.COMMANDS).orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(longs = {20, 52, 64, 100, 128, 200, 256, 300, 400})
    void bothRemediesWorkAsPrinted(long mebibytes) {
        var heap = new HeapCheck(mebibytes << 20);

        String refusal = heap.refusal(sized("128MiB"), Wording.COMMANDS).orElseThrow();

        first(MEBIBYTES, refusal)
                .ifPresentOrElse(
                        fits -> assertEquals(Optional.empty(), heap.refusal(sized(fits + "MiB"), Wording.COMMANDS)),
                        () -> assertTrue(
                                heap.refusal(sized("1MiB"), Wording.COMMANDS).isPresent()));
        long more = Long.parseLong(first(MORE, refusal).orElseThrow());
        assertEquals(Optional.empty(), new HeapCheck(more << 20).refusal(sized("128MiB"), Wording.COMMANDS));
    }

    private static Optional<String> first(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map((MatchResult match) -> match.group(1))
                .findFirst();
    }

    private static Map<String, String> sized(String value) {
        return Map.of("awa.kv.max-bytes", value);
    }
}
