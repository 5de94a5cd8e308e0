package io.arewealive.core.consensus.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RowCodecTest {

    private static final Thing WHOLE = new Thing(
            "db",
            true,
            7,
            OptionalLong.of(-1),
            OptionalDouble.of(-0.5),
            Optional.of(Instant.EPOCH),
            List.of("a", ""),
            Map.of("k", "v"));
    private static final Thing BARE = new Thing(
            "", false, 0, OptionalLong.empty(), OptionalDouble.empty(), Optional.empty(), List.of(), Map.of());

    private record Thing(
            String name,
            boolean runs,
            int port,
            OptionalLong lag,
            OptionalDouble load,
            Optional<Instant> seen,
            List<String> why,
            Map<String, String> failed) {}

    private static final Columns<Thing> THINGS = new Columns<>(
            "Thing",
            "A thing.",
            List.of(
                    Column.text("name", "Its name.", Thing::name),
                    Column.flag("runs", "Whether it runs.", Thing::runs),
                    Column.integer("port", "port", "Its port.", Thing::port),
                    Column.maybeNumber("lag", "changes", "Its lag.", Thing::lag),
                    Column.maybeReal("load", "percent", "Its load.", Thing::load),
                    Column.maybeTime("seen", "When it was seen.", Thing::seen),
                    Column.texts("why", "Why it is here.", Thing::why),
                    Column.pairs("failed", "Where it failed.", Thing::failed)),
            row -> new Thing(
                    row.text("name"),
                    row.flag("runs"),
                    row.integer("port"),
                    row.maybeNumber("lag"),
                    row.maybeReal("load"),
                    row.maybeTime("seen"),
                    row.texts("why"),
                    row.pairs("failed")));

    @Test
    void preservesValuesOfAllTypes() {
        assertEquals(List.of(WHOLE, BARE), encodeAndDecode(THINGS, WHOLE, BARE));
    }

    @Test
    void ignoresAdditionalColumnsOfNewerVersion() {
        List<Column<Thing>> more = new ArrayList<>(THINGS.all());
        more.add(2, Column.texts("new", "Something new.", Thing::why));

        assertEquals(List.of(WHOLE, BARE), encodeAndDecode(with(more), WHOLE, BARE));
    }

    @Test
    void missingColumnIsEmptyIfOptionalAndAnErrorIfRequired() {
        List<Column<Thing>> fewer = new ArrayList<>(THINGS.all());
        fewer.removeIf(column -> column.name().equals("lag"));

        assertEquals(
                OptionalLong.empty(), encodeAndDecode(with(fewer), WHOLE).get(0).lag());

        fewer.removeIf(column -> column.name().equals("port"));
        var failure = assertThrows(WireException.class, () -> encodeAndDecode(with(fewer), WHOLE));
        assertTrue(failure.getMessage().contains("\"port\""), failure.getMessage());
    }

    private static Columns<Thing> with(List<Column<Thing>> columns) {
        return new Columns<>("Thing", "A thing of another version.", columns, THINGS.reader());
    }

    private static List<Thing> encodeAndDecode(Columns<Thing> columns, Thing... things) {
        var out = new WireWriter();
        RowCodec.write(out, columns, List.of(things));
        var in = new WireReader(out.toBytes());
        List<Thing> read = RowCodec.read(in, THINGS);
        in.expectEnd();
        return read;
    }
}
