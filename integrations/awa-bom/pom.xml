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

  <artifactId>awa-bom</artifactId>
  <packaging>pom</packaging>

  <name>AWA BOM</name>
  <description>The versions of all AWA libraries, for import into dependencyManagement.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.arewealive</groupId>
        <artifactId>awa-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.arewealive</groupId>
        <artifactId>awa-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.arewealive</groupId>
        <artifactId>awa-jmx</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.arewealive</groupId>
        <artifactId>awa-snmp</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.arewealive</groupId>
        <artifactId>awa-http</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.arewealive</groupId>
        <artifactId>awa-jconsole</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.arewealive</groupId>
        <artifactId>awa-shedlock</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.arewealive</groupId>
        <artifactId>awa-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.arewealive</groupId>
        <artifactId>awa-test</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.arewealive</groupId>
        <artifactId>awa-junit</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <!-- Publishes the BOM without its parent, whose versions of Logback, JUnit and others would override those of the application. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <executions>
          <execution>
            <phase>process-resources</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>bom</flattenMode>
              <updatePomFile>true</updatePomFile>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <flattenedPomFilename>bom.xml</flattenedPomFilename>
              <pomElements>
                <dependencies>remove</dependencies>
                <properties>remove</properties>
              </pomElements>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
