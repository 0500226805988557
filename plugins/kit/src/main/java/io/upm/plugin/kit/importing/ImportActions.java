package io.upm.plugin.kit.importing;

import io.upm.plugin.kit.importing.ImportStatus.State;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * The actions that {@code upm import} calls. A plugin offers them with its own {@link Importer}.
 */
public final class ImportActions {
  private ImportActions() {}

  /** Returns a plugin's other actions, followed by the import actions. */
  public static List<AgentAction<?>> addTo(
      List<AgentAction<?>> others,
      BiFunction<ImportParameters, ActionContext, Importer> importers) {
    var actions = new ArrayList<>(others);
    for (Operation operation : Operation.values()) {
      actions.add(new Action(operation, importers));
    }
    return List.copyOf(actions);
  }

  private enum Operation {
    CHECK("lists what prevents an import from an outside server, and what it would leave behind."),
    START("copies from the source, and starts to follow its changes."),
    STATUS("reports the state and the lag, and resumes replication after a restart."),
    COMPARE("compares all imported data with the source."),
    CUTOVER(
        "makes the source read-only, applies its last changes, and opens the imported data for writes."),
    ABORT("drops the imported data, and removes the import's objects from the source.");

    private final String description;

    Operation(String description) {
      this.description = description;
    }
  }

  private record Action(
      Operation operation, BiFunction<ImportParameters, ActionContext, Importer> importers)
      implements AgentAction<ImportParameters> {
    @Override
    public boolean internal() {
      return true;
    }

    @Override
    public ActionDescriptor<ImportParameters> descriptor() {
      boolean destructive = operation == Operation.ABORT;
      boolean cancellable = operation == Operation.START || operation == Operation.COMPARE;
      return new ActionDescriptor<>(
          "import-" + operation.name().toLowerCase(Locale.ROOT),
          ImportParameters.class,
          destructive,
          Engine.RUNNING,
          cancellable);
    }

    @Override
    public String description() {
      return "Used by upm import: " + operation.description;
    }

    @Override
    public ActionResult run(ImportParameters parameters, ActionContext context) {
      Importer importer = importers.apply(parameters, context);
      try {
        return switch (operation) {
          case CHECK -> importer.check().toResult();
          case START -> start(importer);
          case STATUS -> importer.status().toResult();
          case COMPARE -> compare(importer, importer.status(), parameters);
          case CUTOVER -> cutOver(importer, parameters, context);
          case ABORT -> abort(importer, parameters);
        };
      } catch (SQLException e) {
        throw PluginException.retryable(
            "A statement of the import failed: " + importer.describe(e), e);
      }
    }
  }

  private static ActionResult start(Importer importer) throws SQLException {
    List<String> blockers = importer.check().blockers();
    if (!blockers.isEmpty()) {
      throw PluginException.user("The import can't start. " + String.join(" ", blockers));
    }
    try {
      importer.start();
    } catch (SQLException | RuntimeException failure) {
      rollBack(importer, failure);
      throw failure;
    }
    return importer.status().toResult();
  }

  /** A cancellation has interrupted the thread, which would close the connections. */
  private static void rollBack(Importer importer, Exception failure) {
    boolean interrupted = Thread.interrupted();
    try {
      importer.abort();
    } catch (SQLException | PluginException e) {
      failure.addSuppressed(e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static ActionResult compare(
      Importer importer, ImportStatus status, ImportParameters parameters) throws SQLException {
    if (status.state() == State.COPYING) {
      throw PluginException.user(
          "The import is still copying. %s Repeat the command when the copy is complete."
              .formatted(status.message()));
    }
    if (status.state() != State.FOLLOWING) {
      throw PluginException.user("The import is not following the source. " + status.message());
    }
    List<OmittedData> omitted = importer.findOmittedData();
    OmittedData.requireAccepted(omitted, parameters);
    ActionResult result = importer.compare().requireEqual();
    return new ActionResult(
        result.message()
            + omitted.stream()
                .map(data -> " " + data.describeAcceptance())
                .collect(Collectors.joining()),
        result.values());
  }

  private static ActionResult cutOver(
      Importer importer, ImportParameters parameters, ActionContext context) throws SQLException {
    ImportStatus status = importer.status();
    var values = new HashMap<>(ImportStatus.complete().toResult().values());
    String message = status.message();
    if (status.state() != State.COMPLETE) {
      ActionResult comparison = compare(importer, status, parameters);
      context.progress(new Progress(0, 0, "cutting over"));
      long pause = importer.cutOver().toMillis();
      values.putAll(comparison.values());
      values.put("pauseMillis", Long.toString(pause));
      message =
          "%s The source refuses writes, and the UnitSet accepts them. Writes paused for %d ms."
              .formatted(comparison.message(), pause);
    }
    values.put("unfence", importer.unfenceStatement());
    message = (message + " " + importer.fenceWarning()).strip();
    try {
      importer.finish();
    } catch (SQLException e) {
      throw PluginException.retryable(
          "The cutover is done, but its cleanup failed: %s. Repeat the cutover to finish it."
              .formatted(importer.describe(e)),
          e);
    }
    return new ActionResult(message, values);
  }

  private static ActionResult abort(Importer importer, ImportParameters parameters)
      throws SQLException {
    if (Boolean.TRUE.equals(parameters.targetOnly())) {
      return new ActionResult(
          "The import is aborted, and its data is dropped. The source was not contacted.",
          Map.of("cleanup", importer.abortOnTarget()));
    }
    return new ActionResult(
        importer.abort()
            ? "The import is aborted, and its data is dropped. The source is as it was before."
            : "The UnitSet has no unfinished import, so no data was dropped.",
        Map.of());
  }

  /** Returns the exception for an abort after the cutover. */
  public static PluginException alreadyCutOver() {
    return PluginException.user(
        "The import can't be aborted, because the cutover is done and the UnitSet may have newer data. Repeat the cutover to finish its cleanup.");
  }
}
