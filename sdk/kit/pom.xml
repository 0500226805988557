<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.upm</groupId><artifactId>upm-parent</artifactId><version>0.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>upm-plugin-kit</artifactId>
  <name>UPM plugin kit</name>
  <description>What several plugins need and no host: each brings its own copy in its zip.</description>

  <properties>
    <argLine>${soft.references} ${short.lived}</argLine>
  </properties>

  <dependencies>
    <dependency><groupId>io.upm</groupId><artifactId>upm-records</artifactId></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-spi</artifactId><scope>provided</scope></dependency>
    <dependency>
      <groupId>io.pebbletemplates</groupId><artifactId>pebble</artifactId>
      <exclusions>
        <!-- Only the host brings it. -->
        <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion>
      </exclusions>
    </dependency>

    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
