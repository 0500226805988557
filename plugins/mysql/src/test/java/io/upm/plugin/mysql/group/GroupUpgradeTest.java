package io.upm.plugin.mysql.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.replication.ConvertedUnit;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group of 8.4.5 with the primary {@code a} gets another version. */
class GroupUpgradeTest {
  private final GroupModel model = new GroupModel("a", "b", "c");

  @BeforeEach
  void runs() {
    model.settle();
    model.write();
  }

  @ParameterizedTest
  @ValueSource(strings = {"8.4.6", "9.7.0"})
  void onlyAMemberWithTheLowestVersionIsASuccessor(String version) {
    upgrade("b", version);
    assertThat(successor("a")).contains("c");

    upgrade("c", version);
    assertThat(successor("a")).isEmpty();

    assertThat(upgrade("a", version)).isInstanceOf(Decision.Nothing.class);
    assertThat(successor("b")).contains("a");
  }

  @Test
  void aRelievedPrimaryPassesOverANewerMember() {
    upgrade("b", "9.7.0");
    model.relieve("a");

    model.settle();

    assertThat(model.memory.source()).contains("c");
  }

  @Test
  void aSwitchoverToANewerMemberWaitsForTheRolloutAndDoesNotBlockIt() {
    upgrade("b", "9.7.0");
    upgrade("c", "9.7.0");
    model.prefer("c");

    assertThat(model.settle())
        .isInstanceOfSatisfying(
            Decision.WaitFor.class,
            wait ->
                assertThat(wait.predicate()).contains("It runs 9.7.0", "lowest version, 8.4.5"));
    assertThat(GroupReport.report(model.situation()).ready()).isTrue();

    upgrade("a", "9.7.0");
    assertThat(model.memory.source()).contains("c");
  }

  @Test
  void theOldestServerBootstrapsTheGroupSoThatAllCanJoin() {
    model.servers.values().forEach(GroupModel.Server::stop);
    model.servers.values().forEach(server -> server.up = true);

    assertThat(upgrade("a", "9.7.0")).isInstanceOf(Decision.Nothing.class);
    assertThat(model.memory.source()).contains("b");
  }

  @Test
  void aMemberWithConvertedDataIsReclonedFromThePrimary() {
    model.server("c").stop();
    model.converted = List.of(new ConvertedUnit("c", "7", "8.4.5"));
    model.expel();
    model.apply(model.decide());

    assertThat(model.decide())
        .isInstanceOfSatisfying(
            Decision.Call.class,
            call -> {
              assertThat(call.node()).isEqualTo("c");
              assertThat(call.parameters())
                  .containsEntry("donor", "a")
                  .containsEntry("converted", "true");
            });
  }

  @Test
  void theLagOfAServerOutsideTheGroupIsUnknown() {
    model.server("c").team = null;
    model.expel();

    assertThat(GroupReport.report(model.situation()).nodes().getLast().lagSeconds()).isEmpty();
  }

  private Decision upgrade(String name, String version) {
    GroupModel.Server server = model.server(name);
    server.stop();
    server.version = EngineVersion.parse(version);
    server.up = true;
    return model.settle();
  }

  private Optional<String> successor(String primary) {
    return new MysqlGroupReplication().successor(model.spec, primary, model.memory);
  }
}
