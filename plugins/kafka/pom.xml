<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.upm</groupId><artifactId>upm-parent</artifactId><version>0.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>upm-plugin-kafka</artifactId>
  <name>UPM plugin: Kafka</name>
  <description>Kafka 3.9 and 4 in KRaft mode: restarted, resized and upgraded while it serves.</description>

  <properties>
    <plugin.zip>${project.build.directory}/${project.build.finalName}-plugin.zip</plugin.zip>
  </properties>

  <dependencies>
    <dependency><groupId>io.upm</groupId><artifactId>upm-spi</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-plugin-kit</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <!-- Only for the generated classes of Kafka's stored records. -->
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId><version>${kafka.version}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator</artifactId><version>${kafka.version}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka-transaction-coordinator</artifactId><version>${kafka.version}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>provided</scope></dependency>

    <dependency><groupId>io.upm</groupId><artifactId>upm-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
          <configuration><java><includes><include>src/**/*.java</include></includes></java></configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- The tests on nodes use these clients, too. -->
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/src/test/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/src/test/clients</compileSourceRoot>
              </compileSourceRoots>
            </configuration>
          </execution>
          <execution>
            <!-- These classes run in Kafka's Java, not in ours. -->
            <id>embedded</id>
            <phase>compile</phase>
            <goals><goal>compile</goal></goals>
            <configuration>
              <release>17</release>
              <compileSourceRoots><compileSourceRoot>${project.basedir}/src/main/embedded</compileSourceRoot></compileSourceRoots>
              <outputDirectory>${project.build.outputDirectory}/embedded</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Bundles kafka-clients without its log and without the parts that the plugin can't use. -->
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/kafka-clients-protocol.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes><include>org.apache.kafka:*</include></includes>
                <excludes><exclude>io.upm:*</exclude></excludes>
              </artifactSet>
              <relocations>
                <relocation>
                  <pattern>org.slf4j.LoggerFactory</pattern>
                  <shadedPattern>io.upm.plugin.kafka.client.SilentLoggers</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>org.apache.kafka:kafka-clients</artifact>
                  <excludes>
                    <!-- The host takes no plugin that could end it. -->
                    <exclude>**/utils/internals/Exit*</exclude>
                    <!-- Client telemetry, and the messages' JSON forms. -->
                    <exclude>org/apache/kafka/shaded/**</exclude>
                    <exclude>**/*JsonConverter*</exclude>
                    <exclude>common/message/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>org.apache.kafka:kafka-metadata</artifact>
                  <includes><include>org/apache/kafka/common/metadata/**</include></includes>
                  <excludes><exclude>**/*Json*</exclude></excludes>
                </filter>
                <filter>
                  <artifact>org.apache.kafka:kafka-group-coordinator</artifact>
                  <includes><include>**/generated/OffsetCommit*</include></includes>
                  <excludes><exclude>**/*Json*</exclude></excludes>
                </filter>
                <filter>
                  <artifact>org.apache.kafka:kafka-transaction-coordinator</artifact>
                  <includes><include>**/generated/TransactionLogValue*</include></includes>
                  <excludes><exclude>**/*Json*</exclude></excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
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
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables><upm.tck.report>${project.build.directory}/tck/report.json</upm.tck.report></systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>${argLine} ${short.lived}</argLine>
          <systemPropertyVariables><upm.plugin.zip>${plugin.zip}</upm.plugin.zip></systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
