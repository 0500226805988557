package io.upm.runtime.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests elections in which the test controls the clock and the outcome of each write. */
class SlowApiServerTest {
  private static final Duration SOON = Duration.ofSeconds(60);

  private final AtomicLong now = new AtomicLong();
  private final List<Replica> replicas = new CopyOnWriteArrayList<>();
  private volatile @Nullable Lease stored;
  private int version;

  @AfterEach
  void close() {
    replicas.forEach(replica -> replica.election.close());
  }

  @Test
  void aLeaderInMidStepOutlivesALostRequest() throws Exception {
    Replica leader = leaderInMidStep();
    leader.nextWrite();
    at(1000);
    leader.nextWrite().complete();
    leader.nextWrite();

    at(5000);
    assertThat(leader.ends).isEmpty();
  }

  @Test
  void aLeaderInMidStepOutlivesALostAnswer() throws Exception {
    Replica leader = leaderInMidStep();
    leader.nextWrite().apply();
    at(1000);
    leader.nextWrite().complete();
    // After the conflict it waits half a second for the first answer, and then reads the Lease.
    int reads = leader.reads.get();
    await()
        .atMost(SOON)
        .until(() -> {
          at(Math.min(Duration.ofNanos(now.get()).toMillis() + 50, 3900));
          return leader.reads.get() > reads;
        });
    leader.nextWrite().complete();
    leader.nextWrite();

    at(5000);
    assertThat(leader.ends).isEmpty();
  }

  @Test
  void aLeaderAsksForALongerLeaseWhileWritesAreSlow() throws Exception {
    var leader = new Replica("a");
    leader.nextWrite().completeAfter(3200);
    leader.nextWrite().completeAfter(3200);
    Write next = leader.nextWrite();
    assertThat(next.lease.getSpec().getLeaseDurationSeconds()).isEqualTo(13);

    try (LeaderTerm.Step _ = leader.term.beginStep()) {
      for (int round = 0; round < 5; round++) {
        next.completeAfter(3200);
        next = leader.nextWrite();
      }
    }
    assertThat(leader.ends).isEmpty();
  }

  @Test
  void aStandbyThatWonTooLateRenewsBeforeItLeads() throws Exception {
    var replica = new Replica("a");
    replica.nextWrite().completeAfter(11_000);
    Write renewal = replica.nextWrite();
    assertThat(replica.term.isLeader()).isFalse();

    renewal.completeAfter(5000);
    await().atMost(SOON).until(replica.term::isLeader);
    assertThat(replica.ends).isEmpty();
  }

  @Test
  void aStandbyWaitsUntilALeaderWithALongerLeaseHasEnded() throws Exception {
    var leader = new Replica("a");
    leader.nextWrite().completeAfter(3000);
    leader.nextWrite().complete();
    leader.nextWrite();
    var unused = leader.term.beginStep();
    var standby = new Replica("b");
    standby.awaitReads();

    // The Lease says 12 s. The unanswered renewal asks for 11 s, and the leader uses that value.
    at(3000 + 8800);
    assertThat(leader.ends).isEmpty();
    at(3000 + 11_999);
    standby.awaitReads();
    assertThat(leader.ends).hasSize(1);
    assertThat(standby.writes).isEmpty();

    at(3000 + 12_000);
    standby.nextWrite().complete();
    await().atMost(SOON).until(standby.term::isLeader);
  }

  @Test
  void theLeaseReturnsToTheConfiguredOneAndNeverExceedsThatOfOlderStandbys() {
    Duration usual = LeaderTerm.DEFAULT_LEASE;
    Duration quick = Duration.ofMillis(10);
    Duration minute = Duration.ofMinutes(1);

    assertThat(LeaseWriter.durationAfter(quick, usual, usual)).isEqualTo(usual);
    assertThat(LeaseWriter.durationAfter(quick, Duration.ofSeconds(9), usual)).hasSeconds(8);
    assertThat(LeaseWriter.durationAfter(minute, usual, usual)).hasSeconds(15);
    assertThat(LeaseWriter.durationAfter(minute, minute, minute)).isEqualTo(minute);
  }

  private Replica leaderInMidStep() throws InterruptedException {
    var leader = new Replica("a");
    leader.nextWrite().complete();
    await().atMost(SOON).until(leader.term::isLeader);
    var unused = leader.term.beginStep();
    return leader;
  }

  private void at(long millis) {
    now.set(Duration.ofMillis(millis).toNanos());
    replicas.forEach(replica -> replica.term.checkExpiry());
  }

  private static @Nullable String versionOf(@Nullable Lease lease) {
    return lease == null ? null : lease.getMetadata().getResourceVersion();
  }

  private final class Write {
    private final Lease lease;
    private final CompletableFuture<Lease> answer = new CompletableFuture<>();

    Write(Lease lease) {
      this.lease = lease;
    }

    /** Returns null for a conflict. */
    @Nullable Lease apply() {
      if (!Objects.equals(versionOf(lease), versionOf(stored))) {
        return null;
      }
      Lease next = new LeaseBuilder(lease).build();
      next.getMetadata().setResourceVersion(String.valueOf(++version));
      stored = next;
      return next;
    }

    void complete() {
      Lease applied = apply();
      if (applied == null) {
        answer.completeExceptionally(new KubernetesClientException("conflict", 409, null));
      } else {
        answer.complete(applied);
      }
    }

    void completeAfter(long millis) {
      at(Duration.ofNanos(now.get()).toMillis() + millis);
      complete();
    }
  }

  private final class Replica implements LeaseStore {
    private final BlockingQueue<Write> writes = new LinkedBlockingQueue<>();
    private final List<String> ends = new CopyOnWriteArrayList<>();
    private final AtomicInteger reads = new AtomicInteger();
    private final LeaderTerm term = new LeaderTerm(LeaderTerm.DEFAULT_LEASE, now::get, ends::add);
    private final LeaseElection election;
    private @Nullable Write last;

    Replica(String name) {
      election = new LeaseElection(this, "upm-system", name, term);
      replicas.add(this);
      election.start(_ -> {});
    }

    @Override
    public @Nullable Lease read() {
      reads.incrementAndGet();
      return stored;
    }

    @Override
    public Lease write(Lease lease) {
      var write = new Write(lease);
      writes.add(write);
      try {
        return write.answer.get();
      } catch (InterruptedException e) {
        throw new KubernetesClientException("cancelled", e);
      } catch (ExecutionException e) {
        throw KubernetesClientException.launderThrowable(e.getCause());
      }
    }

    /** Returns the next write, and skips retries of a write that has been answered. */
    Write nextWrite() throws InterruptedException {
      Write previous = last;
      while (true) {
        Write next = Objects.requireNonNull(writes.poll(SOON.toSeconds(), TimeUnit.SECONDS));
        if (previous == null
            || !previous.answer.isDone()
            || !Objects.equals(versionOf(previous.lease), versionOf(next.lease))) {
          last = next;
          return next;
        }
      }
    }

    void awaitReads() {
      int before = reads.get();
      await().atMost(SOON).until(() -> reads.get() >= before + 2);
    }
  }
}
