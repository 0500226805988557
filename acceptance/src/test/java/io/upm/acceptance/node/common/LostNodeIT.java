package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FollowsHints;
import io.upm.acceptance.node.support.Manifests;
import io.upm.acceptance.node.support.NodeFaults;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.ReplicatedSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Crashes the source's node. The source's volume can be attached to another node. */
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@FollowsHints("NODE")
class LostNodeIT {
  private static final String SET = "lost";
  private static final int UNITS = 3;

  /** How long a Unit may stay Ready after its agent's last response. */
  private static final Duration SILENCE = Duration.ofSeconds(5);

  /**
   * Allows for a busy machine. Without the agent timeout, detection would take Kubernetes' 40 s or
   * more.
   */
  private static final Duration SLACK = Duration.ofSeconds(15);

  private final NodeFaults nodes = NodeFaults.ofClusterUnderTest();
  private Cluster cluster;
  private ReplicatedSet set;
  private NumberedWriter writer;
  private String source;
  private String node = "";
  private Pod before;

  @BeforeAll
  void createSetAndWriteToIt() throws SQLException {
    cluster = Cluster.inNamespace("acceptance-lost");
    // If two of the three units shared the lost node, no failover would be possible.
    cluster.awaitAllNodes();
    set = new ReplicatedSet(cluster, SET);
    cluster.apply(Manifests.secret(SET + "-secret"));
    cluster.apply(set.manifest(UNITS).replace("spec:\n", "spec:\n  podAntiAffinityPreset: soft\n"));
    cluster.awaitReady(SET, UNITS);
    source = unitAwayFromTheLeader();
    if (!source.equals(set.source())) {
      set.switchMysqlTo(source);
      cluster.awaitReady(SET, UNITS);
    }
    before = cluster.pod(source).orElseThrow();
    writer = NumberedWriter.start(set.readwrite(), 1000);
    cluster.await("rows", () -> writer.acknowledgedSoFar() > 50);
  }

  @AfterAll
  void healTheNode() {
    nodes.close();
    withdrawTheWord();
    if (writer != null) {
      writer.close();
    }
    cluster.close();
  }

  @Test
  @Order(1)
  void theUnitIsNotReadyAtOnceAndSaysWhatIsAwaitedAndWhatToDo() {
    node = cluster.nodeOf(source);

    Instant crashed = Instant.now();
    nodes.crash(node);
    cluster.await(source + " not Ready", () -> !cluster.is("Unit", source, "Ready"));
    Duration noticed = Duration.between(crashed, Instant.now());

    cluster.await("Unit says what to do", () -> unblock().contains("kubectl taint nodes " + node));
    assertThat(noticed).isLessThan(SILENCE.plus(SLACK));
  }

  /**
   * The Pod must stay even after the scheduler, the garbage collector and the runtime have all seen
   * that the node is unreachable.
   */
  @Test
  @Order(2)
  void anotherUnitTakesTheWritesAndThePodIsNotReplacedAsLongAsItMayRun() {
    cluster.await("another source", () -> !set.source().equals(source));
    int before = writer.acknowledgedSoFar();
    cluster.await("rows", () -> writer.acknowledgedSoFar() > before + 20);
    cluster.await(
        "Kubernetes marks the node", () -> taints().contains("node.kubernetes.io/unreachable"));

    assertThat(cluster.pod(source).orElseThrow().getMetadata().getUid())
        .isEqualTo(this.before.getMetadata().getUid());
  }

  @Test
  @Order(3)
  void onceSomebodyVouchesThatTheNodeIsDeadTheVolumeGoesElsewhereWithEveryAcknowledgedRow()
      throws SQLException {
    int acknowledgedBefore = writer.acknowledgedSoFar();

    vouch();

    cluster.await(
        "a Pod on another node",
        () ->
            cluster
                .pod(source)
                .map(pod -> pod.getSpec().getNodeName())
                .filter(now -> !now.equals(node))
                .isPresent());
    cluster.awaitReady(SET, UNITS);
    cluster.await("writes go on", () -> writer.acknowledgedSoFar() > acknowledgedBefore + 20);
    Set<Long> acknowledged = writer.stop();
    set.awaitRowsOnAll(UNITS, acknowledged);
    assertThat(claimOf(cluster.pod(source).orElseThrow())).isEqualTo(claimOf(before));
  }

  @Test
  @Order(4)
  void theNodeThatComesBackStartsNoSecondServer() {
    Set<String> uids = set.podUids();

    nodes.heal();
    cluster.await("the node is back", () -> readiness().equals("True"));
    withdrawTheWord();

    cluster.await(
        "the node has nothing of the old Pod",
        () -> !nodes.podsOn(node).contains(before.getMetadata().getUid()));
    cluster.awaitReady(SET, UNITS);
    assertThat(set.podUids()).isEqualTo(uids);
  }

  private String unitAwayFromTheLeader() {
    String leader = cluster.nodeOfTheLeader();
    return List.of(0, 1, 2).stream()
        .map(set::unitName)
        .filter(unit -> !cluster.nodeOf(unit).equals(leader))
        .findFirst()
        .orElseThrow(() -> new AssertionError("all units run on node " + leader));
  }

  private String unblock() {
    return String.valueOf(
        Cluster.at(cluster.find("Unit", source).orElseThrow(), "status", "waitingFor", "unblock"));
  }

  /** Runs the commands that the status advises, verbatim, to mark the node as out of service. */
  private void vouch() {
    var upm = new Advised(cluster);
    assertThat(upm.await(SET, Advised.remedy("NODE", "node " + node + " is not ready")).type())
        .contains("NotReady");
    upm.awaitWords(SET, "kubectl taint nodes " + node).type("kubectl taint");
  }

  private void withdrawTheWord() {
    if (!node.isEmpty()) {
      changeTaints(
          node, taints -> taints.removeIf(taint -> taint.getKey().endsWith("/out-of-service")));
    }
  }

  /** Retries while the edit conflicts with Kubernetes' own updates of the node. */
  private void changeTaints(String name, Consumer<List<Taint>> change) {
    cluster.await(
        "changed taints of node " + name,
        () -> {
          cluster
              .client
              .nodes()
              .withName(name)
              .edit(live -> {
                change.accept(live.getSpec().getTaints());
                return live;
              });
          return true;
        });
  }

  private List<String> taints() {
    return cluster.client.nodes().withName(node).require().getSpec().getTaints().stream()
        .map(Taint::getKey)
        .toList();
  }

  private String readiness() {
    return cluster.client.nodes().withName(node).require().getStatus().getConditions().stream()
        .filter(condition -> condition.getType().equals("Ready"))
        .map(condition -> condition.getStatus())
        .findFirst()
        .orElse("");
  }

  private static List<String> claimOf(Pod pod) {
    return pod.getSpec().getVolumes().stream()
        .filter(volume -> volume.getPersistentVolumeClaim() != null)
        .map(volume -> volume.getPersistentVolumeClaim().getClaimName())
        .toList();
  }
}
