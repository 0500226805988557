package io.upm.plugin.elasticsearch;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.spi.capability.Capability.Kind;
import io.upm.spi.engine.SetGroup;
import io.upm.testkit.capability.ActivityWorkload;
import io.upm.testkit.capability.CapabilityContracts;
import io.upm.testkit.capability.Workload;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.S3Server;
import io.upm.testkit.engine.TestCertificate;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.engine.TestWaits;
import io.upm.testkit.engine.UnitPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.io.TempDir;

/** Runs the capabilities' contracts. */
@SuppressWarnings("NullAway.Init") // set by JUnit
class ElasticsearchCapabilitiesIT extends CapabilityContracts {
  @TempDir private Path directory;

  ElasticsearchCapabilitiesIT() {
    super(ElasticsearchPlugin::new);
  }

  @Override
  protected Optional<Workload> workload() {
    return Optional.of(new DocumentWorkload());
  }

  /** Of the images that the tests have, only OpenSearch 3 has the repository type S3. */
  @Override
  protected List<String> images(Kind kind) {
    String opensearch = new LocalImages("opensearch").all().getLast();
    return kind == Kind.BACKUPS
        ? List.of(opensearch)
        : List.of(new LocalImages("elasticsearch").all().getLast(), opensearch);
  }

  /** This turns off the bootstrap checks, which ask for more open files than a container has. */
  @Override
  protected UnitPlan adjust(UnitPlan plan, Kind kind) {
    return plan.withParameters(Map.of("transport.host", "127.0.0.1"));
  }

  @Override
  protected void equip(TestUnit unit) throws Exception {
    Path root = unit.box().root();
    List<TestCertificate> issued =
        TestCertificate.makeWithCa(root, List.of(SetGroup.MEMBER_NAME, SetGroup.OPERATOR_NAME));
    unit.mount(
        SetGroup.VOLUME,
        ContainerNode.writeClusterSecret(root, issued.getFirst(), issued.getLast()));
    ContainerNode.copyImageOptions(unit.box(), unit.instance());
    var files = new NodeFiles(unit.instance());
    Path options = files.config("jvm.options.d");
    // Otherwise the S3 client might ask a cloud's metadata service for keys.
    Files.writeString(options.resolve("offline.options"), "-Daws.disableEc2Metadata=true\n");
    // An agent copies these from the image too.
    boolean isOpensearch = files.distribution() == Distribution.OPENSEARCH;
    for (String folder :
        isOpensearch ? List.of("jvm.options.d", "opensearch-security") : List.of("jvm.options.d")) {
      String source = "%s/config/%s/.".formatted(files.distribution().home(), folder);
      var copy =
          unit.box().exec("0:0", List.of("cp", "-r", source, files.config(folder).toString()));
      assertThat(copy.getExitCode()).as(copy.getStderr()).isZero();
    }
    Path config = requireNonNull(options.getParent());
    Thread.ofPlatform().daemon().start(() -> handOverNewFiles(config));
  }

  /**
   * The plugin writes a keystore as the test's user, and lets the server reload it at once. It
   * repeats that if this is too late. This returns when the folder is deleted.
   */
  private static void handOverNewFiles(Path folder) {
    try (WatchService watcher = folder.getFileSystem().newWatchService()) {
      WatchKey key = folder.register(watcher, StandardWatchEventKinds.ENTRY_CREATE);
      do {
        for (WatchEvent<?> event : watcher.take().pollEvents()) {
          try {
            Files.setAttribute(
                folder.resolve(String.valueOf(event.context())),
                "unix:uid",
                ElasticsearchEngine.DESCRIPTOR.userId());
          } catch (NoSuchFileException renamed) {
            // Its new name has an event of its own.
          }
        }
      } while (key.reset());
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  protected Optional<S3Server> startS3Server() {
    return Optional.of(new S3Server(directory.resolve(UUID.randomUUID().toString())));
  }

  /** Each record is a document. A session is a write that waits for a refresh. */
  private static final class DocumentWorkload implements ActivityWorkload {
    @Override
    public void write(TestUnit unit, int number) {
      api(unit).put("/records/_doc/%d?refresh=true".formatted(number), Map.of("n", number));
    }

    @Override
    public List<Integer> read(TestUnit unit) {
      RestApi api = api(unit);
      api.get("/_cluster/health/records?wait_for_status=yellow");
      return api.get("/records/_search?size=1000").items("hits", "hits").stream()
          .map(hit -> Integer.valueOf(hit.text("_id")))
          .toList();
    }

    @Override
    public Session openSession(TestUnit unit, String literal) {
      RestApi api = api(unit);
      String index = "/" + literal;
      api.put(index, Map.of("settings", Map.of("refresh_interval", "-1")));
      Future<?> write =
          CompletableFuture.runAsync(
              () -> api.put(index + "/_doc/1?refresh=wait_for", Map.of("value", literal)),
              Thread::startVirtualThread);
      String id =
          await()
              .atMost(TestWaits.TIMEOUT)
              .failFast(() -> assertThat(write).isNotDone())
              .until(() -> findTask(api, literal), Optional::isPresent)
              .orElseThrow();
      return new WaitingWrite(id, write, () -> api.send("POST", index + "/_refresh"));
    }

    private static Optional<String> findTask(RestApi api, String index) {
      return api
          .get("/_tasks?detailed&group_by=none&actions=indices:data/write/*")
          .items("tasks")
          .stream()
          .filter(task -> task.text("parent_task_id").isEmpty())
          .filter(task -> task.text("description").contains(index))
          .map(task -> task.text("node") + ":" + task.text("id"))
          .findFirst();
    }

    private static RestApi api(TestUnit unit) {
      return LocalServer.of(unit.instance()).connect().withTimeout(TestWaits.TIMEOUT);
    }
  }

  private record WaitingWrite(String id, Future<?> write, Runnable refresh)
      implements ActivityWorkload.Session {
    @Override
    public boolean isConnected() {
      return isBusy();
    }

    @Override
    public boolean isBusy() {
      return !write.isDone();
    }

    /** The long tasks that can be cancelled need modules that the tests' images lack. */
    @Override
    public boolean canBeInterrupted() {
      return false;
    }

    @Override
    public void close() {
      refresh.run();
    }
  }
}
