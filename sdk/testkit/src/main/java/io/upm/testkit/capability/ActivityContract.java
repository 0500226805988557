package io.upm.testkit.capability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.spi.PluginException;
import io.upm.spi.activity.ActivityTable;
import io.upm.spi.activity.ActivityTable.Row;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.activity.EngineActivity.Literals;
import io.upm.testkit.capability.ActivityWorkload.Session;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.engine.TestWaits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The contract of the activity: it shows sessions, hides literals, and ends only what is named. */
final class ActivityContract {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
  private static final String LITERAL = "confidentialvalue";
  private static final String OTHER_LITERAL = "bystandervalue";

  private final ActivityWorkload workload;

  ActivityContract(ActivityWorkload workload) {
    this.workload = workload;
  }

  List<CapabilityCheck> checks() {
    return List.of(
        new CapabilityCheck("hidden literals stay hidden", this::hidesLiterals),
        new CapabilityCheck("a session or blocker is shown and can be ended", this::endsSessions));
  }

  private void hidesLiterals(ContractBench bench) throws Exception {
    TestUnit unit = bench.runningUnit("source");
    try (Session session = workload.openSession(unit, LITERAL)) {
      awaitRow(unit, session, _ -> true);
      // Some engines show a statement only while it runs.
      Optional<Session> blocked = workload.openBlockedSession(unit, LITERAL);
      try {
        assertHidden(unit);
      } finally {
        blocked.ifPresent(Session::close);
      }
    }
  }

  private void assertHidden(TestUnit unit) {
    if (workload.showsLiterals()) {
      TestWaits.until(
          CALL_TIMEOUT,
          () -> tables(unit, Literals.SHOWN).toString().contains(LITERAL),
          () ->
              "The literal %s isn't shown even on request, so hiding it proves nothing: %s"
                  .formatted(LITERAL, tables(unit, Literals.SHOWN)));
    }
    assertThat(tables(unit, Literals.HIDDEN).toString())
        .as("the tables with hidden literals")
        .doesNotContain(LITERAL, TestUnit.PASSWORD);
    assertThat(activity(unit).parameters(unit.instance(), CALL_TIMEOUT).toString())
        .as("the running parameters")
        .doesNotContain(TestUnit.PASSWORD);
  }

  private void endsSessions(ContractBench bench) throws Exception {
    TestUnit unit = bench.runningUnit("source");
    List<String> offered =
        EngineActivity.SESSION_ACTIONS.stream()
            .filter(action -> unit.findAction(action).isPresent())
            .toList();
    try (Session bystander = workload.openSession(unit, OTHER_LITERAL);
        Session session = workload.openSession(unit, LITERAL)) {
      assertThat(awaitRow(unit, session, _ -> true).actions())
          .as("the actions of a session's row")
          .isSubsetOf(offered);
      Optional<Session> blocked = workload.openBlockedSession(unit, LITERAL);
      try {
        if (blocked.isPresent()) {
          awaitRow(unit, blocked.get(), row -> row.blockedBy().contains(session.id()));
        }
        assumeTrue(
            session.canBeInterrupted(),
            "The session is shown. But the workload has none that can be interrupted, so %s was not tried."
                .formatted(offered));
        if (offered.contains(EngineActivity.CANCEL)) {
          cancel(bench, unit, blocked.orElse(session));
        }
        if (offered.contains(EngineActivity.TERMINATE)) {
          terminate(bench, unit, session);
        }
      } finally {
        blocked.ifPresent(Session::close);
      }
      assertThat(bystander.isBusy() || bystander.isConnected())
          .withFailMessage("Session %s has ended, although no action named it.", bystander.id())
          .isTrue();
    }
  }

  private static void cancel(ContractBench bench, TestUnit unit, Session session) {
    assertThat(session.isBusy())
        .withFailMessage(
            "The plugin offers %s, so the workload must open a session that is busy or blocked.",
            EngineActivity.CANCEL)
        .isTrue();
    Row row = awaitRow(unit, session, one -> one.actions().contains(EngineActivity.CANCEL));
    bench.call(unit, EngineActivity.CANCEL, Map.of(EngineActivity.SESSION, row.session()));
    TestWaits.until(
        CALL_TIMEOUT,
        () -> !session.isBusy(),
        () -> "The cancelled statement of session %s still runs.".formatted(session.id()));
    assertThat(session.isConnected())
        .withFailMessage("Cancelling its statement has disconnected session %s.", session.id())
        .isTrue();
  }

  private static void terminate(ContractBench bench, TestUnit unit, Session session) {
    Row row = awaitRow(unit, session, one -> one.actions().contains(EngineActivity.TERMINATE));
    Map<String, String> parameters = Map.of(EngineActivity.SESSION, row.session());
    bench.call(unit, EngineActivity.TERMINATE, parameters);
    TestWaits.until(
        CALL_TIMEOUT,
        () -> !session.isBusy() && !session.isConnected() && findRow(unit, session).isEmpty(),
        () -> "The terminated session %s is still there.".formatted(session.id()));
    assertThatThrownBy(() -> bench.call(unit, EngineActivity.TERMINATE, parameters))
        .as("terminating a session that has ended")
        .isInstanceOf(PluginException.class);
  }

  private static Row awaitRow(TestUnit unit, Session session, Predicate<Row> condition) {
    return TestWaits.untilValue(
            CALL_TIMEOUT,
            () -> findRow(unit, session).filter(condition),
            Optional::isPresent,
            _ ->
                "Session %s isn't shown, or lacks its blocker or its action: %s"
                    .formatted(session.id(), tables(unit, Literals.HIDDEN)))
        .orElseThrow();
  }

  private static Optional<Row> findRow(TestUnit unit, Session session) {
    return tables(unit, Literals.HIDDEN).stream()
        .flatMap(table -> table.rows().stream())
        .filter(row -> row.cells().getFirst().equals(session.id()))
        .findFirst();
  }

  private static List<ActivityTable> tables(TestUnit unit, Literals literals) {
    return activity(unit).tables(unit.instance(), literals, CALL_TIMEOUT);
  }

  private static EngineActivity activity(TestUnit unit) {
    return unit.lifecycle()
        .activity()
        .orElseThrow(() ->
            new AssertionError(
                "The plugin declares the activity, but EngineLifecycle.activity() is empty."));
  }
}
