<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <!-- One JSON object per line, so that a user's text can't forge a line. -->
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
      <withFormattedMessage>true</withFormattedMessage>
      <withMessage>false</withMessage>
      <withArguments>false</withArguments>
      <withContext>false</withContext>
      <withMDC>false</withMDC>
      <withNanoseconds>false</withNanoseconds>
      <withSequenceNumber>false</withSequenceNumber>
      <withThreadName>false</withThreadName>
    </encoder>
  </appender>
  <logger name="org.eclipse.jetty" level="WARN"/>
  <logger name="org.flywaydb" level="WARN"/>
  <!-- The hub logs a failure of its store once. These would log it for each connection, and with the values of a row. -->
  <logger name="com.zaxxer.hikari" level="ERROR"/>
  <logger name="org.mariadb.jdbc" level="ERROR"/>
  <!-- The user gets these errors, and they would log what a project's object store has answered. -->
  <logger name="com.azure" level="OFF"/>
  <logger name="software.amazon.awssdk" level="OFF"/>
  <logger name="io.javalin" level="WARN"/>
  <!-- It warns of every kind whose version is an alpha, which all of UPM's are. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="ERROR"/>
  <root level="INFO">
    <appender-ref ref="console"/>
  </root>
</configuration>
