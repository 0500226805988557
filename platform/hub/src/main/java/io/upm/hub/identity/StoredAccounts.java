package io.upm.hub.identity;

import io.upm.hub.api.AccountDirectory;
import io.upm.hub.store.HubDatabase;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Reads the enabled accounts from the store. */
public record StoredAccounts(HubDatabase database) implements AccountDirectory {
  @Override
  public Optional<Account> byName(String name) {
    return database.read(handle ->
        AccountTable.byName(handle, name)
            .filter(account -> !account.disabled())
            .map(account -> toAccount(handle, account)));
  }

  @Override
  public List<Account> all() {
    return database.read(handle ->
        AccountTable.all(handle).stream()
            .filter(account -> !account.disabled())
            .map(account -> toAccount(handle, account))
            .toList());
  }

  private static Account toAccount(Handle handle, HubAccount account) {
    Instant provisioned =
        account.isLocal()
            ? Collections.max(
                List.of(account.created(), AccountTable.passwordResetAt(handle, account)))
            : Instant.EPOCH;
    return new Account(
        account.id(),
        account.asCaller("hub", ""),
        account.created(),
        provisioned,
        AccountTable.joinedAt(handle, account));
  }
}
