package io.upm.runtime.validation;

import io.upm.api.EngineContainer;
import io.upm.api.UnitSetSpec;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Resolves the user names of an engine's accounts for a UnitSet. */
public final class AccountUsers {
  private AccountUsers() {}

  /** Returns the account's user name, which is also its key in the set's Secret. */
  public static String of(Account account, UnitSetSpec spec) {
    return of(account, spec::variable);
  }

  private static String of(Account account, Function<String, Optional<String>> variables) {
    return variables.apply(account.variable()).orElse(account.defaultUser());
  }

  /** Returns the user names of all accounts, including the optional ones. */
  public static List<String> all(EngineDescriptor engine, UnitSetSpec spec) {
    return all(engine, spec::variable);
  }

  /** Returns the same for a Unit, whose container has the set's variables. */
  public static List<String> all(EngineDescriptor engine, EngineContainer container) {
    Map<String, String> settings = container.settings();
    return all(
        engine, name -> Optional.ofNullable(settings.get(name)).filter(one -> !one.isEmpty()));
  }

  private static List<String> all(
      EngineDescriptor engine, Function<String, Optional<String>> variables) {
    return engine.accounts().stream().map(account -> of(account, variables)).distinct().toList();
  }

  /** Returns the user names whose passwords are required. */
  public static List<String> required(EngineDescriptor engine, UnitSetSpec spec) {
    return engine.accounts().stream()
        .filter(Account::required)
        .map(account -> of(account, spec))
        .toList();
  }
}
