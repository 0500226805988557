package io.upm.hub.identity;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The SQL for accounts and their groups. */
final class AccountTable {
  private AccountTable() {}

  static Optional<HubAccount> byName(Handle handle, String name) {
    return select(handle, "u.user_name = ?", name).stream().findFirst();
  }

  static Optional<HubAccount> byId(Handle handle, String id) {
    return select(handle, "u.id = ?", id).stream().findFirst();
  }

  static Optional<HubAccount> bySubject(Handle handle, String subjectDigest) {
    return select(handle, "u.subject_digest = ?", subjectDigest).stream().findFirst();
  }

  static List<HubAccount> all(Handle handle) {
    return select(handle, "1 = 1");
  }

  /** Reads an account after locking its row until the end of the transaction. */
  static Optional<HubAccount> lock(Handle handle, String id) {
    handle.execute("UPDATE users SET disabled = disabled WHERE id = ?", id);
    return byId(handle, id);
  }

  static void insert(Handle handle, HubAccount account) {
    handle.execute(
        """
        INSERT INTO users (id, user_name, display_name, subject_digest, disabled, created_at)
        VALUES (?, ?, ?, ?, 0, ?)
        """,
        account.id(),
        account.name(),
        account.displayName(),
        account.subjectDigest(),
        account.created().toEpochMilli());
    account.groups().forEach(group -> join(handle, account, group, account.created()));
  }

  static void update(Handle handle, HubAccount before, HubAccount after, Instant now) {
    handle.execute(
        "UPDATE users SET display_name = ?, disabled = ? WHERE id = ?",
        after.displayName(),
        after.disabled() ? 1 : 0,
        before.id());
    before.groups().stream()
        .filter(group -> !after.groups().contains(group))
        .forEach(group -> leave(handle, before, group));
    after.groups().stream()
        .filter(group -> !before.groups().contains(group))
        .forEach(group -> join(handle, before, group, now));
  }

  static void setPassword(Handle handle, HubAccount account, String hash) {
    handle.execute("UPDATE users SET password_hash = ? WHERE id = ?", hash, account.id());
  }

  /** Sets the password of another user. */
  static void resetPassword(Handle handle, HubAccount account, String hash, Instant now) {
    setPassword(handle, account, hash);
    handle.execute(
        "UPDATE users SET password_reset_at = ? WHERE id = ?", now.toEpochMilli(), account.id());
  }

  static Instant passwordResetAt(Handle handle, HubAccount account) {
    return handle
        .select("SELECT password_reset_at FROM users WHERE id = ?", account.id())
        .mapTo(Long.class)
        .findOne()
        .map(Instant::ofEpochMilli)
        .orElse(Instant.EPOCH);
  }

  /** Returns when the account was added to each of its local groups. */
  static Map<String, Instant> joinedAt(Handle handle, HubAccount account) {
    return handle
        .select("SELECT group_name, joined_at FROM group_members WHERE user_id = ?", account.id())
        .map((row, _) -> Map.entry(row.getString(1), Instant.ofEpochMilli(row.getLong(2))))
        .filter(entry -> !AccountNames.isOidcGroup(entry.getKey()))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  static void setLastLogin(Handle handle, HubAccount account, Instant now) {
    handle.execute(
        "UPDATE users SET last_login_at = ? WHERE id = ?", now.toEpochMilli(), account.id());
  }

  static void setMembers(Handle handle, String group, List<HubAccount> members, Instant now) {
    Map<String, Instant> joined =
        handle
            .select("SELECT user_id, joined_at FROM group_members WHERE group_name = ?", group)
            .map((row, _) -> Map.entry(row.getString(1), Instant.ofEpochMilli(row.getLong(2))))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    handle.execute("DELETE FROM group_members WHERE group_name = ?", group);
    members.forEach(member -> join(handle, member, group, joined.getOrDefault(member.id(), now)));
  }

  /** Foreign keys delete its memberships, sessions and tokens. */
  static void delete(Handle handle, HubAccount account) {
    handle.execute("DELETE FROM users WHERE id = ?", account.id());
  }

  static @Nullable Instant optionalTime(ResultSet row, String column) throws SQLException {
    long millis = row.getLong(column);
    return row.wasNull() ? null : Instant.ofEpochMilli(millis);
  }

  private static void join(Handle handle, HubAccount account, String group, Instant time) {
    handle.execute(
        "INSERT INTO group_members (user_id, group_name, joined_at) VALUES (?, ?, ?)",
        account.id(),
        group,
        time.toEpochMilli());
  }

  private static void leave(Handle handle, HubAccount account, String group) {
    handle.execute(
        "DELETE FROM group_members WHERE user_id = ? AND group_name = ?", account.id(), group);
  }

  private static List<HubAccount> select(Handle handle, String condition, Object... arguments) {
    Map<String, List<String>> groups =
        handle
            .select(
                "SELECT u.id, g.group_name FROM users u JOIN group_members g ON g.user_id = u.id WHERE "
                    + condition,
                arguments)
            .map((row, _) -> Map.entry(row.getString(1), row.getString(2)))
            .collect(
                Collectors.groupingBy(
                    Map.Entry::getKey,
                    Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    return handle
        .select("SELECT * FROM users u WHERE " + condition + " ORDER BY u.user_name", arguments)
        .map((row, _) ->
            new HubAccount(
                row.getString("id"),
                row.getString("user_name"),
                row.getString("display_name"),
                row.getString("password_hash"),
                row.getString("subject_digest"),
                row.getInt("disabled") != 0,
                groups.getOrDefault(row.getString("id"), List.of()),
                Instant.ofEpochMilli(row.getLong("created_at")),
                optionalTime(row, "last_login_at")))
        .list();
  }
}
