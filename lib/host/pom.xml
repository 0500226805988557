<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.upm</groupId><artifactId>upm-parent</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>upm-host</artifactId>
  <name>UPM plugin host</name>
  <description>What runtime and agent share as hosts of plugins: loading, calling, unloading, and the instance document.</description>

  <properties>
    <!-- Plugins get processors of their own; see PluginThreads. The runtime's image has the same. -->
    <argLine>--add-opens java.base/java.lang=ALL-UNNAMED --enable-native-access=ALL-UNNAMED ${soft.references} ${short.lived}</argLine>
  </properties>

  <dependencies>
    <dependency><groupId>io.upm</groupId><artifactId>upm-spi</artifactId></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-records</artifactId></dependency>
    <dependency><groupId>org.pf4j</groupId><artifactId>pf4j</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId></dependency>
    <dependency><groupId>jakarta.validation</groupId><artifactId>jakarta.validation-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>

    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
