<?xml version="1.0" encoding="UTF-8"?>
<!--
  The class path of a real Spring Cloud Eureka server, which the interop tests start in a process of its own.

  It has no parent and no code, on purpose: the server must run with the versions its makers released together and
  not with those Rollcall ships, and none of its hundred jars may change what Maven resolves for Rollcall's own jar.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.rollcall</groupId>
  <artifactId>rollcall-reference</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <name>Rollcall reference server</name>

  <properties>
    <spring.boot.version>3.5.16</spring.boot.version>
    <spring.cloud.version>2025.0.1</spring.cloud.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring.boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.springframework.cloud</groupId>
        <artifactId>spring-cloud-dependencies</artifactId>
        <version>${spring.cloud.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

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
        <version>3.8.1</version>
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
      <!-- Has nothing to do here; named so that `mvn spotless:apply` works from the top. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>2.46.1</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.1.4</version>
      </plugin>
    </plugins>
  </build>
</project>
