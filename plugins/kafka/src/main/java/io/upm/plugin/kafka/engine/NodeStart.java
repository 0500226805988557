package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.account.NodeLogins;
import io.upm.plugin.kafka.client.NodeProtocol;
import io.upm.plugin.kafka.config.KafkaRevisedDefaults;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kafka.config.PropertiesFile;
import io.upm.plugin.kafka.config.UnlistedBrokerSettings;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.PemStore;
import io.upm.spi.PluginException;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes a server's start files to the run directory, and builds its command. */
public record NodeStart(Instance instance, Accounts accounts, ProcessRunner processes) {
  private static final String EMBEDDED = "io/upm/plugin/kafka/embedded/";
  private static final List<String> CLASSES =
      List.of(
          "ImageInfo",
          "KafkaLauncher",
          "KafkaLauncher$Work",
          "NodeLoginHandler",
          "NodePrincipals",
          "ClientPrincipals",
          "NodeTlsEngines",
          "NodeTlsEngines$Peers",
          "SettingsCheck");
  private static final Pattern COLLECTOR =
      Pattern.compile("-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC");

  private static final String PROPERTIES = "server.properties";
  private static final String UNWRITABLE = "the run directory can't be written to";

  ProcessSpec server(NodePlacement placement) {
    return launch(
        prepare(
            KafkaEngine.roles(instance), placement, new NodeVolumes(instance).logDirs().values()));
  }

  /** The last start's broker session timeout in milliseconds, if it is below Kafka's default. */
  Optional<String> shortSessionTimeout() {
    return Optional.ofNullable(
            PropertiesFile.read(instance.layout().run().resolve(PROPERTIES))
                .get("broker.session.timeout.ms"))
        .filter(millis -> millis.matches("\\d{1,9}"))
        .filter(millis -> Long.parseLong(millis) < KafkaRevisedDefaults.SESSION_TIMEOUT_MS);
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

    var command =
        new ArrayList<>(
            List.of(
                "java",
                "@" + layout.config().resolve(KafkaSettings.JVM),
                "-Dupm.run=" + layout.run(),
                "-cp",
                classPath(layout.run())));
    command.addAll(List.of(arguments));
    return new ProcessSpec(command, Map.of(), layout.run());
  }

  /**
   * Returns the command that checks a configuration with Kafka's own code. It costs a JVM start, so
   * there is none if UPM's catalog has checked every parameter that the user has set.
   */
  Optional<ProcessSpec> check(Path candidate) {
    return KafkaRevisedDefaults.containsAll(UnlistedBrokerSettings.read(candidate))
        ? Optional.empty()
        : Optional.of(checkAll(candidate));
  }

  /** Returns the command of {@link #check}, whatever the parameters are. */
  ProcessSpec checkAll(Path candidate) {
    Path run = instance.layout().run();
    if (Files.notExists(run.resolve(PemStore.KEYS))) {
      installCertificate();
    }
    String text =
        new ServerProperties(instance, candidate, KafkaEngine.roles(instance), NodePlacement.NONE)
            .text(onlyMetadata(), NodeProtocol.PLAINTEXT);
    // A running server may still load classes from its own folder.
    Path folder = run.resolve("check");
    Path properties = write(folder, text);
    var command =
        new ArrayList<>(
            List.of(
                "java",
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Dupm.run=" + run,
                "-cp",
                classPath(folder),
                "io.upm.plugin.kafka.embedded.SettingsCheck",
                properties.toString()));
    command.addAll(UnlistedBrokerSettings.read(candidate).keySet());
    return new ProcessSpec(command, Map.of(), run);
  }

  /**
   * Returns a command that describes the image. It has the server's JVM options, but a small heap.
   */
  ProcessSpec imageInfo() {
    write(instance.layout().run(), "");
    return java("-Xms16m", "-Xmx64m", "io.upm.plugin.kafka.embedded.ImageInfo");
  }

  private String classPath(Path folder) {
    return libraries(instance) + "/*:" + folder.resolve("classes");
  }

  static Path libraries(Instance instance) {
    return Path.of(instance.settings().getOrDefault("KAFKA_HOME", "/opt/kafka") + "/libs");
  }

  /** Writes the certificate to the run directory, and settles the protocol between nodes. */
  NodeProtocol prepareTransport() {
    installCertificate();
    return new NodeEncryption(instance).settle();
  }

  private void installCertificate() {
    LastGoodCertificate.of(instance)
        .flatMap(files -> PemStore.write(instance, files))
        .ifPresent(reason -> {
          throw PluginException.retryable(reason, null);
        });
  }

  private Path prepare(String roles, NodePlacement placement, Collection<Path> logs) {
    Path run = instance.layout().run();
    NodeProtocol protocol = prepareTransport();
    NodeLogins.write(instance, List.of(accounts));
    var properties = new ServerProperties(instance, instance.layout().config(), roles, placement);
    OutdatedReplicas.recordStart(
        instance,
        Objects.requireNonNull(properties.parameters().get(KafkaSettings.DEFAULT_FACTOR)));
    FileWork.run(UNWRITABLE, () -> Files.deleteIfExists(run.resolve(BrokerReadiness.DONE)));
    return write(run, properties.text(logs, protocol));
  }

  /**
   * Writes the properties and UPM's classes to a folder, and returns the path of the properties.
   */
  private static Path write(Path folder, String properties) {
    return FileWork.get(
        UNWRITABLE,
        () -> {
          copyClasses(Files.createDirectories(folder.resolve("classes").resolve(EMBEDDED)));
          return Files.writeString(folder.resolve(PROPERTIES), properties);
        });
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
