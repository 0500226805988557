<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.upm</groupId><artifactId>upm-parent</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>upm-agent</artifactId>
  <name>UPM agent</name>
  <description>The instance manager that runs beside one database.</description>

  <dependencies>
    <dependency><groupId>io.upm</groupId><artifactId>upm-spi</artifactId></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-records</artifactId></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-host</artifactId></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-agent-protocol</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-okhttp</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-util</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>runtime</scope></dependency>

    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>upm-agent</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifestEntries><Implementation-Version>${project.version}</Implementation-Version></manifestEntries></archive>
        </configuration>
      </plugin>
      <plugin>
        <!-- What is no dependency any more. -->
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>former-libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.directory}/lib</directory></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>unused-dependencies</id>
            <configuration>
              <!-- Only tests name its types, but it belongs to what is run: plugins need it. -->
              <ignoredNonTestScopedDependencies>
                <dependency>jakarta.validation:jakarta.validation-api</dependency>
              </ignoredNonTestScopedDependencies>
            </configuration>
          </execution>
          <execution>
            <id>image-libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- They wait for processes most of the time. -->
          <forkCount>3</forkCount>
          <runOrder>alphabetical</runOrder>
          <argLine>${argLine} ${short.lived} -Dupm.fork=${surefire.forkNumber}</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
