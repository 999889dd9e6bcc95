<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rollcall</groupId>
    <artifactId>rollcall</artifactId>
    <version>${revision}${changelist}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>rollcall-bom</artifactId>
  <packaging>pom</packaging>
  <name>Rollcall versions</name>
  <description>The versions of Rollcall's libraries for applications.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.rollcall</groupId>
        <artifactId>rollcall-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rollcall</groupId>
        <artifactId>rollcall-grpc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rollcall</groupId>
        <artifactId>rollcall-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.rollcall</groupId>
        <artifactId>rollcall-spring-boot-test</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <!-- Leaves out the parent: applications would also import the versions that Rollcall itself is built with. -->
          <flattenMode>bom</flattenMode>
          <pomElements>
            <dependencies>remove</dependencies>
            <dependencyManagement>interpolate</dependencyManagement>
            <properties>remove</properties>
            <profiles>remove</profiles>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
