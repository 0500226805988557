<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.upm</groupId><artifactId>upm-parent</artifactId><version>0.4.0</version></parent>
  <artifactId>upm-runtime</artifactId>
  <name>UPM runtime</name>
  <description>Operator and plugin host; knows Kubernetes and no database.</description>

  <properties>
    <!-- Plugins get processors of their own; see PluginThreads. The runtime's image has the same. -->
    <argLine>--add-opens java.base/java.lang=ALL-UNNAMED --enable-native-access=ALL-UNNAMED ${soft.references}</argLine>
    <!-- How many UPM_CONTROL_PLANE leads to: as many integration tests run side by side. -->
    <upm.control.planes>1</upm.control.planes>
  </properties>

  <dependencies>
    <dependency><groupId>io.upm</groupId><artifactId>upm-api</artifactId></dependency>
    <dependency>
      <groupId>io.upm</groupId><artifactId>upm-operations</artifactId>
      <!-- The runtime reads no bucket. Agents do that for it. -->
      <exclusions>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.azure</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-spi</artifactId></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-host</artifactId></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-agent-protocol</artifactId></dependency>
    <dependency><groupId>io.javaoperatorsdk</groupId><artifactId>operator-framework-core</artifactId></dependency>
    <!-- The client itself comes with JOSDK, in the version that it is built for. -->
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-okhttp</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>

    <dependency><groupId>io.upm</groupId><artifactId>upm-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>upm-runtime</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>2</forkCount>
          <argLine>${argLine} ${short.lived}</argLine>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <!-- Tests that measure nothing and touch nothing but their control plane, which is each fork's own. -->
            <id>default</id>
            <configuration>
              <groups>side-by-side</groups>
              <runOrder>alphabetical</runOrder>
              <forkCount>${upm.control.planes}</forkCount>
              <argLine>${argLine} ${short.lived}</argLine>
            </configuration>
          </execution>
          <execution>
            <id>alone</id>
            <goals><goal>integration-test</goal></goals>
            <configuration><excludedGroups>side-by-side</excludedGroups></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The command line tool's integration tests run the controllers with these. Also without tests, as Maven resolves it even then. -->
            <id>test-fixtures</id>
            <goals><goal>test-jar</goal></goals>
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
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
              <ignoredUnusedDeclaredDependencies combine.children="append">
                <!-- Found as a service. -->
                <dependency>io.fabric8:kubernetes-httpclient-okhttp</dependency>
              </ignoredUnusedDeclaredDependencies>
              <!-- Only tests name their types, but they belong to what is run: plugins and the client need them. -->
              <ignoredNonTestScopedDependencies>
                <dependency>jakarta.validation:jakarta.validation-api</dependency>
                <dependency>io.fabric8:kubernetes-client</dependency>
                <dependency>io.fabric8:kubernetes-model-apps</dependency>
                <dependency>io.fabric8:kubernetes-model-autoscaling</dependency>
                <dependency>io.fabric8:kubernetes-model-scheduling</dependency>
              </ignoredNonTestScopedDependencies>
            </configuration>
          </execution>
          <execution>
            <!-- Of plugins in tests. Not dependencies: the runtime has no driver on its class path, not even there. -->
            <id>libraries-of-careless-plugins</id>
            <phase>process-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId></artifactItem>
                <artifactItem><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.15</version></artifactItem>
                <artifactItem><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>4.0.0</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/careless</outputDirectory>
              <skip>${maven.test.skip}</skip>
            </configuration>
          </execution>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
