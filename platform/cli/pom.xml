<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.upm</groupId><artifactId>upm-parent</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>upm-cli</artifactId>
  <name>UPM command line tool</name>
  <description>The "upm" command.</description>

  <properties>
    <!-- The tests run plugins in the runtime's host, which needs the first two; see upm-runtime. No test may ask EC2's metadata server. -->
    <argLine>--add-opens java.base/java.lang=ALL-UNNAMED --enable-native-access=ALL-UNNAMED -Daws.disableEc2Metadata=true ${soft.references} ${short.lived}</argLine>
  </properties>

  <dependencies>
    <dependency><groupId>io.upm</groupId><artifactId>upm-api</artifactId></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-operations</artifactId></dependency>
    <!-- For the commands that load or package plugins. ArrowsTest lists the packages that the tool may use. -->
    <dependency><groupId>io.upm</groupId><artifactId>upm-runtime</artifactId></dependency>
    <!-- What "upm plugin init" writes. -->
    <dependency><groupId>io.upm</groupId><artifactId>upm-archetype</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-okhttp</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <!-- A module that also depends on the runtime would otherwise get the view without them. -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-blob</artifactId></dependency>
    <!-- The credential chains, which only the tool may use. AWS's chain finds the modules for roles and logins by name. -->
    <dependency><groupId>com.azure</groupId><artifactId>azure-identity</artifactId></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-core-http-jdk-httpclient</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sso</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>ssooidc</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>signin</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><scope>runtime</scope></dependency>

    <dependency><groupId>io.upm</groupId><artifactId>upm-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-operations</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.upm</groupId><artifactId>upm-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>upm-cli</finalName>
    <plugins>
      <plugin><artifactId>maven-failsafe-plugin</artifactId></plugin>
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
                <!-- Resources only. -->
                <dependency>io.upm:upm-archetype</dependency>
                <!-- The view and the credential chains use them. -->
                <dependency>software.amazon.awssdk:*</dependency>
                <dependency>com.azure:*</dependency>
                <!-- The runtime's test fixtures need it. -->
                <dependency>io.upm:upm-testkit</dependency>
              </ignoredUnusedDeclaredDependencies>
              <!-- What comes with the runtime is needed at run time, even where only the tests here name its types. -->
              <ignoredNonTestScopedDependencies><dependency>*:*</dependency></ignoredNonTestScopedDependencies>
            </configuration>
          </execution>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <!-- Java opens every jar at each start. Only the runtime's controllers and compilers need these; ToolPackageIT checks that. -->
              <excludeGroupIds>
                io.grpc,io.perfmark,com.google.guava,com.google.code.gson,io.micrometer,io.prometheus,org.hdrhistogram,ch.qos.logback,
                com.google.android,com.google.errorprone,com.google.j2objc,com.google.code.findbugs,org.codehaus.mojo
              </excludeGroupIds>
              <excludeArtifactIds>bcprov-jdk18on</excludeArtifactIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Copies Bouncy Castle without its signed manifest. That has a digest for each class, and reading it takes 20 ms of each start. -->
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/lib/bcprov-jdk18on-${bouncycastle.version}.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes><include>org.bouncycastle:bcprov-jdk18on</include></includes>
                <excludes><exclude>io.upm:*</exclude></excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude><exclude>META-INF/*.SF</exclude><exclude>META-INF/*.?SA</exclude>
                    <!-- Only the manifest activates these. The classes for Java 8 do all that the tool needs. -->
                    <exclude>META-INF/versions/**</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
