package io.upm.plugin.mysql.engine;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.ReplicationPassword;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Builds the SQL that turns a new data directory's only account, {@code root@localhost} without a
 * password, into the unit's accounts.
 *
 * <p>Names and passwords are passed in hexadecimal and quoted by the server, so they may contain
 * any character. The script contains secrets, so pass it only on the server's standard input.
 */
public final class AccountScript {
  private static final int MAX_USER_LENGTH = 32;

  private static final String GRANT_ALL = "GRANT ALL ON *.* TO %s WITH GRANT OPTION";

  /**
   * The privileges for clones, group members and UPM's management of replication. SUPER is not
   * needed.
   */
  private static final List<String> REPLICATION_GRANTS =
      List.of(
          "GRANT RELOAD, PROCESS, REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO %s",
          "GRANT BACKUP_ADMIN, CLONE_ADMIN, CONNECTION_ADMIN, GROUP_REPLICATION_ADMIN,"
              + " REPLICATION_SLAVE_ADMIN, SESSION_VARIABLES_ADMIN, SYSTEM_VARIABLES_ADMIN"
              + " ON *.* TO %s",
          "GRANT SELECT ON performance_schema.* TO %s");

  private static final List<String> MONITOR_GRANTS =
      List.of(
          "GRANT PROCESS, REPLICATION CLIENT ON *.* TO %s",
          "GRANT SELECT ON performance_schema.* TO %s", "GRANT SELECT, EXECUTE ON sys.* TO %s");

  private final Instance instance;
  private final Accounts accounts;
  private final List<String> lines = new ArrayList<>();

  public AccountScript(Instance instance, Accounts accounts) {
    this.instance = instance;
    this.accounts = accounts;
  }

  /**
   * Returns the script for a new directory, in ASCII with one statement per line.
   *
   * @throws PluginException of kind USER if a password or a name is invalid
   */
  byte[] forNewDirectory() {
    begin();
    addAdministrator();
    return addOtherAccounts();
  }

  /**
   * Returns the script for restored data. It creates the unit's accounts if they are missing, and
   * sets the Secret's current passwords.
   */
  public byte[] forRestored() {
    begin();
    for (String host : List.of("localhost", "%")) {
      String user = accountExpression(user(MysqlEngine.ADMIN), host);
      execute("CREATE USER IF NOT EXISTS %s", user);
      executeWithPassword(
          "ALTER USER %s IDENTIFIED BY ", user, password(MysqlEngine.ADMIN).orElseThrow());
      execute(GRANT_ALL, user);
    }
    updateSuperuserAccounts(password(MysqlEngine.ADMIN).orElseThrow());
    return addOtherAccounts();
  }

  /**
   * The agent logs in to one of the accounts of {@code superuser_networks}, if the data has them.
   */
  private void updateSuperuserAccounts(Password password) {
    lines.add("SET SESSION group_concat_max_len = 1048576;");
    prepare(
        ("COALESCE((SELECT CONCAT('ALTER USER ', GROUP_CONCAT(QUOTE(CONVERT(user USING utf8mb4)), '@', QUOTE(host), ' IDENTIFIED BY ', QUOTE(%s)), ' PASSWORD EXPIRE NEVER') FROM mysql.user WHERE %s), 'DO 0')")
            .formatted(hexLiteral(password.reveal()), SuperuserAccounts.IS_MARKED));
  }

  private void begin() {
    lines.clear();
    lines.add("SET NAMES utf8mb4;");
    lines.add("SET SESSION sql_log_bin = 0;");
  }

