package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A source with the awkward database, and its standby. They are in two namespaces, which share only
 * the bucket.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class StandbyFixture {
  static final String SET = StandbySite.SET;

  final String engine;
  HostStore store;
  StandbySite source;
  StandbySite standby;

  StandbyFixture(String engine) {
    this.engine = engine;
  }

  @BeforeAll
  public void createBothSets(@TempDir Path directory) throws IOException {
    String prefix = "acceptance-" + getClass().getSimpleName().toLowerCase(Locale.ROOT);
    source = new StandbySite(System.getenv("UPM_KUBECONFIG"), prefix + "-east", engine, 2);
    standby = new StandbySite(System.getenv("UPM_KUBECONFIG"), prefix + "-west", engine, 2);
    store = HostStore.start(source.cluster.client.getMasterUrl().getHost(), directory);
    source.createSource(store);
    source.readWrite().prepare();
    new AwkwardScripts(engine).run("create", source.tool, SET);
    standby.createStandbyOf(source, store);
  }

  @AfterAll
  public void close() {
    try (var _ = store;
        var _ = source) {
      standby.close();
    }
  }

  void swapRoles() {
    StandbySite previous = source;
    source = standby;
    standby = previous;
  }

  /**
   * Runs a switchover while one client keeps trying each set. Two writers would leave rows that
   * only one side has, or data that has to be replaced.
   */
  void switchOverUnderWrites(Runnable switchover) {
    String replaced = source.replacedData() + standby.replacedData();
    try (var before =
            NumberedWriter.start(new AlternatingLedger(List.of(source.readWrite())), 3000);
        var after =
            NumberedWriter.start(new AlternatingLedger(List.of(standby.readWrite())), 3000)
                .slowly()) {
      source.cluster.await("writes on the source", () -> before.acknowledgedSoFar() > 0);
      assertThat(after.acknowledgedSoFar()).isZero();
      switchover.run();
      swapRoles();
      source.cluster.await("writes on the new primary", () -> after.acknowledgedSoFar() > 0);
      var rows = new HashSet<>(before.stop());
      rows.addAll(after.stop());
      source.awaitReady();
      flushArchive();
      source.awaitRowsOnAllUnits(rows);
      standby.awaitRowsOnAllUnits(rows);
    }
    assertThat(standby.replacedData() + source.replacedData()).isEqualTo(replaced);
  }

  void flushArchive() {
    source.tool.runInProcess("run", source.primary(), "flush-log-archive").expect(0);
  }
}
