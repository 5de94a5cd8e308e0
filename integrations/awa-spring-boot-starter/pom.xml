<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.arewealive</groupId>
    <artifactId>awa-integrations</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>awa-spring-boot-starter</artifactId>

  <name>AWA Spring Boot Starter</name>
  <description>Runs an AWA node in an application with Spring Boot 3.5 or 4.</description>

  <properties>
    <awa.module>io.arewealive.spring</awa.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.arewealive</groupId>
      <artifactId>awa-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.arewealive</groupId>
      <artifactId>awa-core</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.arewealive</groupId>
      <artifactId>awa-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.arewealive</groupId>
      <artifactId>awa-jmx</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter</artifactId>
    </dependency>

    <!-- Used if the application has them: the health API of Spring Boot 3 and 4 with its annotations, metrics, servlets, and transactions. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-actuator</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-health</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.tomcat.embed</groupId>
      <artifactId>tomcat-embed-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-tx</artifactId>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.hsqldb</groupId>
      <artifactId>hsqldb</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.arewealive</groupId>
      <artifactId>awa-test</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Built first, because ShedLockRecipeIT needs its archive. -->
    <dependency>
      <groupId>io.arewealive</groupId>
      <artifactId>awa-shedlock</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Built first, because HostApplicationIT imports it. -->
    <dependency>
      <groupId>io.arewealive</groupId>
      <artifactId>awa-bom</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- They mostly wait. -->
          <forkCount>3</forkCount>
          <!-- These tests run with Spring Boot 3. HostApplicationIT also covers 4.0 and the newest release. -->
          <classpathDependencyExcludes>org.springframework.boot:spring-boot-health</classpathDependencyExcludes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Shared test classes. With -Dmaven.test.skip they are neither built nor needed. -->
      <id>testkit</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.arewealive</groupId>
          <artifactId>awa-api</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
