<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z',UTC} %-5level %logger{0} %msg %kvp%n%ex{12}</pattern>
    </encoder>
  </appender>
  <!-- pf4j tells each step of loading at INFO; the host tells the outcome. -->
  <logger name="org.pf4j" level="WARN"/>
  <!-- It warns about each of UPM's kinds, because their API versions are alpha. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="ERROR"/>
  <root level="${UPM_LOG_LEVEL:-INFO}">
    <appender-ref ref="console"/>
  </root>
</configuration>
