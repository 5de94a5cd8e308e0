package io.arewealive.spring;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.NativeDetector;
import org.springframework.core.SpringProperties;
import org.springframework.core.io.ClassPathResource;

/**
 * Loads the classes that a node needs at startup on a background thread, while Spring creates other beans. Without
 * this, the main thread spends almost half of the node's startup time on loading and verifying classes.
 *
 * <p>The list has two parts, separated by an empty line. An application with a database needs only the first part,
 * because it just checks its node's setup before it is ready.
 *
 * <p>The classes are not initialized. A static initializer could read a system property before the application has set
 * it, or deadlock with an initializer on the main thread.
 */
final class ClassPreloader implements BeanFactoryPostProcessor, DisposableBean {

    /** The property with which Spring Boot's own background initialization is turned off. */
    static final String IGNORE = "spring.backgroundpreinitializer.ignore";

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    private final Thread thread = new Thread(this::loadAll, "awa-preload");
    private volatile boolean hasDatabase;
    private volatile boolean isStopped;

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (Runtime.getRuntime().availableProcessors() > 1
                && !SpringProperties.getFlag(IGNORE)
                && !NativeDetector.inNativeImage()) {
            hasDatabase = beans.getBeanNamesForType(DataSource.class, false, false).length > 0;
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Returns the names of the classes, in the order in which a node needs them. */
    static List<String> classNames() throws IOException {
        return new ClassPathResource("startup-classes.txt", ClassPreloader.class)
                .getContentAsString(StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    private void loadAll() {
        try {
            for (String name : classNames()) {
                if (isStopped || (hasDatabase && name.isEmpty())) {
                    return;
                }
                load(name);
            }
        } catch (IOException e) {
            LogFactory.getLog("io.arewealive").debug("classes are not preloaded", e);
        }
    }

    private static void load(String name) {
        try {
            // Listing the constructors makes the JVM verify and link the class.
            var unused = Class.forName(name, false, ClassPreloader.class.getClassLoader())
                    .getConstructors();
        } catch (ClassNotFoundException | LinkageError e) {
            // Skip the class. The application may have excluded a module, or may use another version of JGroups.
        }
    }

    @Override
    public void destroy() {
        isStopped = true;
        try {
            thread.join(STOP_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
