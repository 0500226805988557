package io.upm.hub.identity;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * The accounts and API tokens of a store that a restore replaces with an earlier state. A token
 * that was revoked, a password that was replaced, and an account that was disabled or deleted must
 * not work again because of that restore.
 */
public final class CurrentCredentials {
  private final Map<String, HubAccount> accounts;
  private final Set<String> tokens;

  public CurrentCredentials(Handle current) {
    accounts =
        AccountTable.all(current).stream()
            .collect(Collectors.toMap(HubAccount::id, Function.identity()));
    tokens = Set.copyOf(tokenIds(current));
  }

  /** Withdraws from the restored data what no longer worked before the restore. */
  public void applyTo(Handle restored) {
    tokenIds(restored).stream()
        .filter(id -> !tokens.contains(id))
        .forEach(id -> TokenTable.revoke(restored, id));
    for (HubAccount account : AccountTable.all(restored)) {
      HubAccount current = accounts.get(account.id());
      if (current == null || current.disabled()) {
        restored.execute("UPDATE users SET disabled = 1 WHERE id = ?", account.id());
      }
      if (current != null && current.passwordHash() != null) {
        AccountTable.setPassword(restored, account, current.passwordHash());
      }
    }
  }

  private static List<String> tokenIds(Handle handle) {
    return handle.select("SELECT id FROM tokens").mapTo(String.class).list();
  }
}
