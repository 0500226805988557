package io.upm.plugin.kafka.config;

import io.upm.plugin.kit.config.OpenParameters;
import io.upm.records.size.TypedSize;
import io.upm.spi.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The broker settings that UPM's catalog doesn't list. Kafka checks their names and values. */
public final class UnlistedBrokerSettings {
  static final String FILE = "unlisted.properties";

  private static final String MANAGED_BY_UPM =
      "(advertised_)?listeners|listener_security_protocol_map|log_dirs?|(node|broker)_id|broker_rack"
          + "|process_roles|super_users|ssl_keystore_.*|ssl_key_password|metadata_log_dir"
          + "|inter_broker_listener_name|controller_listener_names|authorizer_class_name"
          + "|controller_quorum_bootstrap_servers|principal_builder_class|ssl_engine_factory_class"
          + "|ssl_allow_(dn|san)_changes|follower_replication_throttled_rate|upm_.*";

  /** UPM's handling of the quorum and of versions relies on Kafka's defaults for these. */
  private static final String RELIED_ON =
      "controller_quorum_(voters|auto_join_enable)|metadata_max_idle_interval_ms|unstable_.*"
          + "|early_start_listeners|security_inter_broker_protocol|inter_broker_protocol_version"
          + "|control_plane_listener_name";

  private static final String FOR_ONE_LISTENER =
      "listener_name_(client|tls|outside|outsidetls)_(max_connections|max_connection_creation_rate"
          + "|num_network_threads|connections_max_reauth_ms|ssl_enabled_protocols|ssl_cipher_suites)";
  private static final String SECRET =
      ".*(password|passphrase|secret|(secret|access|account|api|master|private)_key|jaas_config"
          + "|connection_string|credentials_json|_token)";
  private static final String REFERENCE = "\\$\\{[^:{}]+:[^{}]+}";

  private UnlistedBrokerSettings() {}

  /** The settings of a rendered configuration, by Kafka's names. */
  public static Map<String, String> read(Path configuration) {
    return PropertiesFile.read(configuration.resolve(FILE));
  }

  /** Says why a setting can't be set; empty if it can. */
  public static Optional<String> whyReserved(String written) {
    String name = OpenParameters.comparableName(written);
    if (name.matches(MANAGED_BY_UPM)) {
      return Optional.of("leave it out, as UPM sets it");
    }
    return whyUnsupported(name).map("leave it out, as it is not supported: "::concat);
  }

  private static Optional<String> whyUnsupported(String name) {
    if (name.matches(FOR_ONE_LISTENER) || name.equals("sasl_server_max_receive_size")) {
      return Optional.empty();
    }
    if (name.matches(RELIED_ON)) {
      return Optional.of("UPM manages the quorum, the listeners and metadata.version");
    }
    String setting = name.replaceFirst("^listener_name_.*?_(?=ssl_|sasl_)", "");
    if (setting.matches("ssl_(client_auth|truststore_.*|principal_mapping_rules)")) {
      return Optional.of(
          "brokers don't request client certificates, and clients log in with SCRAM");
    }
    if (setting.startsWith("sasl_")) {
      return Optional.of("clients log in only with SCRAM-SHA-512 or SCRAM-SHA-256");
    }
    return Optional.ofNullable(
        switch (name.split("_", 2)[0]) {
          case "listener", "advertised" ->
              "the listeners are fixed, and only those for clients can have their own connection"
                  + " limits, threads, TLS versions and ciphers";
          case "zookeeper" -> "Kafka runs in KRaft mode, without ZooKeeper";
          default -> null;
        });
  }

  /** Converts the unlisted ones of a user's parameters to Kafka's names and values. */
  static SortedMap<String, String> of(Map<String, String> parameters) {
    var settings = new TreeMap<String, String>();
    OpenParameters.unlisted(KafkaSettings.PARAMETERS, parameters)
        .forEach(
            (name, value) -> settings.put(kafkaName(name), kafkaValue(kafkaName(name), value)));
    return settings;
  }

  /** A name with dots stays as it is, because those of plugins may also have underscores. */
  private static String kafkaName(String name) {
    return name.contains(".") ? name : OpenParameters.comparableName(name).replace('_', '.');
  }

  /** Converts a size such as 200Mi to bytes, because Kafka accepts no units. */
  public static String kafkaValue(String name, String value) {
    return name.matches(".*\\.(bytes|buffer\\.size)(\\..*)?")
        ? TypedSize.parseSetting(value)
            .map(size -> size.wholeBytes().toString())
            .orElse(value.strip())
        : value.strip();
  }

  static List<Problem> check(Map<String, String> parameters) {
    var problems = new ArrayList<Problem>();
    var spellings = new HashMap<String, String>();
    OpenParameters.unlisted(KafkaSettings.PARAMETERS, parameters)
        .forEach((name, value) -> {
          String other = spellings.put(kafkaName(name), name);
          Optional.ofNullable(other)
              .map("only one spelling; %s is set too"::formatted)
              .or(() -> whyReserved(name))
              .or(() -> whySecret(name, value))
              .ifPresent(allowed -> problems.add(new Problem("spec.parameters", name, allowed)));
        });
    return problems;
  }

  private static Optional<String> whySecret(String name, String value) {
    return OpenParameters.comparableName(name).matches(SECRET) && !value.strip().matches(REFERENCE)
        ? Optional.of(
            "keep its value out of the spec: put it into the UnitSet's Secret, and refer to it with"
                + " config.providers, as in ${dir:/SECRET_MOUNT:KEY}")
        : Optional.empty();
  }
}
