package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.topology.TopologyCrossCheck.Verdict;
import io.upm.runtime.topology.TopologyOutcome.Plan;
import io.upm.runtime.topology.catalog.ServiceOptions;
import io.upm.spi.topology.NodeReport;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TopologyCrossCheckTest {
  private static final Map<String, NodeReport.Route> ROUTES =
      Map.of("a", NodeReport.Route.READWRITE);
  private static final ServiceOptions SERVICES = new ServiceOptions("ClusterIP", true, true, false);
  private static final TopologyOutcome HEALTHY = outcome(Plan.NOTHING);
  private static final TopologyOutcome UNROUTED =
      new TopologyOutcome(Map.of(), Set.of(), SERVICES, Plan.WAIT, "no primary");

  private final TopologyCrossCheck check = new TopologyCrossCheck();
  private Instant now = Instant.EPOCH;

  private static TopologyOutcome outcome(Plan plan) {
    return new TopologyOutcome(ROUTES, Set.of(), SERVICES, plan, plan.name());
  }

  private Verdict judge(TopologyOutcome candidate, TopologyOutcome previous)
      throws InterruptedException {
    return check.judge(candidate, _ -> Optional.of(previous), now);
  }

  @BeforeEach
  void beHealthy() throws InterruptedException {
    judge(HEALTHY, HEALTHY);
  }

  @Test
  void harmThatOnlyTheNewVersionSeesIsNeverActedOn() throws InterruptedException {
    assertThat(judge(UNROUTED, HEALTHY)).isEqualTo(Verdict.DISCARD);
    assertThat(judge(outcome(Plan.DISRUPTION), HEALTHY)).isEqualTo(Verdict.DISCARD);
    assertThat(
            judge(
                new TopologyOutcome(ROUTES, Set.of("a"), SERVICES, Plan.WAIT, "unreachable"),
                HEALTHY))
        .isEqualTo(Verdict.REJECT_VERSION);
  }

  @Test
  void aFailureThatBothSeeIsHandled() throws InterruptedException {
    assertThat(judge(UNROUTED, UNROUTED)).isEqualTo(Verdict.ACCEPT);
  }

  @Test
  void occasionalDisagreementsDoNotAddUp() throws InterruptedException {
    for (int round = 0; round < TopologyCrossCheck.MAX_DISAGREEMENTS; round++) {
      assertThat(judge(UNROUTED, HEALTHY)).isEqualTo(Verdict.DISCARD);
      assertThat(judge(HEALTHY, HEALTHY)).isEqualTo(Verdict.ACCEPT);
    }
  }

  @Test
  void aMigrationIsAllowedButMustEnd() throws InterruptedException {
    assertThat(judge(outcome(Plan.STEP), HEALTHY)).isEqualTo(Verdict.ACCEPT_IN_DOUBT);
    now = now.plus(TopologyCrossCheck.SETTLE_TIMEOUT);
    assertThat(judge(outcome(Plan.STEP), HEALTHY)).isEqualTo(Verdict.REJECT_VERSION);
  }

  @Test
  void aStepThatDoesHarmRejectsTheVersion() throws InterruptedException {
    judge(outcome(Plan.STEP), HEALTHY);
    assertThat(judge(UNROUTED, UNROUTED)).isEqualTo(Verdict.REJECT_VERSION);
  }

  @Test
  void aNewLeadersFirstResultIsComparedToo() throws InterruptedException {
    assertThat(new TopologyCrossCheck().judge(UNROUTED, _ -> Optional.of(HEALTHY), now))
        .isEqualTo(Verdict.DISCARD);
  }
}
