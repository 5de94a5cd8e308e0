package io.arewealive.core.security;

import io.arewealive.core.base.files.PrivateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * The keys of a cluster as text, so that they can be stored somewhere other than in a file.
 *
 * @param keystore a PKCS12 file in Base64
 */
public record PortableKeys(String password, String keystore) {
    private static final String ALTERNATIVE = "create the keys on a host that has keytool (java -jar awa-core.jar --dir"
            + " keys), copy that directory to all instances, and set awa.security.keystore to it instead of"
            + " awa.discovery.keys=database";

    /**
     * Creates new keys.
     *
     * @param directory the directory for temporary files
     * @throws InitException if this Java installation has no keytool, or the directory cannot be written
     */
    public static PortableKeys create(Path directory, String cluster) {
        return create(KeyMaker.ofThisJava(), directory, cluster);
    }

    static PortableKeys create(KeyMaker maker, Path directory, String cluster) {
        String password = NewCluster.password(new SecureRandom());
        KeyFile keys = maker.withAlternative(ALTERNATIVE).make(directory, cluster, password);
        return new PortableKeys(password, Base64.getEncoder().encodeToString(keys.bytes()));
    }

    /** Writes the keystore to a file that only this user can read. */
    public void writeTo(Path file) throws IOException {
        PrivateFile.write(file, bytes(), PrivateFile.OWNER);
    }

    byte[] bytes() {
        return Base64.getDecoder().decode(keystore);
    }

    @Override
    public String toString() {
        return "PortableKeys";
    }
}
