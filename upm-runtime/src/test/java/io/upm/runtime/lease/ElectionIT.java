package io.upm.runtime.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests leader election on a real API server, with a clock that the test controls. */
class ElectionIT {
  private static final Duration SOON = Duration.ofSeconds(60);

  private final AtomicLong now = new AtomicLong();
  private final List<Contender> contenders = new ArrayList<>();
  private TestCluster cluster;

  @BeforeEach
  void open() throws IOException {
    cluster = TestCluster.open();
  }

  @AfterEach
  void close() {
    contenders.forEach(Contender::close);
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void oneStandbyFollowsALeaderThatIsCutOffAndHasStoppedWriting() {
    Contender first = leader("a", 5);
    List<Contender> standbys = List.of(new Contender("b", 5), new Contender("c", 5));
    first.cutOff();
    standbys.forEach(Contender::awaitTurns);

    now.addAndGet(Duration.ofMillis(4999).toNanos());
    FutureTask<ConfigMap> write = first.waitsToWrite();
    standbys.forEach(Contender::awaitTurns);
    assertThat(holder()).isEqualTo("a");
    now.addAndGet(Duration.ofMillis(1).toNanos());
    await().atMost(SOON).until(() -> !holder().equals("a"));
    first.cut = false;

    assertThat(write).failsWithin(SOON);
    assertThat(first.ends).singleElement().asString().startsWith("the lease is lost");
    assertThat(cluster.client().resource(note()).get()).isNull();
    standbys.forEach(Contender::awaitTurns);
    assertThat(standbys).filteredOn(one -> one.term.isLeader()).hasSize(1);
    await()
        .atMost(SOON)
        .until(() -> standbys.stream().allMatch(one -> one.told.contains(holder())));
  }

  @Test
  void aLeaderGoesOnAfterTheApiServerWasUnavailableForLongerThanTheLease() {
    Contender first = leader("a", 5);
    Contender second = new Contender("b", 5);
    first.cutOff();
    second.awaitTurns();
    second.cutOff();

    now.addAndGet(Duration.ofSeconds(8).toNanos());
    FutureTask<ConfigMap> write = first.waitsToWrite();
    second.awaitTurns();
    second.cut = false;
    second.awaitTurns();
    first.cut = false;

    assertThat(write).succeedsWithin(SOON);
    assertThat(holder()).isEqualTo("a");
    assertThat(first.ends).isEmpty();
  }

  @Test
  void aLeaderThatPausedEndsThoughItsSuccessorHasComeAndGone() {
    Contender first = leader("a", 5);
    Contender second = new Contender("b", 5);
    first.cutOff();
    second.awaitTurns();
    now.addAndGet(Duration.ofSeconds(5).toNanos());
    FutureTask<ConfigMap> write = first.waitsToWrite();
    await().atMost(SOON).until(second.term::isLeader);
    second.close();
    lease().patch("{\"spec\":{\"holderIdentity\":\"\"}}");

    first.cut = false;

    assertThat(write).failsWithin(SOON);
    assertThat(holder()).isEmpty();
  }

  @Test
  void aLeaseThatWasChangedOrDeletedByHandStaysTheLeaders() {
    Contender first = leader("a", 5);
    new Contender("b", 5).awaitTurns();

    lease().patch("{\"metadata\":{\"labels\":{\"by\":\"hand\"}}}");
    first.awaitTurns();
    lease().delete();
    await().atMost(SOON).until(() -> lease().get() != null);

    assertThat(holder()).isEqualTo("a");
    assertThat(first.ends).isEmpty();
    assertThat(first.told).containsExactly("a");
  }

  /** Release 0.1.0 uses fabric8's elector, and is the standby during an upgrade or a rollback. */
  @Test
  void fabric8sElectorReadsTheLease() {
    leader("a", 15);

    var read = new LeaseLock(cluster.namespace(), LeaseElection.LEASE, "old").get(cluster.client());

    assertThat(read.getHolderIdentity()).isEqualTo("a");
    assertThat(read.getLeaseDuration()).hasSeconds(15);
  }

  private Contender leader(String name, int seconds) {
    var leader = new Contender(name, seconds);
    await().atMost(SOON).until(() -> leader.told.contains(name));
    return leader;
  }

  private Resource<Lease> lease() {
    return cluster.client().leases().inNamespace(cluster.namespace()).withName(LeaseElection.LEASE);
  }

  private String holder() {
    return LeaseExpiry.holder(lease().get());
  }

  private ConfigMap note() {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withNamespace(cluster.namespace())
        .withName("note")
        .endMetadata()
        .build();
  }

  /** A candidate whose Lease requests can be blocked, while its other requests succeed. */
  private final class Contender implements Interceptor {
    private final List<String> ends = new CopyOnWriteArrayList<>();
    private final List<String> told = new CopyOnWriteArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final LeaderTerm term;
    private final KubernetesClient client;
    private final LeaseElection election;
    private volatile boolean cut;

    Contender(String name, int seconds) {
      term = new LeaderTerm(Duration.ofSeconds(seconds), now::get, ends::add);
      client =
          new KubernetesClientBuilder()
              .withConfig(cluster.client().getConfiguration())
              .withHttpClientBuilderConsumer(
                  http -> term.installWriteGuard(http.addOrReplaceInterceptor("cut", this)))
              .build();
      election = new LeaseElection(client, cluster.namespace(), name, term);
      election.start(told::add);
      contenders.add(this);
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
      if (request.uri().getPath().contains("/leases")) {
        requests.incrementAndGet();
        if (cut) {
          throw new KubernetesClientException("cut off");
        }
      }
    }

    void cutOff() {
      cut = true;
      awaitTurns();
    }

    /**
     * Waits until the candidate has acted on the current state. A round has at most two requests.
     */
    void awaitTurns() {
      int before = requests.get();
      await().atMost(SOON).until(() -> requests.get() >= before + 3);
    }

    FutureTask<ConfigMap> waitsToWrite() {
      var write = new FutureTask<>(() -> client.resource(note()).create());
      Thread thread = Thread.ofPlatform().daemon().start(write);
      await().atMost(SOON).until(() -> write.isDone() || thread.getState() == Thread.State.WAITING);
      return write;
    }

    void close() {
      election.close();
      client.close();
    }
  }
}
