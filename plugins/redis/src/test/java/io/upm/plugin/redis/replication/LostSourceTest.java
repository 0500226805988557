package io.upm.plugin.redis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Intent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the worst case for the fencing delay of a failover. The source accepts writes, its replicas
 * keep acknowledging until they are detached, and it doesn't notice their disconnect. The test
 * tries this at every fraction of a second.
 */
class LostSourceTest {
  private static final Duration TURN = Duration.ofMillis(50);
  private static final Duration PART = Duration.ofMillis(100);
  private static final int PARTS = 10;

  /**
   * Returns the timings at which two servers accepted writes.
   *
   * @param early how much too early the new source becomes writable
   */
  private static List<String> rivalries(Duration early) {
    var found = new ArrayList<String>();
    for (int count = 0; count < PARTS; count++) {
      for (int begin = 0; begin < PARTS; begin++) {
        var model = new RedisModel("a", "b", "c");
        model.count = PART.multipliedBy(count);
        model.settle();
        model.pass(PART.multipliedBy(begin));
        // Advance the observed time only after the detach time has been recorded.
        model.eyes =
            seen ->
                model
                        .memory
                        .intent()
                        .filter(intent -> intent.notes().containsKey(RedisFailover.DETACHED_AT))
                        .isPresent()
                    ? seen.with(seen.at().plus(early), seen.servers())
                    : seen;
        if (hasRivals(model)) {
          found.add("%s, counted at %s".formatted(model.now, model.count));
        }
      }
    }
    return found;
  }

  private static boolean hasRivals(RedisModel model) {
    model.server("a").mute = true;
    while (!model.server("b").upstream.isEmpty() && !model.server("c").upstream.isEmpty()) {
      model.replicate();
      model.turn();
      model.pass(TURN);
    }
    return model.writable().size() > 1;
  }

  @Test
  void refusesWritesBeforeAnotherServerTakesThem() {
    assertThat(rivalries(Duration.ZERO)).isEmpty();
  }

  @Test
  void clientsAreLedToTheReplicaWithMostWhileItWaitsAndBackIfTheSourceReturns() {
    var model = new RedisModel("a", "b", "c");
    model.settle();
    model.write(model.server("a"), List.of(model.server("c")));
    model.server("a").cut = true;

    model.turn();
    assertThat(successor(model)).as("replicas may still get more").isEmpty();
    model.turn();
    model.turn();
    assertThat(successor(model)).contains("c");
    assertThat(model.writable()).containsExactly("a");

    model.server("a").cut = false;
    model.turn();
    assertThat(successor(model)).isEmpty();
    model.turn();
    assertThat(model.turn()).isInstanceOf(Decision.WaitFor.class);
    assertThat(model.server("b").state().isDetached()).isFalse();
    assertThat(model.server("c").state().isDetached()).as("its clients would come back").isTrue();

    model.pass(Duration.ofSeconds(2));
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.server("c").state().isLinkUp()).isTrue();
  }

  private static Optional<String> successor(RedisModel model) {
    return model.memory.intent().map(intent -> intent.notes().get(Intent.SUCCESSOR));
  }

  /**
   * Checks that the test detects a delay that is too short, so that a passing run means something.
   */
  @Test
  void wouldNotIfAnotherOneTookThemASecondSooner() {
    assertThat(rivalries(Duration.ofSeconds(1))).isNotEmpty();
  }

  @Test
  void aSingleServerThatHasEndedIsAwaitedWithoutAdviceAboutReplicas() {
    var model = new RedisModel("a");
    model.settle();
    model.server("a").up = false;

    assertThat(model.turn())
        .isInstanceOfSatisfying(
            Decision.WaitFor.class,
            wait -> {
              assertThat(wait.predicate()).startsWith("source a is back. There is no failover");
              assertThat(wait.unblock()).endsWith("upm logs a");
            });
  }
}
