package io.upm.plugin.kit.standby.password;

import io.upm.records.standby.PasswordQuery;
import io.upm.records.standby.PasswordQueryCodec;
import io.upm.spi.Password;
import io.upm.spi.instance.Accounts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds out which of the passwords that a unit knows are those of its data. */
public final class PasswordLookup implements ServerPasswords.Candidates {
  private final PasswordHolder unit;
  private final ServerPasswords server;
  private final PasswordHistory history;

  PasswordLookup(PasswordHolder unit, ServerPasswords server, PasswordHistory history) {
    this.unit = unit;
    this.server = server;
    this.history = history;
  }

  /** Serves the runtime's query about a declared user. */
  public static Map<String, String> serve(
      PasswordHolder unit, PasswordQuery query, Instant dataUntil) {
    if (query.purpose() == PasswordQuery.Purpose.SHARE) {
      PasswordHistoryFile.add(
          unit, PasswordHistory.of(Map.of(query.user(), query.password().reveal()), unit.now()));
      return Map.of();
    }
    return unit.storedPasswords()
        .map(server -> new PasswordLookup(unit, server, PasswordHistoryFile.read(unit)))
        .map(lookup -> PasswordQueryCodec.encodeAnswer(lookup.check(query, dataUntil)))
        .orElse(Map.of());
  }

  @Override
  public List<Password> passwordsOf(String account) {
    Accounts own = unit.agent().accounts();
    return Stream.concat(
            Stream.<Accounts>of(own, own::desired).flatMap(one -> one.password(account).stream()),
            history.passwordsOf(account))
        .distinct()
        .toList();
  }

  /** Returns the password of each of UPM's accounts in the server; empty if it is unknown. */
  Map<String, Optional<Password>> findForAccounts(Set<String> accounts) {
    var found = new TreeMap<String, Optional<Password>>();
    server
        .read(
            unit.instance(),
            this,
            accounts.stream()
                .map(name -> new ServerPasswords.UserAtHost(name, /* host= */ ""))
                .toList())
        .forEach((name, isCurrent) ->
            found.put(name, passwordsOf(name).stream().filter(isCurrent).findFirst()));
    return found;
  }

  private PasswordQuery.Answer check(PasswordQuery query, Instant dataUntil) {
    var user = new ServerPasswords.UserAtHost(query.user(), query.host());
    Predicate<Password> isCurrent =
        server.read(unit.instance(), this, List.of(user)).get(user.name());
    if (isCurrent == null) {
      // Dropping a user revokes its password too.
      boolean wasInUse =
          FollowedUsers.contains(unit, query)
              || history.passwordsOf(user.name()).anyMatch(query.password()::equals);
      return new PasswordQuery.Answer(
          wasInUse ? PasswordQuery.Verdict.DIFFERENT : PasswordQuery.Verdict.NO_USER,
          Optional.empty(),
          dataUntil);
    }
    FollowedUsers.onFound(unit, query);
    return isCurrent.test(query.password())
        ? new PasswordQuery.Answer(PasswordQuery.Verdict.CURRENT, Optional.empty(), dataUntil)
        : new PasswordQuery.Answer(
            PasswordQuery.Verdict.DIFFERENT,
            history.passwordsOf(user.name()).filter(isCurrent).findFirst(),
            dataUntil);
  }
}
