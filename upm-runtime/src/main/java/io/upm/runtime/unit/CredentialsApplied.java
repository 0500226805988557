package io.upm.runtime.unit;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.Wanted;
import io.upm.runtime.agent.AgentView.Accounts;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Whether a Unit's engine takes the passwords of its Secret. Pure. */
final class CredentialsApplied {
  private CredentialsApplied() {}

  /**
   * The condition.
   *
   * @param accounts what the agent says of them; empty while it says nothing
   */
  static Wanted of(Optional<Accounts> accounts) {
    if (accounts.isEmpty()) {
      return new Wanted(
          ConditionTypes.CREDENTIALS_APPLIED, Conditions.UNKNOWN, "AgentNotConnected", "not known");
    }
    Accounts said = accounts.get();
    if (!said.refused().isEmpty()) {
      return not("Refused", "the former passwords are in use: " + said.refused());
    }
    if (!said.awaits().isEmpty()) {
      return not("Changing", said.awaits());
    }
    if (!said.unchanged().isEmpty()) {
      return new Wanted(
          ConditionTypes.CREDENTIALS_APPLIED,
          Conditions.UNKNOWN,
          "NotByPlugin",
          ("the Secret's password of %s has changed, and the plugin changes none: change it in the"
                  + " engine, too, or revert the Secret")
              .formatted(String.join(", ", said.unchanged())));
    }
    return said.formerUntil()
        .map(until ->
            is(
                "Overlapping",
                "the engine takes the passwords of the Secret, and the former ones until "
                    + until.truncatedTo(ChronoUnit.SECONDS)))
        .orElseGet(() -> is("Applied", "no change of passwords is under way"));
  }

  private static Wanted is(String reason, String message) {
    return Wanted.is(ConditionTypes.CREDENTIALS_APPLIED, reason, message);
  }

  private static Wanted not(String reason, String message) {
    return Wanted.not(ConditionTypes.CREDENTIALS_APPLIED, reason, message);
  }
}
