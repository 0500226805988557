package io.upm.plugin.kit.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SurveyTest {
  private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");
  private static final ServerIdentity<String> ID = new ServerIdentity<>("id", state -> state, "");

  private record Listed(String name, String host, int port, boolean belongs)
      implements Participant {}

  private record Known(Listed member, String state) implements Respondent<Listed, String> {}

  /** A survey of c, b, a, and of "out", which is not a member. */
  private static final class Ring extends Survey<Listed, String, Known> {
    Ring(Map<String, Reading<String>> readings) {
      super(
          Stream.of("c", "b", "a", "out")
              .map(name -> new Listed(name, name, 1, !name.equals("out")))
              .toList(),
          readings,
          NOW,
          Memory.EMPTY.withEpoch(4),
          Known::new);
    }
  }

  private final Ring ring =
      new Ring(
          Map.of(
              "a",
              Reading.of("1", NOW),
              "b",
              Reading.unknown(NOW, "no answer"),
              "c",
              Reading.of("2", NOW),
              "stranger",
              Reading.of("1", NOW)));

  @Test
  void onlyServersOfTheSpecCountInItsOrder() {
    assertThat(Respondent.names(ring.known(), ",")).isEqualTo("c,a");
    assertThat(ring.known("stranger")).isEmpty();
    assertThat(ring.others(ring.known("c").orElseThrow())).map(Known::name).containsExactly("a");
    assertThat(ring.twins(ID, "", "")).isEmpty();
  }

  @Test
  void nobodyWaitsForOneThatDoesNotBelong() {
    assertThat(ring.unknown()).containsExactly("b");
    assertThat(ring.awaitUnknown())
        .contains(
            WaitFor.forUser(
                "b is reachable",
                "no action is needed while UPM restarts it or replaces its volumes. Otherwise start it,"
                    + " or remove it from its UnitSet or topology if you no longer need it"));
  }

  @Test
  void twoNamesForOneServerStopEverything() {
    var twins = new Ring(Map.of("a", Reading.of("1", NOW), "out", Reading.of("1", NOW)));
    assertThat(twins.twins(ID, "same id", "mend"))
        .contains(WaitFor.forUser("a and out are different servers; same id", "mend"));
  }

  @Test
  void aServerThatDidNotAnswerIsReportedWithTheReason() {
    List<NodeReport> nodes = ring.reports(one -> NodeReports.absent(one.name(), true, ""));
    assertThat(nodes).map(NodeReport::ready).containsExactly(true, false, true, true);
    assertThat(nodes.getLast().problem()).isEqualTo("its state is unknown: it was not checked");
    assertThat(NodeReports.firstProblem(nodes)).contains("b: its state is unknown: no answer");
    assertThat(NodeReports.anyTakesWrites(nodes)).isFalse();
  }

  @Test
  void anIntentIsAtTheNextEpoch() {
    assertThat(ring.intent("move", "a", Duration.ofSeconds(9), Map.of()))
        .isEqualTo(new Intent("move", "a", 5, NOW, NOW.plusSeconds(9), Map.of()));
  }
}
