package io.upm.plugin.kafka.config;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.ScramUsers;
import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.plugin.kit.config.ConfigTemplates;
import io.upm.plugin.kit.config.NormalValues;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * Renders Kafka's parameters and the JVM options. Addresses and directories are added when the
 * server starts.
 */
public final class KafkaSettings implements ConfigRenderer {
  public static final ParameterCatalog PARAMETERS =
      ParameterCatalog.of(ParameterTable.read(KafkaSettings.class));
  public static final String JVM = "jvm.args";

  private static final String MAIN = "parameters.properties";

  /** The replication factors that the user requested. {@link #MAIN} has the capped values. */
  private static final String REQUESTED = "requested.properties";

  private static final String FACTOR = "_replication_factor";
  private static final String MANAGED_BY_UPM =
      "(advertised_)?listeners|listener_security_protocol_map|log_dirs?|(node|broker)_id|broker_rack"
          + "|process_roles|super_users|ssl_keystore_(type|location)|metadata_log_dir"
          + "|inter_broker_listener_name|controller_listener_names|authorizer_class_name"
          + "|controller_quorum_bootstrap_servers";
  private static final long MAX_HEAP_MIB = 6144;

  private final ConfigTemplates templates = new ConfigTemplates(KafkaSettings.class);

  /** Advises what to write instead of a name from {@code server.properties}. */
  public static Optional<String> insteadOf(String name) {
    String parameterName =
        name.replace('.', '_').replaceFirst("^log_retention_(ms|minutes)$", "log_retention_hours");
    return PARAMETERS
        .find(parameterName)
        .map(parameter -> "write " + parameter.name())
        .or(() ->
            Optional.of("leave it out, as UPM sets it")
                .filter(_ -> parameterName.matches(MANAGED_BY_UPM)))
        .or(() ->
            whyUnsupported(parameterName).map("leave it out, as it is not supported: "::concat));
  }

  private static Optional<String> whyUnsupported(String name) {
    String setting = name.replaceFirst("^listener_name_.*?_(?=ssl_|sasl_)", "");
    if (setting.matches("ssl_(client_auth|truststore_.*|principal_mapping_rules)")) {
      return Optional.of(
          "brokers don't request client certificates, and clients log in with SCRAM");
    }
    return Optional.ofNullable(
        switch (setting.split("_", 2)[0]) {
          case "ssl" ->
              "TLS uses Kafka's default protocols and ciphers, and the UnitSet's certificate";
          case "sasl" -> "clients log in only with SCRAM-SHA-512 or SCRAM-SHA-256";
          case "listener", "advertised" -> "the listeners are fixed";
          case "zookeeper" -> "Kafka runs in KRaft mode, without ZooKeeper";
          default -> null;
        });
  }

  /**
   * The replication factors of a rendered configuration. Rendering caps them at the desired number
   * of Units, but more brokers than that are running while a scale-in waits.
   *
   * @param brokers counts the cluster's brokers; called only if a factor was capped
   */
  public static Map<String, String> replicationFactors(Path configuration, IntSupplier brokers) {
    Map<String, String> factors = factors(read(configuration));
    Map<String, String> requested = PropertiesFile.read(configuration.resolve(REQUESTED));
    if (!requested.isEmpty() && !requested.equals(factors)) {
      int count = brokers.getAsInt();
      factors.replaceAll((name, capped) ->
          String.valueOf(
              Math.max(
                  Integer.parseInt(capped),
                  Math.min(count, Integer.parseInt(requested.getOrDefault(name, capped))))));
    }
    return factors;
  }

  private static Map<String, String> factors(Map<String, String> parameters) {
    var factors = new TreeMap<>(parameters);
    factors.keySet().removeIf(name -> !name.endsWith(FACTOR));
    return factors;
  }

  /** All parameters of a rendered configuration. */
  public static Map<String, String> read(Path configuration) {
    Map<String, String> values = defaults();
    values.putAll(PropertiesFile.read(configuration.resolve(MAIN)));
    return values;
  }

  /** Converts the parameters to Kafka settings, without UPM's own parameters. */
  public static Map<String, String> forServer(Map<String, String> parameters) {
    var settings = new TreeMap<String, String>();
    parameters.forEach((name, value) -> settings.put(name.replace('_', '.'), value));
    settings.keySet().removeAll(List.of("require.sasl", "log.level"));
    // Only log.retention.ms can be changed dynamically.
    Optional.ofNullable(settings.remove("log.retention.hours"))
        .map(hours -> Math.max(-1, Long.parseLong(hours) * 3_600_000))
        .ifPresent(millis -> settings.put("log.retention.ms", millis.toString()));
    return settings;
  }

  /**
   * The heap size. The rest of the memory is for the JVM, the agent and, above all, the page cache.
   */
  public static long heapMiB(Instance instance) {
    long memory = instance.limits().memoryMiB();
    return memory == 0 ? 1024 : Math.min(MAX_HEAP_MIB, (memory - 256) / 2);
  }

  @Override
  public List<Problem> check(ConfigInput input) {
    Instance instance = input.instance();
    String admin = instance.user(KafkaEngine.ADMIN);
    return new ConfigCheck(input, KafkaEngine.DESCRIPTOR.minimum())
        .parameters(PARAMETERS, _ -> List.of())
        .require(
            admin.matches(ScramUsers.NAME), "spec.env.ADM_USER", admin, ScramUsers.NAME_REQUIREMENT)
        .require(
            !"".equals(input.parameters().get("log_cleanup_policy")),
            "spec.parameters.log_cleanup_policy",
            "",
            "compact, delete or both")
        .problems();
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    Instance instance = input.instance();
    Map<String, String> parameters = defaults();
    NormalValues.normalize(PARAMETERS, input.parameters())
        .forEach((name, value) -> parameters.put(name, withoutUnit(name, value)));
    Map<String, String> requested = factors(parameters);
    int brokers =
        KafkaEngine.isBroker(instance) ? Math.max(1, instance.peers().size()) : Short.MAX_VALUE;
    parameters.replaceAll((name, value) ->
        name.endsWith(FACTOR) ? String.valueOf(Math.min(brokers, Integer.parseInt(value))) : value);
    Map<String, Object> values =
        Map.of(
            "parameters",
            parameters,
            "requested",
            requested,
            "heap",
            String.valueOf(heapMiB(instance)),
            "log4j1",
            instance.version().compareTo(EngineVersion.parse("4.0")) < 0,
            "config",
            instance.layout().config().toString(),
            "run",
            instance.layout().run().toString());
    return Stream.of(MAIN, JVM, "logging.properties", REQUESTED)
        .map(name -> new ConfigFile(name, templates.render(name + ".peb", values), false))
        .toList();
  }

  /** Converts a size to bytes, because Kafka accepts no units. */
  private static String withoutUnit(String name, String value) {
    return PARAMETERS
        .find(name)
        .filter(parameter -> parameter.type() == ParameterType.SIZE)
        .flatMap(_ -> Parameter.bytes(value))
        .map(bytes -> bytes.toBigInteger().toString())
        .orElse(value);
  }

  private static Map<String, String> defaults() {
    var values = new TreeMap<String, String>();
    PARAMETERS.all().forEach(parameter -> values.put(parameter.name(), parameter.defaultValue()));
    return values;
  }
}
