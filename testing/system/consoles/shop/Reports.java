package shop;

import io.arewealive.spring.ClusterScheduled;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/** A job that only the new release has. It fails while the file report.fails exists. */
@Component
@ConditionalOnProperty(name = "spring.application.version", havingValue = "1.4.2")
public class Reports {

    @ClusterScheduled(name = "report", cron = "*/5 * * * * *")
    void write() {
        if (Files.exists(Path.of("report.fails"))) {
            throw new IllegalStateException("the table orders is missing");
        }
    }
}
