package io.upm.plugin.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.elasticsearch.action.IndexUpgradeCheck;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.kit.Directories;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.ProcessRunner;
import io.upm.testkit.engine.BenchContext;
import io.upm.testkit.engine.EngineBox;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Stands in for a node's agent. It never probes, so the node's start records nothing else. */
public final class ContainerNode implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private record Agent(ProcessRunner processes, Accounts accounts, Clock clock)
      implements AgentContext {}

  private final ElasticsearchPlugin plugin = new ElasticsearchPlugin();
  final EngineBox box;
  final Instance instance;
  private final BenchContext context;
  final EngineLifecycle lifecycle;

  public ContainerNode(String image, long memoryLimit) throws Exception {
    box = new EngineBox(image, "java", 1024, plugin.descriptor());
    Path root = box.root();
    instance =
        new Instance(
            new Instance.Identity("shop", "search", "search-0", 0, box.address()),
            LocalImages.version(image),
            NodeMode.STANDALONE.text(),
            new Limits(memoryLimit, 1000),
            new Layout(
                root.resolve("DATA_MOUNT"),
                root.resolve("config"),
                root.resolve("run"),
                Map.of(SetGroup.VOLUME, writeClusterSecret(root))),
            Map.of(),
            Map.of(ElasticsearchEngine.HTTP.name(), box.port()),
            List.of());
    context =
        new BenchContext(
            instance, Map.of(instance.user(ElasticsearchEngine.ADMIN), "a-long-password"), box);
    lifecycle = plugin.lifecycle(new Agent(box, context.accounts(), Clock.systemUTC()));
  }

  private static Path writeClusterSecret(Path root) throws Exception {
    TestCertificate certificate = TestCertificate.make(root);
    return writeClusterSecret(root, certificate, certificate);
  }

  static Path writeClusterSecret(Path root, TestCertificate member, TestCertificate ofOperator)
      throws Exception {
    Path secret = root.resolve("secret");
    ofOperator.write(secret);
    var operator = new StringBuilder("operator-token");
    for (String file : List.of("ca.crt", "tls.crt", "tls.key")) {
      operator.append(',');
      operator.append(Files.readString(secret.resolve(file)).replaceAll("-.*-|\n", ""));
    }
    member.write(secret);
    Files.writeString(secret.resolve(SetGroup.OPERATOR), operator);
    Files.writeString(secret.resolve(SetGroup.CLIENT_TOKEN), "client-token");
    return secret;
  }

  private void configure(Map<String, String> parameters) throws IOException {
    Path config = Files.createDirectories(instance.layout().config());
    for (ConfigFile file : plugin.config().render(new ConfigInput(instance, parameters))) {
      Files.writeString(config.resolve(file.path()), file.content());
    }
    copyImageOptions(box, instance);
  }

  /** An agent reads the image's JVM options itself, but this JVM is outside of the container. */
  static void copyImageOptions(EngineBox box, Instance instance) throws IOException {
    var files = new NodeFiles(instance);
    String options = files.distribution().home() + "/config/jvm.options";
    Files.writeString(
        Files.createDirectories(files.config("jvm.options.d")).resolve("image.options"),
        box.exec("0:0", List.of("grep", "-Ev", "Xlog|Xm[sx]|HeapDump|ErrorFile", options))
            .getStdout());
  }

  void checkImage(Map<String, String> parameters) throws IOException {
    configure(parameters);
    lifecycle.checkUpgrade(instance, instance.version());
  }

  /** Checks this image as the next one of a running node, with that node's Secret and address. */
  void checkImageFor(ContainerNode running) throws IOException {
    try (Stream<Path> secret = Files.list(running.box.root().resolve("secret"))) {
      for (Path file : secret.toList()) {
        Files.write(
            box.root().resolve("secret").resolve(file.getFileName()), Files.readAllBytes(file));
      }
    }
    configure(Map.of());
    lifecycle.checkUpgrade(
        new Instance(
            running.instance.identity(),
            instance.version(),
            instance.mode(),
            instance.limits(),
            instance.layout(),
            instance.settings(),
            running.instance.ports(),
            List.of()),
        running.instance.version());
  }

  String checkData(ContainerNode target) {
    return IndexUpgradeCheck.run(target.instance.version(), context);
  }

  public void start() throws IOException {
    // This turns off the bootstrap checks, which ask for more open files than a container has.
    configure(Map.of("transport.host", "127.0.0.1", "path.repo", "/tmp/snapshots"));
    lifecycle.initialize(instance);
    box.start(lifecycle.start(instance));
  }

  public RestApi awaitApi() {
    RestApi api = new LocalServer(new NodeFiles(instance)).connect();
    await()
        .atMost(TIMEOUT)
        .failFast(() -> assertThat(box.log()).doesNotContain("exit code"))
        .ignoreExceptions()
        .until(() -> api.send("GET", "/_cluster/health?wait_for_status=yellow").succeeded());
    return api;
  }

  void stop() {
    box.signal("TERM");
    await().atMost(TIMEOUT).until(() -> !box.isRunning());
  }

  void takeVolume(ContainerNode previous) throws IOException {
    Directories.delete(instance.layout().data());
    Files.move(previous.instance.layout().data(), instance.layout().data());
  }

  @Override
  public void close() {
    lifecycle.close();
    box.close();
  }
}
