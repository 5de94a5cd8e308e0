<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.arewealive</groupId>
    <artifactId>awa</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>awa-api</artifactId>

  <name>AWA API</name>
  <description>The API of AWA: leader election, scheduled jobs, locks, the key-value store, status and events. It has no dependencies.</description>

  <properties>
    <awa.module>io.arewealive.api</awa.module>
  </properties>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <legacyMode>false</legacyMode>
          <sourceFileExcludes combine.self="override"/>
          <excludePackageNames>*.internal:*.internal.*</excludePackageNames>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- For the tests of other modules. -->
            <id>testkit</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <archive>
                <manifestEntries>
                  <Automatic-Module-Name>io.arewealive.testkit</Automatic-Module-Name>
                </manifestEntries>
              </archive>
              <includes>
                <include>io/arewealive/testkit/**</include>
                <include>junit-platform.properties</include>
                <include>META-INF/services/*</include>
              </includes>
              <excludes>
                <exclude>**/*Test*</exclude>
                <exclude>**/*IT*</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
