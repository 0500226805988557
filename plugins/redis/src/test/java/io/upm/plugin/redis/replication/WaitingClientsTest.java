package io.upm.plugin.redis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the decisions that keep clients from getting errors, and from waiting for ever. */
class WaitingClientsTest {
  private final RedisModel model = new RedisModel("a", "b", "c");

  WaitingClientsTest() {
    model.settle();
    model.journal.clear();
  }

  @ParameterizedTest
  @CsvSource({"0, 2, 4", "6, 6, 9", "3600, 15, 19"})
  void anOldSourceHoldsWritesWhileClientsComeBack(int routedSeconds, long earliest, long latest) {
    RedisModel.Server old = model.server("a");
    Instant start = model.now;
    model.spec = model.preferring("b");

    while (!model.journal.contains("follow a")) {
      old.routedTo = model.now.isBefore(start.plusSeconds(routedSeconds));
      model.turn();
      model.replicate();
      model.pass(Duration.ofMillis(50));
    }

    assertThat(Duration.between(start, model.now).toSeconds()).isBetween(earliest, latest);
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.servers.values()).noneMatch(server -> server.holdsWrites);
  }

  @Test
  void aHoldEndsEvenIfNoOperationExplainsIt() {
    model.servers.values().forEach(server -> server.holdsWrites = true);

    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);

    assertThat(model.servers.values()).noneMatch(server -> server.holdsWrites);
  }

  @Test
  void aScaleInLowersTheRequiredAcksBeforeItDetachesAReplica() {
    model.spec = model.isolating("c");

    model.settle();

    assertThat(model.journal).containsSubsequence("need-replicas a", "follow-nobody c");
  }

  @Test
  void aHungSourceIsKilledOnceItsSuccessorHasAReplica() {
    model.server("a").hangs = true;

    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);

    assertThat(model.journal)
        .containsSubsequence("open-for-writes b", "follow c", "kill-server a")
        .containsOnlyOnce("kill-server a");
  }

  @Test
  void aHungSourceIsKeptWhileItsSuccessorHasTheOnlyOtherCopy() {
    model.server("a").hangs = true;
    while (!model.journal.contains("open-for-writes b")) {
      model.turn();
      model.pass(Duration.ofSeconds(1));
    }
    model.server("c").up = false;

    model.settle();

    assertThat(model.journal).doesNotContain("kill-server a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a c", "b"})
  void aHungServerThatWasNotReplacedIsKept(String names) {
    Stream.of(names.split(" ")).forEach(name -> model.server(name).hangs = true);

    assertThat(model.settle()).isInstanceOf(Decision.WaitFor.class);

    assertThat(model.journal).isEmpty();
  }
}
