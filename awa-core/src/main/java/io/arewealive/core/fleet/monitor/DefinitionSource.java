package io.arewealive.core.fleet.monitor;

import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.records.RecordSnapshot;
import java.util.List;

/** Provides definitions of services from records that can change. */
@FunctionalInterface
public interface DefinitionSource {

    /**
     * Returns all current definitions. Returns the same list instance as long as nothing has changed. This method is
     * called often, always by the same thread.
     */
    List<ServiceDefinition> definitions(RecordSnapshot records);
}
