package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.OmittedData;
import io.upm.plugin.kit.importing.WritePause;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.ImportParameters;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Moves the writes from the source to the target. All slow work is done before the source is
 * fenced.
 */
record PostgresImportCutover(
    PostgresImportServers servers,
    ActionContext context,
    ImportRecord state,
    ImportParameters parameters) {
  static final String SCHEMA_CHANGED =
      "The source's schema has changed since it was copied, or its database has new settings. Logical replication carries neither. Abort the import and start it again.";

  private static final Duration SMALL_LAG = Duration.ofSeconds(1);
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(1);

  Duration run() throws SQLException {
    Duration maxPause = parameters.maxPause();
    try (SqlSession target = servers.openTarget();
        SqlSession source = servers.openSource()) {
      prepareTarget(source, target);
      var fence = new SourceWriteFence(source, servers.name());
      fence.install();
      String catalog = source.value(ImportCatalog.ROW_VERSIONS);
      new SourceDefinitions(servers, context, source).requireUnchanged(target);
      awaitSmallLag(source, target, servers.name());
      var pause = new WritePause(maxPause);
      try {
        source.within(maxPause.plusSeconds(1));
        target.within(maxPause.plusSeconds(1));
        fence.close(pause);
        applyLastChanges(source, target, pause);
        // Clients have written since the comparison.
        OmittedData.requireAccepted(new UnreplicatedData(source).find(), parameters);
        if (!source.value(ImportCatalog.ROW_VERSIONS).equals(catalog)) {
          throw PluginException.user(
              "DDL ran on the source during the cutover. Repeat the cutover.");
        }
      } catch (SQLException | RuntimeException failure) {
        throw reopenSource(failure);
      }
      openTarget(target);
      return pause.elapsed();
    }
  }

  /** Keeps a step from holding up writers while the target works off a backlog. */
  static void awaitSmallLag(SqlSession source, SqlSession target, String name) throws SQLException {
    long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
    while (!ImportMarker.awaitCatchUp(source, target, name, SMALL_LAG)) {
      if (System.nanoTime() - deadline >= 0) {
        throw PluginException.user(
            "The target has been more than a second behind the source for a minute. Try again when the lag is smaller.");
      }
    }
  }

  private void prepareTarget(SqlSession source, SqlSession target) throws SQLException {
    try (SqlSession session = servers.openTarget()) {
      // A view's rows may depend on the time zone and other settings that the database gives its
      // clients.
      session.run("RESET lc_monetary; RESET extra_float_digits; RESET row_security");
      DerivedData.refreshViews(source, session);
    }
    target.run("ANALYZE (SKIP_LOCKED)");
  }

  private void applyLastChanges(SqlSession source, SqlSession target, WritePause pause)
      throws SQLException {
    String awaited = "the target to catch up";
    if (!ImportMarker.awaitCatchUp(source, target, servers.name(), pause.remaining(awaited))) {
      throw pause.exceeded(awaited);
    }
    if (!ImportCatalog.hasFingerprint(source, state.fingerprint())) {
      throw PluginException.user(SCHEMA_CHANGED);
    }
    DerivedData.copySequences(source, target);
  }

  /** The commit waits for synchronous standbys, and so for all that was applied before it. */
  private void openTarget(SqlSession target) {
    try {
      target.within(CATCH_UP_TIMEOUT);
      target.run(
          UnvalidatedConstraints.restoreStatement(servers.name())
              + "; UPDATE %1$s.state SET cut_over = true; ALTER SUBSCRIPTION %1$s DISABLE; ALTER DATABASE %2$s CONNECTION LIMIT -1"
                  .formatted(servers.name(), Quoted.identifier(servers.targetDatabase())));
    } catch (SQLException e) {
      throw PluginException.retryable(
          "The source stays read-only, because the target may have been opened: %s. Repeat the cutover, or abort the import."
              .formatted(PostgresFailure.message(e)),
          e);
    }
  }

  private PluginException reopenSource(Exception failure) {
    String reason =
        failure instanceof SQLException sql
            ? "The cutover failed: " + PostgresFailure.message(sql).replaceFirst("\\.$", "") + "."
            : String.valueOf(failure.getMessage());
    try (SqlSession source = servers.openSource()) {
      new SourceWriteFence(source, servers.name()).open();
      return PluginException.user(reason + " The source accepts writes again.", failure);
    } catch (SQLException | PluginException e) {
      failure.addSuppressed(e);
      return PluginException.user(
          reason + " The source may still be read-only. Repeat the cutover, or abort the import.",
          failure);
    }
  }
}
