package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.Step;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs a plan's steps, and collects notes about those that the server rejects. */
final class StepOutcomes {
  private final Set<String> missingObjects = new HashSet<>();
  private final List<String> notes = new ArrayList<>();

  interface StatementRunner {
    Optional<SQLException> attempt(String statement) throws SQLException;
  }

  /**
   * Returns whether all steps have succeeded. It skips the further steps of an object that could
   * not be created.
   */
  boolean run(List<Step> steps, StatementRunner runner) throws SQLException {
    int before = notes.size();
    for (Step step : steps) {
      if (!missingObjects.contains(step.object())) {
        runner
            .attempt(step.statement())
            .ifPresent(failure -> omit(step, PostgresFailure.message(failure)));
      }
    }
    return notes.size() == before;
  }

  void omit(Step step, String reason) {
    switch (step.onFailure()) {
      case FAIL ->
          throw PluginException.user(
              "The %s can't be restored: %s.".formatted(step.description(), reason));
      case NOTE -> {
        notes.add(notRestored(step.description(), reason));
        if (step.aspect().isEmpty()) {
          missingObjects.add(step.object());
        }
      }
      case IGNORE -> {}
    }
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  static String notRestored(String object, String reason) {
    return "The %s was not restored: %s.".formatted(object, reason);
  }
}
