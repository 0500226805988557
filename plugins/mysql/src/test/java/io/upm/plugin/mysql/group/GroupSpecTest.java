package io.upm.plugin.mysql.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Promotion;
import io.upm.spi.Problem;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.SetView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GroupSpecTest {
  private final MysqlGroupReplication manager = new MysqlGroupReplication();

  private static SetView set(int units) {
    return new SetView(
        "db",
        "group_replication",
        IntStream.range(0, units)
            .mapToObj(unit -> new Endpoint("db-" + unit, "db-" + unit + ".svc", 3306))
            .toList(),
        "db-secret",
        Map.of("replication", "repl"),
        "ClusterIP");
  }

  private MysqlGroupReplicationSpec spec(SetView set, @Nullable MysqlGroupReplicationSpec current) {
    return manager.specFor(set, Optional.ofNullable(current)).orElseThrow();
  }

  @Test
  void thePreferredPrimaryStaysWhenTheSetGrowsAndChangesWhenItGoes() {
    MysqlGroupReplicationSpec three = spec(set(3), null);
    var chosen =
        new MysqlGroupReplicationSpec(
            three.secret(),
            three.aesSecret(),
            three.member(),
            Optional.of("db-2"),
            Optional.empty(),
            Optional.of(new Promotion("db-2", 7, true)),
            three.service());

    assertThat(three.preferredPrimary()).isEqualTo("db-0");
    assertThat(spec(set(5), chosen).preferredPrimary()).isEqualTo("db-2");
    assertThat(spec(set(5), chosen).promotion()).contains(new Promotion("db-2", 7, true));
    assertThat(spec(set(2), chosen).preferredPrimary()).isEqualTo("db-0");
    assertThat(spec(set(2), chosen).promotion()).isEmpty();
  }

  @Test
  void aUnitThatIsAboutToRestartIsRelievedUntilItHas() {
    MysqlGroupReplicationSpec three = spec(set(3), null);

    MysqlGroupReplicationSpec during = spec(set(3).withRestarting("db-1"), three);

    assertThat(during.relieve()).contains("db-1");
    assertThat(spec(set(3).withRestarting("db-1"), during)).isEqualTo(during);
    assertThat(manager.successor(three, "db-1")).contains("db-0");
    assertThat(manager.successor(three, "db-0")).contains("db-1");
    assertThat(spec(set(3), during)).isEqualTo(three);
  }

  @Test
  void aSetPrefersTheMemberThatTookOverUnlessItsPreferenceWasJustChanged() {
    MysqlGroupReplicationSpec three = spec(set(3), null);
    var tookOver = new Memory(2, Optional.of("db-1"), Optional.empty(), Map.of("wish", "db-0"));

    assertThat(
            manager.specFor(set(3), Optional.of(three), tookOver).orElseThrow().preferredPrimary())
        .isEqualTo("db-1");
    assertThat(
            manager
                .specFor(set(3), Optional.of(three.withPreferredPrimary("db-2")), tookOver)
                .orElseThrow()
                .preferredPrimary())
        .isEqualTo("db-2");
  }

  @Test
  void namesTheFieldOfAMistake() {
    MysqlGroupReplicationSpec three = spec(set(3), null);
    var wrong =
        new MysqlGroupReplicationSpec(
            three.secret(),
            three.aesSecret(),
            List.of(three.member().get(0), three.member().get(1), three.member().get(1)),
            Optional.of("db-7"),
            Optional.empty(),
            Optional.of(new Promotion("db-8", 0, true)),
            three.service());

    assertThat(manager.validate(wrong))
        .extracting(Problem::field)
        .containsExactly(
            "spec.member[2].name", "spec.member[2].host", "spec.primary", "spec.promotion.to");
    assertThat(manager.validate(spec(set(10), null)))
        .extracting(Problem::sentence)
        .containsExactly("spec.member: \"10\" is not allowed: 1 to 9 members");
  }
}
