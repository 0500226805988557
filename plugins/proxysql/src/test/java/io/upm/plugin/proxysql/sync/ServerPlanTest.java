package io.upm.plugin.proxysql.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.FollowedTopology.Phase;
import io.upm.testkit.FollowedSamples;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerPlanTest {
  static final ProxysqlSyncSpec SPEC =
      new ProxysqlSyncSpec(
          List.of(),
          new ProxysqlSyncSpec.SecretRef("s", "p", "m"),
          Optional.empty(),
          Optional.empty(),
          "db",
          ProxysqlSyncSpec.UserFilter.DEFAULT,
          ProxysqlSyncSpec.Routing.DEFAULT,
          List.of());

  private final Map<ServerTable.Key, ServerTable.Row> rows = new LinkedHashMap<>();
  private final Set<ServerTable.Key> serving = new HashSet<>();
  private final Set<Integer> monitored = new HashSet<>();
  private boolean managed = true;

  @BeforeEach
  void routeToA() {
    for (String server : List.of("a", "b", "c")) {
      put(0, server, server.equals("a") ? "ONLINE" : "OFFLINE_HARD", "upm:db");
      put(1, server, server.equals("a") ? "OFFLINE_SOFT" : "ONLINE", "upm:db");
    }
    put(0, "db-readwrite", "OFFLINE_HARD", "upm-service");
    put(1, "db-readwrite", "OFFLINE_HARD", "upm-service");
  }

  private void put(int hostgroup, String host, String status, String comment) {
    var key = new ServerTable.Key(hostgroup, host, 1234);
    rows.put(key, new ServerTable.Row(status, true, comment));
    if (status.equals("ONLINE")) {
      serving.add(key);
    }
  }

  private ServerPlan plan(Phase phase, String roles) {
    return new ServerPlan(
        SPEC,
        FollowedSamples.of(phase, roles),
        new ServerTable(managed, rows, serving, monitored, /* draining= */ false));
  }

  private String updates(Phase phase, String roles) {
    return plan(phase, roles).statements().stream()
        .filter(sql -> sql.startsWith("UPDATE"))
        .map(sql ->
            sql.replaceFirst(
                ".*\\('(?:OFFLINE_)?(\\w+)'.*hostgroup_id = (\\d) AND hostname = '(.*)'.*",
                "$2$3=$1"))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "STEADY, P-R, 1b=SOFT",
    "STEADY, P?-, 1b=HARD 1c=SOFT 1a=ONLINE",
    "STEADY, ?RR, 1a=HARD",
    "SWITCHOVER, PRR, 0a=SOFT",
    "NO_PRIMARY, ?RR, 0a=SOFT 1a=HARD",
    "STEADY, ?PR, 0a=HARD 1a=HARD 1b=SOFT 0b=ONLINE"
  })
  void changesOnlyStatusesAndNeverHasTwoWriters(Phase phase, String roles, String expected) {
    assertThat(updates(phase, roles)).isEqualTo(expected);
  }

  @Test
  void leavesASyncedProxyAndTheUsersHostgroupsAlone() {
    put(7, "a", "ONLINE", "");
    put(1, "analytics", "ONLINE", "");
    assertThat(plan(Phase.STEADY, "PRR").statements()).isEmpty();
  }

  @Test
  void finishesAChangeThatWasNotLoaded() {
    serving.clear();
    assertThat(plan(Phase.STEADY, "PRR").statements())
        .containsExactly("LOAD MYSQL SERVERS TO RUNTIME", "SAVE MYSQL SERVERS TO DISK");
  }

  @Test
  void doesNotSaveAHold() {
    assertThat(plan(Phase.SWITCHOVER, "PRR").statements())
        .endsWith("LOAD MYSQL SERVERS TO RUNTIME");
  }

  @Test
  void doesNotHoldAProxyWithoutAnAgent() {
    managed = false;
    assertThat(updates(Phase.SWITCHOVER, "PRR")).isEmpty();
  }

  @Test
  void takesASecondWriterOffline() {
    put(0, "other", "ONLINE", "");
    assertThat(updates(Phase.STEADY, "PRR")).isEqualTo("0other=HARD");
  }

  @Test
  void takesItsHostgroupsFromTheMonitor() {
    monitored.add(0);
    assertThat(plan(Phase.STEADY, "PRR").statements().getFirst())
        .startsWith("DELETE FROM mysql_replication_hostgroups WHERE");
  }

  @Test
  void adoptsItsOwnServersButNotAnotherDatabase() {
    rows.clear();
    put(0, "a", "ONLINE", "");
    assertThat(plan(Phase.STEADY, "PRR").conflict()).isEmpty();
    put(0, "other", "ONLINE", "upm:other");
    assertThat(plan(Phase.STEADY, "PRR").conflict())
        .get()
        .asString()
        .contains("other, which is not a server of db");
  }
}
