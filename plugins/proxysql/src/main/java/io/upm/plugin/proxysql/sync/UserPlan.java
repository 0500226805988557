package io.upm.plugin.proxysql.sync;

import io.upm.plugin.proxysql.client.AdminSql;
import io.upm.spi.Password;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans one proxy's {@code mysql_users}. Pure.
 *
 * <p>ProxySQL can check a caching_sha2_password hash only over TLS. So it gets the password itself
 * if that is known and matches MySQL's hash. A row with a comment of the user's is never changed.
 *
 * @param followed the declared passwords of {@link #hashedUsers}. A standby's Secrets change after
 *     its accounts do, so a password may become known after its hash was copied
 */
record UserPlan(
    ProxysqlSyncSpec spec,
    List<MysqlAccount> accounts,
    UserTable table,
    Map<String, List<Password>> followed) {
  /** The comment of UPM's rows has the writer hostgroup of that time, and a digest. */
  private static final String OWNED = "upm:";

  private static final String LOAD_USERS = "LOAD MYSQL USERS TO RUNTIME";

  UserPlan(ProxysqlSyncSpec spec, List<MysqlAccount> accounts, UserTable table) {
    this(spec, accounts, table, Map.of());
  }

  /** Returns the users of whom this proxy has only the hash. */
  Stream<String> hashedUsers() {
    return copied().stream().filter(this::isHashed).map(MysqlAccount::name);
  }

  private boolean isHashed(MysqlAccount account) {
    return row(account).filter(row -> row.password().equals(account.hash())).isPresent();
  }

  private boolean canReplaceHash(MysqlAccount account) {
    List<Password> candidates = followed.getOrDefault(account.name(), List.of());
    return !candidates.isEmpty()
        && isHashed(account)
        && !passwordFor(account, candidates).equals(account.hash());
  }

  /** Returns the accounts that UPM keeps in this proxy. */
  List<MysqlAccount> copied() {
    return accounts.stream()
        .filter(account -> !table.administrators().contains(account.name()))
        .filter(account ->
            row(account)
                .map(row -> row.comment().isEmpty() || row.comment().startsWith(OWNED))
                .orElse(true))
        .toList();
  }

  List<MysqlAccount> outdated() {
    return copied().stream()
        .filter(account ->
            row(account)
                .filter(row -> row.comment().equals(comment(account, row.password())))
                .filter(_ -> !canReplaceHash(account))
                .isEmpty())
        .toList();
  }

  private List<String> surplus() {
    Set<String> wanted = copied().stream().map(MysqlAccount::name).collect(Collectors.toSet());
    return table.users().entrySet().stream()
        .filter(one -> one.getValue().comment().startsWith(OWNED) && !wanted.contains(one.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }

  boolean isCurrent() {
    return table.saved()
        && outdated().isEmpty()
        && surplus().isEmpty()
        && rules().isCurrent(table.rules());
  }

  private RulePlan rules() {
    return new RulePlan(
        spec,
        copied().stream()
            .filter(account -> hostgroup(account) == spec.routing().writerHostgroup())
            .map(MysqlAccount::name)
            .toList());
  }

  /**
   * Returns statements that hold passwords. Rules are loaded first, because a proxy with users is
   * ready.
   */
  List<String> statements(Map<String, List<Password>> declared) {
    var statements = new ArrayList<>(rules().statements(table.rules()));
    surplus()
        .forEach(name ->
            statements.add("DELETE FROM mysql_users WHERE username = " + AdminSql.text(name)));
    for (MysqlAccount account : outdated()) {
      Password password = passwordFor(account, declared.getOrDefault(account.name(), List.of()));
      if (row(account)
          .filter(row -> row.hasOldPassword() && row.password().equals(password))
          .isPresent()) {
        statements.addAll(clearPasswordCache(account));
      }
      if (row(account).isEmpty()) {
        statements.add(
            "INSERT INTO mysql_users (username, password, default_hostgroup) VALUES (%s, %s, %s)"
                .formatted(
                    AdminSql.text(account.name()),
                    AdminSql.hexText(password.reveal()),
                    hostgroup(account)));
      }
      // ProxySQL 3.0 logs the additional password, so that is always a hash.
      String old = account.oldHash().isEmpty() ? "NULL" : AdminSql.text(account.oldHash().reveal());
      statements.add(
          "UPDATE mysql_users SET password = %s, use_ssl = %s, default_hostgroup = %s, comment = %s, attributes = json_patch(coalesce(nullif(attributes, ''), '{}'), json_object('additional_password', %s)) WHERE username = %s"
              .formatted(
                  AdminSql.hexText(password.reveal()),
                  account.requiresTls() || table.requiresTls() ? 1 : 0,
                  hostgroup(account),
                  AdminSql.text(comment(account, password)),
                  old,
                  AdminSql.text(account.name())));
    }
    statements.addAll(
        List.of(
            AdminSql.LOAD_RULES,
            LOAD_USERS,
            "SAVE MYSQL QUERY RULES TO DISK",
            "SAVE MYSQL USERS TO DISK"));
    return statements;
  }

  /** Returns the passwords that this change turns into old ones, by user. */
  Map<String, Password> retiredPasswords() {
    var retired = new TreeMap<String, Password>();
    outdated()
        .forEach(account ->
            storedPassword(account)
                .filter(account::hasOldPassword)
                .ifPresent(old -> retired.put(account.name(), old)));
    return retired;
  }

  private Optional<Password> storedPassword(MysqlAccount account) {
    return row(account)
        .map(row ->
            Password.of(
                new String(
                    HexFormat.of().parseHex(row.password().reveal()), StandardCharsets.UTF_8)));
  }

  /**
   * ProxySQL keeps accepting a discarded password from its cache until the main one changes. So
   * that is loaded once in another spelling.
   */
  private static List<String> clearPasswordCache(MysqlAccount account) {
    String hash = account.hash().reveal();
    String respelled =
        account.plugin().equals("caching_sha2_password")
            ? AdminSql.hexText(AdminSql.hex("$a") + hash.substring(4))
            : "lower(%s)".formatted(AdminSql.hexText(hash));
    return List.of(
        "UPDATE mysql_users SET password = %s, attributes = json_remove(attributes, '$.additional_password') WHERE username = %s"
            .formatted(respelled, AdminSql.text(account.name())),
        LOAD_USERS);
  }

  private Password passwordFor(MysqlAccount account, List<Password> declared) {
    return Stream.concat(declared.stream(), storedPassword(account).stream())
        // ProxySQL takes a leading asterisk for a hash.
        .filter(candidate -> !candidate.reveal().startsWith("*") && account.hasPassword(candidate))
        .findFirst()
        .map(clear -> Password.of(AdminSql.hex(clear.reveal())))
        .orElse(account.hash());
  }

  /** A default hostgroup that the user has chosen stays. UPM's own follows the spec. */
  private int hostgroup(MysqlAccount account) {
    return row(account)
        .filter(row -> !row.comment().startsWith(OWNED + row.hostgroup() + ":"))
        .map(UserTable.User::hostgroup)
        .orElse(spec.routing().writerHostgroup());
  }

  private String comment(MysqlAccount account, Password stored) {
    return OWNED
        + spec.routing().writerHostgroup()
        + ":"
        + UserTable.digest(
            account.name(),
            account.hash().reveal(),
            account.oldHash().reveal(),
            table.requiresTls() ? "always" : account.requiresTls(),
            stored.reveal());
  }

  private Optional<UserTable.User> row(MysqlAccount account) {
    return Optional.ofNullable(table.users().get(account.name()));
  }
}
