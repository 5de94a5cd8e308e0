<?xml version="1.0" encoding="UTF-8"?>
<!-- Builds the applications of the benchmark "health" in one reactor with AWA, because the instance needs the starter. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.arewealive</groupId>
  <artifactId>benchmark-health</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <modules>
    <module>../../..</module>
    <module>instance</module>
    <module>admin-server</module>
  </modules>
</project>
