package io.upm.runtime.topology.standby;

import static io.upm.spi.topology.StandbyProtocol.EPOCH;
import static io.upm.spi.topology.StandbyProtocol.ROLE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.GrpcCallStatus;
import io.upm.api.StandbyReasons;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.StandbyProtocol;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyReport;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StandbyDecisionsTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final Decision PROMOTE =
      new Decision.Perform(new Step("promote", "a", Map.of(), "it has restarted"));
  private static final StandbyMemory SOURCE =
      new StandbyMemory(new StandbyMemory(Memory.EMPTY.withSource("a")).paired());
  private static final StandbyMemory DEMOTING =
      new StandbyMemory(SOURCE.demoting("west", Optional.empty(), 1, NOW));
  private static final StandbyMemory STANDBY = new StandbyMemory(SOURCE.standby(1));

  @Test
  void aUnitThatLagsDoesNotSetTheSecretBack() {
    var reply = new StandbyReply.Draft();
    reply.position = Optional.of("1");
    reply.dataUntil = Optional.of(Instant.ofEpochSecond(20));
    var ahead = new StandbyNode("orders-1", reply.build());
    reply.dataUntil = Optional.of(Instant.ofEpochSecond(10));
    reply.passwords = Map.of("admin", "previous");
    var behind = new StandbyNode("orders-0", reply.build());

    assertThat(StandbyPasswords.ofMostAdvanced(List.of(behind, ahead))).isEmpty();
    assertThat(StandbyPasswords.ofMostAdvanced(List.of(behind))).isEqualTo(reply.passwords);
  }

  @Test
  void aReadOnlyPrimaryBecomesWritableOnlyIfItsAgentConfirmsTheRole() {
    DecideSource stale = source(SOURCE, NOW, Map.of(ROLE, "source"));
    var fenced = Optional.of(node("a", Map.of(ROLE, "fenced", EPOCH, "1")));
    var restarted = Optional.of(node("a", Map.of(ROLE, "source")));

    assertThat(stale.primaryToConfirm(PROMOTE)).contains("a");
    assertThat(after(stale.confirm(PROMOTE, fenced, Set.of())).isStandby()).isTrue();
    assertThat(stale.confirm(PROMOTE, restarted, Set.of())).isEqualTo(PROMOTE);
    assertThat(stale.confirm(PROMOTE, Optional.empty(), Set.of()))
        .isInstanceOf(Decision.WaitFor.class);
    assertThat(stale.confirm(PROMOTE, Optional.empty(), Set.of("a"))).isEqualTo(PROMOTE);
  }

  @Test
  void aReturningSourceWaitsUntilAnAgentHasReadTheBucket() {
    assertThat(source(SOURCE, NOW, null).decide(PROMOTE, Optional.empty()))
        .isInstanceOf(Decision.WaitFor.class);
    assertThat(source(SOURCE, NOW, Map.of(ROLE, "checking")).decide(PROMOTE, Optional.empty()))
        .isInstanceOf(Decision.WaitFor.class);
    assertThat(source(SOURCE, NOW, Map.of(ROLE, "source")).decide(PROMOTE, Optional.empty()))
        .isEqualTo(PROMOTE);
    assertThat(
            after(
                    source(SOURCE, NOW, Map.of(ROLE, "fenced", EPOCH, "1"))
                        .decide(PROMOTE, Optional.empty()))
                .isStandby())
        .isTrue();
  }

  @Test
  void aSetWithoutStandbysFailsOverWithoutItsAgentsAndItsBucket() {
    DecideSource plain = source(new StandbyMemory(Memory.EMPTY.withSource("a")), NOW, null);

    assertThat(plain.decide(PROMOTE, Optional.empty())).isEqualTo(PROMOTE);
    assertThat(plain.condition()).isEmpty();
  }

  @Test
  void differingParametersAreReportedWithoutAffectingReadiness() {
    var draft = new StandbyReply.Draft();
    draft.role = StandbyReply.Role.FOLLOWING;
    draft.position = Optional.of("7");
    draft.differingParameters = Optional.of("Parameters differ.");
    StandbyNode unit = node("a", StandbyCodec.encodeReply(draft.build()));
    var standby = new DecideStandby("shop", STANDBY, List.of(unit), NOW);
    var report = new StandbyReport(standby, Map.of("a", Reading.of(unit, NOW)), "db");
    assertThat(report.condition().message()).endsWith(" Parameters differ.");
    assertThat(report.report().ready()).isTrue();
    assertThat(report.report().nodes().getFirst().details()).containsValue("Parameters differ.");
  }

  @Test
  void aStandbyThatLostItsStatusStaysAStandby() {
    assertThat(
            after(
                    source(new StandbyMemory(Memory.EMPTY), NOW, Map.of(ROLE, "following"))
                        .decide(PROMOTE, Optional.empty()))
                .isStandby())
        .isTrue();
  }

  @Test
  void aFencedPrimaryThatAlreadyFollowsIsNotMadeWritableAgain() {
    DecideSource source = source(SOURCE, NOW, Map.of(ROLE, "following", EPOCH, "0"));
    assertThat(after(source.decide(PROMOTE, Optional.empty())).isStandby()).isTrue();
  }

  @Test
  void onlyASuccessfulDemotionHandsOver() {
    DecideSource source = source(DEMOTING, NOW, Map.of(ROLE, "leaving"));

    assertThat(source.decide(PROMOTE, call("Running"))).isInstanceOf(Decision.Call.class);
    assertThat(after(source.decide(PROMOTE, call("Succeeded"))).handover())
        .contains(new PrimaryClaim(1, "west", Optional.of("0/7")));
    assertThat(
            List.of(
                source.decide(PROMOTE, call("Failed")),
                source(DEMOTING, NOW.plusSeconds(21), null).decide(PROMOTE, call("Running"))))
        .map(StandbyDecisionsTest::after)
        .allMatch(state ->
            !state.isDemoting()
                && !state.isStandby()
                && state.memory().epoch() > DEMOTING.memory().epoch());
  }

  @Test
  void anEarlierPromotionDoesNotUndoAHandover() {
    assertThat(new DecideStandby("shop", STANDBY, List.of(released("a", 1, 5)), NOW).decide())
        .isInstanceOf(Decision.Nothing.class);
  }

  @Test
  void aForcedPromotionWaitsForTheOtherUnitsAndChoosesTheMostAdvanced() {
    List<StandbyNode> units =
        List.of(
            released("a", 2, 5),
            released("b", 2, 6),
            node("c", Map.of(ROLE, "following", EPOCH, "1")));

    assertThat(new DecideStandby("shop", STANDBY, units, NOW.plusSeconds(59)).decide())
        .isInstanceOf(Decision.WaitFor.class);
    StandbyMemory promoted =
        after(new DecideStandby("shop", STANDBY, units, NOW.plusSeconds(60)).decide());
    assertThat(promoted.memory().source()).contains("b");
    assertThat(
            source(promoted, NOW, StandbyCodec.encodeFacts(units.getLast().reply()))
                .decide(PROMOTE, Optional.empty()))
        .isEqualTo(PROMOTE);
  }

  @Test
  void aStepOnALateUnitWaitsForItsReleaseUntilADeadline() {
    var promoted = new StandbyMemory(STANDBY.promoted(released("b", 2, 6), "It took over."));
    List<StandbyNode> units =
        List.of(node("a", Map.of(ROLE, "following", EPOCH, "1")), released("b", 2, 6));
    Instant later = NOW.plusSeconds(9);
    LateUnits late = LateUnits.NONE.update(promoted, units, NOW).update(promoted, units, later);

    assertThat(late.delay(PROMOTE, later)).containsInstanceOf(Decision.WaitFor.class);
    assertThat(late.delay(PROMOTE, NOW.plusSeconds(10))).isEmpty();
    assertThat(
            late.delay(
                new Decision.Perform(new Step("promote", "b", Map.of(), "it is released")), later))
        .isEmpty();
    assertThat(late.update(promoted, List.of(released("a", 2, 6)), later).delay(PROMOTE, later))
        .isEmpty();
  }

  private static StandbyNode released(String name, long epoch, long rank) {
    return node(
        name,
        Map.of(
            ROLE,
            "source",
            EPOCH,
            Long.toString(epoch),
            StandbyProtocol.RANK,
            Long.toString(rank),
            StandbyProtocol.RELEASED_AT,
            NOW.toString()));
  }

  /** Returns a set without a writable unit. Without facts, its agent is unreachable. */
  private static DecideSource source(
      StandbyMemory state, Instant now, @Nullable Map<String, String> facts) {
    var node =
        new Node(
            new Endpoint("a", "a", 1),
            true,
            Optional.ofNullable(facts).map(all -> new Health(true, true, "", "", all, Map.of())));
    return new DecideSource(state, List.of(node), new TopologyReport(List.of(), false, ""), now);
  }

  private static Optional<GrpcCallStatus> call(String phase) {
    return Optional.of(
        new JsonMapper()
            .convertValue(
                Map.of("phase", phase, "values", Map.of("position", "0/7")), GrpcCallStatus.class));
  }

  private static StandbyMemory after(Decision decision) {
    return new StandbyMemory(((Decision.Remember) decision).memory());
  }

  @Test
  void aUnitThatLacksLogsDoesNotWinWhileAnotherStillAppliesThem() {
    var values = new HashMap<>(StandbyCodec.encodeReply(released("a", 2, 5).reply()));
    values.put(StandbyProtocol.INCOMPLETE, "true");
    var incomplete = node("a", values);
    var applying = node("b", Map.of(ROLE, "following", EPOCH, "1", StandbyProtocol.POSITION, "4"));
    Instant later = NOW.plusSeconds(3600);

    assertThat(new DecideStandby("shop", STANDBY, List.of(incomplete, applying), later).decide())
        .isInstanceOfSatisfying(
            Decision.WaitFor.class,
            wait -> assertThat(wait.unblock()).contains("upm stop b -n shop"));
    assertThat(
            after(new DecideStandby("shop", STANDBY, List.of(incomplete), later).decide())
                .memory()
                .source())
        .contains("a");
  }

  @Test
  void aStoppedOldSourceAndAOneSidedRequestAreNotChanging() {
    var handedOver = new StandbyMemory(DEMOTING.handedOver("0/7"));
    var requesting = node("a", Map.of(ROLE, "following", StandbyProtocol.PROMOTION, "requested"));

    assertThat(new DecideStandby("shop", handedOver, List.of(), NOW).isChanging()).isFalse();
    assertThat(new DecideStandby("shop", STANDBY, List.of(requesting), NOW).isChanging()).isFalse();
  }

  @Test
  void aRefusedClaimStopsOnlyASetThatHasNeverServed() {
    var draft = new StandbyReply.Draft();
    draft.role = StandbyReply.Role.CHECKING;
    draft.refusal = Optional.of("It is ignored.");
    Map<String, String> facts = StandbyCodec.encodeFacts(draft.build());
    DecideSource serving = source(new StandbyMemory(Memory.EMPTY.withSource("a")), NOW, facts);
    assertThat(serving.decide(PROMOTE, Optional.empty())).isEqualTo(PROMOTE);
    assertThat(serving.condition().orElseThrow().reason()).isEqualTo(StandbyReasons.RECORD_REFUSED);
    assertThat(
            source(new StandbyMemory(Memory.EMPTY), NOW, facts).decide(PROMOTE, Optional.empty()))
        .isInstanceOfSatisfying(
            Decision.WaitFor.class, wait -> assertThat(wait.unblock()).isEqualTo("It is ignored."));
  }

  private static StandbyNode node(String name, Map<String, String> reply) {
    return new StandbyNode(name, StandbyCodec.decodeReply(reply));
  }
}
