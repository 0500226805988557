<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.upm</groupId><artifactId>upm-parent</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>upm-scenarios</artifactId>
  <name>UPM scenario suite</name>
  <description>The part of the test kit that needs a Kubernetes cluster: the scenarios that every engine must pass.</description>

  <dependencies>
    <dependency><groupId>io.upm</groupId><artifactId>upm-testkit</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId></dependency>
    <dependency>
      <groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><scope>runtime</scope>
      <exclusions><exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-jdk</artifactId><scope>runtime</scope></dependency>
    <!-- A plugin's project doesn't import UPM's versions, and would get this module in the client's older version of Jackson. -->
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId><scope>runtime</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration><ignoreUnusedRuntime>true</ignoreUnusedRuntime></configuration>
      </plugin>
    </plugins>
  </build>
</project>
