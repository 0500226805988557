package io.upm.plugin.zookeeper.config;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.plugin.kit.config.ConfigTemplates;
import io.upm.plugin.kit.config.OctalNumbers;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.Port;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Renders ZooKeeper's configuration files. They don't list the ensemble's members, which change
 * without a restart.
 */
public final class ZookeeperConfig implements ConfigRenderer {
  public static final String MAIN = "zoo.cfg";
  public static final String REQUIRE_TLS = "require_tls";
  public static final String QUORUM_TLS = "quorum_tls";

  /** The connection factory that {@code require_tls} selects. The plugin supplies it at a start. */
  public static final String LOOPBACK_FACTORY =
      "org.apache.zookeeper.server.UpmLoopbackCnxnFactory";

  public static final ParameterCatalog PARAMETERS =
      ParameterCatalog.of(ParameterTable.read(ZookeeperConfig.class));

  private static final String JVM = "jvm.args";
  static final List<String> FILES = List.of(MAIN, JVM, "java.security", "logback.xml");
  private static final String MIN_SESSION_TIMEOUT = "min_session_timeout";
  private static final String MAX_SESSION_TIMEOUT = "max_session_timeout";
  private static final String CLIENT_AUTH = "ssl.clientAuth";
  private static final String NEEDS_CERTIFICATE =
      "off, unless the set has a certificate: set spec.tls.enabled, spec.certificateSecret or spec.certificateProfile";
  private static final long HEAP_WITHOUT_LIMIT_MIB = 1024;

  /** The numbers that {@code zoo.cfg} has itself, instead of passing them on as properties. */
  private static final String ALWAYS_DECIMAL =
      "tick_time|(init|sync)_limit|autopurge_.*|max_client_cnxns|(min|max)_session_timeout"
          + "|clientPortListenBacklog|connectToLearnerMasterLimit";

  /** A session id contains the server id in one byte, and the two highest values are reserved. */
  private static final int MAX_UNITS = 254;

  private final ConfigTemplates templates = new ConfigTemplates(ZookeeperConfig.class);

  /** Advises what to write instead of a name from {@code zoo.cfg}. */
  public static Optional<String> insteadOf(String name) {
    return ZookeeperReservedSettings.hint(PARAMETERS, name);
  }

  /** ZooKeeper reads most of its system properties with {@code Integer.getInteger}. */
  public static List<Problem> misread(Map<String, String> values) {
    return new TreeMap<>(values)
        .entrySet().stream()
            .filter(entry -> entry.getValue().strip().matches("-?\\d+"))
            .filter(entry ->
                PARAMETERS.find(entry.getKey()).stream()
                    .noneMatch(parameter -> parameter.name().matches(ALWAYS_DECIMAL)))
            .flatMap(
                entry -> OctalNumbers.possiblyMisread(entry.getKey(), entry.getValue()).stream())
            .toList();
  }

  /** Returns the folder on the server's class path for classes that the plugin supplies. */
  public static Path classes(Instance instance) {
    return instance.layout().run().resolve("classes");
  }

  /** Returns the image's folder with the server's jars. */
  public static Path libraries(Instance instance) {
    return Path.of(home(instance) + "/lib");
  }

  /** The command for a ZooKeeper program with the server's heap size and settings. */
  public static ProcessSpec java(Instance instance, String... arguments) {
    Layout layout = instance.layout();
    var command =
        new ArrayList<>(
            List.of(
                "java",
                "@" + layout.config().resolve(JVM),
                "-cp",
                libraries(instance) + "/*:" + classes(instance)));
    command.addAll(List.of(arguments));
    return new ProcessSpec(command, Map.of(), layout.run());
  }

  /** Half of the memory limit. */
  public static long heapMiB(Instance instance) {
    long memory = instance.limits().memoryMiB();
    return memory == 0 ? HEAP_WITHOUT_LIMIT_MIB : memory / 2;
  }

  /**
   * Refuses data with a transaction that the server couldn't read.
   *
   * @param holder what has the transaction, for the message
   */
  public static void requireBuffer(Instance instance, long transactionBytes, String holder) {
    long buffer = maxBuffer(instance);
    // A server reads up to twice the size that it accepts from clients (jute.maxbuffer.extrasize).
    if (transactionBytes > 2 * buffer) {
      throw PluginException.user(
          ("the UnitSet's parameter jute_maxbuffer is %s, and %s has a larger"
                  + " transaction: raise it to at least %s")
              .formatted(buffer, holder, transactionBytes));
    }
  }

  /** The {@code jute_maxbuffer} that the server starts with next. */
  private static long maxBuffer(Instance instance) {
    String option = "-Djute.maxbuffer=";
    return FileWork.get(
            "the configuration can't be read",
            () -> Files.readAllLines(instance.layout().config().resolve(JVM)))
        .stream()
        .filter(line -> line.startsWith(option))
        .mapToLong(line -> Long.parseLong(line.substring(option.length())))
        .findFirst()
        .orElseThrow();
  }

