<?xml version="1.0" encoding="UTF-8"?>
<!-- The class path of the current Spring Cloud Eureka server, which the benchmarks compare with. ProcessNamesIT runs its client. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rollcall</groupId>
    <artifactId>rollcall-reference</artifactId>
    <version>1</version>
  </parent>
  <artifactId>rollcall-reference-current</artifactId>
  <packaging>pom</packaging>
  <name>Rollcall current reference server</name>

  <properties>
    <spring.boot.version>4.2.1</spring.boot.version>
    <spring.cloud.version>2026.0.1</spring.cloud.version>
  </properties>

  <dependencies>
    <!-- Prometheus scrapes the server in the benchmark `day`. -->
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
    </dependency>
  </dependencies>
</project>
