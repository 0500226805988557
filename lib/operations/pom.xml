<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.upm</groupId><artifactId>upm-parent</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>upm-operations</artifactId>
  <name>UPM operations</name>
  <description>Status, advice and guarded operations for clients of the Kubernetes API. Runs no plugin code.</description>

  <properties>
    <argLine>${short.lived}</argLine>
  </properties>

  <dependencies>
    <dependency><groupId>io.upm</groupId><artifactId>upm-records</artifactId></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-api</artifactId></dependency>
    <!-- Only for the names of standard actions and report fields. -->
    <dependency><groupId>io.upm</groupId><artifactId>upm-spi</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-blob</artifactId></dependency>

    <dependency><groupId>io.upm</groupId><artifactId>upm-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Sample snapshots for the command line tool's tests. Also without tests, as Maven resolves it even then. -->
            <id>test-fixtures</id>
            <goals><goal>test-jar</goal></goals>
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <!-- They come with the Kubernetes client, which needs them even where only the tests here name their types. -->
          <ignoredNonTestScopedDependencies>
            <dependency>io.fabric8:*</dependency>
            <dependency>com.fasterxml.jackson.*:*</dependency>
          </ignoredNonTestScopedDependencies>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
