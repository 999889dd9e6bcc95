<?xml version="1.0" encoding="UTF-8"?>
<!-- The class path of the oldest Spring Cloud that ProcessNamesIT runs. Only -Dlong builds it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rollcall</groupId>
    <artifactId>rollcall-reference</artifactId>
    <version>1</version>
  </parent>
  <artifactId>rollcall-reference-edgware</artifactId>
  <packaging>pom</packaging>
  <name>Rollcall reference for Spring Cloud Edgware</name>

  <properties>
    <spring.boot.version>1.5.22.RELEASE</spring.boot.version>
    <spring.cloud.version>Edgware.SR6</spring.cloud.version>
  </properties>
</project>
