package io.arewealive.benchmarks.admin;

import de.codecentric.boot.admin.server.domain.entities.Instance;
import de.codecentric.boot.admin.server.domain.entities.InstanceRepository;
import de.codecentric.boot.admin.server.domain.events.InstanceEvent;
import de.codecentric.boot.admin.server.domain.events.InstanceStatusChangedEvent;
import de.codecentric.boot.admin.server.notify.AbstractEventNotifier;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Prints {@code STATUS}, the name of an instance and its status at each change. */
@Component
class StatusPrinter extends AbstractEventNotifier {

    StatusPrinter(InstanceRepository repository) {
        super(repository);
    }

    @Override
    protected Mono<Void> doNotify(InstanceEvent event, Instance instance) {
        if (event instanceof InstanceStatusChangedEvent change) {
            String name = instance.getRegistration().getName();
            System.out.println("STATUS " + name + " " + change.getStatusInfo().getStatus());
        }
        return Mono.empty();
    }
}
