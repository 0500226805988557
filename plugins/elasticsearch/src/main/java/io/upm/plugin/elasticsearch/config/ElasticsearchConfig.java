package io.upm.plugin.elasticsearch.config;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.NodeMode;
import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks and renders the parameters and the heap size. {@link ServerSettings} adds the other
 * settings at each start.
 */
public final class ElasticsearchConfig implements ConfigRenderer {
  public static final ParameterCatalog PARAMETERS =
      ParameterCatalog.of(ParameterTable.read(ElasticsearchConfig.class));
  public static final String HEAP_FILE = "heap.options";
  public static final String USER_NAME = "[A-Za-z0-9][A-Za-z0-9._@-]{0,127}";
  public static final String USER_NAME_WORDS =
      "up to 128 letters, digits, dots, dashes, underscores and @";

  /** This parameter is UPM's own. The server never gets it. */
  public static final String REQUIRE_TLS = "require_tls";

  private static final String PARAMETERS_FILE = "parameters.json";

  /** This much memory is left for the agent and the server's launcher. */
  private static final long RESERVED_MIB = 256;

  /** With a larger heap, the JVM may not use compressed object pointers. */
  private static final long MAX_HEAP_MIB = 30 * 1024;

  /** Returns the parameters that are settings of the server. */
  public static SortedMap<String, String> read(Path configuration) {
    SortedMap<String, String> settings = readAll(configuration);
    settings.remove(REQUIRE_TLS);
    return settings;
  }

  /** Returns all parameters, including UPM's own. */
  public static SortedMap<String, String> readAll(Path configuration) {
    return FlatFile.read(configuration.resolve(PARAMETERS_FILE));
  }

  /** Whether these parameters turn TLS off for HTTP. */
  public static boolean disablesTls(Map<String, String> parameters) {
    String name = ServerSettings.HTTP_TLS;
    return serverValue(name, parameters.getOrDefault(name, "")).equals("false");
  }

  /**
   * Converts a value to the server's spelling. UPM passes YAML's booleans as ON and OFF, but the
   * server accepts only true and false.
   */
  public static String serverValue(String name, String value) {
    String text = value.strip();
    if (name.startsWith("logger.")) {
      // YAML reads the level OFF as a boolean.
      return text.equals("false") ? "OFF" : text;
    }
    return text.matches("ON|(?i)true") ? "true" : text.matches("OFF|(?i)false") ? "false" : text;
  }

  @Override
  public List<Problem> check(ConfigInput input) {
    Instance instance = input.instance();
    String admin = instance.user(ElasticsearchEngine.ADMIN);
    String configuredCluster = ElasticsearchEngine.configuredCluster(instance.settings());
    NodeMode mode = NodeMode.of(instance.mode());
    boolean joins =
        !configuredCluster.isEmpty() && !configuredCluster.equals(instance.identity().set());
    return new ConfigCheck(input, ElasticsearchEngine.DESCRIPTOR.minimum())
        .parameters(PARAMETERS, _ -> checkParameters(input, mode))
        .require(
            admin.matches(USER_NAME) && !admin.equals(SetGroup.OPERATOR_NAME),
            "spec.env.ADM_USER",
            admin,
            USER_NAME_WORDS + ", but not " + SetGroup.OPERATOR_NAME)
        .require(
            joins
                ? configuredCluster.matches(ElasticsearchEngine.SET_NAME)
                : mode.isMasterEligible(),
            "spec.env." + ElasticsearchEngine.CLUSTER_VARIABLE,
            configuredCluster,
            "the name of the UnitSet in this namespace that has the cluster's master-eligible nodes")
        .problems();
  }

