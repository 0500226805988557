<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss} %-5level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <!-- It warns about each of UPM's kinds, because their API versions are alpha. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="ERROR"/>
  <!-- The simulation makes the bucket fail all the time. -->
  <logger name="io.upm.plugin.kit.ownership" level="ERROR"/>
  <logger name="io.upm.plugin.kit.standby" level="ERROR"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>
