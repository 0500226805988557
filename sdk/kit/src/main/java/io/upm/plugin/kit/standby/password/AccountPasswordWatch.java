package io.upm.plugin.kit.standby.password;

import io.upm.plugin.kit.folder.ArchivingUnit;
import io.upm.records.standby.StandbyReply;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reports the passwords of UPM's accounts that a standby's Secret needs. The invariant is that it
 * reports only what the unit's own server has, however far that is behind its source.
 */
public final class AccountPasswordWatch {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  /** After this time, only a password that may have been revoked delays a promotion. */
  private static final Duration SECRET_TIMEOUT = Duration.ofMinutes(1);

  private final SharedPasswords source;
  private Map<String, String> inServer = Map.of();
  private Set<String> unknownInServer = Set.of();
  private Set<Password> secretBeforeWait = Set.of();
  private Optional<String> mismatch = Optional.empty();
  private List<Object> checkedInputs = List.of();
  private Instant lastCheck = Instant.EPOCH;
  private Optional<Instant> awaitedSince = Optional.empty();

  public AccountPasswordWatch(SharedPasswords source) {
    this.source = source;
  }

  static PluginException unknownPassword(String user) {
    return PluginException.user(
        "The data has the source's password for \"%s\", but this set's Secret has another. Copy the values of the source's Secret into it."
            .formatted(user));
  }

  public void report(PasswordHolder unit, StandbyReply.Draft status) {
    // A difference from before the last logs would set back a Secret that another unit has updated.
    if (unit.hasElapsed(CHECK_INTERVAL, lastCheck) || !differingFromSecret(unit).isEmpty()) {
      check(unit, status);
      status.passwords = differingFromSecret(unit);
    }
    if (mismatch.isEmpty() && agreesWithServer(unit)) {
      awaitedSince = Optional.empty();
    }
    if (!status.passwords.isEmpty()) {
      status.notice =
          Optional.of(
              "Its data has other passwords than its Secret. UPM updates a Secret that it has generated; copy the source's values into your own.");
    }
    source
        .readFailure()
        .or(() -> mismatch)
        .ifPresent(notice -> status.notice = Optional.of(notice));
  }

  private Map<String, String> differingFromSecret(PasswordHolder unit) {
    return SharedPasswords.differing(inServer, unit.agent().accounts()::desired);
  }

  /** Whether the unit could take over without changing a password. */
  public boolean usesCurrentPasswords(PasswordHolder unit) {
    Map<String, String> published = source.current();
    // Without a common key, only the data shows that the Secret is stale.
    return source.readFailure().isEmpty()
        && (published.isEmpty()
            ? mismatch.isEmpty()
            : SharedPasswords.differing(published, unit.agent().accounts()).isEmpty());
  }

  /**
   * Whether the unit's release must wait for its Secret. The last logs may have changed a password,
   * and a primary would set it back to the Secret's.
   */
  public boolean awaitsSecret(PasswordHolder unit, StandbyReply.Draft status) {
    boolean isChecked = check(unit, status);
    report(unit, status);
    boolean isEnforced = unit.enforcesSecret();
    if (isChecked && agreesWithServer(unit) && (!isEnforced || unknownInServer.isEmpty())) {
      return false;
    }
    if (awaitedSince.isEmpty()) {
      awaitedSince = Optional.of(unit.now());
      secretBeforeWait =
          SharedPasswords.inUse(unit).keySet().stream()
              .flatMap(user -> inSecret(unit, user).stream())
              .collect(Collectors.toSet());
    }
    if (!unit.hasElapsed(SECRET_TIMEOUT, awaitedSince.orElseThrow())) {
      return true;
    }
    List<String> stale = isEnforced ? staleAccounts(unit) : List.of();
    if (!stale.isEmpty()) {
      status.problem =
          Optional.of(
              "It stays read-only, because the source may have revoked the password that this set's Secret has for %s. Copy the source's password into the Secret. If that is lost, enter a new one, except for the superuser."
                  .formatted(String.join(", ", stale)));
    }
    return !stale.isEmpty();
  }

  /** Returns the accounts whose password in the Secret may be older than that in the data. */
  private List<String> staleAccounts(PasswordHolder unit) {
    return SharedPasswords.inUse(unit).keySet().stream()
        .filter(user -> inSecret(unit, user).filter(own -> mayBeRevoked(user, own)).isPresent())
        .sorted()
        .toList();
  }

  private boolean mayBeRevoked(String user, Password own) {
    if (!secretBeforeWait.contains(own)) {
      // The user has just chosen it.
      return false;
    }
    return inServer.containsKey(user)
        ? !own.reveal().equals(inServer.get(user))
            && !own.reveal().equals(source.current().get(user))
        : unknownInServer.contains(user);
  }

  private static Optional<Password> inSecret(PasswordHolder unit, String user) {
    return unit.agent().accounts().desired(user);
  }

  private boolean agreesWithServer(PasswordHolder unit) {
    return SharedPasswords.differing(inServer, unit.agent().accounts()).isEmpty();
  }

  /** Returns whether the server has answered. */
  private boolean check(PasswordHolder unit, StandbyReply.Draft status) {
    lastCheck = unit.now();
    Optional<ServerPasswords> server = unit.storedPasswords();
    if (server.isEmpty()) {
      inServer = source.current();
      return true;
    }
    var lookup = new PasswordLookup(unit, server.get(), source.history(unit));
    Set<String> accounts = SharedPasswords.inUse(unit).keySet();
    List<Object> inputs =
        List.of(status.position, accounts.stream().map(lookup::passwordsOf).toList());
    if (inputs.equals(checkedInputs)) {
      return true;
    }
    inServer = new HashMap<>();
    unknownInServer = new HashSet<>();
    mismatch = Optional.empty();
    try {
      lookup
          .findForAccounts(accounts)
          .forEach((user, found) ->
              found.ifPresentOrElse(
                  password -> inServer.put(user, password.reveal()),
                  () -> {
                    unknownInServer.add(user);
                    mismatch = Optional.of(ArchivingUnit.messageOf(unknownPassword(user)));
                  }));
    } catch (PluginException e) {
      unknownInServer = accounts;
      mismatch = Optional.of(ArchivingUnit.messageOf(e));
      if (e.kind() != PluginException.Kind.USER) {
        checkedInputs = List.of();
        return false;
      }
    }
    checkedInputs = inputs;
    return true;
  }
}
