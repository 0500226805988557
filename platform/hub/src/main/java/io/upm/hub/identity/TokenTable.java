package io.upm.hub.identity;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The SQL for API tokens. */
final class TokenTable {
  /**
   * The schema {@code Token}.
   *
   * @param secret null except in the reply to its creation
   */
  record View(
      String id,
      String name,
      boolean readOnly,
      Instant created,
      Instant expires,
      @Nullable Instant lastUsed,
      @Nullable String secret) {}

  private TokenTable() {}

  static void insert(Handle handle, SignedIn creator, View token, String digest) {
    handle.execute("DELETE FROM tokens WHERE expires_at <= ?", token.created().toEpochMilli());
    handle.execute(
        """
        INSERT INTO tokens
          (id, secret_digest, user_id, parent_id, token_name, is_read_only, created_at, expires_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
        """,
        token.id(),
        digest,
        creator.account().id(),
        creator.token().map(View::id).orElse(null),
        token.name(),
        token.readOnly() ? 1 : 0,
        token.created().toEpochMilli(),
        token.expires().toEpochMilli());
  }

  static Optional<SignedIn> find(Handle handle, String digest) {
    record Row(String userId, View token) {}
    return handle
        .select("SELECT * FROM tokens WHERE secret_digest = ?", digest)
        .map((row, _) -> new Row(row.getString("user_id"), viewOf(row)))
        .findOne()
        .flatMap(row ->
            AccountTable.byId(handle, row.userId())
                .map(account ->
                    new SignedIn(
                        account,
                        row.token().id(),
                        row.token().expires(),
                        Optional.of(row.token()))));
  }

  static List<View> of(Handle handle, HubAccount account, Instant now) {
    return handle
        .select(
            "SELECT * FROM tokens WHERE user_id = ? AND expires_at > ? ORDER BY token_name",
            account.id(),
            now.toEpochMilli())
        .map((row, _) -> viewOf(row))
        .list();
  }

  static void setLastUsed(Handle handle, String id, Instant now) {
    handle.execute("UPDATE tokens SET last_used_at = ? WHERE id = ?", now.toEpochMilli(), id);
  }

  /** A foreign key also deletes the tokens that were created with it. */
  static void revoke(Handle handle, String id) {
    handle.execute("DELETE FROM tokens WHERE id = ?", id);
  }

  static void revokeAll(Handle handle, HubAccount account) {
    handle.execute("DELETE FROM tokens WHERE user_id = ?", account.id());
  }

  private static View viewOf(ResultSet row) throws SQLException {
    return new View(
        row.getString("id"),
        row.getString("token_name"),
        row.getInt("is_read_only") != 0,
        Instant.ofEpochMilli(row.getLong("created_at")),
        Instant.ofEpochMilli(row.getLong("expires_at")),
        AccountTable.optionalTime(row, "last_used_at"),
        null);
  }
}
