package io.upm.runtime.validation;

import io.upm.api.UnitSetSpec;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineDescriptor;
import java.util.List;

/** Resolves the user names of an engine's accounts for a UnitSet. */
public final class AccountUsers {
  private AccountUsers() {}

  /** Returns the account's user name, which is also its key in the set's Secret. */
  public static String of(Account account, UnitSetSpec spec) {
    return spec.variable(account.variable()).orElse(account.defaultUser());
  }

  /** Returns the user names of all accounts, including the optional ones. */
  public static List<String> all(EngineDescriptor engine, UnitSetSpec spec) {
    return engine.accounts().stream().map(account -> of(account, spec)).distinct().toList();
  }

  /** Returns the user names whose passwords are required. */
  public static List<String> required(EngineDescriptor engine, UnitSetSpec spec) {
    return engine.accounts().stream()
        .filter(Account::required)
        .map(account -> of(account, spec))
        .toList();
  }
}
