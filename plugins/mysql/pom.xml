<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.upm</groupId><artifactId>upm-parent</artifactId><version>0.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>upm-plugin-mysql</artifactId>
  <name>UPM plugin: MySQL</name>
  <description>MySQL 8.0, 8.4 and 9.x: configuration, life cycle, and replication by GTID.</description>

  <properties>
    <plugin.zip>${project.build.directory}/${project.build.finalName}-plugin.zip</plugin.zip>
  </properties>

  <dependencies>
    <dependency><groupId>io.upm</groupId><artifactId>upm-spi</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-plugin-kit</artifactId></dependency>
    <dependency>
      <groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId>
      <exclusions>
        <!-- Only its X protocol client needs it, and that is not used. -->
        <exclusion><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- Reads compressed transactions in binary logs. -->
    <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId></dependency>

    <dependency><groupId>io.upm</groupId><artifactId>upm-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-host</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <!-- What the mover is told, and says. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>plugin</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>src/main/assembly/plugin.xml</descriptor></descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables><upm.tck.report>${project.build.directory}/tck/report.json</upm.tck.report></systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- They wait for servers much of the time. -->
          <forkCount>3</forkCount>
          <runOrder>alphabetical</runOrder>
          <argLine>${argLine} ${short.lived}</argLine>
          <systemPropertyVariables><upm.plugin.zip>${plugin.zip}</upm.plugin.zip></systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
