package io.upm.plugin.elasticsearch.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.kit.topology.ClientServices;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Decisions for a data node whose server runs and has no master. */
class JoinedSetTest {
  private static ElasticsearchSituation whileMastersReport(Map<String, Object> details) {
    var member = new ElasticsearchMember("hot-0", "hot-0", 9200, Optional.empty());
    var spec =
        new ElasticsearchClusterSpec(
            "hot",
            Optional.of("masters"),
            List.of(member),
            List.of(),
            List.of(),
            Optional.empty(),
            false,
            false,
            Optional.empty(),
            new ClientServices("ClusterIP"));
    var health =
        new Health(
            true, false, "", "", new VolumeState("volume", "uuid", "9.5.3", 1).facts(), Map.of());
    return new ElasticsearchSituation(
        spec,
        new ElasticsearchObservation(
            Map.of("hot-0", health),
            Map.of(),
            Reading.unknown(Instant.EPOCH, ""),
            details,
            Instant.EPOCH),
        Memory.EMPTY.with(Map.of("clusterUuid", "uuid", "joins", "masters", "voters", "masters-0/")));
  }

  @Test
  void followsTheClusterThatAllItsVolumesHaveJoined() {
    ElasticsearchSituation now = whileMastersReport(Map.of("clusterUuid", "uuid"));
    var outdated =
        new ElasticsearchSituation(
            now.spec(), now.observed(), now.memory().with("clusterUuid", "lost"));
    assertThat(remembered(outdated)).isEqualTo(now.memory());
  }

  @Test
  void isRestartedOnlyIfTheFaultIsItsOwn() {
    assertThat(
            new RestartGuard(whileMastersReport(Map.of("clusterUuid", "uuid")))
                .restartBlocker("hot-0"))
        .contains("UnitSet masters has no elected master");
    assertThat(
            new RestartGuard(whileMastersReport(Map.of("clusterUuid", "uuid", "shards", 0)))
                .restartBlocker("hot-0"))
        .isEmpty();
  }

  @Test
  void isNotRestartedWhileTheMastersDoNotReport() {
    ElasticsearchSituation outage = whileMastersReport(Map.of("clusterUuid", "uuid"));
    ElasticsearchSituation unknown = whileMastersReport(Map.of());

    SimulatedNodeSet.guards().check(outage.spec(), outage.observed(), outage.memory());
    assertThat(new RestartGuard(unknown).restartBlocker("hot-0").orElseThrow())
        .contains("upm status masters", "allowUnavailableShards");
    assertThat(new MasterOutage(at(unknown, remembered(outage), Instant.EPOCH)).next())
        .as("the recorded outage doesn't end")
        .isEmpty();
  }

  @Test
  void isRestartedIfItNamesTheWrongCluster() {
    ElasticsearchSituation unknown = whileMastersReport(Map.of());
    Memory ofAnotherCluster = unknown.memory().with("voters", "masters-old-0/");

    assertThat(new RestartGuard(at(unknown, ofAnotherCluster, Instant.EPOCH)).restartBlocker("hot-0"))
        .isEmpty();
  }

  @Test
  void getsTimeToRejoinAfterAnElection() {
    ElasticsearchSituation elected = whileMastersReport(Map.of("clusterUuid", "uuid", "shards", 0));
    Memory outage = remembered(whileMastersReport(Map.of("clusterUuid", "uuid")));
    Memory grace = remembered(at(elected, outage, Instant.EPOCH));
    Instant late = Instant.EPOCH.plus(MasterOutage.REJOIN_GRACE).plusSeconds(1);

    assertThat(List.of(outage, grace))
        .allSatisfy(memory ->
            assertThat(new RestartGuard(at(elected, memory, Instant.EPOCH)).restartBlocker("hot-0"))
                .isPresent());
    assertThat(new MasterOutage(at(elected, grace, Instant.EPOCH)).next()).isEmpty();
    assertThat(remembered(at(elected, grace, late))).isEqualTo(elected.memory());
  }

  private static Memory remembered(ElasticsearchSituation situation) {
    return ((Decision.Remember) new ElasticsearchDecide(situation).next().orElseThrow()).memory();
  }

  private static ElasticsearchSituation at(
      ElasticsearchSituation situation, Memory memory, Instant now) {
    ElasticsearchObservation seen = situation.observed();
    return new ElasticsearchSituation(
        situation.spec(),
        new ElasticsearchObservation(
            seen.agents(), seen.states(), seen.clusterState(), seen.joined(), now),
        memory);
  }

  @Test
  void statusNamesAMissingCluster() {
    assertThat(new ElasticsearchDecide(whileMastersReport(Map.of())).next().toString())
        .contains("ES_CLUSTER is masters, but no such cluster");
  }

  @Test
  void isNeverDetachedForAnUnrelatedCluster() {
    assertThat(
            new ElasticsearchDecide(whileMastersReport(Map.of("clusterUuid", "new")))
                .next()
                .toString())
        .contains("Keep these volumes");
  }
}
