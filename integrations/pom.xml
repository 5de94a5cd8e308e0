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

  <artifactId>awa-integrations</artifactId>
  <packaging>pom</packaging>

  <name>AWA Integrations</name>
  <description>Connects AWA to frameworks and build tools.</description>

  <modules>
    <module>awa-bom</module>
    <module>awa-http</module>
    <module>awa-jconsole</module>
    <module>awa-junit</module>
    <module>awa-shedlock</module>
    <module>awa-spring-boot-starter</module>
    <module>awa-test</module>
  </modules>
</project>
