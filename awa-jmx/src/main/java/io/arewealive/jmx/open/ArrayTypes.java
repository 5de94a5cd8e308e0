package io.arewealive.jmx.open;

import javax.management.openmbean.ArrayType;
import javax.management.openmbean.OpenDataException;
import javax.management.openmbean.OpenType;

/** Creates open types for arrays, without the JDK's checked exception. */
public final class ArrayTypes {

    private ArrayTypes() {}

    /** Returns the type of byte arrays. */
    public static OpenType<byte[]> ofBytes() {
        return ArrayType.getPrimitiveArrayType(byte[].class);
    }

    static <T> OpenType<T[]> of(OpenType<T> element) {
        try {
            return ArrayType.getArrayType(element);
        } catch (OpenDataException e) {
            throw new IllegalStateException("cannot create an array type of " + element.getTypeName(), e);
        }
    }
}
