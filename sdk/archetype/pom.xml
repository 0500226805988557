<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.upm</groupId><artifactId>upm-parent</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>upm-archetype</artifactId>
  <name>UPM archetype</name>
  <description>The project that upm plugin init makes: a plugin that builds, passes the TCK and runs as it is.</description>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <includes><include>META-INF/maven/archetype-metadata.xml</include></includes>
        <filtering>true</filtering>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <excludes><exclude>META-INF/maven/archetype-metadata.xml</exclude></excludes>
        <filtering>false</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <!-- The template brings a .gitignore. -->
        <configuration><addDefaultExcludes>false</addDefaultExcludes></configuration>
      </plugin>
    </plugins>
  </build>
</project>