  private byte[] addOtherAccounts() {
    addAccount(MysqlEngine.REPLICATION, replicationGrants(instance.version()));
    addAccount(MysqlEngine.MONITOR, MONITOR_GRANTS);
    addAccount(MysqlEngine.PROVISION, List.of(GRANT_ALL));
    return (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private static List<String> replicationGrants(EngineVersion version) {
    var grants = new ArrayList<>(REPLICATION_GRANTS);
    if (version.atLeast("8.0.27")) {
      grants.add("GRANT GROUP_REPLICATION_STREAM ON *.* TO %s");
    }
    return grants;
  }

  /**
   * Creates the administrator at {@code localhost} for the socket, and at {@code %} for everything
   * else. Without name resolution even 127.0.0.1 is not {@code localhost}, and administrators
   * connect through Services.
   */
  private void addAdministrator() {
    Password password = password(MysqlEngine.ADMIN).orElseThrow();
    String user = user(MysqlEngine.ADMIN);
    if (!user.equals("root")) {
      execute("RENAME USER root@localhost TO %s", accountExpression(user, "localhost"));
    }
    executeWithPassword(
        "ALTER USER %s IDENTIFIED BY ", accountExpression(user, "localhost"), password);
    executeWithPassword("CREATE USER %s IDENTIFIED BY ", accountExpression(user, "%"), password);
    execute(GRANT_ALL, accountExpression(user, "%"));
  }

  private void addAccount(Account account, List<String> grants) {
    Optional<Password> password = password(account);
    if (password.isEmpty()) {
      return;
    }
    String user = accountExpression(user(account), "%");
    // Two purposes may share one user, which then has the privileges of both.
    executeWithPassword("CREATE USER IF NOT EXISTS %s IDENTIFIED BY ", user, password.get());
    executeWithPassword("ALTER USER %s IDENTIFIED BY ", user, password.get());
    for (String grant : grants) {
      execute(grant, user);
    }
  }

  private Optional<Password> password(Account account) {
    String user = user(account);
    Optional<Password> password = accounts.password(user).filter(given -> !given.isEmpty());
    if (password.isEmpty() && account.required()) {
      throw PluginException.user(
          "the Secret has no password for \"%s\" (%s): it needs a key of that name"
              .formatted(user, account.variable()));
    }
    if (account.equals(MysqlEngine.REPLICATION)) {
      password.ifPresent(given -> ReplicationPassword.check(user, given));
    }
    return password;
  }

  private String user(Account account) {
    String user = instance.user(account);
    if (user.isEmpty()
        || user.codePointCount(0, user.length()) > MAX_USER_LENGTH
        || user.chars().anyMatch(Character::isISOControl)) {
      throw PluginException.user(
          "%s is \"%s\", which is not a user name of 1 to %d characters"
              .formatted(account.variable(), user, MAX_USER_LENGTH));
    }
    return user;
  }

  /** Returns an SQL expression for a quoted account. */
  private static String accountExpression(String user, String host) {
    return "QUOTE(%s), '@', QUOTE('%s')".formatted(hexLiteral(user), host);
  }

  private void execute(String statement, String account) {
    prepare(concatenated(statement, account));
  }

  private void executeWithPassword(String statement, String account, Password password) {
    // The password must never expire, because UPM and replicas use it until the Secret changes.
    prepare(
        concatenated(statement, account)
            + ", QUOTE(%s), ' PASSWORD EXPIRE NEVER'".formatted(hexLiteral(password.reveal())));
  }

  private static String concatenated(String statement, String account) {
    int index = statement.indexOf("%s");
    return "'%s', %s, '%s'"
        .formatted(statement.substring(0, index), account, statement.substring(index + 2));
  }

  private void prepare(String parts) {
    lines.add("SET @statement = CONCAT(" + parts + ");");
    lines.add("PREPARE made FROM @statement;");
    lines.add("EXECUTE made;");
    lines.add("DEALLOCATE PREPARE made;");
    lines.add("SET @statement = NULL;");
  }

  private static String hexLiteral(String value) {
    return "CONVERT(UNHEX('%s') USING utf8mb4)"
        .formatted(HexFormat.of().formatHex(value.getBytes(StandardCharsets.UTF_8)));
  }
}
