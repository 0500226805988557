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
import java.util.stream.Stream;

/** Kafka's parameters and Java's. Addresses and directories are added when the server starts. */
public final class KafkaSettings implements ConfigRenderer {
  public static final ParameterCatalog PARAMETERS =
      ParameterCatalog.of(ParameterTable.read(KafkaSettings.class));
  public static final String JVM = "jvm.args";

  private static final String MAIN = "parameters.properties";
  private static final String OWN =
      "(advertised_.*|listener.*|log_dirs?|(node|broker)_(id|rack)|process_roles|zookeeper_.*|(ssl|sasl)_.*|super_users)";
  private static final long MOST_HEAP_MIB = 6144;

  private final ConfigTemplates templates = new ConfigTemplates(KafkaSettings.class);

  /** What to write for a name as {@code server.properties} has it. */
  public static Optional<String> insteadOf(String name) {
    String ours =
        name.replace('.', '_').replaceFirst("^log_retention_(ms|minutes)$", "log_retention_hours");
    return PARAMETERS
        .find(ours)
        .map(parameter -> "write " + parameter.name())
        .or(() -> Optional.of("leave it out, as UPM sets it").filter(_ -> ours.matches(OWN)));
  }

  /** All parameters of a rendered configuration. */
  public static Map<String, String> read(Path configuration) {
    Map<String, String> values = defaults();
    values.putAll(PropertiesFile.read(configuration.resolve(MAIN)));
    return values;
  }

  /** Those of the parameters that are Kafka's own, as it writes them. */
  public static Map<String, String> forServer(Map<String, String> parameters) {
    var settings = new TreeMap<String, String>();
    parameters.forEach((name, value) -> settings.put(name.replace('_', '.'), value));
    settings.keySet().removeAll(List.of("require.sasl", "log.level"));
    // Only the one in milliseconds changes while it runs.
    Optional.ofNullable(settings.remove("log.retention.hours"))
        .map(hours -> Math.max(-1, Long.parseLong(hours) * 3_600_000))
        .ifPresent(millis -> settings.put("log.retention.ms", millis.toString()));
    return settings;
  }

  /** The rest is for Java itself, the agent and, above all, Linux' cache of the logs. */
  public static long heapMiB(Instance instance) {
    long memory = instance.limits().memoryMiB();
    return memory == 0 ? 1024 : Math.min(MOST_HEAP_MIB, (memory - 256) / 2);
  }

  @Override
  public List<Problem> check(ConfigInput input) {
    Instance instance = input.instance();
    String admin = instance.user(KafkaEngine.ADMIN);
    return new ConfigCheck(input, KafkaEngine.DESCRIPTOR.minimum())
        .parameters(PARAMETERS, _ -> List.of())
        .require(admin.matches(ScramUsers.NAME), "spec.env.ADM_USER", admin, ScramUsers.NAME_WORDS)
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
        .forEach((name, value) -> parameters.put(name, plain(name, value)));
    int brokers =
        KafkaEngine.isBroker(instance) ? Math.max(1, instance.peers().size()) : Short.MAX_VALUE;
    parameters.replaceAll((name, value) ->
        name.endsWith("_replication_factor")
            ? String.valueOf(Math.min(brokers, Integer.parseInt(value)))
            : value);
    Map<String, Object> values =
        Map.of(
            "parameters", parameters,
            "heap", String.valueOf(heapMiB(instance)),
            "log4j1", instance.version().compareTo(EngineVersion.parse("4.0")) < 0,
            "config", instance.layout().config().toString(),
            "run", instance.layout().run().toString());
    return Stream.of(MAIN, JVM, "logging.properties")
        .map(name -> new ConfigFile(name, templates.render(name + ".peb", values), false))
        .toList();
  }

  /** Kafka knows no units. */
  private static String plain(String name, String value) {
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
