package io.upm.plugin.kafka.config;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.plugin.kit.config.ConfigTemplates;
import io.upm.plugin.kit.config.OpenParameters;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntSupplier;

/**
 * Renders Kafka's parameters and the JVM options. Addresses and directories are added when the
 * server starts.
 */
public final class KafkaSettings implements ConfigRenderer {
  public static final String USER_NAME = "[A-Za-z0-9_.@-]{1,253}";
  public static final String USER_NAME_REQUIREMENT = "letters, digits and any of _ . @ -";

  public static final ParameterCatalog PARAMETERS =
      ParameterCatalog.of(ParameterTable.read(KafkaSettings.class));
  public static final String JVM = "jvm.args";
  public static final String REQUIRE_TLS = "require_tls";
  public static final String NODE_TLS = "node_tls";
  public static final String DEFAULT_FACTOR = "default_replication_factor";

  private static final String MAIN = "parameters.properties";

  /** The replication factors that the user requested. {@link #MAIN} has the capped values. */
  private static final String REQUESTED = "requested.properties";

  private static final String FACTOR = "_replication_factor";
  private static final long MAX_HEAP_MIB = 6144;

  /** These are rendered only if they are set, so that older specs keep their configuration. */
  private static final List<String> RENDERED_IF_SET =
      List.of(REQUIRE_TLS, NODE_TLS, SuperuserLimits.OUTSIDE);

  /** The parameters that aren't settings of Kafka. */
  private static final List<String> UPM_PARAMETERS =
      List.of(
          "require_sasl",
          "log_level",
          REQUIRE_TLS,
          NODE_TLS,
          SuperuserLimits.OUTSIDE,
          SuperuserLimits.NETWORKS,
          ExcludedTopics.PARAMETER);

  private static final List<List<String>> SYNONYMS =
      List.of(
          List.of("log_retention_hours", "log_retention_minutes", "log_retention_ms"),
          List.of("log_roll_ms", "log_roll_hours"));
  private static final long MINUTE_MS = 60_000;
  private static final long HOUR_MS = 60 * MINUTE_MS;

  private final ConfigTemplates templates = new ConfigTemplates(KafkaSettings.class);

  public static boolean requiresTls(Path configuration) {
    return isOn(configuration, REQUIRE_TLS);
  }

  /** Whether the nodes should connect to each other with TLS. */
  public static boolean encryptsNodes(Path configuration) {
    return requiresTls(configuration) || isOn(configuration, NODE_TLS);
  }

  private static boolean isOn(Path configuration, String name) {
    return isOn(PropertiesFile.read(configuration.resolve(MAIN)).getOrDefault(name, ""));
  }

  public static boolean requiresSasl(Map<String, String> parameters) {
    return !"false".equals(parameters.get("require_sasl"));
  }

  static boolean isOn(String value) {
    return value.strip().matches("(?i)on|true|yes|1");
  }

  /** The replication factors of a rendered configuration before they were capped. */
  public static Map<String, String> requestedFactors(Path configuration) {
    return PropertiesFile.read(configuration.resolve(REQUESTED));
  }

