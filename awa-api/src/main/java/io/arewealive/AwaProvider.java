package io.arewealive;

import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;

/** The implementation of AWA, found by {@link java.util.ServiceLoader}. {@code awa-core} contains the only one. */
public interface AwaProvider {

    /**
     * Starts an instance.
     *
     * @throws io.arewealive.config.ConfigException if settings are invalid
     * @throws StartException if it cannot start
     */
    Awa start(Plan plan);

    /** The configuration collected by the builder. */
    interface Plan {

        /** Settings by key. They override every other source. */
        Map<String, String> settings();

        /** Returns the object that the host application provided for this type. */
        <T> Optional<T> resource(Class<T> type);

        /** Returns the database for {@code awa.discovery}, {@code awa.store} or {@code awa.tie-breaker}. */
        default Optional<DataSource> dataSource(String setting) {
            return resource(DataSource.class);
        }

        /**
         * Whether the instance is started by the launcher and not embedded in an application. Determines defaults, such
         * as the lifetime in the node table, and whether settings are read from other sources.
         */
        boolean standalone();

        /**
         * Whether startup throws if the node can neither bootstrap nor join a cluster; see {@link AwaBuilder#failFast}.
         */
        boolean failFast();

        /** The origin of each setting, for {@code awa config show --origin}; for example {@code option --name}. */
        Map<String, String> origins();
    }
}
