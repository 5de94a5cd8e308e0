package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.info.BuildProperties;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

class ApplicationReleaseTest {

    private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();

    @Test
    void buildInformationComesBeforeTheManifest() {
        assertEquals(Optional.of("1.4.1"), releaseWith("1.4.1"));

        var build = new Properties();
        build.setProperty("version", "1.4.2+7");
        beans.registerSingleton("build", new BuildProperties(build));

        assertEquals(Optional.of("1.4.2+7"), releaseWith("1.4.1"));
    }

    @Test
    void unsuitableVersionIsCorrectedOrIgnored() {
        assertEquals(Optional.of("1".repeat(64)), releaseWith("1".repeat(100)));
        assertEquals(Optional.of("1.4-beta"), releaseWith(" 1.4\n\"beta\n"));
        assertEquals(Optional.empty(), releaseWith("${project.version}"));
        assertEquals(Optional.empty(), releaseWith(" "));
    }

    private Optional<String> releaseWith(String version) {
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        environment
                .getPropertySources()
                .addLast(new MapPropertySource("manifest", Map.of("spring.application.version", version)));
        return ApplicationRelease.find(beans.getBeanProvider(BuildProperties.class), environment)
                .map(AwaProperties.Value::text);
    }
}