  /**
   * The replication factors of a rendered configuration. Rendering caps them at the desired number
   * of Units, but more brokers than that are running while a scale-in waits.
   *
   * @param brokers counts the cluster's brokers; called only if a factor was capped
   */
  public static Map<String, String> replicationFactors(Path configuration, IntSupplier brokers) {
    Map<String, String> factors = factors(read(configuration));
    Map<String, String> requested = requestedFactors(configuration);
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

  /**
   * All listed parameters of a rendered configuration. Of synonyms, it has only the one in
   * milliseconds, which alone can be changed dynamically.
   */
  public static Map<String, String> read(Path configuration) {
    Map<String, String> values = defaults();
    values.putAll(PropertiesFile.read(configuration.resolve(MAIN)));
    Optional<String> hours = takeAsMillis(values, "log_retention_hours", HOUR_MS);
    takeAsMillis(values, "log_retention_minutes", MINUTE_MS)
        .or(() -> hours)
        .ifPresent(millis -> values.putIfAbsent("log_retention_ms", millis));
    takeAsMillis(values, "log_roll_hours", HOUR_MS)
        .ifPresent(millis -> values.put("log_roll_ms", millis));
    return values;
  }

  private static Optional<String> takeAsMillis(Map<String, String> values, String name, long unit) {
    return Optional.ofNullable(values.remove(name))
        .map(count -> String.valueOf(Math.max(-1, Long.parseLong(count) * unit)));
  }

  /** Converts listed parameters to Kafka settings, without UPM's own parameters. */
  public static Map<String, String> forServer(Map<String, String> parameters) {
    var settings = new TreeMap<String, String>();
    parameters.forEach((name, value) -> {
      if (!UPM_PARAMETERS.contains(name)) {
        settings.put(name.replace('_', '.'), value);
      }
    });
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
    String excluded = input.parameters().getOrDefault(ExcludedTopics.PARAMETER, "");
    return new ConfigCheck(input, KafkaEngine.DESCRIPTOR.minimum())
        .parameters(PARAMETERS, UnlistedBrokerSettings::check)
        .then(() -> checkSynonyms(listed(input)))
        .then(() -> checkAccess(input))
        .require(admin.matches(USER_NAME), "spec.env.ADM_USER", admin, USER_NAME_REQUIREMENT)
        .require(
            !"".equals(input.parameters().get("log_cleanup_policy")),
            "spec.parameters.log_cleanup_policy",
            "",
            "compact, delete or both")
        .require(
            new ExcludedTopics(excluded).isValid(),
            "spec.parameters." + ExcludedTopics.PARAMETER,
            excluded,
            "names of topics separated by commas, in which * stands for any text, such as logs-*,scratch")
        .problems();
  }

  private static List<Problem> checkSynonyms(Map<String, String> parameters) {
    return SYNONYMS.stream()
        .map(names -> names.stream().filter(parameters::containsKey).toList())
        .filter(given -> given.size() > 1)
        .map(given ->
            new Problem(
                "spec.parameters",
                given.getLast(),
                "only one of %s".formatted(String.join(" and ", given))))
        .toList();
  }

  private static List<Problem> checkAccess(ConfigInput input) {
    Map<String, String> parameters = listed(input);
    SuperuserLimits limits = SuperuserLimits.of(parameters);
    String tlsName = isOn(parameters.getOrDefault(REQUIRE_TLS, "")) ? REQUIRE_TLS : NODE_TLS;
    String tls = parameters.getOrDefault(tlsName, "");
    String everyone =
        UnlistedBrokerSettings.of(input.parameters())
            .getOrDefault("allow.everyone.if.no.acl.found", "");
    String unlimited = "%s, or don't limit the superuser: otherwise any client has its privileges";
    return new ConfigCheck(input, KafkaEngine.DESCRIPTOR.minimum())
        .require(
            !isOn(tls) || input.instance().layout().volumes().containsKey("certificate"),
            "spec.parameters." + tlsName,
            tls,
            "false, because the UnitSet has no certificate; or give it one first")
        .require(
            limits.hasValidNetworks(),
            "spec.parameters." + SuperuserLimits.NETWORKS,
            limits.networks(),
            "addresses or networks such as 10.0.0.0/8, separated by commas")
        .require(
            !limits.any() || requiresSasl(parameters),
            "spec.parameters.require_sasl",
            "false",
            unlimited.formatted("true"))
        .require(
            !limits.any() || !isOn(everyone),
            "spec.parameters.allow.everyone.if.no.acl.found",
            everyone,
            unlimited.formatted("false"))
        .problems();
  }

  /** The user's parameters that the catalog lists, in Kafka's notation. */
  private static Map<String, String> listed(ConfigInput input) {
    var listed = new TreeMap<String, String>();
    PARAMETERS
        .normalize(input.parameters())
        .forEach((name, value) ->
            OpenParameters.findListed(PARAMETERS, name)
                .ifPresent(parameter -> listed.put(name, forKafka(parameter, value))));
    return listed;
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    Instance instance = input.instance();
    Map<String, String> parameters = defaults();
    parameters.keySet().removeAll(RENDERED_IF_SET);
    parameters.putAll(listed(input));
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
    var files = new ArrayList<ConfigFile>();
    for (String name : List.of(MAIN, JVM, "logging.properties", REQUESTED)) {
      files.add(new ConfigFile(name, templates.render(name + ".peb", values), false));
    }
    Map<String, String> unlisted = UnlistedBrokerSettings.of(input.parameters());
    if (!unlisted.isEmpty()) {
      files.add(new ConfigFile(UnlistedBrokerSettings.FILE, PropertiesFile.text(unlisted), false));
    }
    return List.copyOf(files);
  }

  /** Kafka accepts no units, and only one spelling of a boolean. */
  private static String forKafka(Parameter parameter, String value) {
    return switch (parameter.type()) {
      case SIZE ->
          Parameter.bytes(value).map(bytes -> bytes.toBigInteger().toString()).orElse(value);
      case BOOLEAN -> String.valueOf(isOn(value));
      case STRING -> value.strip().replaceAll("\\s+", " ");
      default -> value;
    };
  }

  private static Map<String, String> defaults() {
    var values = new TreeMap<String, String>();
    PARAMETERS.all().forEach(parameter -> values.put(parameter.name(), parameter.defaultValue()));
    values.values().removeIf(String::isEmpty);
    return values;
  }
}
