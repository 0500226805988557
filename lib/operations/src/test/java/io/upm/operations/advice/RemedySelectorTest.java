package io.upm.operations.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.operations.StatusRemedy;
import io.upm.operations.StatusRemedy.Page;
import io.upm.operations.advice.HintSelectorTest.Row;
import io.upm.operations.advice.ProblemFinder.Subject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RemedySelectorTest {
  private static final Subject UNIT =
      new Subject("Unit", "shop", "orders-1", "unitset orders", "passwords", StatusFacts.NONE);
  private static final Subject SET = new Subject("UnitSet", "shop", "orders");
  private static final Pattern OPERATION =
      Pattern.compile("upm (start|restart|switchover|upgrade) ");

  @ParameterizedTest
  @MethodSource("io.upm.operations.advice.HintSelectorTest#rows")
  void eachOperationAndEditOfAHintIsARemedy(Row row) {
    Subject subject =
        switch (row.condition()) {
          case "LastBackupSucceeded" -> new Subject("BackupSchedule", "shop", "nightly");
          case "Degraded", "ResourceReady" -> SET;
          default -> UNIT;
        };
    String hint = HintSelector.hintFor(subject, row.condition(), row.reason(), /* message= */ "");

    List<StatusRemedy> remedies =
        RemedySelector.remediesFor(subject, row.condition(), row.reason());

    assertThat(remedies)
        .extracting(StatusRemedy::operation)
        .containsAll(OPERATION.matcher(hint).results().map(found -> found.group(1)).toList());
    if (hint.contains("edit unitset")) {
      assertThat(remedies)
          .anyMatch(one ->
              one.page() == Page.SPEC
                  || Set.of("resize", "scale").contains(String.valueOf(one.operation())));
    }
  }

  @Test
  void aRemedyNamesItsUnit() {
    assertThat(RemedySelector.remediesFor(UNIT, "ConfigApplied", "RestartNeeded"))
        .containsExactly(
            StatusRemedy.run("restart"), StatusRemedy.run("restart").with("unit", "orders-1"));
    assertThat(RemedySelector.remediesFor(SET, "Degraded", "ScaleInRefused"))
        .contains(StatusRemedy.run("switchover").with("to", "orders-0"));
  }

  @Test
  void aCommandInAPluginsMessageSelectsNothing() {
    var waitingFor = Map.of("predicate", "a primary", "unblock", "upm promote --accept-data-loss");

    assertThat(
            ProblemFinder.inWaitingFor(SET, Map.of("waitingFor", waitingFor)).getFirst().remedies())
        .containsExactly(StatusRemedy.open(Page.OPERATIONS));
  }

  @Test
  void aWaitForTheUserOffersAPromotionUnlessThePrimaryIsReady() {
    for (boolean isReady : List.of(true, false)) {
      var status =
          Map.of(
              "waitingFor",
              Map.of("predicate", "a primary"),
              "source",
              "orders-0",
              "topology",
              Map.of("orders-0", Map.of("ready", isReady)));

      assertThat(
              ProblemFinder.inWaitingFor(SET, status)
                  .getFirst()
                  .remedies()
                  .contains(StatusRemedy.run("promote")))
          .isEqualTo(!isReady);
    }
  }
}
