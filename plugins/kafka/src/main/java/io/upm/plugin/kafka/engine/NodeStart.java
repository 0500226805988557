package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.account.NodeLogins;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.PemStore;
import io.upm.plugin.kit.config.ConfigTemplates;
import io.upm.spi.PluginException;
import io.upm.spi.engine.Port;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** Writes a server's start files to the run directory, and builds its command. */
public record NodeStart(Instance instance, Accounts accounts, ProcessRunner processes) {
  private static final String EMBEDDED = "io/upm/plugin/kafka/embedded/";
  private static final List<String> CLASSES =
      List.of("KafkaLauncher", "KafkaLauncher$Work", "NodeLoginHandler", "NodePrincipals");
  private static final Pattern COLLECTOR =
      Pattern.compile("-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC");
  private static final long STAGGER_MS = 150;
  private static final String UNWRITABLE = "the run directory can't be written to";

  ProcessSpec server(NodePlacement placement) {
    return launch(
        prepare(
            KafkaEngine.roles(instance), placement, new NodeVolumes(instance).logDirs().values()));
  }

  /** Starts a combined node without its broker, so that it opens no log directory. */
  ProcessSpec controllerOnly() {
    return launch(prepare(KafkaEngine.CONTROLLERS, NodePlacement.NONE, onlyMetadata()));
  }

  private List<Path> onlyMetadata() {
    return List.of(new NodeVolumes(instance).metadata());
  }

  /**
   * These options are not in {@code jvm.args}, where a change would require a restart of every
   * running server. The JVM defaults to the serial collector with one processor or less than 2 GiB,
   * and refuses to start if two collectors are selected.
   */
  private ProcessSpec launch(Path properties) {
    var arguments = new ArrayList<String>();
    if (Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
        .map(name -> instance.settings().getOrDefault(name, ""))
        .noneMatch(COLLECTOR.asPredicate())) {
      arguments.add("-XX:+UseG1GC");
    }
    // The image's java.security caches a failed lookup for 10 s, and overrides the system property.
    Path security = instance.layout().run().resolve("java.security");
    FileWork.run(
        UNWRITABLE, () -> Files.writeString(security, "networkaddress.cache.negative.ttl=1\n"));
    arguments.add("-Djava.security.properties=" + security);
    arguments.add("io.upm.plugin.kafka.embedded.KafkaLauncher");
    arguments.add(properties.toString());
    return java(arguments.toArray(String[]::new));
  }

  /** Formats the metadata of a new cluster whose only voter is this node. */
  void formatAsFirstVoter(String cluster) {
    Path properties = prepare(KafkaEngine.roles(instance), NodePlacement.NONE, onlyMetadata());
    ProcessSpec tool =
        java(
            "-XX:TieredStopAtLevel=1",
            "kafka.tools.StorageTool",
            "format",
            "--standalone",
            "--cluster-id=" + cluster,
            "--config=" + properties);
    ProcessRunner.Result result = processes.run(tool, new byte[0], Duration.ofMinutes(10));
    if (!result.succeeded()) {
      throw PluginException.retryable(
          "Kafka failed to format the volume: " + result.output().strip(), null);
    }
  }

  private ProcessSpec java(String... arguments) {
    Layout layout = instance.layout();
    String libraries = instance.settings().getOrDefault("KAFKA_HOME", "/opt/kafka") + "/libs/*";
    var command =
        new ArrayList<>(
            List.of(
                "java",
                "@" + layout.config().resolve(KafkaSettings.JVM),
                "-Dupm.run=" + layout.run(),
                "-cp",
                libraries + ":" + layout.run().resolve("classes")));
    command.addAll(List.of(arguments));
    return new ProcessSpec(command, Map.of(), layout.run());
  }

  private Path prepare(String roles, NodePlacement placement, Collection<Path> logs) {
    Path run = instance.layout().run();
    Optional<CertificateFiles> certificate = LastGoodCertificate.of(instance);
    certificate
        .flatMap(files -> PemStore.write(instance, files))
        .ifPresent(reason -> {
          throw PluginException.retryable(reason, null);
        });
    NodeLogins.write(instance, List.of(accounts));
    Map<String, String> parameters = parameters();
    var values = new HashMap<String, Object>();
    values.put("settings", KafkaSettings.forServer(parameters));
    values.put("id", String.valueOf(KafkaEngine.id(instance)));
    values.put("roles", roles);
    values.put("metadata", new NodeVolumes(instance).metadata().toString());
    values.put("logs", logs.stream().map(Path::toString).collect(Collectors.joining(",")));
    values.put(
        "cleaner", String.valueOf(Math.min(128, KafkaSettings.heapMiB(instance) / 16) << 20));
    values.put("rack", placement.rack());
    values.put("listeners", listeners(roles, placement, certificate.isPresent()));
    values.put(
        "controllers",
        KafkaEngine.controllers(instance).stream()
            .map(host -> host + ":" + KafkaEngine.CONTROLLER.number())
            .collect(Collectors.joining(",")));
    values.put("sasl", "false".equals(parameters.get("require_sasl")) ? "" : "SASL_");
    values.put("admin", instance.user(KafkaEngine.ADMIN));
    values.put("keys", certificate.map(_ -> run.resolve(PemStore.KEYS).toString()).orElse(""));
    String text = new ConfigTemplates(NodeStart.class).render("server.properties.peb", values);
    return FileWork.get(
        UNWRITABLE,
        () -> {
          Files.deleteIfExists(run.resolve(BrokerReadiness.DONE));
          copyClasses(Files.createDirectories(run.resolve("classes").resolve(EMBEDDED)));
          return Files.writeString(run.resolve("server.properties"), text);
        });
  }

  private Map<String, String> parameters() {
    Path configuration = instance.layout().config();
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
  private Map<String, Map<String, String>> listeners(
      String roles, NodePlacement placement, boolean tls) {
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
            (name.endsWith("TLS") && !tls)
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

  private static void copyClasses(Path folder) throws IOException {
    for (String name : CLASSES) {
      try (InputStream code =
          NodeStart.class.getResourceAsStream("/embedded/" + EMBEDDED + name + ".class")) {
        Files.copy(
            Objects.requireNonNull(code, name),
            folder.resolve(name + ".class"),
            StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }
}
