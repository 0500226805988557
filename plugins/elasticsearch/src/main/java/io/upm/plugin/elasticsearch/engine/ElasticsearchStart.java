package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.NodeMode;
import io.upm.plugin.elasticsearch.backup.TestRestoreJobs;
import io.upm.plugin.elasticsearch.config.ElasticsearchConfig;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.config.ServerSettings;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.elasticsearch.live.DynamicSettings;
import io.upm.plugin.elasticsearch.provision.OpenSearchUsers;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.PodAddresses;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the node may start, and writes the configuration directory that the server starts
 * with.
 */
public record ElasticsearchStart(NodeFiles files) {
  /** The action that lets a node start after its cluster has lost its quorum. */
  public static final String RECOVER_ACTION = "recover";

  /**
   * Matches the image's JVM options that write to its read-only file system or set the heap size.
   */
  private static final String REPLACED_JVM_OPTIONS = ".*(-Xlog|-Xm[sx]|HeapDump|ErrorFile).*";

  private static final String LOGGING =
      """
      status = error
      appender.console.type = Console
      appender.console.name = console
      appender.console.layout.type = PatternLayout
      appender.console.layout.pattern = [%d{ISO8601}][%p][%c{1}] [%node_name]%marker %m%n
      rootLogger.level = info
      rootLogger.appenderRef.console.ref = console
      # Without a master, each of the agent's probes would log a stack trace.
      logger.rest.name = rest.suppressed
      logger.rest.level = warn
      logger.rest.filter.probe.type = RegexFilter
      logger.rest.filter.probe.regex = .*/_cluster/state/version,master_node,nodes.*
      logger.rest.filter.probe.onMatch = DENY
      logger.rest.filter.probe.onMismatch = NEUTRAL
      # Each deprecation is logged once, and sent to the client.
      appender.once.type = Console
      appender.once.name = once
      appender.once.layout.type = PatternLayout
      appender.once.layout.pattern = [%d{ISO8601}][DEPRECATION][%c{1}] [%node_name] %m%n
      appender.once.filter.limit.type = RateLimitingFilter
      appender.client.type = HeaderWarningAppender
      appender.client.name = client
      logger.deprecation.name = org.elasticsearch.deprecation
      logger.deprecation.level = info
      logger.deprecation.additivity = false
      logger.deprecation.appenderRef.once.ref = once
      logger.deprecation.appenderRef.client.ref = client
      """;

  /** Returns why the node must not start now. */
  Optional<String> startBlocker() {
    Instance instance = files.instance();
    // An uninitialized volume is not blocked: the agent calls this before it initializes the
    // volume, and the topology manager only admits an initialized one.
    if (VolumeState.read(instance).isPresent() && StartPermit.read(instance).isEmpty()) {
      return Optional.of(
          NodeMode.of(instance.mode()) == NodeMode.STANDALONE
              ? "Several units must form one cluster. Set spec.topology.mode to cluster"
              : "The node waits until its ElasticsearchCluster admits it");
    }
    return new NodeDataVersion(files)
        .read()
        .filter(dataVersion -> dataVersion.compareTo(instance.version()) > 0)
        .map(dataVersion ->
            "Version %s has upgraded this volume, and there is no downgrade. Set spec.version to %s"
                .formatted(dataVersion, dataVersion));
  }

  public void writeConfiguration() {
    Instance instance = files.instance();
    Optional<StartPermit> permit = StartPermit.read(instance);
    boolean bootstraps =
        permit.filter(StartPermit::bootstrap).isPresent()
            && VolumeState.read(instance).filter(VolumeState::isEmpty).isPresent();
    var conditions =
        new ServerSettings.StartConditions(
            permit.map(StartPermit::zone).orElse(StartPermit.NO_ZONE),
            NodeRoles.of(files).chooseForStart(),
            bootstraps,
            MaxMapCount.ofThisNode().isSufficient(),
            hostName(),
            PodAddresses.ofThisPod().ifIpv6Only());
    FileWork.run(
        "The server's directories can't be created",
        () -> {
          for (Path folder :
              List.of(files.config(""), files.run("tmp"), files.run("logs"), files.data())) {
            OwnerOnly.directory(folder);
          }
          copyPluginConfiguration();
          new UserFiles(files).install();
          new UserFiles(files).linkTokens(System.getenv());
        });
    var settings =
        new TreeMap<>(ServerSettings.of(instance, conditions, DynamicSettings.prepareStart(files)));
    settings.putAll(
        TestRestoreJobs.startSettings(instance.identity().set(), files.distribution().home()));
    FlatFile.write(files.serverSettings(), settings);
    FlatFile.writeText(files.config("jvm.options"), jvmOptions());
    FlatFile.writeText(
        files.config("log4j2.properties"),
        LOGGING.replace("elasticsearch", files.distribution().program()));
    if (Distribution.isOpenSearch(instance)) {
      OpenSearchUsers.writeInitialConfiguration(files);
    }
  }

  /**
   * Returns the Pod's DNS name if {@code /etc/hosts} has it. The server must resolve the name at
   * startup, which may be before DNS knows the new Pod.
   */
  private Optional<String> hostName() {
    String prefix =
        files.instance().identity().unit()
            + "."
            + files.instance().identity().set()
            + "-headless-svc.";
    return Stream.of(FlatFile.readText(Path.of("/etc/hosts")).split("\\s+", -1))
        .filter(name -> name.startsWith(prefix))
        .findFirst();
  }

  /**
   * Copies the image's configuration directory, because the server's plugins read their own files
   * from it.
   */
  private void copyPluginConfiguration() throws IOException {
    Path original = files.distribution().home().resolve("config");
    if (!Files.isReadable(original)) {
      return;
    }
    try (Stream<Path> all = Files.walk(original)) {
      for (Path file : all.filter(Files::isRegularFile).filter(Files::isReadable).toList()) {
        Path copy = files.config(original.relativize(file).toString());
        if (Files.notExists(copy) && !copy.equals(files.serverSettings())) {
          OwnerOnly.write(copy, Files.readAllBytes(file));
        }
      }
    }
  }

  private String jvmOptions() {
    String prefix = files.distribution().variablePrefix().toLowerCase(Locale.ROOT);
    Stream<String> original =
        FlatFile.readText(files.distribution().home().resolve("config/jvm.options"))
            .lines()
            .filter(line -> !line.matches(REPLACED_JVM_OPTIONS));
    Stream<String> own =
        Stream.of(
            "-XX:ErrorFile=" + files.run("logs/crash.log"),
            "-XX:+ExitOnOutOfMemoryError",
            new UserFiles(files).tokenOption(),
            // By default, addresses are cached for a minute. That is too long, because a new Pod
            // has a new address.
            "-D%s.networkaddress.cache.ttl=2".formatted(prefix),
            "-D%s.networkaddress.cache.negative.ttl=1".formatted(prefix),
            FlatFile.readText(
                files.instance().layout().config().resolve(ElasticsearchConfig.HEAP_FILE)));
    return Stream.concat(original, own).collect(Collectors.joining("\n"));
  }
}
