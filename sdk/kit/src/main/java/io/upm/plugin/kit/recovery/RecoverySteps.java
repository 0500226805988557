package io.upm.plugin.kit.recovery;

import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.AccidentQuery;
import io.upm.spi.capability.ExportedDump;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.RecoveryCapability;
import io.upm.spi.capability.RecoveryParameters;
import io.upm.spi.engine.EngineDescriptor;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The procedure of a recovery, on top of a {@link RecoveryEngine}. It stores the dump, protects it
 * with a digest, and tells a step that can't succeed from one that a crash has interrupted.
 *
 * @param logs finds the accidents in the engine's logs
 * @param replay see {@link RecoveryCapability#replay}; it must continue from the {@link ReplayBase}
 */
public record RecoverySteps(
    EngineDescriptor descriptor,
    RecoveryEngine engine,
    ListAccidents.Logs logs,
    Optional<AgentAction<?>> replay,
    InstantSource clock)
    implements RecoveryCapability {

  private interface ServerWork<T> {
    T run() throws SQLException;
  }

  @Override
  public AccidentList accidents(AccidentQuery query, ActionContext context) {
    return new ListAccidents(logs, engine).list(query, context);
  }

  @Override
  public void check(RecoveryParameters parameters, ActionContext context) {
    if (!engine.hasSchemas() && parameters.schemas() != null && !parameters.schemas().isEmpty()) {
      throw PluginException.user(
          "In %s, a schema is a database. Name it with --database, and omit --schema."
              .formatted(descriptor.displayName()));
    }
    RecoverySpace.require(
        Objects.requireNonNullElse(parameters.diskBytes(), 0L),
        engine.logDirectory(context),
        context.instance());
  }

  @Override
  public ExportedDump export(RecoveryParameters parameters, ActionContext context) {
    return onWritableServer(() -> storeDump(parameters, context), context);
  }

  @Override
  public RecoveredData load(RecoveryParameters parameters, ActionContext context) {
    return onWritableServer(() -> loadDump(parameters, context), context);
  }

  @Override
  public void createRestorePoint(String name, ActionContext context) {
    try {
      if (engine.writableRunId(context).isEmpty()) {
        throw PluginException.user(
            "%s is read-only. Create the restore point on the primary."
                .formatted(context.instance().identity().unit()));
      }
      engine.createRestorePoint(name, context);
    } catch (SQLException e) {
      throw PluginException.retryable(
          "The restore point can't be created: " + engine.describe(e), e);
    }
  }

  private ExportedDump storeDump(RecoveryParameters parameters, ActionContext context)
      throws SQLException {
    if (!RecoveryActions.isTemporary(context.instance())) {
      throw PluginException.user(
          "This action may change its server, so it runs only in the temporary set of a Recovery.");
    }
    FoundSubject found = FoundSubject.find(parameters, engine, context);
    try (NewBackup dump =
        NewBackup.temporary(
            descriptor,
            RecoveryActions.EXPORT,
            dumpFolder(parameters, context),
            new BackupParameters(
                parameters.destination(),
                parameters.endpoint(),
                parameters.region(),
                parameters.compression(),
                parameters.encryption()),
            clock,
            context)) {
      RecoveryEngine.Export export = engine.export(found.subject(), dump, context);
      var position = new HashMap<>(export.position());
      position.putAll(found.asPosition());
      dump.publish(position);
      String digest = DumpDigest.of(position, dump.objects());
      return new ExportedDump(dump.place().toString(), digest, export.diskBytes());
    }
  }

  private RecoveredData loadDump(RecoveryParameters parameters, ActionContext context)
      throws SQLException {
    FoundBackup dump =
        FoundBackup.find(
            forReading(parameters, Objects.toString(parameters.source(), "")), descriptor, context);
    Map<String, String> position = dump.manifest().position();
    if (!DumpDigest.of(position, dump.manifest().objects()).equals(parameters.digest())) {
      throw PluginException.user(
          "The dump %s was changed after its export. Check who can write to the bucket."
              .formatted(dump.place()));
    }
    FoundSubject found = FoundSubject.fromPosition(parameters.id(), position);
    return found.withNotes(engine.load(found.subject(), dump, context));
  }

  /** Neither part waits for the other: the bucket or the server may stay unavailable. */
  @Override
  public void discard(RecoveryParameters parameters, ActionContext context) {
    try {
      requireWritable(context);
      engine.discard(parameters.id(), parameters.database(), context);
    } catch (SQLException e) {
      throw PluginException.retryable(
          "The staging objects can't be dropped: " + engine.describe(e), e);
    } finally {
      Place folder = dumpFolder(parameters, context);
      forReading(parameters, folder.toString()).store(context).remove(folder.prefix());
    }
  }

  /** A crash or a switchover makes statements and client programs fail as a bad dump would. */
  private <T> T onWritableServer(ServerWork<T> work, ActionContext context) {
    String runId = requireWritable(context);
    PluginException failure;
    try {
      return work.run();
    } catch (SQLException e) {
      failure = PluginException.user("A statement has failed: " + engine.describe(e), e);
    } catch (PluginException e) {
      failure = e;
    }
    if (context.cancelled() || !requireWritable(context).equals(runId)) {
      throw PluginException.retryable("The step was interrupted: " + failure.getMessage(), failure);
    }
    throw failure;
  }

  private String requireWritable(ActionContext context) {
    String unit = context.instance().identity().unit();
    try {
      return engine
          .writableRunId(context)
          .orElseThrow(() -> PluginException.retryable("%s is read-only.".formatted(unit), null));
    } catch (SQLException e) {
      throw PluginException.retryable(
          "%s doesn't answer: %s".formatted(unit, engine.describe(e)), e);
    } catch (PluginException e) {
      // Whatever keeps the plugin from asking the server is no reason to end the recovery.
      throw PluginException.retryable(String.valueOf(e.getMessage()), e);
    }
  }

  private static SourceParameters forReading(RecoveryParameters parameters, String location) {
    return new SourceParameters(location, parameters.endpoint(), parameters.region());
  }

  /** The folder follows from the id, so it can be deleted whatever has become of the export. */
  private static Place dumpFolder(RecoveryParameters parameters, ActionContext context) {
    return Place.of("destination", parameters.destination())
        .below(context.instance().identity().namespace())
        .below(parameters.unitSet() + "_recovery")
        .below(parameters.id());
  }
}
