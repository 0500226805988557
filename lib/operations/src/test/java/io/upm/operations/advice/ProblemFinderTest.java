package io.upm.operations.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.upm.api.Unit;
import io.upm.operations.StatusView.Concern;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemFinderTest {
  private static final ProblemFinder.Subject UNIT =
      new ProblemFinder.Subject("Unit", "shop", "orders-1");

  @Test
  void readyIsReportedOnlyWhenNothingElseIs() {
    assertThat(types(condition("Ready", "False", "NoPod"))).containsExactly("Ready=False");
    assertThat(
            types(condition("Ready", "False", "x"), condition("EngineRunning", "False", "Crashed")))
        .containsExactly("EngineRunning=False");
  }

  @Test
  void whatIsNotKnownIsNotReportedBesideWhatIsWrong() {
    assertThat(
            types(
                condition("EngineRunning", "Unknown", "AgentNotConnected"),
                condition("AgentConnected", "False", "Silent"),
                condition("ConfigApplied", "Unknown", "AgentNotConnected")))
        .containsExactly("AgentConnected=False");
    assertThat(types(condition("EngineRunning", "Unknown", "AgentNotConnected")))
        .containsExactly("EngineRunning=Unknown");
  }

  @Test
  void aLostNodeIsReportedInPlaceOfTheSilenceThatFollows() {
    assertThat(
            types(
                condition("Ready", "False", "NodeNotReady"),
                condition("AgentConnected", "False", "Silent")))
        .containsExactly("Ready=False");
  }

  @Test
  void degradedIsWrongWhenTrueAndProgressingNever() {
    assertThat(
            types(
                condition("Degraded", "True", "x"),
                condition("Progressing", "True", "x"),
                condition("Progressing", "False", "x")))
        .containsExactly("Degraded=True");
    assertThat(types(condition("Degraded", "False", "x"))).isEmpty();
  }

  @Test
  void readyIsNotReportedWhereOthersExplainIt() {
    assertThat(
            ProblemFinder.inConditions(
                UNIT, List.of(condition("Ready", "False", "UnitsNotReady")), true))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Valid,           any,           edit unit orders-1",
    "Ready,           InvalidSpec,   edit unit orders-1",
    "Ready,           Stopped,       upm start unit/orders-1",
    "Ready,           NoPod,         describe unit orders-1",
    "EngineRunning,   Crashed,       logs orders-1",
    "AgentConnected,  Silent,        describe pod orders-1",
    "AgentConnected,  PodNotRunning, describe pod orders-1",
    "AgentConnected,  Connecting,    describe unit orders-1",
    "ConfigApplied,   Refused,       Fix spec.parameters",
    "ConfigApplied,   RestartNeeded, upm restart unit/orders-1",
    "ConfigApplied,   HandingOver,   Wait a moment",
    "CredentialsApplied, Refused,    revert the Secret",
    "CredentialsApplied, Changing,   Wait a moment",
    "Updated,         OlderTemplate, upm restart unit/orders-1",
    "Updated,         Waiting,       describe unit orders-1",
    "PluginAvailable, NotInstalled,  upm plugin list",
    "Valid,           PluginMissing, upm plugin install",
    "SomethingNew,    Other,         describe unit orders-1",
  })
  void everyConditionComesWithAdvice(String type, String reason, String advice) {
    assertThat(ProblemFinder.inConditions(UNIT, List.of(condition(type, "False", reason)), false))
        .singleElement()
        .satisfies(concern -> assertThat(concern.advice()).contains(advice));
  }

  @Test
  void passwordsThatOnlyTheUserCanChangeAreNoTroubleForEver() {
    var unknown = condition("CredentialsApplied", "Unknown", "NotByPlugin");

    assertThat(ProblemFinder.inConditions(UNIT, List.of(unknown), false)).isEmpty();
  }

  @Test
  void namesTheSetWhereAUnitsSpecIsPutBack() {
    var unit = new Unit();
    unit.getMetadata().setNamespace("shop");
    unit.getMetadata().setName("orders-1");
    unit.getMetadata()
        .setOwnerReferences(
            List.of(
                new OwnerReferenceBuilder()
                    .withKind("UnitSet")
                    .withName("orders")
                    .withController(true)
                    .build()));

    assertThat(advice(unit)).isEqualTo("Fix spec.parameters: kubectl -n shop edit unitset orders");
    unit.getMetadata().setOwnerReferences(List.of());
    assertThat(advice(unit)).endsWith("kubectl -n shop edit unit orders-1");
  }

  @Test
  void doesNotAdviseCheckingAServerThatAnswers() {
    assertThat(nodeAdvice("Failed"))
        .isEqualTo("Fix any problems above first. If this persists, run: upm topology db -n shop");
    assertThat(nodeAdvice("Unknown")).isEqualTo("Check that a is running and reachable at a.db:1.");
  }

  private static String nodeAdvice(String status) {
    var node = Map.of("status", status, "problem", "it is late", "host", "a.db", "port", 1);
    return ProblemFinder.inNodes(
            new ProblemFinder.Subject("Replication", "shop", "db"), Map.of("a", node))
        .getFirst()
        .advice();
  }

  private static String advice(Unit unit) {
    return ProblemFinder.inConditions(
            ProblemFinder.Subject.of(unit),
            List.of(condition("ConfigApplied", "False", "Refused")),
            false)
        .getFirst()
        .advice();
  }

  private static List<String> types(Condition... conditions) {
    return ProblemFinder.inConditions(UNIT, List.of(conditions), false).stream()
        .map(Concern::condition)
        .toList();
  }

  private static Condition condition(String type, String status, String reason) {
    return new ConditionBuilder()
        .withType(type)
        .withStatus(status)
        .withReason(reason)
        .withMessage("a sentence")
        .build();
  }
}
