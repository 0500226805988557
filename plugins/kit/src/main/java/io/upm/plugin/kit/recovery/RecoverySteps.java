package io.upm.plugin.kit.recovery;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.recovery.RecoveryEngine.Subject;
import io.upm.records.recovery.ExportedDump;
import io.upm.records.recovery.RecoveredData;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.records.recovery.TableName;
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
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * The actions that check, export, load and discard a recovery, on top of a {@link RecoveryEngine}.
 *
 * <p>The runtime repeats each failed call, because the primary may have crashed. So a step that
 * can't succeed returns its refusal as a result.
 */
public final class RecoverySteps {
  private static final String DATABASE = "recovery.database";
  private static final String SCHEMA = "recovery.schema";
  private static final String TABLE = "recovery.table";
  private static final int MAX_LISTED_NAMES = 20;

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
            "dumps a table or a database from the temporary server.",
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
            this::discard));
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
    Subject subject = findSubject(parameters, context);
    try (NewBackup dump =
        NewBackup.temporary(
            descriptor,
            RecoveryActions.EXPORT,
            parameters.dumpFolder(context),
            parameters.forBackup(),
            clock,
            context)) {
      RecoveryEngine.Export export = engine.export(subject, dump, context);
      var position = new HashMap<>(export.position());
      position.put(DATABASE, subject.database());
      subject
          .table()
          .ifPresent(table -> position.putAll(Map.of(SCHEMA, table.schema(), TABLE, table.name())));
      dump.publish(position);
      String digest = DumpDigest.of(position, dump.objects());
      return new ActionResult(
          "The dump is complete.",
          RecoveryCodec.encode(
              new ExportedDump(dump.place().toString(), digest, export.diskBytes())));
    }
  }

  private Subject findSubject(RecoveryParameters parameters, ActionContext context)
      throws SQLException {
    List<String> databases = engine.databases(context);
    String database =
        requireOne(
            "Database " + parameters.database(),
            TableName.findDatabase(parameters.database(), databases),
            databases);
    String typed = parameters.table();
    if (typed == null) {
      return new Subject(parameters.id(), database, Optional.empty());
    }
    List<TableName> tables = engine.tables(database, context);
    TableName table =
        requireOne(
            "Table %s of database %s".formatted(typed, database),
            TableName.find(typed, database, tables),
            tables);
    return new Subject(parameters.id(), database, Optional.of(table));
  }

  private static <T> T requireOne(String subject, List<T> found, List<T> existing) {
    if (found.size() == 1) {
      return found.getFirst();
    }
    throw PluginException.user(
        found.isEmpty()
            ? "%s didn't exist at that time. Choose another time%s."
                .formatted(subject, existing.isEmpty() ? "" : ", or one of: " + list(existing))
            : "%s is ambiguous. Choose one of: %s.".formatted(subject, list(found)));
  }

  private static String list(List<?> names) {
    int more = names.size() - MAX_LISTED_NAMES;
    return names.stream()
        .map(Object::toString)
        .sorted()
        .limit(MAX_LISTED_NAMES)
        .collect(Collectors.joining(", ", "", more > 0 ? " and %d more".formatted(more) : ""));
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
    var subject =
        new Subject(
            parameters.id(),
            position.getOrDefault(DATABASE, ""),
            Optional.ofNullable(position.get(TABLE))
                .map(name -> new TableName(position.getOrDefault(SCHEMA, ""), name)));
    RecoveredData data = engine.load(subject, dump, context);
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
