package io.upm.plugin.mysql.clone;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The unit that another unit is cloned from.
 *
 * @param unit its name
 * @param login the replication login, which is also used to clone
 * @param administrator the administrator's login, for checks
 * @param recipient the recipient's version
 */
public record CloneDonor(
    String unit, MysqlLogin login, MysqlLogin administrator, EngineVersion recipient) {
  /** Checks the privilege that a clone needs on the donor (manual, 7.6.7.3). */
  private static final String HAS_BACKUP_ADMIN =
      "SELECT privilege_type AS found FROM information_schema.user_privileges"
          + " WHERE privilege_type = 'BACKUP_ADMIN'"
          + " AND grantee = CONCAT(QUOTE(?), '@', QUOTE('%'))";

  /**
   * Finds the donor among the unit's peers.
   *
   * @throws PluginException of kind USER if it is not another unit of the set
   */
  public static CloneDonor find(String name, ActionContext context) {
    return find(name, context.instance(), context.accounts());
  }

  static CloneDonor find(String name, Instance instance, Accounts accounts) {
    Peer peer =
        instance.peers().stream()
            .filter(one -> !one.unit().equals(instance.identity().unit()))
            .filter(one -> one.unit().equals(name))
            .findFirst()
            .orElseThrow(() -> Place.wrong("donor", name, "one of " + others(instance)));
    return new CloneDonor(
        name,
        MysqlLogin.at(peer, MysqlEngine.REPLICATION, instance, accounts),
        MysqlLogin.at(peer, MysqlEngine.ADMIN, instance, accounts),
        instance.version());
  }

  private static String others(Instance instance) {
    String others =
        instance.peers().stream()
            .map(Peer::unit)
            .filter(unit -> !unit.equals(instance.identity().unit()))
            .collect(Collectors.joining(", "));
    return others.isEmpty() ? "the other units of the set, of which there are none" : others;
  }

  /**
   * Checks that the donor can be cloned, and returns the size of its data.
   *
   * @throws PluginException of kind USER if it can't be cloned, or TRANSIENT if it is unreachable
   */
  public long bytes() {
    try (MysqlSession session =
        SuperuserAccounts.openForReading(administrator, LocalMysql.TIMEOUT)) {
      session
          .row("SELECT @@GLOBAL.version AS version")
          .flatMap(row -> EngineVersion.tryParse(row.getOrDefault("version", "")))
          .ifPresent(version -> CloneRules.checkVersion(unit, version, recipient));
      // The reader doesn't see the privileges of other accounts.
      if (session.rows(HAS_BACKUP_ADMIN, login.user()).isEmpty()
          && !SuperuserAccounts.isReader(session)) {
        throw PluginException.user(
            ("user \"%s\" may not clone unit %s: GRANT BACKUP_ADMIN ON *.* TO '%s'@'%%',"
                        + " on the")
                    .formatted(login.user(), unit, login.user())
                + " source");
      }
      Optional<String> table = LocalClone.findUncopiedTable(session);
      if (table.isPresent()) {
        throw PluginException.user(CloneRules.describeUncopied(table.get()));
      }
      return LocalClone.tablespaceBytes(session);
    } catch (SQLException e) {
      throw PluginException.retryable(
          "unit %s can't be queried: %s".formatted(unit, MysqlFailure.describe(e)), e);
    }
  }

  /**
   * Returns the statements that clone the donor. They contain the password, so pass them only on
   * standard input.
   *
   * @param target the directory for the clone
   * @param caFile the file with which the donor is verified
   */
  public String statements(Path target, Optional<String> caFile) {
    return """
    SET NAMES utf8mb4, SESSION sql_mode = '';
    SET GLOBAL clone_valid_donor_list = %s, GLOBAL clone_ssl_ca = %s;
    CLONE INSTANCE FROM %s@%s:%d IDENTIFIED BY %s DATA DIRECTORY = %s REQUIRE SSL;
    """
        .formatted(
            literal(login.host() + ":" + login.port()),
            caFile.map(CloneDonor::literal).orElse("DEFAULT"),
            literal(login.user()),
            literal(login.host()),
            login.port(),
            literal(login.password().reveal()),
            literal(target.toString()));
  }

  /** Quotes a literal. CLONE accepts no other form, and can't be prepared. */
  private static String literal(String value) {
    return "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
