package io.upm.hub.identity;

import io.upm.hub.api.AccountDirectory;
import io.upm.hub.store.HubDatabase;
import java.util.List;
import java.util.Optional;

/** Reads the enabled accounts from the store. */
public record StoredAccounts(HubDatabase database) implements AccountDirectory {
  @Override
  public Optional<Account> byName(String name) {
    return database
        .read(handle -> AccountTable.byName(handle, name))
        .filter(account -> !account.disabled())
        .map(StoredAccounts::toAccount);
  }

  @Override
  public List<Account> all() {
    return database.read(AccountTable::all).stream()
        .filter(account -> !account.disabled())
        .map(StoredAccounts::toAccount)
        .toList();
  }

  private static Account toAccount(HubAccount account) {
    return new Account(account.id(), account.asCaller("hub", ""));
  }
}
