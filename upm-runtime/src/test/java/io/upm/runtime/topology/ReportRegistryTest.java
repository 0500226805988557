package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.FollowedTopology.Phase;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.TopologyReport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class ReportRegistryTest {
  private final ReportRegistry board = new ReportRegistry(InstantSource.fixed(Instant.EPOCH));
  private final AtomicInteger woken = new AtomicInteger();
  private final ReportRegistry.Subscription proxy =
      board.register(new ObjectKey("db", "proxy"), woken::incrementAndGet);
  private final ReportRegistry.Subscription shop =
      board.register(new ObjectKey("db", "shop"), () -> {});

  @Test
  void aFollowerIsWokenForRoutesButNotForLag() {
    assertThat(read("shop").why()).isEqualTo("shop has not been observed yet");
    shop.publish(seen(Route.READONLY, 1));
    shop.publish(seen(Route.READONLY, 2));
    assertThat(woken).hasValue(1);
    assertThat(read("shop").value()).contains(seen(Route.READONLY, 2));
    shop.publish(seen(Route.READWRITE, 2));
    assertThat(woken).hasValue(2);
  }

  @Test
  void aFollowerIsHeldAndThenGetsTheReportOfTheTopologyThatServes() {
    ReportRegistry.Subscription next = board.register(new ObjectKey("db", "shop-next"), () -> {});
    shop.publish(seen(Route.READWRITE, 1));
    next.publish(seen(Route.READWRITE, 2));
    read("shop");
    proxy.reconciled();

    shop.route(Optional.of(new ClientRoute("shop", /* holds= */ true)));
    assertThat(board.holdsClients(new ObjectKey("db", "shop"))).isFalse();
    assertThat(read("shop").value().orElseThrow().phase()).isEqualTo(Phase.SWITCHOVER);
    proxy.reconciled();
    assertThat(board.holdsClients(new ObjectKey("db", "shop"))).isTrue();

    shop.route(Optional.of(new ClientRoute("shop-next", /* holds= */ false)));
    shop.invalidate("its servers are being upgraded");
    assertThat(read("shop").value()).contains(seen(Route.READWRITE, 2));
    int before = woken.get();
    next.publish(seen(Route.READONLY, 2));
    assertThat(woken).hasValue(before + 1);
  }

  @Test
  void aReportEndsWithAFailedObservationAndWithItsObject() {
    shop.publish(seen(Route.READWRITE, 0));
    assertThat(read("shop").known()).isTrue();
    shop.invalidate("its Secret is missing");
    assertThat(read("shop").why()).isEqualTo("shop can't be observed: its Secret is missing");
    shop.close();
    assertThat(read("shop").why()).isEqualTo("there is no topology shop");
    assertThat(woken).hasValue(2);
  }

  @Test
  void nothingIsReadFromAnotherNamespaceOrByANameThatIsNotUnique() {
    board.register(new ObjectKey("other", "bank"), () -> {}).publish(seen(Route.READWRITE, 0));
    board.register(new ObjectKey("db", "shop"), () -> {}).publish(seen(Route.READWRITE, 0));
    assertThat(read("bank").why()).isEqualTo("there is no topology bank");
    assertThat(read("shop").why()).isEqualTo("topologies of several kinds are named shop");
  }

  @Test
  void whileThePrimaryChangesAFollowerIsWokenOnlyForASwitchoverAndTheNewPrimary() {
    read("shop");
    shop.publish(in(Phase.NO_PRIMARY, Route.READONLY, 1));
    shop.publish(in(Phase.NO_PRIMARY, Route.READONLY, 2));
    assertThat(woken).hasValue(1);
    shop.publish(in(Phase.SWITCHOVER, Route.READWRITE, 2));
    shop.publish(in(Phase.SWITCHOVER, Route.READONLY, 2));
    shop.publish(in(Phase.NO_PRIMARY, Route.READONLY, 3));
    assertThat(woken).hasValue(2);
    shop.publish(in(Phase.STEADY, Route.READWRITE, 3));
    assertThat(woken).hasValue(3);
  }

  @Test
  @Timeout(30)
  void aNewPrimaryWaitsUntilAFollowerHasSeenIt() throws Exception {
    read("shop");
    shop.publish(in(Phase.NO_PRIMARY, Route.READONLY, 1));
    shop.publish(in(Phase.STEADY, Route.READWRITE, 2));
    var waiting =
        new FutureTask<>(() -> {
          shop.awaitReroutedFollowers(Duration.ofHours(1));
          return true;
        });
    Thread thread = Thread.ofPlatform().daemon().start(waiting);
    proxy.reconciled();
    while (thread.getState() != Thread.State.TIMED_WAITING && thread.isAlive()) {
      Thread.onSpinWait();
    }
    assertThat(waiting).as("a reconciliation that began earlier doesn't end the wait").isNotDone();
    read("shop");
    proxy.reconciled();
    assertThat(waiting.get()).isTrue();
  }

  @Test
  void aReconciliationThatSawTheNewPrimaryDoesNotEndTheNextDrain() throws Exception {
    shop.publish(in(Phase.STEADY, Route.READWRITE, 1));
    read("shop");
    shop.publish(in(Phase.SWITCHOVER, Route.READWRITE, 1));
    proxy.reconciled();
    Duration timeout = Duration.ofMillis(20);
    assertThat(shop.awaitDrainedFollowers(timeout)).isGreaterThanOrEqualTo(timeout);
  }

  @Test
  void aStepEndsTheChangeUnlessAnotherNodeWasWritable() {
    read("shop");
    shop.publish(in(Phase.SWITCHOVER, Route.READWRITE, 1));
    assertThat(shop.publishWritable("b")).isFalse();
    shop.publish(in(Phase.NO_PRIMARY, Route.READONLY, 2));

    assertThat(shop.publishWritable("a")).isTrue();

    assertThat(read("shop").value()).contains(in(Phase.STEADY, Route.READWRITE, 2));
    assertThat(woken).hasValue(2);
  }

  @Test
  void aFollowerHurriesOnlyForItsOwnDatabase() {
    read("shop");
    board
        .register(new ObjectKey("db", "bank"), () -> {})
        .publish(in(Phase.NO_PRIMARY, Route.READONLY, 1));
    assertThat(proxy.followsRecentChange()).isFalse();

    shop.publish(in(Phase.NO_PRIMARY, Route.READONLY, 1));
    assertThat(proxy.followsRecentChange()).isTrue();
  }

  private static FollowedTopology in(Phase phase, Route route, long epoch) {
    FollowedTopology steady = seen(route, 0);
    return new FollowedTopology("Toy", steady.endpoints(), steady.report(), epoch, phase, Set.of());
  }

  private Reading<FollowedTopology> read(String name) {
    return Objects.requireNonNull(proxy.follow(List.of(name)).get(name));
  }

  private static FollowedTopology seen(Route route, long lag) {
    var node =
        new NodeReport(
            "a", "Any", true, "", OptionalLong.of(lag), "", Optional.of(route), Map.of("n", 1));
    return new FollowedTopology(
        "Toy",
        List.of(new Endpoint("a", "a.db", 1)),
        new TopologyReport(List.of(node), true, "well"),
        1);
  }
}
