package io.upm.hub.identity;

import io.upm.hub.store.StoreKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** The SQL for browser sessions. */
final class SessionTable {
  static final Duration LIFETIME = Duration.ofHours(12);

  /** The schema {@code BrowserSession}. */
  record View(String id, Instant created, Instant expires, String address, boolean current) {}

  private SessionTable() {}

  /** Starts a session, and returns the value of its cookie. */
  static String start(Handle handle, HubAccount account, String address, Instant now) {
    String secret = StoreKeys.newSecret();
    handle.execute("DELETE FROM sessions WHERE expires_at <= ?", now.toEpochMilli());
    handle.execute(
        """
        INSERT INTO sessions (id, secret_digest, user_id, address, created_at, expires_at)
        VALUES (?, ?, ?, ?, ?, ?)
        """,
        StoreKeys.newId(now),
        StoreKeys.digest(secret),
        account.id(),
        address,
        now.toEpochMilli(),
        now.plus(LIFETIME).toEpochMilli());
    AccountTable.setLastLogin(handle, account, now);
    return secret;
  }

  static Optional<SignedIn> find(Handle handle, String digest) {
    record Row(String id, String userId, long expires) {}
    return handle
        .select("SELECT id, user_id, expires_at FROM sessions WHERE secret_digest = ?", digest)
        .map((row, _) -> new Row(row.getString(1), row.getString(2), row.getLong(3)))
        .findOne()
        .flatMap(row ->
            AccountTable.byId(handle, row.userId())
                .map(account ->
                    new SignedIn(
                        account, row.id(), Instant.ofEpochMilli(row.expires()), Optional.empty())));
  }

  static List<View> of(Handle handle, SignedIn user, Instant now) {
    return handle
        .select(
            "SELECT * FROM sessions WHERE user_id = ? AND expires_at > ? ORDER BY id DESC",
            user.account().id(),
            now.toEpochMilli())
        .map((row, _) ->
            new View(
                row.getString("id"),
                Instant.ofEpochMilli(row.getLong("created_at")),
                Instant.ofEpochMilli(row.getLong("expires_at")),
                row.getString("address"),
                row.getString("id").equals(user.id())))
        .list();
  }

  static void end(Handle handle, String id) {
    handle.execute("DELETE FROM sessions WHERE id = ?", id);
  }

  static void endAll(Handle handle, HubAccount account) {
    handle.execute("DELETE FROM sessions WHERE user_id = ?", account.id());
  }

  static void endOthers(Handle handle, SignedIn user) {
    handle.execute(
        "DELETE FROM sessions WHERE user_id = ? AND id <> ?", user.account().id(), user.id());
  }
}
