<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.upm</groupId>
  <artifactId>upm-parent</artifactId>
  <version>0.4.0</version>
  <packaging>pom</packaging>
  <name>UPM</name>
  <description>Databases on Kubernetes: one small runtime, one plugin per engine.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <modules>
    <module>upm-spi</module>
    <module>lib/records</module>
    <module>lib/host</module>
    <module>sdk/testkit</module>
    <module>sdk/scenarios</module>
    <module>sdk/archetype</module>
    <module>agent/protocol</module>
    <module>lib/api</module>
    <module>lib/operations</module>
    <!-- Takes longest: Maven begins with it while others are built beside it. -->
    <module>upm-runtime</module>
    <module>agent/instance-manager</module>
    <module>sdk/kit</module>
    <module>plugins/mysql</module>
    <module>plugins/mysql-router</module>
    <module>plugins/redis</module>
    <module>plugins/zookeeper</module>
    <module>plugins/kafka</module>
    <module>plugins/elasticsearch</module>
    <module>plugins/postgresql</module>
    <module>plugins/pgbouncer</module>
    <module>plugins/proxysql</module>
    <module>platform/link</module>
    <module>platform/hub</module>
    <module>platform/cli</module>
    <module>acceptance</module>
  </modules>

  <properties>
    <kafka.version>4.4.0</kafka.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Reproducible archives: the same sources give the same bytes, so a digest identifies a build. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- The bundled plugins require it. It equals EnginePlugin.SPI_VERSION. -->
    <upm.spi.version>0.1.5</upm.spi.version>

    <josdk.version>5.5.0</josdk.version>
    <!-- JOSDK is built on fabric8 7. Version 8 needs Jackson 3, and does not link with it. -->
    <fabric8.version>7.9.0</fabric8.version>
    <kotlin.version>2.5.0</kotlin.version>
    <pf4j.version>3.16.1</pf4j.version>
    <!-- The newest version whose OkHttp transport resolves. -->
    <grpc.version>1.84.0</grpc.version>
    <protobuf.version>4.37.1</protobuf.version>
    <jackson.version>2.23.1</jackson.version>
    <jackson-annotations.version>2.23</jackson-annotations.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <jakarta.validation.version>3.1.1</jakarta.validation.version>
    <jspecify.version>1.0.1</jspecify.version>
    <picocli.version>4.7.7</picocli.version>
    <micrometer.version>1.18.1</micrometer.version>
    <aws.version>2.61.10</aws.version>
    <pebble.version>4.2.2</pebble.version>
    <mysql.version>26.10.0</mysql.version>
    <jedis.version>8.0.2</jedis.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <!-- Version 5 needs Jackson 3. -->
    <victools.version>4.38.0</victools.version>

    <!-- Java's own caches refer to classes softly. Those of an unloaded plugin are to go at once, not when memory is short. -->
    <soft.references>-XX:SoftRefLRUPolicyMSPerMB=0</soft.references>
    <argLine>${soft.references}</argLine>
    <!-- For tests that are over before the better compiler's code would pay for what it costs on two cores. -->
    <short.lived>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${upm.test.flags}</short.lived>
    <upm.test.flags/>
    <!-- "./upm test" gives each suite a folder of its own, as several suites of one module can run at the same time. -->
    <upm.reports>${project.build.directory}</upm.reports>
    <!-- The other integration tests need root or servers, and "./upm test" lists them here. With -Dit.test, their nested classes would be left out. -->
    <upm.integration.tests>**/*PackageIT.java</upm.integration.tests>

    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <archunit.version>1.5.1</archunit.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <cron-utils.version>9.2.1</cron-utils.version>
    <!-- Later versions write unrelated messages into the output of the tests. -->
    <jqwik.version>1.9.3</jqwik.version>
    <japicmp.version>1.1.0</japicmp.version>

    <errorprone.version>2.54.0</errorprone.version>
    <upm.errorprone.options/>
    <nullaway.version>0.14.4</nullaway.version>
    <spotless.version>3.12.0</spotless.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.upm</groupId><artifactId>upm-spi</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-records</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-plugin-kit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-host</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-scenarios</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-archetype</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-agent-protocol</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-agent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-operations</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-runtime</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-link</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-hub</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-api</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-operations</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.upm</groupId><artifactId>upm-runtime</artifactId><version>${project.version}</version><type>test-jar</type></dependency>

      <dependency>
        <groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency>
        <!-- What OkHttp is written in; its own parts ask for different versions. -->
        <groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-bom</artifactId><version>${kotlin.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId><artifactId>kubernetes-client-bom</artifactId><version>${fabric8.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.testcontainers</groupId><artifactId>testcontainers-bom</artifactId><version>${testcontainers.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId><artifactId>micrometer-bom</artifactId><version>${micrometer.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>bom</artifactId><version>${aws.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>

      <!-- Transitive, named here because the families above disagree. -->
      <dependency><groupId>com.azure</groupId><artifactId>azure-json</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>com.microsoft.azure</groupId><artifactId>msal4j</artifactId><version>1.26.0</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>5.19.1</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna-platform</artifactId><version>5.19.1</version></dependency>
      <dependency><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId><version>17.0.0</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${errorprone.version}</version></dependency>

      <dependency>
        <groupId>io.javaoperatorsdk</groupId><artifactId>operator-framework-core</artifactId><version>${josdk.version}</version>
        <exclusions>
          <!-- OkHttp instead: less than two thirds of the time for a fleet, and a connection that was closed is tried again (fabric8 issue 7450). -->
          <exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>io.javaoperatorsdk</groupId><artifactId>micrometer-support</artifactId><version>${josdk.version}</version></dependency>
      <dependency><groupId>org.pf4j</groupId><artifactId>pf4j</artifactId><version>${pf4j.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-javalite</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>jakarta.validation</groupId><artifactId>jakarta.validation-api</artifactId><version>${jakarta.validation.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId><version>${cron-utils.version}</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>4.18</version></dependency>
      <dependency><groupId>io.pebbletemplates</groupId><artifactId>pebble</artifactId><version>${pebble.version}</version></dependency>
      <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><version>${mysql.version}</version></dependency>
      <dependency>
        <groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.15</version>
        <exclusions><exclusion><groupId>org.checkerframework</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId><version>2.0.3</version></dependency>
      <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>${jedis.version}</version></dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version>
        <!-- The host has SLF4J; the others compress records. -->
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <!-- Only its client, for tests. -->
      <dependency>
        <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.8.6</version>
        <exclusions>
          <exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>commons-io</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-generator</artifactId><version>${victools.version}</version></dependency>
      <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-module-jackson</artifactId><version>${victools.version}</version></dependency>
      <dependency><groupId>com.github.victools</groupId><artifactId>jsonschema-module-jakarta-validation</artifactId><version>${victools.version}</version></dependency>

      <!-- The SDKs of the object stores, without their own HTTP clients. They use those of Java. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${aws.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${aws.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>sso</artifactId><version>${aws.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>ssooidc</artifactId><version>${aws.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>signin</artifactId><version>${aws.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.azure</groupId><artifactId>azure-storage-blob</artifactId><version>12.37.3</version>
        <exclusions><exclusion><groupId>com.azure</groupId><artifactId>azure-core-http-netty</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>com.azure</groupId><artifactId>azure-identity</artifactId><version>1.19.1</version>
        <exclusions><exclusion><groupId>com.azure</groupId><artifactId>azure-core-http-netty</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>com.azure</groupId><artifactId>azure-core-http-jdk-httpclient</artifactId><version>1.4.0</version></dependency>

      <dependency>
        <groupId>io.javalin</groupId><artifactId>javalin</artifactId><version>7.3.0</version>
        <exclusions>
          <!-- Scans web applications for annotations, and brings CDI and JNDI. Javalin registers its servlets in code. -->
          <exclusion><groupId>org.eclipse.jetty.ee10</groupId><artifactId>jetty-ee10-annotations</artifactId></exclusion>
          <!-- It asks for a later patch release than the one that the SPI gives to plugins. -->
          <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.jdbi</groupId><artifactId>jdbi3-core</artifactId><version>3.56.0</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><version>13.15.0</version></dependency>
      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-mysql</artifactId><version>13.15.0</version></dependency>
      <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>4.0.0</version></dependency>
      <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>7.1.0</version></dependency>
      <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>3.55.0.0</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId><version>11.39.1</version></dependency>

      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <!-- Version 3 needs Jackson 3. -->
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>1.5.9</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><version>${japicmp.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- Annotations only; never needed at run time. -->
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
          <configuration><reportsDirectory>${upm.reports}/surefire-reports</reportsDirectory></configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <includes><include>${upm.integration.tests}</include></includes>
            <reportsDirectory>${upm.reports}/failsafe-reports</reportsDirectory>
            <summaryFile>${upm.reports}/failsafe-reports/failsafe-summary.xml</summaryFile>
          </configuration>
          <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId><version>5.1.14</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <fork>false</fork>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>unused-dependencies</id>
            <phase>verify</phase>
            <goals><goal>analyze-only</goal></goals>
            <configuration>
              <failOnWarning>true</failOnWarning>
              <!-- What is used but comes in by a direct dependency of the same family is fine; what is declared and unused is not. -->
              <ignoredUsedUndeclaredDependencies><dependency>*:*</dependency></ignoredUsedUndeclaredDependencies>
              <ignoredUnusedDeclaredDependencies>
                <dependency>org.jspecify:jspecify</dependency>
                <dependency>org.slf4j:slf4j-simple</dependency>
                <dependency>org.slf4j:slf4j-jdk14</dependency>
                <dependency>ch.qos.logback:logback-classic</dependency>
                <dependency>org.junit.jupiter:junit-jupiter</dependency>
                <!-- Brings the engine beside the API that tests name. -->
                <dependency>net.jqwik:jqwik</dependency>
              </ignoredUnusedDeclaredDependencies>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The default tier shortens the plugins' simulations. -->
      <id>short</id>
      <activation><property><name>upm.short</name></property></activation>
      <properties><argLine>${soft.references} ${short.lived}</argLine></properties>
    </profile>
    <profile>
      <!-- Active unless -Dupm.lint=false is given, as "./upm up" does. -->
      <id>lint</id>
      <activation><property><name>upm.lint</name><value>!false</value></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- The checks that are off are slow and find nothing here: they are about libraries that UPM doesn't use, and about comments that name parameters. -->
              <compilerArgs>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Spec,picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.ParentCommand -Xep:TruthIncompatibleType:OFF -Xep:FutureTransformAsync:OFF -Xep:ASTHelpersSuggestions:OFF -Xep:ParameterName:OFF ${upm.errorprone.options}</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <version>3.8.0</version>
            <executions>
              <execution>
                <id>enforce</id>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                    <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                    <dependencyConvergence/>
                    <requireUpperBoundDeps/>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <version>${spotless.version}</version>
            <configuration>
              <java>
                <!-- Removes unused imports, too. -->
                <googleJavaFormat/>
              </java>
            </configuration>
            <executions><execution><phase>verify</phase><goals><goal>check</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
