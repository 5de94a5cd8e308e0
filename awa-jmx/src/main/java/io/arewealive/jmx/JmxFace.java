package io.arewealive.jmx;

import io.arewealive.face.Face;
import io.arewealive.face.FaceContext;
import io.arewealive.spi.ExtensionContext;

/** @deprecated Use {@link JmxExtension}. */
@Deprecated
public final class JmxFace implements Face {
    private final JmxExtension extension = new JmxExtension();

    /** Creates an instance. */
    public JmxFace() {}

    @Override
    public String name() {
        return extension.name();
    }

    @Override
    public AutoCloseable open(FaceContext context) {
        return extension.open(ExtensionContext.of(context));
    }
}
