package io.arewealive.http.server;

import io.arewealive.StartException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultHttpRequestParserFactory;
import org.apache.hc.core5.util.VersionInfo;

/** Checks the Apache HttpCore on the class path, whose version the application determines. It tries the newest feature that the port needs. */
final class HttpCoreVersion {

    private HttpCoreVersion() {}

    /** @throws StartException if requests could not be served with this version */
    static void require() {
        try {
            var unused = new DefaultHttpRequestParserFactory(Http1Config.DEFAULT);
        } catch (LinkageError e) {
            throw new StartException(
                    StartException.Reason.INCOMPLETE,
                    "the class path has " + found()
                            + ", but awa.http.port needs version 5.3 or later of org.apache.httpcomponents.core5:httpcore5",
                    e);
        }
    }

    private static String found() {
        try {
            var info = VersionInfo.loadVersionInfo("org.apache.hc.core5", VersionInfo.class.getClassLoader());
            return info == null ? "an older Apache HttpCore" : "Apache HttpCore " + info.getRelease();
        } catch (LinkageError e) {
            return "no usable Apache HttpCore";
        }
    }
}
