package io.upm.runtime.unit;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.Wanted;
import io.upm.runtime.agent.AgentView.Accounts;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Derives the condition {@code CredentialsApplied}, which says whether a Unit's engine accepts the
 * passwords in its Secret. Pure.
 */
final class CredentialsApplied {
  private CredentialsApplied() {}

  /**
   * Returns the condition.
   *
   * @param accounts the agent's report about them; empty if the agent isn't reporting
   */
  static Wanted of(Optional<Accounts> accounts) {
    if (accounts.isEmpty()) {
      return new Wanted(
          ConditionTypes.CREDENTIALS_APPLIED,
          Conditions.UNKNOWN,
          "AgentNotConnected",
          "the agent is not connected");
    }
    Accounts said = accounts.get();
    if (!said.refused().isEmpty()) {
      return not("Refused", "the previous passwords are still in use: " + said.refused());
    }
    if (!said.awaits().isEmpty()) {
      return not("Changing", said.awaits());
    }
    if (!said.unchanged().isEmpty()) {
      return new Wanted(
          ConditionTypes.CREDENTIALS_APPLIED,
          Conditions.UNKNOWN,
          "NotByPlugin",
          ("the password of %s has changed in the Secret, but the plugin doesn't"
                  + " rotate passwords: change it in the engine too, or revert the Secret")
              .formatted(String.join(", ", said.unchanged())));
    }
    return said.formerUntil()
        .map(until ->
            is(
                "Overlapping",
                "the engine accepts the Secret's passwords, and the previous ones until "
                    + until.truncatedTo(ChronoUnit.SECONDS)))
        .orElseGet(() -> is("Applied", "no password rotation is in progress"));
  }

  private static Wanted is(String reason, String message) {
    return Wanted.is(ConditionTypes.CREDENTIALS_APPLIED, reason, message);
  }

  private static Wanted not(String reason, String message) {
    return Wanted.not(ConditionTypes.CREDENTIALS_APPLIED, reason, message);
  }
}
