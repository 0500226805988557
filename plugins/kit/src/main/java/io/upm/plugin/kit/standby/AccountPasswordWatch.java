package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.client.DesiredPasswords;
import io.upm.records.standby.StandbyReply;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the passwords of UPM's accounts that a standby's Secret needs. The invariant is that it
 * reports only what the unit's own server has, however far that is behind its source.
 */
final class AccountPasswordWatch {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  /** Nobody may be there to update a user's own Secret, and a promotion must end. */
  private static final Duration SECRET_TIMEOUT = Duration.ofMinutes(1);

  private final SourceWatch source;
  private Map<String, String> inServer = Map.of();
  private Optional<String> mismatch = Optional.empty();
  private List<Object> checkedInputs = List.of();
  private Instant lastCheck = Instant.EPOCH;
  private Optional<Instant> awaitedSince = Optional.empty();

  AccountPasswordWatch(SourceWatch source) {
    this.source = source;
  }

  static PluginException unknownPassword(String user) {
    return PluginException.user(
        "The data has the source's password for \"%s\", but this set's Secret has another. Copy the values of the source's Secret into it."
            .formatted(user));
  }

  void report(StandbyUnit unit, StandbyReply.Draft status) {
    if (unit.hasElapsed(CHECK_INTERVAL, lastCheck)) {
      check(unit, status);
    }
    if (mismatch.isEmpty() && agreesWithServer(unit)) {
      awaitedSince = Optional.empty();
    }
    status.passwords =
        SharedPasswords.differing(inServer, new DesiredPasswords(unit.agent().accounts()));
    if (!status.passwords.isEmpty()) {
      status.notice =
          Optional.of(
              "Its data has other passwords than its Secret. UPM updates a Secret that it has generated; copy the source's values into your own.");
    }
    source
        .passwordsFailure()
        .or(() -> mismatch)
        .ifPresent(notice -> status.notice = Optional.of(notice));
  }

  /** Whether the unit could take over without changing a password. */
  boolean usesCurrentPasswords(StandbyUnit unit) {
    Map<String, String> published = source.passwords().current();
    // Without a common key, only the data shows that the Secret is stale.
    return source.passwordsFailure().isEmpty()
        && (published.isEmpty()
            ? mismatch.isEmpty()
            : SharedPasswords.differing(published, unit.agent().accounts()).isEmpty());
  }

  /**
   * Whether the unit's release must wait for its Secret. The last logs may have changed a password,
   * and a primary would set it back to the Secret's.
   */
  boolean awaitsSecret(StandbyUnit unit, StandbyReply.Draft status) {
    boolean isChecked = check(unit, status);
    report(unit, status);
    if (isChecked && agreesWithServer(unit)) {
      return false;
    }
    awaitedSince = awaitedSince.or(() -> Optional.of(unit.now()));
    return !unit.hasElapsed(SECRET_TIMEOUT, awaitedSince.orElseThrow());
  }

  private boolean agreesWithServer(StandbyUnit unit) {
    return SharedPasswords.differing(inServer, unit.agent().accounts()).isEmpty();
  }

  /** Returns whether the server has answered. */
  private boolean check(StandbyUnit unit, StandbyReply.Draft status) {
    lastCheck = unit.now();
    Optional<ServerPasswords> server = unit.engine().storedPasswords();
    if (server.isEmpty()) {
      inServer = source.passwords().current();
      return true;
    }
    var lookup = new PasswordLookup(unit, server.get(), source.passwords().history(unit));
    Set<String> accounts = SharedPasswords.inUse(unit).keySet();
    List<Object> inputs =
        List.of(status.position, accounts.stream().map(lookup::passwordsOf).toList());
    if (inputs.equals(checkedInputs)) {
      return true;
    }
    inServer = new HashMap<>();
    mismatch = Optional.empty();
    try {
      lookup
          .findForAccounts(accounts)
          .forEach((user, found) ->
              found.ifPresentOrElse(
                  password -> inServer.put(user, password.reveal()),
                  () -> mismatch = Optional.of(StandbyUnit.messageOf(unknownPassword(user)))));
    } catch (PluginException e) {
      mismatch = Optional.of(StandbyUnit.messageOf(e));
      if (e.kind() != PluginException.Kind.USER) {
        checkedInputs = List.of();
        return false;
      }
    }
    checkedInputs = inputs;
    return true;
  }
}
