<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>${groupId}</groupId>
  <artifactId>${artifactId}</artifactId>
  <version>${version}</version>
  <description>An engine for UPM.</description>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- The same sources give the same zip, so a digest identifies a build. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <upm.version>${upmVersion}</upm.version>
    <!-- A local image of the engine, such as the Dockerfile's. RunningEngineTest is skipped without it. -->
    <upm.engine.image></upm.engine.image>
    <!-- The JDK's caches hold soft references to classes. Clear them at once, so that tests see an unloaded plugin collected. -->
    <argLine>-XX:SoftRefLRUPolicyMSPerMB=0 -Dslf4j.internal.verbosity=ERROR --enable-native-access=ALL-UNNAMED</argLine>
  </properties>

  <dependencies>
    <!-- The runtime provides the SPI. Dependencies with the default scope go into lib/ of the zip. -->
    <dependency>
      <groupId>io.upm</groupId><artifactId>upm-spi</artifactId><version>${upm.version}</version><scope>provided</scope>
    </dependency>
    <!-- Helpers that most engines need. Each plugin bundles its own copy. -->
    <dependency>
      <groupId>io.upm</groupId><artifactId>upm-plugin-kit</artifactId><version>${upm.version}</version>
    </dependency>
    <dependency>
      <groupId>io.upm</groupId><artifactId>upm-testkit</artifactId><version>${upm.version}</version><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.upm</groupId><artifactId>upm-scenarios</artifactId><version>${upm.version}</version><scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- The repository with UPM's artifacts. "upm plugin build" sets it; otherwise use -Dupm.repository=URL. -->
    <profile>
      <id>upm-repository</id>
      <activation><property><name>upm.repository</name></property></activation>
      <repositories><repository><id>upm</id><url>${upm.repository}</url></repository></repositories>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
        <configuration><parameters>true</parameters></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
        <configuration>
          <systemPropertyVariables>
            <!-- The TCK report goes into the zip. -Dupm.tck.key=FILE signs it. -->
            <upm.tck.report>${project.build.directory}/tck/report.json</upm.tck.report>
            <upm.engine.image>${upm.engine.image}</upm.engine.image>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version>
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
        <artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version>
        <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
        <configuration>
          <!-- Runs the TCK again, against the packaged zip. -->
          <includes><include>**/TckTest.java</include></includes>
          <systemPropertyVariables>
            <upm.plugin.zip>${project.build.directory}/${project.build.finalName}-plugin.zip</upm.plugin.zip>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
