package io.upm.plugin.mysql.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.Channel;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MysqlReportTest {
  private final MysqlModel model = new MysqlModel(MysqlModel.spec("rpl_semi_sync"));

  @BeforeEach
  void running() {
    model.settle(40);
    model.server("a").has(MysqlModel.gtids("a", 1, 9));
    model.replicate();
  }

  private TopologyReport report() {
    return MysqlReport.report(model.situation());
  }

  private NodeReport report(String name) {
    return report().nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private List<Optional<Route>> routes() {
    return report().nodes().stream().map(NodeReport::route).toList();
  }

  @Test
  void aSourceThatWasNotReadIsUnknownAndMayBeWritable() {
    model.server("a").reachable = false;

    assertThat(report().message()).isEqualTo("the state of source a is unknown");
    assertThat(report("b").problem()).isEqualTo("the state of its source a is unknown");
  }

  @Test
  void theLastSemiSynchronousReplicaCannotBeFenced() {
    assertThat(unfenceable(MysqlModel.spec("rpl_semi_sync"))).isEmpty();
    assertThat(unfenceable(MysqlModel.spec("rpl_semi_sync", "c"))).containsExactly("b");
    assertThat(unfenceable(MysqlModel.spec("rpl_async", "c"))).isEmpty();
  }

  private static List<String> unfenceable(MysqlReplicationSpec spec) {
    return MysqlReport.report(new MysqlModel(spec).situation()).nodes().stream()
        .filter(node -> node.details().containsKey(NodeReport.FENCING_OBSTACLE))
        .map(NodeReport::name)
        .toList();
  }

  @Test
  void theLastReplicaThatAcknowledgesBlocksCommits() {
    assertThat(report("b").details()).doesNotContainKey(NodeReport.BLOCKS_COMMITS);

    model.server("c").reachable = false;

    assertThat(report("b").details()).containsEntry(NodeReport.BLOCKS_COMMITS, true);
    assertThat(report("a").details()).doesNotContainKey(NodeReport.BLOCKS_COMMITS);
  }

  @Test
  void reportsTheObservedState() {
    TopologyReport report = report();

    assertThat(report.ready()).isTrue();
    assertThat(report.message()).isEqualTo("all servers are healthy");
    assertThat(report.nodes())
        .extracting(NodeReport::role)
        .containsExactly("Source", "Replica", "Replica");
    assertThat(routes())
        .containsExactly(
            Optional.of(Route.READWRITE), Optional.of(Route.READONLY), Optional.of(Route.READONLY));
    assertThat(report.nodes().get(1).position()).isEqualTo(MysqlModel.gtids("a", 1, 9).toString());
    assertThat(report.nodes().get(1).details())
        .containsEntry("replicaIO", "Yes")
        .containsEntry("sourceHost", "a.db")
        .containsEntry("sourcePort", 3306)
        .containsEntry("secondsBehindSource", 0L)
        .containsEntry("semiSync", true);
  }

  @Test
  void writesGoNowhereWhenTheSourceTakesNone() {
    model.server("a").restart();

    assertThat(report("a").route()).isEmpty();
    assertThat(report("a").role()).isEqualTo("Source");
    assertThat(report().message()).isEqualTo("no server is writable");
    assertThat(report().ready()).isFalse();
  }

  @Test
  void writesNeverGoToAServerThatIsNotTheSource() {
    model.server("b").writable();

    assertThat(routes().subList(1, 2)).containsExactly(Optional.empty());
    assertThat(report("b").problem()).isEqualTo("it is writable but is not the source");
  }

  @Test
  void anotherServerInTheSourcesPlaceGetsNoWrites() {
    model.server("a").uuid = MysqlModel.uuid("new");

    assertThat(routes()).doesNotContain(Optional.of(Route.READWRITE));
  }

  @Test
  void unknownServersHaveNoRoleAndNoRoute() {
    model.server("a").reachable = false;

    assertThat(report("a").role()).isEqualTo("None");
    assertThat(report("a").route()).isEmpty();
    assertThat(report("a").problem())
        .isEqualTo("its state is unknown: the server does not accept connections");
    assertThat(report("b").route()).contains(Route.READONLY);
  }

  @Test
  void aStoppedReplicaServesNoReads() {
    model.server("b").running = false;

    assertThat(report("b").route()).isEmpty();
    assertThat(report("b").ready()).isFalse();
    assertThat(report().message()).startsWith("b: ");
  }

  @Test
  void aReplicaThatLagsServesNoReads() {
    model.server("b").lag = 31;

    assertThat(report("b").route()).isEmpty();
    assertThat(report().message())
        .isEqualTo(
            "b: it was more than 30 seconds behind, and serves no reads until its lag is at most 15 seconds");

    model.spec = MysqlModel.reading(60, model.spec);
    assertThat(report("b").route()).contains(Route.READONLY);
    assertThat(report().ready()).isTrue();
  }

  @Test
  void readersAreNotLeftWithoutAnyReplica() {
    model.server("b").lag = 50;
    model.server("c").lag = 40;

    assertThat(report("b").route()).isEmpty();
    assertThat(report("c").route()).contains(Route.READONLY);
    assertThat(report("c").ready()).isFalse();

    model.server("c").running = false;
    assertThat(report("b").route()).contains(Route.READONLY);
  }

  @Test
  void aReplicaThatAppliesLateOnPurposeServesNoReadsEvenAlone() {
    model.server("b").delay = 3600;
    model.server("c").running = false;

    assertThat(report("b").route()).isEmpty();
    assertThat(report("b").problem())
        .isEqualTo(
            "b delays replication by 3600 seconds (SOURCE_DELAY), which UPM does not support");
  }

  @Test
  void aReplicaOfAnotherReplicaServesNoReads() {
    model.server("c").follow("b");

    assertThat(report("c").route()).isEmpty();
    assertThat(report("c").problem()).isEqualTo("it replicates from another source");
  }

  @Test
  void aReplicaThatRefusesAFunctionNamesTheParameter() {
    model.server("c").applierError = new Channel.Error(1418, "unsafe routine", 5);

    assertThat(report("c").problem())
        .contains("log_bin_trust_function_creators", "spec.parameters");
  }

  @Test
  void aReplicaThatFailsServesNoReads() {
    model.server("c").applierError = new Channel.Error(1062, "duplicate", 5);

    assertThat(report("c").route()).isEmpty();
    assertThat(report("c").problem()).contains("error 1062");
  }

  @Test
  void aSourceThatDoesNotWaitIsAProblemWhenAcksAreRequired() {
    model.server("a").waits = false;

    assertThat(report("a").problem()).isEqualTo("its commits do not wait for replicas");
    assertThat(report("a").route()).contains(Route.READWRITE);
    assertThat(report().ready()).isFalse();
  }

  @Test
  void aHeldCommitIsTheSourcesProblemOnlyWhenTooFewAcknowledge() {
    model.server("a").held = 1;

    assertThat(report("a").problem()).isEmpty();

    model.server("b").running = false;
    model.server("c").running = false;

    assertThat(report("a").problem())
        .isEqualTo(
            "its commits are blocked: they need acknowledgements from 1 replicas, and fewer are connected");
    assertThat(report("a").route()).contains(Route.READWRITE);
  }

  @Test
  void nobodyIsServedBeforeThereIsASource() {
    model.memory = Memory.EMPTY;

    assertThat(routes()).containsOnly(Optional.empty());
    assertThat(report().ready()).isFalse();
  }
}
