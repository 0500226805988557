package io.upm.runtime.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LeaderTermTest {
  private static final Duration SOON = Duration.ofSeconds(60);

  private final AtomicLong now = new AtomicLong();
  private final List<String> ends = new ArrayList<>();
  private final LeaderTerm term = new LeaderTerm(Duration.ofSeconds(5), now::get, ends::add);

  @Test
  void actsForAsLongAsTheLeaseIsRenewed() {
    for (int i = 0; i < 20; i++) {
      term.onRenewed(now.get(), term.lease());
      try (LeaderTerm.Step _ = term.beginStep()) {
        pass(Duration.ofSeconds(4));
      }
    }

    assertThat(term.isLeader()).isTrue();
    assertThat(ends).isEmpty();
  }

  @Test
  void pausesUntilALateRenewal() {
    term.onRenewed(now.get(), term.lease());
    term.beginStep().close();
    pass(Duration.ofMillis(4001));

    FutureTask<Boolean> step = waiting(() -> term.beginStep().close());
    pass(Duration.ofSeconds(5));
    term.onRenewed(now.get(), term.lease());

    assertThat(step).succeedsWithin(SOON);
    assertThat(ends).isEmpty();
  }

  @Test
  void countsFromWhenTheLeaseWasAskedFor() {
    long sent = now.get();
    pass(Duration.ofMillis(4001));
    term.onRenewed(sent, term.lease());

    FutureTask<Boolean> write = waiting(term::awaitActive);
    term.resign();

    assertThat(write)
        .failsWithin(SOON)
        .withThrowableThat()
        .withMessageContaining("is no longer the leader");
  }

  @Test
  void endsBeforeAnotherOneLeadsWhenAStepIsUnderWay() {
    term.onRenewed(now.get(), term.lease());

    try (LeaderTerm.Step _ = term.beginStep()) {
      pass(Duration.ofMillis(4001));
    }

    assertThat(ends).singleElement().asString().contains("a step is running");
    assertThat(term.isLeader()).isFalse();
  }

  @Test
  void endsForGoodAfterALongPause() {
    term.onRenewed(now.get(), term.lease());
    pass(Duration.ofSeconds(10));
    FutureTask<Boolean> write = waiting(term::awaitActive);
    assertThat(ends).isEmpty();

    pass(Duration.ofMillis(1));
    term.onRenewed(now.get(), term.lease());
    pass(Duration.ofHours(1));

    assertThat(ends).hasSize(1);
    assertThat(write)
        .failsWithin(SOON)
        .withThrowableThat()
        .withMessageContaining("is no longer the leader");
    assertThatThrownBy(term::beginStep).hasMessageContaining("is no longer the leader");
  }

  @Test
  void aProcessThatDoesNotLeadIsNeitherDelayedNorEnded() {
    pass(Duration.ofHours(1));
    term.awaitActive();
    term.onRenewed(now.get(), term.lease());
    term.resign();

    pass(Duration.ofHours(1));

    assertThat(ends).isEmpty();
  }

  @Test
  void actsForALongerLeaseOnlyOnceThatIsConfirmed() {
    term.onRenewed(now.get(), Duration.ofSeconds(15));
    try (LeaderTerm.Step _ = term.beginStep()) {
      pass(Duration.ofSeconds(12));
      assertThat(ends).isEmpty();

      term.onRenewalSent(now.get(), Duration.ofSeconds(15));
      pass(Duration.ofMillis(1));
    }

    assertThat(ends).hasSize(1);
  }

  @Test
  void goesByAShorterLeaseAsSoonAsThatIsRequested() {
    term.onRenewed(now.get(), Duration.ofSeconds(15));
    term.onRenewalSent(now.get(), Duration.ofSeconds(5));

    try (LeaderTerm.Step _ = term.beginStep()) {
      pass(Duration.ofMillis(4001));
    }

    assertThat(ends).hasSize(1);
  }

  private static FutureTask<Boolean> waiting(Runnable work) {
    var task = new FutureTask<>(work, true);
    Thread thread = Thread.ofPlatform().daemon().start(task);
    await().atMost(SOON).until(() -> task.isDone() || thread.getState() == Thread.State.WAITING);
    assertThat(task).isNotDone();
    return task;
  }

  private void pass(Duration time) {
    now.addAndGet(time.toNanos());
    term.checkExpiry();
  }
}
