package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.NodeProtocol;
import io.upm.plugin.kafka.config.KafkaRevisedDefaults;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kafka.config.PropertiesFile;
import io.upm.plugin.kafka.config.SuperuserLimits;
import io.upm.plugin.kafka.config.UnlistedBrokerSettings;
import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.PemStore;
import io.upm.plugin.kit.config.ConfigTemplates;
import io.upm.spi.engine.Port;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;

/**
 * Renders {@code server.properties} from a configuration and from what is known only at the start.
 *
 * @param configuration the directory of the rendered configuration
 * @param roles the roles to run in, as one of {@link KafkaEngine#CLUSTERED}
 */
record ServerProperties(
    Instance instance, Path configuration, String roles, NodePlacement placement) {
  private static final long STAGGER_MS = 150;

  /** Renders the file for these log directories, and this protocol between nodes. */
  String text(Collection<Path> logs, NodeProtocol protocol) {
    boolean hasCertificate = CertificateFiles.of(instance).isPresent();
    Map<String, String> parameters = parameters();
    var values = new HashMap<String, Object>();
    values.put("settings", KafkaSettings.forServer(parameters));
    values.put("unlisted", PropertiesFile.text(UnlistedBrokerSettings.read(configuration)));
    values.put("id", String.valueOf(KafkaEngine.id(instance)));
    values.put("roles", roles);
    values.put("metadata", new NodeVolumes(instance).metadata().toString());
    values.put("logs", logs.stream().map(Path::toString).collect(Collectors.joining(",")));
    values.put(
        "cleaner", String.valueOf(Math.min(128, KafkaSettings.heapMiB(instance) / 16) << 20));
    values.put("heartbeat", String.valueOf(heartbeatMillis(parameters)));
    values.put("rack", placement.rack());
    values.put("listeners", listeners(hasCertificate));
    values.put(
        "controllers",
        KafkaEngine.controllers(instance).stream()
            .map(host -> host + ":" + KafkaEngine.CONTROLLER.number())
            .collect(Collectors.joining(",")));
    values.put("sasl", KafkaSettings.requiresSasl(parameters) ? "SASL_" : "");
    values.put("nodes", protocol == NodeProtocol.TLS ? "SASL_SSL" : "SASL_PLAINTEXT");
    values.put("admin", instance.user(KafkaEngine.ADMIN));
    SuperuserLimits limits = SuperuserLimits.of(parameters);
    values.put("limitsAdmin", limits.any());
    values.put("adminOutside", limits.outside());
    values.put("adminNetworks", String.join(",", limits.cidrs()));
    values.put(
        "keys", hasCertificate ? instance.layout().run().resolve(PemStore.KEYS).toString() : "");
    return new ConfigTemplates(ServerProperties.class).render("server.properties.peb", values);
  }

  Map<String, String> parameters() {
    Map<String, String> parameters = KafkaSettings.read(configuration);
    parameters.putAll(KafkaSettings.replicationFactors(configuration, this::knownVoters));
    // Stagger the timeout, because voters that time out at the same moment split the vote.
    parameters.computeIfPresent(
        "controller_quorum_fetch_timeout_ms",
        (_, millis) ->
            String.valueOf(
                Long.parseLong(millis) + STAGGER_MS * (instance.identity().ordinal() % 5)));
    return parameters;
  }

  /**
   * Kafka also uses this interval as a heartbeat's timeout, and reconnects after each one that it
   * misses. So a short interval keeps brokers fenced on a busy node. The long one is below Kafka's
   * default of 2 s, because an older controller may still have a session timeout of 2 s.
   */
  private static int heartbeatMillis(Map<String, String> parameters) {
    long sessionMillis = Long.parseLong(parameters.getOrDefault("broker_session_timeout_ms", "0"));
    return sessionMillis < KafkaRevisedDefaults.SESSION_TIMEOUT_MS ? 500 : 1500;
  }

  /**
   * Combined nodes remain voters while a scale-in waits, so there are at least that many brokers.
   */
  private int knownVoters() {
    try {
      return instance.mode().equals(KafkaEngine.COMBINED)
          ? MetadataLog.read(new NodeVolumes(instance).metadata()).voters().size()
          : 0;
    } catch (IOException | KafkaException e) {
      // Kafka repairs a damaged log when it starts, or reports the problem.
      return 0;
    }
  }

  /** A client gets the advertised addresses of the listener that it connected to. */
  private Map<String, Map<String, String>> listeners(boolean hasCertificate) {
    boolean requiresTls = KafkaSettings.requiresTls(configuration);
    var listeners = new LinkedHashMap<String, Map<String, String>>();
    String host = instance.identity().host();
    if (!roles.equals(KafkaEngine.BROKERS)) {
      listeners.put(
          "CONTROLLER",
          listener(KafkaEngine.CONTROLLER.number(), host, KafkaEngine.CONTROLLER.number()));
    }
    if (!roles.equals(KafkaEngine.CONTROLLERS)) {
      listeners.put(
          "REPLICATION",
          listener(KafkaEngine.REPLICATION.number(), host, KafkaEngine.REPLICATION.number()));
      listeners.put(
          "CLIENT", listener(number(KafkaEngine.CLIENT), host, number(KafkaEngine.CLIENT)));
      listeners.put("TLS", listener(number(KafkaEngine.TLS), host, number(KafkaEngine.TLS)));
      listeners.put(
          "OUTSIDE", listener(number(KafkaEngine.OUTSIDE), placement.outside(), placement.port()));
      listeners.put(
          "OUTSIDETLS",
          listener(number(KafkaEngine.OUTSIDE_TLS), placement.outside(), placement.tlsPort()));
    }
    listeners
        .keySet()
        .removeIf(name ->
            (name.endsWith("TLS") && !hasCertificate)
                || (name.matches("CLIENT|OUTSIDE") && requiresTls)
                || (name.startsWith("OUTSIDE") && placement.outside().isEmpty()));
    return listeners;
  }

  private static Map<String, String> listener(int port, String host, int announced) {
    return Map.of(
        "port",
        String.valueOf(port),
        "announced",
        (host.contains(":") ? "[" + host + "]" : host) + ":" + announced);
  }

  private int number(Port port) {
    return instance.ports().getOrDefault(port.name(), port.number());
  }
}
