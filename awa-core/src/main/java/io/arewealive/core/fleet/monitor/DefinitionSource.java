package io.arewealive.core.fleet.monitor;

import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.records.RecordSnapshot;
import java.util.List;

/** Provides definitions of services from records that can change. */
@FunctionalInterface
public interface DefinitionSource {

    /**
     * Returns all current definitions; the same list object as before while nothing has changed. Called often, always by the same thread.
     */
    List<ServiceDefinition> definitions(RecordSnapshot records);
}
