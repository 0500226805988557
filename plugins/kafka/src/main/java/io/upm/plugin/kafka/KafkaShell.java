package io.upm.plugin.kafka;

import io.upm.plugin.kit.client.LoginFiles;
import io.upm.spi.PluginException;
import io.upm.spi.engine.Port;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ShellRequest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Describes a shell in which Kafka's tools know the broker and the login. Kafka has no shell of its
 * own. The tools are started by class name, because the scripts of an image may be missing, and
 * would take a heap that doesn't fit beside the broker's.
 */
final class KafkaShell {
  private static final String TOOLS_PACKAGE = "org.apache.kafka.tools.";
  private static final String COMMAND_CONFIG = "--command-config";

  private static final String SCRIPT =
      """
      if [ -n "$CERTIFICATES" ]; then
        for file in ca.crt tls.crt; do cat "$CERTIFICATES/$file" 2>/dev/null; echo; done >trusted.pem
      fi
      export PATH="$HOME:$PATH"
      if [ $# -gt 0 ]; then exec "$@"; fi
      if [ ! -t 0 ]; then exec sh -e; fi
      echo "These tools are logged in, and need no --bootstrap-server: $KAFKA_TOOLS"
      export PS1='kafka> '
      if command -v bash >/dev/null; then exec bash --norc; fi
      exec sh
      """;

  private static final String LAUNCHER =
      """
      #!/bin/sh
      exec java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 \\
        -Dlog4j.configuration="file:$HOME/log4j.properties" \\
        -Dlog4j2.configurationFile="$HOME/log4j2.properties" -cp "${KAFKA_HOME:-/opt/kafka}/libs/*" \\
        %s --bootstrap-server "$KAFKA_BROKER" %s "$HOME/client.properties" "$@"
      """;

  /** Logs go to standard error, so that they don't mix with consumed records. */
  private static final Map<String, String> LOG_FILES =
      Map.of(
          "log4j.properties",
          """
          log4j.rootLogger=ERROR, err
          log4j.appender.err=org.apache.log4j.ConsoleAppender
          log4j.appender.err.Target=System.err
          log4j.appender.err.layout=org.apache.log4j.SimpleLayout
          """,
          "log4j2.properties",
          """
          rootLogger=ERROR, err
          appender.err.type=Console
          appender.err.name=err
          appender.err.target=SYSTEM_ERR
          """);

  /**
   * @param options the fixed options, ending with the one that names the client's properties
   */
  private record Tool(String name, String mainClass, String options) {}

  private KafkaShell() {}

  static ClientShell of(ShellRequest request) {
    Instance instance = request.instance();
    if (!KafkaEngine.isBroker(instance)) {
      throw PluginException.user(
          "%s has only controllers, which serve no clients. Connect to the UnitSet of its brokers"
              .formatted(instance.identity().set()));
    }
    Path certificates = instance.layout().volumes().get("certificate");
    Port port = certificates == null ? KafkaEngine.CLIENT : KafkaEngine.TLS;
    List<Tool> tools = tools(instance);
    var files = new HashMap<>(LOG_FILES);
    files.put("client.properties", clientProperties(request, certificates != null));
    for (Tool tool : tools) {
      String launcher = LAUNCHER.formatted(tool.mainClass(), tool.options());
      files.put(tool.name(), launcher);
      files.put(tool.name() + ".sh", launcher);
    }
    return ClientShell.of(
        SCRIPT,
        Map.of(
            "KAFKA_BROKER",
            instance.identity().host()
                + ":"
                + instance.ports().getOrDefault(port.name(), port.number()),
            "KAFKA_TOOLS",
            tools.stream().map(Tool::name).collect(Collectors.joining(", ")),
            "CERTIFICATES",
            certificates == null ? "" : certificates.toString()),
        files);
  }

  private static List<Tool> tools(Instance instance) {
    boolean moved = instance.version().atLeast("4.0");
    boolean uniformOptions = instance.version().atLeast("4.2");
    return List.of(
        new Tool("kafka-topics", TOOLS_PACKAGE + "TopicCommand", COMMAND_CONFIG),
        new Tool(
            "kafka-console-producer",
            (moved ? TOOLS_PACKAGE : "kafka.tools.") + "ConsoleProducer",
            // Without --sync, it exits with 0 although records were refused.
            "--sync " + (uniformOptions ? COMMAND_CONFIG : "--producer.config")),
        new Tool(
            "kafka-console-consumer",
            TOOLS_PACKAGE + "consumer.ConsoleConsumer",
            uniformOptions ? COMMAND_CONFIG : "--consumer.config"),
        new Tool(
            "kafka-consumer-groups",
            TOOLS_PACKAGE + "consumer.group.ConsumerGroupCommand",
            COMMAND_CONFIG),
        new Tool("kafka-get-offsets", TOOLS_PACKAGE + "GetOffsetShell", COMMAND_CONFIG),
        new Tool(
            "kafka-configs",
            (instance.version().atLeast("4.4") ? TOOLS_PACKAGE : "kafka.admin.") + "ConfigCommand",
            COMMAND_CONFIG),
        new Tool(
            "kafka-acls", (moved ? TOOLS_PACKAGE : "kafka.admin.") + "AclCommand", COMMAND_CONFIG),
        new Tool("kafka-metadata-quorum", TOOLS_PACKAGE + "MetadataQuorumCommand", COMMAND_CONFIG));
  }

  private static String clientProperties(ShellRequest request, boolean tls) {
    boolean sasl = !"false".equals(request.parameters().get("require_sasl"));
    var text =
        new StringBuilder(
            property("security.protocol", (sasl ? "SASL_" : "") + (tls ? "SSL" : "PLAINTEXT")));
    // The console producer would otherwise let each of its synchronous writes linger for a second.
    text.append(property("linger.ms", "0"));
    if (sasl) {
      text.append(property("sasl.mechanism", "SCRAM-SHA-512"));
      text.append(
          property(
              "sasl.jaas.config",
              "org.apache.kafka.common.security.scram.ScramLoginModule required username=%s password=%s;"
                  .formatted(
                      LoginFiles.quote(request.login().user()),
                      LoginFiles.quote(request.login().password().reveal()))));
    }
    if (tls) {
      text.append(property("ssl.truststore.type", "PEM"));
      text.append(
          property(
              "ssl.truststore.location", request.directory().resolve("trusted.pem").toString()));
    }
    return text.toString();
  }

  /** The tools read the file as ISO 8859-1. */
  private static String property(String name, String value) {
    return value
        .chars()
        .mapToObj(c -> c == '\\' || c > '~' ? "\\u%04x".formatted(c) : Character.toString(c))
        .collect(Collectors.joining("", name + "=", "\n"));
  }
}
