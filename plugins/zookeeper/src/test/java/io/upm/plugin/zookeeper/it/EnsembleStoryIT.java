package io.upm.plugin.zookeeper.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.RestoreParameters;
import io.upm.plugin.kit.volume.DiscardReplaced;
import io.upm.plugin.zookeeper.action.RecoverEnsemble;
import io.upm.plugin.zookeeper.engine.MemberDirectory;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.NodeReport;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests the lifecycle of one ensemble of real servers, under writes. Each test starts and ends with
 * three members.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EnsembleStoryIT {
  private EnsembleFixture bench;
  private ZnodeWriter writer;

  @BeforeAll
  void isFoundedWhenEveryUnitHasSaidThatItIsEmpty() {
    bench = new EnsembleFixture(new LocalImages("zookeeper").all().getLast());
    bench.unavailable().add("zk-2");
    bench.follow(bench.set(3));
    bench.settleWaiting("an answer from zk-2");
    assertThat(bench.unit(0).box().isRunning()).isFalse();

    bench.unavailable().clear();
    bench.settle();
    assertThat(bench.lastReport().message())
        .isEqualTo("the ensemble has 3 voters and tolerates the failure of 1");
  }

  @BeforeEach
  void write() {
    bench.journal().clear();
    writer = new ZnodeWriter(bench.unit(0));
    writer.acknowledged(5);
  }

  @AfterEach
  void stopWriting() {
    writer.close();
  }

  @AfterAll
  void end() {
    if (bench != null) {
      bench.close();
    }
  }

  @Test
  void growsAndShrinksAndTakesPreviousVolumesBack() throws Exception {
    bench.scale(5);
    assertAllHave(5, writer.acknowledged(5));
    bench.scale(2);
    assertThat(bench.lastReport().message())
        .contains("tolerates the failure of none", "use an odd number");
    assertThat(bench.lastReport().nodes())
        .allMatch(node -> node.details().containsKey(NodeReport.BLOCKS_COMMITS));
    bench.scale(1);
    assertAllHave(1, writer.acknowledged(5));

    bench.journal().clear();
    bench.scale(3);
    assertThat(bench.journal()).noneMatch(step -> step.startsWith("join"));
    assertAllHave(3, writer.acknowledged(5));
  }

  @Test
  void hasAnotherLeadBeforeARestart() throws Exception {
    ZookeeperUnit former = bench.leader();
    bench.follow(bench.set(3).withRestarting(former.endpoint().name()));
    bench.settle();
    bench.follow(bench.set(3));

    assertThat(bench.leader()).isNotSameAs(former);
    assertAllHave(3, writer.acknowledged(5));
  }

  @Test
  void comesBackWithoutAnybodyWhenAllAreKilledAtOnce() throws Exception {
    IntStream.range(0, 3).forEach(at -> bench.unit(at).kill());
    await()
        .pollInSameThread()
        .atMost(Duration.ofMinutes(3))
        .until(
            () -> IntStream.range(0, 3).filter(at -> bench.unit(at).tend().ready()).count() == 3);
    bench.settle();

    assertThat(bench.journal()).allMatch(step -> step.startsWith("remember"));
    assertAllHave(3, writer.acknowledged(5));
  }

  /** The writes are on two servers. One of them loses its volume while the other is unavailable. */
  @Test
  void electsNobodyWithAMemberThatLostItsVolume() throws Exception {
    bench.unavailable().add("zk-2");
    bench.until(last -> last instanceof Decision.Nothing && !bench.unit(2).box().isRunning());
    Set<String> acknowledged = writer.acknowledged(10);
    bench.unavailable().add("zk-0");
    bench.turnOrRetry();
    bench.unit(1).loseVolume();
    bench.unavailable().remove("zk-2");

    bench.until(last -> bench.unit(2).tend().alive());
    bench.settleWaiting("a leader");
    assertThat(bench.report("zk-1").problem()).isEqualTo("its volume is empty");
    assertThat(bench.unit(1).box().isRunning()).isFalse();

    bench.unavailable().clear();
    bench.settle();
    assertThat(bench.journal().stream().map(step -> step.split(" ", -1)[0]))
        .containsSubsequence("strike", "list-as-observer", "join", "give-vote");
    assertAllHave(3, acknowledged);
  }

  @Test
  void goesOnFromTheLastCopyOnlyByAUsersWord() throws Exception {
    Set<String> acknowledged = writer.acknowledged(5);
    assertAllHave(3, acknowledged);
    writer.close();
    bench.unit(0).loseVolume();
    bench.unit(1).loseVolume();
    assertThat(bench.settleWaiting("a leader").unblock()).contains("recover");

    bench.unit(2).run("recover", new RecoverEnsemble.Parameters("true", null, null, null));
    bench.settle();
    assertAllHave(3, acknowledged);
  }

  @Test
  void recoversOnlyFromDataThatLoadAndCanReturnToThoseThatWereMovedAside() throws Exception {
    Set<String> acknowledged = writer.acknowledged(5);
    writer.close();
    assertAllHave(3, acknowledged);
    ZookeeperUnit wrongEpoch = bench.unit(0);
    wrongEpoch.kill();
    Files.writeString(
        MemberDirectory.of(wrongEpoch.instance()).versionDirectory().resolve("currentEpoch"), "0");
    wrongEpoch.failToStart();
    bench.until(_ -> bench.report("zk-0").problem().contains("delete its PVC"));
    assertThat(bench.report("zk-0").problem()).contains("is older than the last zxid");

    ZookeeperUnit damaged = bench.unit(1);
    damageLatestLog(damaged);
    damaged.failToStart();
    bench.until(
        last -> last instanceof Decision.WaitFor wait && wait.unblock().contains("for zk-"));
    assertThat(bench.report("zk-1").problem()).contains("CRC check failed").doesNotContain("PVC");
    assertThat(bench.report("zk-2").position()).startsWith("0x");
    assertThatThrownBy(() -> recover(damaged, null, null))
        .hasMessageContainingAll("is damaged after zxid", "discardDamaged");

    recover(damaged, "true", null);
    bench.settle();
    assertThatThrownBy(() -> recover(bench.unit(2), null, "replaced-1"))
        .hasMessageContaining("replaced-20");
    String movedAside = MemberDirectory.of(bench.unit(2).instance()).replacedWithData().getLast();
    recover(bench.unit(2), null, movedAside);
    bench.settle();
    assertAllHave(3, acknowledged);
  }

  private static void recover(ZookeeperUnit unit, String discardDamaged, String from) {
    unit.run("recover", new RecoverEnsemble.Parameters("true", null, discardDamaged, from));
  }

  private static void damageLatestLog(ZookeeperUnit unit) throws Exception {
    try (var client = new ZnodeClient(unit)) {
      assertThat(client.create("to-be-damaged")).isTrue();
    }
    unit.kill();
    try (Stream<Path> files = Files.list(MemberDirectory.of(unit.instance()).versionDirectory())) {
      Path log =
          files
              .filter(file -> file.getFileName().toString().startsWith("log."))
              .max(Comparator.naturalOrder())
              .orElseThrow();
      byte[] bytes = Files.readAllBytes(log);
      // This byte is in the first transaction.
      bytes[30]++;
      Files.write(log, bytes);
    }
  }

  @Test
  void givesAllMembersTheBackupThatOneRestores() throws Exception {
    ZookeeperUnit unit = bench.unit(1);
    unit.context().withStore(new FolderStore(unit.box()));
    var early = new ZnodeClient(unit);
    assertThat(early.lock("in-the-snapshot")).isTrue();
    // These writes span more than one snapshot.
    Set<String> before = writer.acknowledged(250);
    assertAllHave(3, before);
    var late = new ZnodeClient(unit);
    assertThat(late.lock("in-the-log")).isTrue();
    ActionResult backup =
        unit.run("backup", new BackupParameters("s3://backups/zk/", null, null, null, null));
    writer.close();
    try (var client = new ZnodeClient(bench.unit(0))) {
      assertThat(client.create("afterwards")).isTrue();
    }
    String place = backup.values().getOrDefault(BackupDescriptor.LOCATION, "");
    assertThatThrownBy(() -> unit.run("restore", new RestoreParameters(place, null, null, null)))
        .hasMessageContaining("overwrite");

    long formerEpoch = unit.serving().orElseThrow().zxid() >> 32;

    unit.run("restore", new RestoreParameters(place, null, null, "true"));
    bench.settle();

    assertThat(unit.serving().orElseThrow().zxid() >> 32).isGreaterThan(formerEpoch + 1);

    assertThat(bench.journal()).containsSubsequence("join zk-0", "join zk-2", "join zk-1");
    List<String> restored = ZnodeClient.names(unit);
    DataSafety.assertNoWriteLost("The restored member", before, restored);
    assertThat(restored).doesNotContain("afterwards", "in-the-snapshot", "in-the-log");
    await("both are told that their sessions have expired")
        .atMost(Duration.ofSeconds(30))
        .until(() -> !early.isAlive() && !late.isAlive());
    for (int other : List.of(0, 2)) {
      List<String> found = ZnodeClient.names(bench.unit(other));
      DataSafety.assertNoWriteLost("zk-" + other, restored, found);
      assertThat(found).containsExactlyInAnyOrderElementsOf(restored);
      assertThat(
              bench
                  .unit(other)
                  .run("discard-replaced", new DiscardReplaced.NoParameters())
                  .message())
          .startsWith("deleted replaced-");
    }
  }

  private void assertAllHave(int units, Set<String> acknowledged) throws Exception {
    for (int at = 0; at < units; at++) {
      List<String> found = ZnodeClient.names(bench.unit(at));
      DataSafety.verify(
          "zk-%d has every acknowledged znode".formatted(at),
          () -> assertThat(found).as("%s", bench).containsAll(acknowledged));
      assertThat(bench.unit(at).serving().orElseThrow().members().servers()).hasSize(units);
    }
  }
}
