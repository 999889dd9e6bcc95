<?xml version="1.0" encoding="UTF-8"?>
<!--
  The class path of a real Spring Cloud Eureka server, which the interop tests start in a process of its own.

  It has its own parent and no code, on purpose: the server must run with the versions its makers released together and
  not with those Rollcall ships, and none of its hundred jars may change what Maven resolves for Rollcall's own jar.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rollcall</groupId>
    <artifactId>rollcall-reference-versions</artifactId>
    <version>1</version>
    <relativePath>versions/pom.xml</relativePath>
  </parent>
  <artifactId>rollcall-reference</artifactId>
  <packaging>pom</packaging>
  <name>Rollcall reference server</name>

  <dependencies>
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-starter-netflix-eureka-server</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path</id>
            <!-- Not before, so that builds which only test do not download it; the benchmarks need it after `package`. -->
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/spring-eureka.classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
