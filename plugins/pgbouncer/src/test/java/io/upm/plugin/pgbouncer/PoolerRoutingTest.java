package io.upm.plugin.pgbouncer;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.proxy.WriteRouting;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.FollowedTopology.Phase;
import io.upm.testkit.FollowedSamples;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolerRoutingTest {
  @ParameterizedTest
  @CsvSource({
    "PRIMARY, STEADY, PRR, PRIMARY, a, 'b,c'",
    "PRIMARY, STEADY, P-R, PRIMARY, a, c",
    "PRIMARY, STEADY, P?-, PRIMARY, a, a",
    "PRIMARY, STEADY, ???, PRIMARY, a, a",
    "PRIMARY, STEADY, PPR, PRIMARY, a, c",
    "PRIMARY, SWITCHOVER, PRR, HELD, a, 'b,c'",
    "PRIMARY, NO_PRIMARY, ?RR, HELD, a, 'b,c'",
    "HELD, STEADY, ?PR, PRIMARY, b, c",
    "SERVICE, NO_PRIMARY, ???, SERVICE, db-readwrite, db-readwrite",
    "SERVICE, SWITCHOVER, P-R, HELD, db-readwrite, c",
    "SERVICE, STEADY, RP-, PRIMARY, b, a"
  })
  void followsObservedRolesInOneStep(
      WriteRouting before,
      Phase phase,
      String roles,
      WriteRouting after,
      String writer,
      String readers) {
    FollowedTopology database = FollowedSamples.of(phase, roles);
    PoolerRouting next =
        new PoolerRouting(before, "host=a port=1234", "", "host=db-readwrite port=1234")
            .following("db", database);

    assertThat(next.writes()).isEqualTo(after);
    assertThat(next.target(Pooler.READ_WRITE)).isEqualTo("host=%s port=1234", writer);
    assertThat(next.target(Pooler.READ_ONLY)).isEqualTo("host=%s port=1234", readers);
    assertThat(PoolerRouting.from(next.toMap()).following("db", database)).isEqualTo(next);
  }

  @ParameterizedTest
  @CsvSource({"RRR, a, 'a,b,c'", "?-R, c, c", "???, b, b", "--?, db-readwrite, db-readwrite"})
  void aStandbyServesBothPortsUnlessItIsFenced(String roles, String writer, String readers) {
    PoolerRouting next =
        new PoolerRouting(WriteRouting.PRIMARY, "host=b port=1234", "", "")
            .following("db", FollowedSamples.standby(roles));
    assertThat(next.target(Pooler.READ_WRITE)).isEqualTo("host=%s port=1234", writer);
    assertThat(next.target(Pooler.READ_ONLY)).isEqualTo("host=%s port=1234", readers);
    assertThat(next.following("db", FollowedSamples.standby(roles))).isEqualTo(next);
  }
}
