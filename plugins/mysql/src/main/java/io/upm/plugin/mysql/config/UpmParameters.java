package io.upm.plugin.mysql.config;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.config.PlainSettings;
import io.upm.plugin.kit.config.SecretReferences;
import io.upm.plugin.kit.metric.CustomMetrics;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The parameters that UPM implements itself. They have their own files, next to {@code my.cnf}. */
public final class UpmParameters {
  public static final String REQUIRE_TLS = "require_tls";
  public static final String SECURE_TRANSPORT = "require_secure_transport";
  public static final String SUPERUSER_NETWORKS = "superuser_networks";

  /** It isn't in {@code my.cnf}, because all members have to change at once. */
  public static final String GROUP_STACK = "group_replication_communication_stack";

  public static final String INIT_SQL_FILE = "init.sql";

  private static final String INIT_SQL = "init_sql";
  private static final String METRICS_FILE = "metrics.sql";
  private static final String FILE = "upm.conf";
  private static final String FIELD = "spec.parameters.";

  static final Set<String> NAMES =
      Set.of(REQUIRE_TLS, SUPERUSER_NETWORKS, GROUP_STACK, INIT_SQL, CustomMetrics.PARAMETER);

  private UpmParameters() {}

  static List<Problem> check(ConfigInput input) {
    Map<String, String> values = input.parameters();
    var problems = new ArrayList<>(CustomMetrics.check(values));
    SecretReferences.check(INIT_SQL, values.getOrDefault(INIT_SQL, "")).ifPresent(problems::add);
    String tls = values.getOrDefault(REQUIRE_TLS, "");
    if (isOn(tls) && !input.instance().layout().volumes().containsKey("certificate")) {
      problems.add(
          new Problem(
              FIELD + REQUIRE_TLS,
              tls,
              "off, because the UnitSet has no certificate; set spec.tls.enabled to true first"));
    }
    String transport = values.get(SECURE_TRANSPORT);
    if (!tls.isEmpty() && transport != null && isOn(tls) != isOn(transport)) {
      problems.add(
          new Problem(
              FIELD + SECURE_TRANSPORT, transport, "leave it out, and set require_tls instead"));
    }
    String networks = values.getOrDefault(SUPERUSER_NETWORKS, "all");
    if (parseNetworks(networks).isEmpty()) {
      problems.add(
          new Problem(
              FIELD + SUPERUSER_NETWORKS,
              networks,
              "all, none, or a comma-separated list of IPv4 networks such as 10.1.0.0/16"));
    }
    return problems;
  }

  /** Returns the options of the server that the parameters stand for. */
  static Map<String, String> toServerOptions(Map<String, String> parameters) {
    var options = new TreeMap<>(parameters);
    options.keySet().removeAll(NAMES);
    if (isOn(parameters.getOrDefault(REQUIRE_TLS, ""))) {
      options.put(SECURE_TRANSPORT, "ON");
    }
    return options;
  }

  /** Renders no file if none of the parameters is set. */
  static List<ConfigFile> render(Map<String, String> parameters) {
    var files = new ArrayList<ConfigFile>();
    var own = new TreeMap<>(parameters);
    own.keySet().retainAll(NAMES);
    String script = own.remove(INIT_SQL);
    if (script != null && !script.isBlank()) {
      files.add(new ConfigFile(INIT_SQL_FILE, script + "\n", true));
      own.put(INIT_SQL, INIT_SQL_FILE);
    }
    String queries = own.remove(CustomMetrics.PARAMETER);
    if (queries != null) {
      files.add(new ConfigFile(METRICS_FILE, queries + "\n", false));
      own.put(CustomMetrics.PARAMETER, METRICS_FILE);
    }
    if (!own.isEmpty()) {
      files.add(new ConfigFile(FILE, PlainSettings.render(own), false));
    }
    return files;
  }

  /** Returns the networks that the active configuration allows the administrator to log in from. */
  public static List<AllowedNetwork> superuserNetworks(Instance instance) {
    return parseNetworks(configured(instance, SUPERUSER_NETWORKS).orElse("all")).orElseThrow();
  }

  /** Returns a parameter of the active configuration. */
  public static Optional<String> configured(Instance instance, String name) {
    return configuredIn(instance.layout().config(), name);
  }

  /** Returns the change of the desired stack between two configurations. */
  public static Optional<ParameterChange> groupStackChange(Path before, Path after) {
    String one = configuredIn(before, GROUP_STACK).orElse("");
    String other = configuredIn(after, GROUP_STACK).orElse("");
    return one.equalsIgnoreCase(other)
        ? Optional.empty()
        : Optional.of(new ParameterChange(GROUP_STACK, one, other, Impact.DYNAMIC));
  }

  private static Optional<String> configuredIn(Path configuration, String name) {
    Path file = configuration.resolve(FILE);
    Map<String, String> own = Files.exists(file) ? PlainSettings.read(file) : Map.of();
    return Optional.ofNullable(own.get(name));
  }

  /** Returns the queries of the active configuration. */
  public static String customMetrics(Instance instance) {
    Path file = instance.layout().config().resolve(METRICS_FILE);
    return Files.exists(file)
        ? FileWork.get(METRICS_FILE + " can't be read", () -> Files.readString(file))
        : "";
  }

  /** Returns empty if the text is invalid. */
  static Optional<List<AllowedNetwork>> parseNetworks(String text) {
    String value = text.strip().toLowerCase(Locale.ROOT);
    if (value.equals("none")) {
      return Optional.of(List.of());
    }
    List<Optional<AllowedNetwork>> networks =
        Stream.of(value.split("[,\\s]+", -1))
            .map(word ->
                word.equals("all") ? Optional.of(AllowedNetwork.ALL) : AllowedNetwork.parse(word))
            .toList();
    return networks.contains(Optional.empty())
        ? Optional.empty()
        : Optional.of(networks.stream().flatMap(Optional::stream).distinct().toList());
  }

  private static boolean isOn(String value) {
    return value.strip().matches("(?i)on|yes|true|1");
  }
}
