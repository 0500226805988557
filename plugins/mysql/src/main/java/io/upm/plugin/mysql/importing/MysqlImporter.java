package io.upm.plugin.mysql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportActions;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.importing.Importer;
import io.upm.plugin.kit.importing.OmittedData;
import io.upm.plugin.kit.importing.TableComparison;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.dump.SourcePosition;
import io.upm.plugin.mysql.importing.MysqlImportRecord.Phase;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.ImportParameters;
import io.upm.spi.capability.ImportStatus;
import io.upm.spi.capability.ImportStatus.State;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Imports databases with a dump and a {@linkplain ImportChannel replication channel}. They are
 * read-only on the target until the cutover, and read-only on the source after it. Nothing is
 * created on the source.
 */
public final class MysqlImporter implements Importer {
  private static final Duration LAG_TIMEOUT = Duration.ofSeconds(2);

  /** The source no longer has the binary log that the channel asks for. */
  private static final Set<String> LOG_IS_GONE = Set.of("1236", "13114");

  private final ImportParameters parameters;
  private final ActionContext context;
  private final MysqlImportServers servers;
  private final String name;

  public MysqlImporter(ImportParameters parameters, ActionContext context) {
    this.parameters = parameters;
    this.context = context;
    this.servers = new MysqlImportServers(parameters, context);
    this.name = parameters.objectName();
  }

  @Override
  public ImportFindings check() throws SQLException {
    try (MysqlSession target = servers.openTarget();
        SqlSession source = servers.openSource()) {
      return new MysqlImportCheck(source, target, MysqlImportCheck.select(parameters, source))
          .run(context.instance(), servers.source().password(), parameters);
    }
  }

  @Override
  public void start() throws SQLException {
    try (MysqlSession target = servers.openTarget()) {
      ImportedDatabases databases;
      try (SqlSession source = servers.openSource()) {
        databases = MysqlImportCheck.select(parameters, source);
        MysqlImportRecord.create(target, name, databases, source.value("SELECT @@server_uuid"));
      }
      // The check found them empty. The dump creates them with the source's character sets.
      dropDatabases(target, databases);
      var dump = new ImportDump(servers, context, databases);
      SourcePosition position = dump.load(target, parameters.maxPause());
      var channel = new ImportChannel(servers, target);
      try (SqlSession source = servers.openSource()) {
        dump.copyEvents(source);
        channel.create(position, source.value("SELECT @@gtid_mode"));
      }
      databases.makeReadOnly(target);
      MysqlImportRecord.enter(target, name, Phase.FOLLOWING);
    }
  }

  @Override
  public ImportStatus status() throws SQLException {
    try (MysqlSession target = servers.openTarget()) {
      Optional<MysqlImportRecord> found = MysqlImportRecord.find(target, name);
      if (found.isEmpty()) {
        return ImportStatus.absent();
      }
      MysqlImportRecord state = found.get();
      if (state.phase() == Phase.CUT_OVER) {
        new MysqlImportCutover(servers, state.databases()).openTarget(target);
        return ImportStatus.complete();
      }
      if (context.instance().peers().size() > 1) {
        return ImportStatus.of(State.STALLED, MysqlImportCheck.ONE_UNIT);
      }
      var channel = new ImportChannel(servers, target);
      if (state.phase() == Phase.LOADING || channel.status().isEmpty()) {
        return ImportStatus.of(
            State.BROKEN,
            "The copy was interrupted, or its replication channel was removed. Abort the import and start it again.");
      }
      try (SqlSession source = servers.openSource()) {
        if (!source.value("SELECT @@server_uuid").equals(state.sourceUuid())) {
          channel.stop();
          return ImportStatus.of(
              State.BROKEN,
              "The source's address now leads to another server, whose binary log differs. Abort the import and start it again.");
        }
        ImportStatus status = resume(channel, state.databases(), source);
        state.databases().makeReadOnly(target);
        return status;
      }
    }
  }

  private ImportStatus resume(ImportChannel channel, ImportedDatabases databases, SqlSession source)
      throws SQLException {
    if (!ImportChannel.isRunning(channel.status().orElseThrow())) {
      channel.start(databases);
    }
    while (true) {
      long start = System.nanoTime();
      if (channel.awaitApplied(SourcePosition.current(source), LAG_TIMEOUT)) {
        return ImportStatus.following(
            Duration.ofNanos(System.nanoTime() - start).toMillis() + " ms");
      }
      Map<String, String> before = channel.status().orElseThrow();
      if (!channel.passFailedStatement(source, databases)) {
        // An admitted statement may have failed with another error.
        Map<String, String> row =
            ImportChannel.isRunning(before) ? before : channel.status().orElseThrow();
        return channel
            .refusedDefiner(source, databases)
            .map(this::describeRefusal)
            .orElseGet(() -> describeChannel(row));
      }
    }
  }

