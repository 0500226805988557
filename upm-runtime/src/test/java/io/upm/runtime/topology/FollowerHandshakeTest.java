package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.spi.topology.FollowedTopology.Phase;
import io.upm.testkit.FollowedSamples;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A switchover waits for the topologies that follow it. */
class FollowerHandshakeTest {
  private static final Duration TIMEOUT = Duration.ofMillis(20);

  private final ReportRegistry board = new ReportRegistry(InstantSource.system());
  private final ReportRegistry.Subscription database =
      board.register(new ObjectKey("shop", "db"), () -> {});
  private final ReportRegistry.Subscription proxy =
      board.register(new ObjectKey("shop", "proxy"), () -> {});

  @BeforeEach
  void beginASwitchoverWhileTheProxyReconciles() {
    proxy.follow(List.of("db"));
    database.publish(FollowedSamples.of(Phase.SWITCHOVER, "PRR"));
  }

  @Test
  void aReconcileThatBeganEarlierDoesNotCountAndTheWaitHappensOnce() throws InterruptedException {
    proxy.reconciled();
    assertThat(database.awaitDrainedFollowers(TIMEOUT)).isGreaterThanOrEqualTo(TIMEOUT);
    database.publish(FollowedSamples.of(Phase.SWITCHOVER, "-RR"));
    assertThat(database.awaitDrainedFollowers(TIMEOUT)).isZero();
  }

  @Test
  void aReconcileThatSawItEndsTheWait() throws InterruptedException {
    proxy.follow(List.of("db"));
    proxy.reconciled();
    assertThat(database.awaitDrainedFollowers(TIMEOUT)).isZero();
  }

  @Test
  void aDeletedFollowerIsNotAwaited() throws InterruptedException {
    proxy.close();
    assertThat(database.awaitDrainedFollowers(TIMEOUT)).isZero();
  }

  @Test
  void aFailoverNeverWaits() throws InterruptedException {
    database.publish(FollowedSamples.of(Phase.NO_PRIMARY, "?RR"));
    assertThat(database.awaitDrainedFollowers(TIMEOUT)).isZero();
  }
}
