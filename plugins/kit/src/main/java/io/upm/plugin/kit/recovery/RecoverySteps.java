package io.upm.plugin.kit.recovery;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.records.recovery.ExportedDump;
import io.upm.records.recovery.RecoveredData;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;

/**
 * The actions that check, export, load and discard a recovery, on top of a {@link RecoveryEngine}.
 *
 * <p>The runtime repeats each failed call, because the primary may have crashed. So a step that
 * can't succeed returns its refusal as a result.
 */
public final class RecoverySteps {
  private final EngineDescriptor descriptor;
  private final RecoveryEngine engine;
  private final InstantSource clock;

  public RecoverySteps(EngineDescriptor descriptor, RecoveryEngine engine, InstantSource clock) {
    this.descriptor = descriptor;
    this.engine = engine;
    this.clock = clock;
  }

  /** Whether a server must run no scheduled events, jobs or subscriptions. */
  public static boolean isTemporaryServer(Instance instance) {
    return Boolean.parseBoolean(instance.settings().get(RecoveryActions.TEMPORARY_SERVER));
  }

  /** Returns the actions that the plugin must offer, besides the one that lists accidents. */
  public List<AgentAction<?>> actions() {
    return List.of(
        new Step(RecoveryActions.CHECK, Engine.ANY, "checks the unit's disk space.", this::check),
        new Step(
            RecoveryActions.EXPORT,
            Engine.RUNNING,
            "dumps the data from the temporary server.",
            (parameters, context) -> onWritableServer(() -> export(parameters, context), context)),
        new Step(
            RecoveryActions.LOAD,
            Engine.RUNNING,
            "loads that dump into the primary, and overwrites nothing.",
            (parameters, context) -> onWritableServer(() -> load(parameters, context), context)),
        new Step(
            RecoveryActions.DISCARD,
            Engine.RUNNING,
            "deletes the dump and the staging objects.",
            this::discard),
        new CreateRestorePoint(engine));
  }

  private record Step(
      String name,
      Engine state,
      String purpose,
      BiFunction<RecoveryParameters, ActionContext, ActionResult> body)
      implements AgentAction<RecoveryParameters> {
    @Override
    public ActionDescriptor<RecoveryParameters> descriptor() {
      return new ActionDescriptor<>(
          name, RecoveryParameters.class, /* destructive= */ false, state, /* cancellable= */ true);
    }

    @Override
    public String description() {
      return "Used by upm recover: " + purpose;
    }

    @Override
    public boolean internal() {
      return true;
    }

    @Override
    public ActionResult run(RecoveryParameters parameters, ActionContext context) {
      return body.apply(parameters, context);
    }
  }

  private interface ServerWork {
    ActionResult run() throws SQLException;
  }

  private ActionResult check(RecoveryParameters parameters, ActionContext context) {
    try {
      if (!engine.hasSchemas() && parameters.schemas() != null && !parameters.schemas().isEmpty()) {
        throw PluginException.user(
            "In %s, a schema is a database. Name it with --database, and omit --schema."
                .formatted(descriptor.displayName()));
      }
      RecoverySpace.require(
          Objects.requireNonNullElse(parameters.diskBytes(), 0L),
          engine.logDirectory(context),
          context.instance());
      return new ActionResult("The unit has enough disk space.", Map.of());
    } catch (PluginException e) {
      return refusalOf(e);
    }
  }

  private ActionResult export(RecoveryParameters parameters, ActionContext context)
      throws SQLException {
    if (!isTemporaryServer(context.instance())) {
      throw PluginException.user(
          "This action may change its server, so it runs only in the temporary set of a Recovery.");
    }
    FoundSubject found = FoundSubject.find(parameters, engine, context);
    try (NewBackup dump =
        NewBackup.temporary(
            descriptor,
            RecoveryActions.EXPORT,
            parameters.dumpFolder(context),
            parameters.forBackup(),
            clock,
            context)) {
      RecoveryEngine.Export export = engine.export(found.subject(), dump, context);
      var position = new HashMap<>(export.position());
      position.putAll(found.asPosition());
      dump.publish(position);
      String digest = DumpDigest.of(position, dump.objects());
      return new ActionResult(
          "The dump is complete.",
          RecoveryCodec.encode(
              new ExportedDump(dump.place().toString(), digest, export.diskBytes())));
    }
  }

  private ActionResult load(RecoveryParameters parameters, ActionContext context)
      throws SQLException {
    FoundBackup dump =
        FoundBackup.find(
            parameters.forReading(Objects.toString(parameters.source(), "")), descriptor, context);
    Map<String, String> position = dump.manifest().position();
    if (!DumpDigest.of(position, dump.manifest().objects()).equals(parameters.digest())) {
      throw PluginException.user(
          "The dump %s was changed after its export. Check who can write to the bucket."
              .formatted(dump.place()));
    }
    FoundSubject found = FoundSubject.fromPosition(parameters.id(), position);
    RecoveredData data = found.withNotes(engine.load(found.subject(), dump, context));
    return new ActionResult("The data are loaded.", RecoveryCodec.encode(data));
  }

  /** Neither part waits for the other: the bucket or the server may stay unavailable. */
  private ActionResult discard(RecoveryParameters parameters, ActionContext context) {
    try {
      requireWritable(context);
      engine.discard(parameters.id(), parameters.database(), context);
    } catch (SQLException e) {
      throw PluginException.retryable(
          "The staging objects can't be dropped: " + engine.describe(e), e);
    } finally {
      Place folder = parameters.dumpFolder(context);
      parameters.forReading(folder.toString()).store(context).remove(folder.prefix());
    }
    return new ActionResult("The dump and the staging objects are deleted.", Map.of());
  }

  /** A crash or a switchover makes statements and client programs fail as a bad dump would. */
  private ActionResult onWritableServer(ServerWork work, ActionContext context) {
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
    return refusalOf(failure);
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
    }
  }

  private static ActionResult refusalOf(PluginException failure) {
    if (failure.kind() != PluginException.Kind.USER) {
      throw failure;
    }
    String message = String.valueOf(failure.getMessage());
    return new ActionResult(message, RecoveryCodec.encodeRefusal(message));
  }
}
