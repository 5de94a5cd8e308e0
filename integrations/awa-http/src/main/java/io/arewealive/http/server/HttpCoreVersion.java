package io.arewealive.http.server;

import io.arewealive.StartException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultHttpRequestParserFactory;
import org.apache.hc.core5.util.VersionInfo;

/**
 * Checks the Apache HttpCore version on the class path; the application chooses that version. The check tests for the
 * newest HttpCore feature that the web server needs.
 */
final class HttpCoreVersion {

    private HttpCoreVersion() {}

    /**
     * Checks that the web server can run with the HttpCore version on the class path.
     *
     * @throws StartException if HttpCore is missing or too old
     */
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
