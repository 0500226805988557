package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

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

  private final ReportBoard board = new ReportBoard(InstantSource.system());
  private final ReportBoard.Seat database = board.seat(new ObjectKey("shop", "db"), () -> {});
  private final ReportBoard.Seat proxy = board.seat(new ObjectKey("shop", "proxy"), () -> {});

  @BeforeEach
  void beginASwitchoverWhileTheProxyReconciles() {
    proxy.follow(List.of("db"));
    database.post(FollowedSamples.of(Phase.SWITCHOVER, "PRR"));
  }

  @Test
  void aReconcileThatBeganEarlierDoesNotCountAndTheWaitHappensOnce() throws InterruptedException {
    proxy.reconciled();
    assertThat(database.awaitFollowers(TIMEOUT)).isGreaterThanOrEqualTo(TIMEOUT);
    database.post(FollowedSamples.of(Phase.SWITCHOVER, "-RR"));
    assertThat(database.awaitFollowers(TIMEOUT)).isZero();
  }

  @Test
  void aReconcileThatSawItEndsTheWait() throws InterruptedException {
    proxy.follow(List.of("db"));
    proxy.reconciled();
    assertThat(database.awaitFollowers(TIMEOUT)).isZero();
  }

  @Test
  void aDeletedFollowerIsNotAwaited() throws InterruptedException {
    proxy.close();
    assertThat(database.awaitFollowers(TIMEOUT)).isZero();
  }

  @Test
  void aFailoverNeverWaits() throws InterruptedException {
    database.post(FollowedSamples.of(Phase.NO_PRIMARY, "?RR"));
    assertThat(database.awaitFollowers(TIMEOUT)).isZero();
  }
}
