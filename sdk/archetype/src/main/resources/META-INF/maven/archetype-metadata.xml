<?xml version="1.0" encoding="UTF-8"?>
<archetype-descriptor name="upm-plugin" xmlns="http://maven.apache.org/plugins/maven-archetype-plugin/archetype-descriptor/1.1.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/plugins/maven-archetype-plugin/archetype-descriptor/1.1.0 http://maven.apache.org/xsd/archetype-descriptor-1.1.0.xsd">
  <requiredProperties>
    <requiredProperty key="upmVersion"><defaultValue>${project.version}</defaultValue></requiredProperty>
    <requiredProperty key="version"><defaultValue>1.0.0</defaultValue></requiredProperty>
  </requiredProperties>
  <fileSets>
    <fileSet filtered="true" packaged="true">
      <directory>src/main/java</directory>
      <includes><include>**/*.java</include></includes>
    </fileSet>
    <fileSet filtered="true" packaged="true">
      <directory>src/test/java</directory>
      <includes><include>**/*.java</include></includes>
    </fileSet>
    <fileSet filtered="true">
      <directory>src/main/resources/META-INF/services</directory>
      <includes><include>*</include></includes>
    </fileSet>
    <fileSet filtered="false">
      <directory>src/main/resources</directory>
      <includes><include>server.pl</include></includes>
    </fileSet>
    <fileSet filtered="true">
      <directory>src/main/plugin</directory>
      <includes><include>plugin.properties</include></includes>
    </fileSet>
    <fileSet filtered="false">
      <directory>src/main/assembly</directory>
      <includes><include>plugin.xml</include></includes>
    </fileSet>
    <fileSet filtered="true">
      <directory>examples</directory>
      <includes><include>*.yaml</include></includes>
    </fileSet>
    <fileSet filtered="true">
      <directory></directory>
      <includes>
        <include>README.md</include>
        <include>.gitignore</include>
      </includes>
    </fileSet>
    <fileSet filtered="false" packaged="true">
      <directory>src/main/resources</directory>
      <includes><include>*.table</include></includes>
    </fileSet>
    <fileSet filtered="false">
      <directory></directory>
      <includes><include>Dockerfile</include></includes>
    </fileSet>
  </fileSets>
</archetype-descriptor>
