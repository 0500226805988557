package io.upm.runtime.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.UnitSet;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.Phase;
import io.upm.records.capability.OnlineUpgradeCodec.Action;
import io.upm.runtime.topology.ClientRoute;
import io.upm.spi.capability.OnlineUpgradeCapability.Findings;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@SuppressWarnings("NullAway") // A missing set is a failure of the test.
class DecideUpgradeStepTest {
  private final UpgradeWorld world = new UpgradeWorld(1, "Prepare");

  @Test
  void lateCallsLostStatusesAndChangedMindsGiveOneWriterWithAllWrites() {
    for (int seed = 0; seed < 40; seed++) {
      var random = new Random(seed);
      var faulty = new UpgradeWorld(seed, "Prepare");
      faulty.faults = 0.3;
      faulty.runUntilReady();
      for (int change = 0; change < 6; change++) {
        faulty.request(random.nextBoolean() ? "Cutover" : "Prepare");
        IntStream.range(0, random.nextInt(40)).forEach(_ -> faulty.step());
      }
      boolean finishes = random.nextBoolean();
      if (finishes) {
        faulty.request("Finish");
      } else {
        faulty.delete();
      }

      while (!faulty.upgrade.ended()) {
        faulty.runUntil(
            () -> faulty.upgrade.ended() || (finishes && faulty.upgrade.hasFailedAttempt()));
        faulty.request("Finish");
      }
      UpgradeProgressStatus end = faulty.status();
      IntStream.range(0, 20).forEach(_ -> faulty.step());

      assertThat(end.phase())
          .as("seed %d", seed)
          .isEqualTo(finishes ? Phase.SUCCEEDED : Phase.FAILED);
      assertThat(faulty.sets).containsOnlyKeys("orders");
      assertThat(faulty.servers.get("orders").isFenced).as("seed %d", seed).isFalse();
      assertThat(faulty.servers.get("orders").writes).isEqualTo(faulty.acknowledged);
    }
  }

  @Test
  void theStatusAndTheRouteNameTheWriter() {
    assertThat(world.runUntilReady().writer()).isEqualTo("orders");
    assertThat(world.sets.get("orders-next").getSpec().units()).isEqualTo(2);

    world.request("Cutover");
    UpgradeProgressStatus moved = world.runUntilReady();

    assertThat(moved.writer()).isEqualTo("orders-next");
    assertThat(moved.reversible()).isTrue();
    assertThat(moved.pauseMillis()).isPositive();
    assertThat(world.route).contains(new ClientRoute("orders-next", /* holds= */ false));
    assertThat(world.sets.get("orders-next").getMetadata().getOwnerReferences()).isEmpty();

    world.request("Finish");
    assertThat(world.runUntil(() -> world.status().phase() == Phase.FINISHING).reversible())
        .isFalse();
  }

  @Test
  void aRefusedMoveIsRepeatedOnlyOnRequest() {
    world.runUntilReady();
    world.refusals.put(Action.HAND_OVER, "A transaction is prepared.");
    world.request("Cutover");

    world.runUntil(
        () -> world.status().refusal() != null && world.status().phase() == Phase.FOLLOWING);
    IntStream.range(0, 200).forEach(_ -> world.step());

    assertThat(world.status().message())
        .contains("orders takes the writes", "A transaction is prepared.");
    assertThat(world.actions).containsOnlyOnce(Action.HAND_OVER.id() + " on orders-next-0");
    world.refusals.clear();
    world.request("Cutover");
    assertThat(world.runUntilReady().refusal()).isNull();
  }

  @Test
  void anObstacleEndsTheUpgradeBeforeAnythingIsChanged() {
    world.findings = new Findings(List.of("Table logs has no key."), Map.of());

    UpgradeProgressStatus end = world.runUntil(world.upgrade::ended);

    assertThat(end.message()).contains("Table logs has no key.", "No data were changed.");
    assertThat(world.actions).containsExactly(Action.CHECK.id() + " on orders-0");
  }

  @Test
  void aRehearsalOnlyReadsTheSetAndReportsTheObstacles() {
    var rehearsal = new UpgradeWorld(1, "Rehearse");
    rehearsal.findings = new Findings(List.of("Table logs has no key."), Map.of("level", "high"));

    UpgradeProgressStatus end = rehearsal.runUntil(rehearsal.upgrade::ended);

    assertThat(end.phase()).isEqualTo(Phase.SUCCEEDED);
    assertThat(end.obstacles()).containsExactly("Table logs has no key.");
    assertThat(rehearsal.actions)
        .filteredOn(action -> action.endsWith(" on orders-0"))
        .containsExactly(Action.CHECK.id() + " on orders-0", "flush-log-archive on orders-0");
    assertThat(rehearsal.sets).containsOnlyKeys("orders");
    assertThat(rehearsal.route).isEmpty();
  }

  @Test
  void aSetWithTheNameOfTheCopyIsLeftAlone() {
    UnitSet other = world.sets.get("orders").copyWith(world.sets.get("orders").getSpec());
    other.setMetadata(
        new ObjectMetaBuilder().withName("orders-next").withNamespace("sales").build());
    world.put(other);

    assertThat(world.runUntil(world.upgrade::ended).failure())
        .contains("needs the name orders-next");
    assertThat(world.sets).containsKey("orders-next");
  }

  @Test
  void nobodyIsAskedToDeleteTheCopyOfAnEarlierUpgrade() {
    world.request("Cutover");
    world.runUntilReady();
    world.upgrade.getMetadata().setUid("fedcba98-7654-3210");
    world.upgrade.setStatus(null);

    assertThat(world.runUntil(world.upgrade::ended).failure())
        .contains("may have later writes")
        .doesNotContain("Delete");
    assertThat(world.sets).containsKey("orders-next");
  }

  @Test
  void theWriterIsKeptIfTheOriginalIsDeleted() {
    world.request("Cutover");
    world.runUntilReady();
    world.sets.remove("orders");

    assertThat(world.runUntil(world.upgrade::ended).message())
        .contains("orders-next has the data, and is kept");
    assertThat(world.sets).containsKey("orders-next");
  }

  @Test
  void theOriginalStaysFencedIfTheWriterIsDeleted() {
    world.request("Cutover");
    world.runUntilReady();
    world.sets.remove("orders-next");
    world.servers.remove("orders-next");

    IntStream.range(0, 50).forEach(_ -> world.step());

    assertThat(world.servers.get("orders").isFenced).isTrue();
    assertThat(world.status().message()).contains("upm.io/allow-data-loss=true");
  }
}
