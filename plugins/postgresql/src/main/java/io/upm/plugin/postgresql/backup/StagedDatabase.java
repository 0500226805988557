package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.load.DumpArchive;
import io.upm.plugin.postgresql.load.DumpLoader;
import io.upm.plugin.postgresql.load.LoadSettings;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.store.Feed;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A database that is loaded from a dump under a temporary name. No user can connect until it is
 * revealed.
 *
 * @param name the temporary name, which must need no quotes
 * @param session a superuser's session in another database
 */
public record StagedDatabase(String name, PostgresSession session, ActionContext context) {
  /** Drops the database unless it was revealed, and the roles that have loaded it. */
  public void drop() throws SQLException {
    session.run("DROP DATABASE IF EXISTS %s WITH (FORCE)".formatted(name));
    DumpLoader.dropRoles(session);
  }

  /** Gives the database its final name, and the connection limit of the dump's only database. */
  public void reveal(FoundBackup dump, String finalName) throws SQLException {
    reveal(dump, DatabaseDump.NO_PREFIX, finalName);
  }

  void reveal(FoundBackup dump, String prefix, String finalName) throws SQLException {
    String limit = dump.manifest().position().getOrDefault(prefix + "connection_limit", "");
    session.run(
        "ALTER DATABASE %s CONNECTION LIMIT %s"
            .formatted(name, limit.matches("\\d+") ? limit : "-1"));
    session.run("ALTER DATABASE %s RENAME TO %s".formatted(name, Quoted.identifier(finalName)));
  }

  /**
   * Loads the dump of one database, in place of what an earlier attempt has left.
   *
   * @param onFailedRefresh is called if a materialized view can't be refreshed, which is the last
   *     step
   */
  public void load(FoundBackup dump, Consumer<PluginException> onFailedRefresh)
      throws SQLException {
    load(
        dump,
        DatabaseDump.NO_PREFIX,
        DumpedGlobals.readProperties(dump, DatabaseDump.NO_PREFIX, context),
        onFailedRefresh);
  }

  void load(
      FoundBackup dump, String prefix, String properties, Consumer<PluginException> onFailedRefresh)
      throws SQLException {
    drop();
    LoadSettings.acceptAnyIcuLocale(session);
    session.run(createDatabaseSql(dump.manifest().position(), prefix));
    String owner = Quoted.identifier(dump.manifest().position().getOrDefault(prefix + "owner", ""));
    // A missing owner is reported before the load.
    session.run("SELECT ?::regrole", owner);
    // Users' functions may depend on the database's settings.
    DumpedGlobals.restoreProperties(properties, name, context);
    try (StagingFolder folder = StagingFolder.make(context.instance().layout().data(), ".dump-")) {
      DumpArchive archive =
          DumpArchive.ofStream(
              reader ->
                  dump.get(
                      prefix + DatabaseDump.DATA,
                      Feed.of(reader),
                      bytes -> context.progress(new Progress(bytes, dump.bytes(), "loading"))),
              folder.path().resolve(DatabaseDump.DATA));
      var loader = new DumpLoader(context, name, archive);
      loader.load();
      session.run("ALTER DATABASE %s OWNER TO %s".formatted(name, owner));
      // The load has revoked the database's privileges.
      DumpedGlobals.restoreProperties(properties, name, context);
      try {
        loader.refreshViews();
      } catch (PluginException e) {
        onFailedRefresh.accept(e);
      }
    } catch (IOException e) {
      throw PluginException.retryable("The restore's files can't be written: " + e.getMessage(), e);
    }
  }

  /** The database gets the original's collation. No user can connect to it yet. */
  private String createDatabaseSql(Map<String, String> original, String prefix) {
    var sql =
        new StringBuilder("CREATE DATABASE " + name + " TEMPLATE template0 CONNECTION LIMIT 0");
    String provider =
        Map.of("i", "icu", "b", "builtin")
            .getOrDefault(original.getOrDefault(prefix + "provider", ""), "libc");
    sql.append(" LOCALE_PROVIDER ").append(provider);
    for (String option : List.of("encoding", "lc_collate", "lc_ctype", "locale", "icu_rules")) {
      String value = original.getOrDefault(prefix + option, "");
      if (!value.isEmpty()) {
        sql.append(' ')
            .append(option.equals("locale") ? provider + "_locale" : option)
            .append(' ')
            .append(Quoted.literal(value));
      }
    }
    return sql.toString();
  }
}
