<?xml version="1.0" encoding="UTF-8"?>
<!-- The class path of HoxtonIT's applications: the last Spring Cloud with Ribbon and Zuul. Only -Dlong builds it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rollcall</groupId>
    <artifactId>rollcall-reference</artifactId>
    <version>1</version>
  </parent>
  <artifactId>rollcall-reference-hoxton</artifactId>
  <packaging>pom</packaging>
  <name>Rollcall reference for Spring Cloud Hoxton</name>

  <properties>
    <spring.boot.version>2.3.12.RELEASE</spring.boot.version>
    <spring.cloud.version>Hoxton.SR12</spring.cloud.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-starter-netflix-zuul</artifactId>
    </dependency>
  </dependencies>
</project>