  /** Finds the installation. A custom image may have another version or another path. */
  private static String home(Instance instance) {
    String[] found =
        new java.io.File("/").list((_, name) -> name.matches("apache-zookeeper-.*-bin"));
    String directory =
        found != null && found.length == 1
            ? found[0]
            : "apache-zookeeper-%s-bin".formatted(instance.version());
    return instance.settings().getOrDefault("ZOOKEEPER_HOME", "/" + directory);
  }

  @Override
  public List<Problem> check(ConfigInput input) {
    Instance instance = input.instance();
    ConfigCheck check =
        new ConfigCheck(input, ZookeeperEngine.DESCRIPTOR.minimum())
            .parameters(PARAMETERS, _ -> List.of())
            .then(() -> NativeSettings.of(input.parameters()).problems())
            .then(() -> checkRequireTls(instance, values(input)))
            .then(() -> checkSessionTimeouts(values(input)))
            .then(() -> checkQuorumTls(instance, String.valueOf(values(input).get(QUORUM_TLS))))
            .require(
                instance.peers().size() <= MAX_UNITS,
                "spec.units",
                instance.peers().size(),
                "at most " + MAX_UNITS);
    for (Account account : ZookeeperEngine.DESCRIPTOR.accounts()) {
      String user = instance.user(account);
      check.require(
          user.matches("[A-Za-z0-9_.-]+"),
          "spec.env." + account.variable(),
          user,
          "letters, digits, dots, dashes and underscores");
    }
    for (Port port : List.of(ZookeeperEngine.QUORUM, ZookeeperEngine.ELECTION)) {
      int number = ZookeeperEngine.port(instance, port);
      check.require(
          number == port.number(), "port " + port.name(), number, String.valueOf(port.number()));
    }
    return check.problems();
  }

  private static List<Problem> checkQuorumTls(Instance instance, String tls) {
    return tls.equals("off") || hasCertificate(instance)
        ? List.of()
        : List.of(new Problem("spec.parameters.quorum_tls", tls, NEEDS_CERTIFICATE));
  }

  private static List<Problem> checkRequireTls(Instance instance, Map<String, Object> values) {
    String required = String.valueOf(values.get(REQUIRE_TLS));
    if (!NativeSettings.isTrue(required)) {
      return List.of();
    }
    if (!hasCertificate(instance)) {
      return List.of(new Problem("spec.parameters." + REQUIRE_TLS, required, NEEDS_CERTIFICATE));
    }
    String clientAuth = String.valueOf(values.get(CLIENT_AUTH));
    return clientAuth.equalsIgnoreCase("need")
        ? List.of(
            new Problem(
                "spec.parameters." + CLIENT_AUTH,
                clientAuth,
                "none or want while require_tls is on, because UPM has no client certificate"))
        : List.of();
  }

  private static boolean hasCertificate(Instance instance) {
    return instance.layout().volumes().containsKey("certificate");
  }

  @Override
  public List<String> warnings(ConfigInput input, long dataVolumeBytes) {
    return NativeSettings.of(input.parameters()).warnings();
  }

  private static List<Problem> checkSessionTimeouts(Map<String, Object> values) {
    long shortest = number(values, MIN_SESSION_TIMEOUT);
    long longest = number(values, MAX_SESSION_TIMEOUT);
    return shortest <= longest
        ? List.of()
        : List.of(
            new Problem(
                "spec.parameters." + MAX_SESSION_TIMEOUT,
                "" + longest,
                "at least %s, which is %s".formatted(MIN_SESSION_TIMEOUT, shortest)));
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    Instance instance = input.instance();
    long heap = heapMiB(instance);
    Map<String, Object> values = values(input);
    values.put("heap", String.valueOf(heap));
    // A snapshot is as large as the data, so a larger heap allows more log between two snapshots.
    values.put("log_kib", String.valueOf(Math.clamp(heap / 4, 256, 4096) * 1024L));
    values.put("given", new TreeMap<>(PARAMETERS.normalize(input.parameters())));
    values.put("admin", instance.user(ZookeeperEngine.ADMIN));
    values.put("config", instance.layout().config().toString());
    values.put("run", instance.layout().run().toString());
    NativeSettings settings = NativeSettings.of(input.parameters());
    String factory =
        NativeSettings.isTrue(String.valueOf(values.get(REQUIRE_TLS)))
            ? "serverCnxnFactory=" + LOOPBACK_FACTORY + "\n"
            : "";
    Map<String, String> appended =
        Map.of(MAIN, settings.properties() + factory, JVM, settings.jvmOptions());
    return FILES.stream()
        .map(name ->
            new ConfigFile(
                name,
                templates.render(name + ".peb", values) + appended.getOrDefault(name, ""),
                false))
        .toList();
  }

  private static Map<String, Object> values(ConfigInput input) {
    var values = new HashMap<String, Object>();
    PARAMETERS.all().forEach(parameter -> values.put(parameter.name(), parameter.defaultValue()));
    values.putAll(PARAMETERS.normalize(input.parameters()));
    long tick = number(values, "tick_time");
    values.replace(MIN_SESSION_TIMEOUT, "0", String.valueOf(2 * tick));
    values.replace(MAX_SESSION_TIMEOUT, "0", String.valueOf(20 * tick));
    return values;
  }

  private static long number(Map<String, Object> values, String name) {
    return Long.parseLong(String.valueOf(values.get(name)));
  }
}
