package io.upm.example.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import module java.base;

import io.upm.example.replicas.ReplicasSpec.*;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.*;
import org.junit.jupiter.api.Test;

/** Decisions are pure, so a test needs no server: only what was seen. */
class ReplicasTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final Memory A_IS_SOURCE =
      new Memory(3, Optional.of("a"), Optional.empty(), Map.of("preferred", "a"));

  private final Map<String, Health> servers = new TreeMap<>();

  @Test
  void theFirstThatIsPreferredTakesWritesOnceAllAnswer() {
    starts("a", true);
    assertThat(decide("a", Memory.EMPTY)).isInstanceOf(Decision.WaitFor.class);
    starts("b", true);
    assertThat(decide("a", Memory.EMPTY))
        .isEqualTo(call("a", "promote", Map.of(), "there is no primary yet"));
  }

  @Test
  void aSourceThatWasRestartedGoesOnButNotWithoutItsData() {
    follows("b", "a");
    starts("a", false);
    assertThat(decide("a", A_IS_SOURCE))
        .isEqualTo(call("a", "promote", Map.of(), "the primary has restarted"));
    starts("a", true);
    assertThat(decide("a", A_IS_SOURCE)).isInstanceOf(Decision.WaitFor.class);
  }

  /**
   * It may have handed its writes over just before the runtime ended: who has them is the other
   * one.
   */
  @Test
  void aSourceThatFollowsIsNotPromoted() {
    follows("a", "b");
    assertThat(decide("a", A_IS_SOURCE)).isInstanceOf(Decision.WaitFor.class);
    isWritable("b");
    assertThat(((Decision.Remember) decide("a", A_IS_SOURCE)).memory().source()).contains("b");
  }

  @Test
  void aSwitchoverIsWrittenDownThenDoneThenForgotten() {
    isWritable("a");
    follows("b", "a");
    Memory begun = ((Decision.Remember) decide("b", A_IS_SOURCE)).memory();
    assertThat(begun.epoch()).isEqualTo(4);
    assertThat(begun.intent().orElseThrow().target()).isEqualTo("b");

    assertThat(((Decision.Call) decide("b", begun)).action()).isEqualTo("hand-over");
    follows("a", "b");
    assertThat(decide("b", begun)).isInstanceOf(Decision.WaitFor.class);
    isWritable("b");
    Memory done = ((Decision.Remember) decide("b", begun)).memory();
    assertThat(done.source()).contains("b");
    assertThat(done.intent()).isEmpty();
    assertThat(decide("b", done)).isEqualTo(new Decision.Nothing());
  }

  @Test
  void nobodyTakesOverFromOneThatIsUnavailableUnlessAUserAcceptsIt() {
    follows("b", "a");
    assertThat(decide("a", A_IS_SOURCE)).isInstanceOf(Decision.WaitFor.class);
    assertThat(new Replicas().decide(spec("a", new Promotion("b", 3, false)), seen(), A_IS_SOURCE))
        .isInstanceOf(Decision.WaitFor.class);

    ReplicasSpec accepted = spec("a", new Promotion("b", 3, true));
    Memory begun =
        ((Decision.Remember) new Replicas().decide(accepted, seen(), A_IS_SOURCE)).memory();
    assertThat(begun.intent().orElseThrow().notes()).containsKey(Intent.LOSS);
    assertThat(((Decision.Call) new Replicas().decide(accepted, seen(), begun)).node())
        .isEqualTo("b");
  }

  @Test
  void aSwitchoverWhoseSourceDiesWaitsForIt() {
    isWritable("a");
    follows("b", "a");
    ReplicasSpec wish = spec("a", new Promotion("b", 3, false));
    Memory begun = ((Decision.Remember) new Replicas().decide(wish, seen(), A_IS_SOURCE)).memory();
    servers.remove("a");
    assertThat(new Replicas().decide(wish, seen(), begun)).isInstanceOf(Decision.WaitFor.class);
  }

  private Decision decide(String preferred, Memory memory) {
    return new Replicas().decide(spec(preferred, null), seen(), memory);
  }

  private Replicas.Observation seen() {
    return new Replicas.Observation(NOW, servers);
  }

  private static ReplicasSpec spec(String preferred, Promotion promotion) {
    var members =
        List.of(new ListedServer("a", "host-a", 6379), new ListedServer("b", "host-b", 6379));
    return new ReplicasSpec(members, preferred, Optional.ofNullable(promotion), "ClusterIP");
  }

  private static Decision call(
      String node, String action, Map<String, String> parameters, String reason) {
    return new Decision.Call(node, action, parameters, action + "-run" + node, reason);
  }

  private void isWritable(String name) {
    put(name, "primary", "", false);
  }

  private void follows(String name, String other) {
    put(name, "standby", "host-" + other, false);
  }

  private void starts(String name, boolean empty) {
    put(name, "standby", "", empty);
  }

  private void put(String name, String role, String follows, boolean empty) {
    servers.put(
        name,
        new Health(
            true,
            true,
            role,
            "",
            Map.of(
                "run",
                "run" + name,
                "follows",
                follows,
                "linked",
                "" + !follows.isEmpty(),
                "empty",
                "" + empty),
            Map.of()));
  }
}
