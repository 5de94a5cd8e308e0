package io.arewealive.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.jmx.shape.Shapes;
import io.arewealive.testkit.fake.FakeAwa;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Objects;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.CompositeDataSupport;
import javax.management.openmbean.InvalidKeyException;
import org.junit.jupiter.api.Test;

/** A lazy row is equal to a row of the JDK, and is serialized as one. */
class LazyRowTest {

    private final FakeAwa awa = FakeAwa.threeNodes();
    private final CompositeData complete =
            Shapes.NODE_STATUS.row(awa.status().nodes().get(0));
    private final CompositeData[] rows = Shapes.NODE_STATUS.rows(awa.status().nodes());

    @Test
    void equalsCompleteRow() {
        assertEquals(rows[0], complete);
        assertEquals(complete, rows[0]);
        assertEquals(complete.hashCode(), rows[0].hashCode());
        assertEquals(complete.toString(), rows[0].toString());
        assertNotEquals(rows[1], rows[0]);
        for (String column : complete.getCompositeType().keySet()) {
            assertTrue(Objects.deepEquals(complete.get(column), rows[0].get(column)), column);
        }
        assertEquals(complete.values().size(), rows[0].values().size());
        assertTrue(rows[0].containsKey("name") && rows[0].containsValue("web-1"));
        assertTrue(Shapes.NODE_STATUS.type().isValue(rows[0]));
    }

    @Test
    void rejectsUnknownColumn() {
        assertThrows(InvalidKeyException.class, () -> rows[0].get("none"));
    }

    @Test
    void serializesWithoutClassesOfAwa() throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(rows);
        }

        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            var read = (CompositeData[]) in.readObject();
            assertEquals(CompositeDataSupport.class, read[2].getClass());
            assertEquals(rows[2], read[2]);
        }
        assertTrue(!bytes.toString(java.nio.charset.StandardCharsets.ISO_8859_1).contains("LazyRow"));
    }
}
