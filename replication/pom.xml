<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rollcall</groupId>
    <artifactId>rollcall</artifactId>
    <version>${revision}${changelist}</version>
  </parent>
  <artifactId>rollcall-replication</artifactId>
  <name>Rollcall replication</name>

  <properties>
    <!-- A simulator with many seeds runs for hours. -->
    <test.limit>1d</test.limit>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.rollcall</groupId>
      <artifactId>rollcall-client</artifactId>
    </dependency>
    <!-- The form of the messages between nodes. -->
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-smile</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <!-- Left out by -Dmaven.test.skip, and with it all that only tests download. -->
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <!-- The test kit. -->
        <dependency>
          <groupId>io.rollcall</groupId>
          <artifactId>rollcall-client</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.jetbrains.lincheck</groupId>
          <artifactId>lincheck</artifactId>
          <version>3.7</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>system</id>
      <properties>
        <!-- Long runs of the simulator gain from the optimizing compiler. -->
        <test.jvm.flags>-Xmx1g -XX:+UseSerialGC</test.jvm.flags>
      </properties>
    </profile>
    <!-- mvn verify -Pfuzz -pl replication -am: the reader of messages between nodes against bytes of a fuzzer's making. -->
    <profile>
      <id>fuzz</id>
      <properties>
        <fuzz.seconds>60</fuzz.seconds>
        <fuzz.directory>${project.build.directory}/fuzz</fuzz.directory>
      </properties>
      <dependencies>
        <dependency>
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer</artifactId>
          <version>${jazzer.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <executable>java</executable>
              <classpathScope>test</classpathScope>
              <workingDirectory>${fuzz.directory}</workingDirectory>
            </configuration>
            <executions>
              <execution>
                <id>seeds</id>
                <phase>integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <arguments>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>io.rollcall.replication.wire.MessageFuzz</argument>
                    <argument>${fuzz.directory}/messages</argument>
                  </arguments>
                </configuration>
              </execution>
              <execution>
                <id>fuzz-messages</id>
                <phase>integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <arguments>
                    <argument>-Xmx1g</argument>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>com.code_intelligence.jazzer.Jazzer</argument>
                    <argument>--target_class=io.rollcall.replication.wire.MessageFuzz</argument>
                    <argument>--instrumentation_includes=io.rollcall.**:com.fasterxml.jackson.**</argument>
                    <argument>-max_total_time=${fuzz.seconds}</argument>
                    <argument>-max_len=8192</argument>
                    <argument>${fuzz.directory}/messages</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
