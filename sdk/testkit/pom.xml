<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.upm</groupId><artifactId>upm-parent</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>upm-testkit</artifactId>
  <name>UPM test kit</name>
  <description>For authors of plugins, here and elsewhere: the contract that every plugin keeps, and its CRDs.</description>

  <properties>
    <argLine>${soft.references} ${short.lived}</argLine>
  </properties>

  <dependencies>
    <dependency><groupId>io.upm</groupId><artifactId>upm-spi</artifactId></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-host</artifactId></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-records</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-generator</artifactId></dependency>
    <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-module-jackson</artifactId></dependency>
    <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-module-jakarta-validation</artifactId></dependency>
    <!-- The contract is a JUnit class that plugins extend. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <!-- For those who try their plugin with real engines. -->
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId></dependency>

    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <!-- What a plugin's own tests need comes with the kit, whether the kit itself uses it or only its tests do. -->
          <ignoredNonTestScopedDependencies>
            <dependency>*:*</dependency>
          </ignoredNonTestScopedDependencies>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
