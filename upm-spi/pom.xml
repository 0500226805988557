<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.upm</groupId><artifactId>upm-parent</artifactId><version>0.4.0</version></parent>
  <artifactId>upm-spi</artifactId>
  <name>UPM SPI</name>
  <description>What an engine plugin implements; nothing of Kubernetes, nothing of gRPC.</description>

  <properties>
    <argLine>${soft.references} ${short.lived}</argLine>
  </properties>

  <dependencies>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>jakarta.validation</groupId><artifactId>jakarta.validation-api</artifactId></dependency>

    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><scope>test</scope>
      <exclusions>
        <!-- Only its reports in XML need them. -->
        <exclusion><groupId>jakarta.xml.bind</groupId><artifactId>jakarta.xml.bind-api</artifactId></exclusion>
        <exclusion><groupId>org.glassfish.jaxb</groupId><artifactId>jaxb-runtime</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <!-- Offered to plugins by the contract itself. -->
          <ignoredUnusedDeclaredDependencies combine.children="append">
            <dependency>org.slf4j:slf4j-api</dependency>
            <dependency>com.fasterxml.jackson.core:jackson-annotations</dependency>
            <dependency>jakarta.validation:jakarta.validation-api</dependency>
          </ignoredUnusedDeclaredDependencies>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifestEntries>
            <Automatic-Module-Name>io.upm.spi</Automatic-Module-Name>
            <Implementation-Version>${project.version}</Implementation-Version>
          </manifestEntries></archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
