package io.upm.runtime.unit;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.runtime.agent.AgentView.Accounts;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Derives the condition {@code CredentialsApplied}, which says whether a Unit's engine accepts the
 * passwords in its Secret. Has no side effects.
 */
final class CredentialsCondition {
  private CredentialsCondition() {}

  /**
   * Returns the condition.
   *
   * @param accounts the agent's report about them; empty if the agent isn't reporting
   */
  static DesiredCondition of(Optional<Accounts> accounts) {
    if (accounts.isEmpty()) {
      return new DesiredCondition(
          ConditionTypes.CREDENTIALS_APPLIED,
          Conditions.UNKNOWN,
          "AgentNotConnected",
          "the agent is not connected");
    }
    Accounts reported = accounts.get();
    if (!reported.refused().isEmpty()) {
      return not("Refused", "the previous passwords are still in use: " + reported.refused());
    }
    if (!reported.awaits().isEmpty()) {
      return not("Changing", reported.awaits());
    }
    if (!reported.unchanged().isEmpty()) {
      return new DesiredCondition(
          ConditionTypes.CREDENTIALS_APPLIED,
          Conditions.UNKNOWN,
          "NotByPlugin",
          ("the password of %s has changed in the Secret, but the plugin doesn't"
                  + " rotate passwords; change it in the engine too, or revert the Secret")
              .formatted(String.join(", ", reported.unchanged())));
    }
    return reported
        .formerUntil()
        .map(until ->
            is(
                "Overlapping",
                "the engine accepts the Secret's passwords, and the previous ones until "
                    + until.truncatedTo(ChronoUnit.SECONDS)))
        .orElseGet(() -> is("Applied", "no password rotation is in progress"));
  }

  private static DesiredCondition is(String reason, String message) {
    return DesiredCondition.is(ConditionTypes.CREDENTIALS_APPLIED, reason, message);
  }

  private static DesiredCondition not(String reason, String message) {
    return DesiredCondition.not(ConditionTypes.CREDENTIALS_APPLIED, reason, message);
  }
}