  private static List<Problem> checkParameters(ConfigInput input, NodeMode mode) {
    var problems = new ArrayList<Problem>();
    Map<String, String> parameters = PARAMETERS.normalize(input.parameters());
    parameters.keySet().stream()
        .filter(name -> !name.equals(REQUIRE_TLS))
        .forEach(name ->
            ParameterNames.refusal(name)
                .ifPresent(allowed -> problems.add(new Problem("spec.parameters", name, allowed))));
    if (disablesTls(parameters)
        && typedValue(REQUIRE_TLS, parameters.getOrDefault(REQUIRE_TLS, "")).equals("true")) {
      problems.add(
          new Problem(
              "spec.parameters." + ServerSettings.HTTP_TLS,
              "false",
              "leave it out while require_tls is on"));
    }
    String roles = parameters.get(ServerSettings.ROLES);
    if (roles != null && mode != NodeMode.STANDALONE) {
      RoleNames.refusal(roles, input.instance())
          .ifPresent(allowed ->
              problems.add(new Problem("spec.parameters." + ServerSettings.ROLES, roles, allowed)));
    }
    return problems;
  }

  @Override
  public List<String> warnings(ConfigInput input, long dataVolumeBytes) {
    return Stream.concat(
            modeWarnings(input.instance()).stream(), heapWarning(input.instance()).stream())
        .toList();
  }

  private static Optional<String> heapWarning(Instance instance) {
    String variable = Distribution.of(instance.version()).variablePrefix() + "_JAVA_OPTS";
    long limit = instance.limits().memoryMiB();
    return Stream.of(instance.settings().getOrDefault(variable, "").split("\\s+", -1))
        .filter(option -> option.startsWith("-Xmx"))
        .filter(option ->
            limit > 0
                && Parameter.bytes(option.replace("-Xmx", ""))
                    .filter(heap -> heap.longValue() >> 20 > limit - RESERVED_MIB)
                    .isPresent())
        .findFirst()
        .map(option ->
            "spec.env.%s has %s, but the memory limit is %s MiB: the server will be killed for lack of memory. Remove the option, and UPM sizes the heap"
                .formatted(variable, option, limit));
  }

  private static List<String> modeWarnings(Instance instance) {
    NodeMode mode = NodeMode.of(instance.mode());
    if (mode == NodeMode.STANDALONE
        && !ElasticsearchEngine.configuredCluster(instance.settings()).isEmpty()) {
      return List.of(
          "spec.env.ES_CLUSTER has no effect without spec.topology.mode: this node forms a cluster of its own");
    }
    return mode.isMasterEligible() && instance.peers().size() == 2
        ? List.of(
            "spec.units is 2: a cluster needs three master-eligible nodes to stay available when one stops")
        : List.of();
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    var parameters = new TreeMap<>(PARAMETERS.normalize(input.parameters()));
    parameters.replaceAll(ElasticsearchConfig::typedValue);
    long memory = input.instance().limits().memoryMiB();
    long heap = memory == 0 ? 1024 : Math.min(MAX_HEAP_MIB, (memory - RESERVED_MIB) / 2);
    return List.of(
        new ConfigFile(PARAMETERS_FILE, JsonValue.write(parameters), false),
        new ConfigFile(HEAP_FILE, "-Xms%sm\n-Xmx%sm\n".formatted(heap, heap), false));
  }

  private static String typedValue(String name, String value) {
    return switch (PARAMETERS.find(name).orElseThrow().type()) {
      case BOOLEAN -> String.valueOf(value.matches("(?i)on|true|1"));
      case SIZE -> Parameter.bytes(value).orElseThrow().toPlainString() + "b";
      case ENUMERATION -> value.toLowerCase(Locale.ROOT);
      default -> serverValue(name, withoutBrackets(value));
    };
  }

  /**
   * Converts {@code [a, b]} to {@code a,b}. A parameter can't be a YAML list, so users write one as
   * a string. The server accepts only comma-separated values or strict JSON.
   */
  private static String withoutBrackets(String value) {
    String text = value.strip();
    return text.matches("\\[[^\"\\[\\]]+]")
        ? text.substring(1, text.length() - 1).replaceAll("[\\s']", "")
        : text;
  }
}