  private ImportStatus describeRefusal(String definer) {
    return ImportStatus.of(
        State.STALLED,
        ("Replication has stopped before a view or stored program that would get the server-wide privileges of %s in the UnitSet."
                + " If that account has SUPER on the source, grant SELECT ON mysql.* to user %s there."
                + " Otherwise give the object another definer, abort the import and start it again.")
            .formatted(definer, parameters.user()));
  }

  private static ImportStatus describeChannel(Map<String, String> row) {
    if (ImportChannel.isRunning(row)) {
      return ImportStatus.following(row.get("seconds_behind_source") + " s");
    }
    if (!"0".equals(row.get("last_sql_errno"))) {
      // The server's message may quote rows.
      return ImportStatus.of(
          State.BROKEN,
          "A change of the source can't be applied (error %s). The unit's log has the details. Fix the cause, or abort the import and start it again."
              .formatted(row.get("last_sql_errno")));
    }
    String error = MessageText.truncate(row.getOrDefault("last_io_error", ""));
    return LOG_IS_GONE.contains(row.getOrDefault("last_io_errno", ""))
        ? ImportStatus.of(
            State.BROKEN,
            "The source can't send its binary log: %s. Make it keep the logs longer, then abort the import and start it again."
                .formatted(error))
        : ImportStatus.of(
            State.STALLED, ("The target is not connected to the source. " + error).strip());
  }

  @Override
  public List<OmittedData> findOmittedData() throws SQLException {
    ImportedDatabases imported = databases();
    try (SqlSession source = servers.openSource()) {
      return OtherDatabases.find(parameters, source, imported);
    }
  }

  @Override
  public TableComparison compare() throws SQLException {
    return new MysqlImportComparison(servers, context, databases()).run(parameters.maxPause());
  }

  @Override
  public Duration cutOver() throws SQLException {
    return new MysqlImportCutover(servers, databases()).run(parameters);
  }

  @Override
  public void finish() throws SQLException {
    try (MysqlSession target = servers.openTarget();
        SqlSession source = servers.openSource()) {
      new MysqlImportCutover(servers, databases()).enableEvents(source, target);
      MysqlImportRecord.drop(target, name);
    }
  }

  @Override
  public String unfenceStatement() throws SQLException {
    return unfenceStatement(databases());
  }

  private static String unfenceStatement(ImportedDatabases databases) {
    return databases.names().stream()
        .map(database -> ImportedDatabases.makeWritableStatement(database) + ";")
        .collect(Collectors.joining(" "));
  }

  @Override
  public boolean abort() throws SQLException {
    try (MysqlSession target = servers.openTarget()) {
      Optional<MysqlImportRecord> state = requireAbortable(target);
      if (state.isPresent() && state.get().phase() == Phase.FENCING) {
        new ImportChannel(servers, target).remove();
        try (SqlSession source = servers.openSource()) {
          state.get().databases().makeWritable(source);
        }
      }
      dropImportedData(target, state);
      return state.isPresent();
    }
  }

  @Override
  public String abortOnTarget() throws SQLException {
    try (MysqlSession target = servers.openTarget()) {
      Optional<MysqlImportRecord> state = requireAbortable(target);
      dropImportedData(target, state);
      return state
          .filter(found -> found.phase() == Phase.FENCING)
          .map(found -> unfenceStatement(found.databases()))
          .orElse("");
    }
  }

  @Override
  public String describe(SQLException failure) {
    return MysqlFailure.describe(failure);
  }

  private Optional<MysqlImportRecord> requireAbortable(SqlSession target) throws SQLException {
    Optional<MysqlImportRecord> state = MysqlImportRecord.find(target, name);
    if (state.filter(found -> found.phase() == Phase.CUT_OVER).isPresent()) {
      throw ImportActions.alreadyCutOver();
    }
    if (state.isPresent() && context.instance().peers().size() > 1) {
      throw PluginException.user(MysqlImportCheck.ONE_UNIT);
    }
    return state;
  }

  private void dropImportedData(SqlSession target, Optional<MysqlImportRecord> state)
      throws SQLException {
    new ImportChannel(servers, target).remove();
    if (state.isPresent()) {
      state.get().databases().makeWritable(target);
      dropDatabases(target, state.get().databases());
    }
    MysqlImportRecord.drop(target, name);
  }

  /** The databases may have foreign keys to each other. */
  private static void dropDatabases(SqlSession target, ImportedDatabases databases)
      throws SQLException {
    target.run("SET SESSION foreign_key_checks = 0");
    for (String database : databases.names()) {
      target.run("DROP DATABASE IF EXISTS " + Sql.quoted(database));
    }
  }

  private ImportedDatabases databases() throws SQLException {
    try (SqlSession target = servers.openTarget()) {
      return MysqlImportRecord.find(target, name).orElseThrow().databases();
    }
  }
}
