package io.upm.plugin.kit.importing;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.capability.ImportCapability;
import io.upm.spi.capability.ImportParameters;
import io.upm.spi.capability.ImportStatus;
import io.upm.spi.capability.ImportStatus.State;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The procedure of an import, on top of an engine's {@link Importer}. It checks before the start,
 * rolls back a start that fails, and compares before the cutover.
 *
 * @param modes whether a set in a mode can be the target
 */
public record ImportActions(
    BiFunction<ImportParameters, ActionContext, Importer> importers, Predicate<String> modes)
    implements ImportCapability {

  /** Creates the import into sets of all modes. */
  public ImportActions(BiFunction<ImportParameters, ActionContext, Importer> importers) {
    this(importers, _ -> true);
  }

  @Override
  public boolean isOfferedIn(String mode) {
    return modes.test(mode);
  }

  private interface Work<T> {
    T with(Importer importer) throws SQLException;
  }

  @Override
  public Findings check(ImportParameters source, ActionContext context) {
    return run(source, context, importer -> importer.check().result());
  }

  @Override
  public ImportStatus start(ImportParameters source, ActionContext context) {
    return run(source, context, ImportActions::checkAndStart);
  }

  @Override
  public ImportStatus status(ImportParameters source, ActionContext context) {
    return run(source, context, Importer::status);
  }

  @Override
  public Match compare(ImportParameters source, ActionContext context) {
    return run(source, context, importer -> requireMatch(importer, importer.status(), source));
  }

  @Override
  public Cutover cutOver(ImportParameters source, ActionContext context) {
    return run(source, context, importer -> compareAndCutOver(importer, source, context));
  }

  @Override
  public boolean abort(ImportParameters source, ActionContext context) {
    return run(source, context, Importer::abort);
  }

  @Override
  public String abortOnTarget(ImportParameters source, ActionContext context) {
    return run(source, context, Importer::abortOnTarget);
  }

  private <T> T run(ImportParameters source, ActionContext context, Work<T> work) {
    Importer importer = importers.apply(source, context);
    try {
      return work.with(importer);
    } catch (SQLException e) {
      throw PluginException.retryable(
          "A statement of the import failed: " + importer.describe(e), e);
    }
  }

  private static ImportStatus checkAndStart(Importer importer) throws SQLException {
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
    return importer.status();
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

  private static Match requireMatch(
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
    Match match = importer.compare().requireEqual();
    return new Match(
        match.message()
            + omitted.stream()
                .map(data -> " " + data.describeAcceptance())
                .collect(Collectors.joining()),
        match.totals());
  }

  private static Cutover compareAndCutOver(
      Importer importer, ImportParameters parameters, ActionContext context) throws SQLException {
    ImportStatus status = importer.status();
    String message = status.message();
    Map<String, Long> totals = Map.of();
    Optional<Duration> pause = Optional.empty();
    if (status.state() != State.COMPLETE) {
      Match match = requireMatch(importer, status, parameters);
      context.progress(new Progress(0, 0, "cutting over"));
      pause = Optional.of(importer.cutOver());
      totals = match.totals();
      message =
          "%s The source refuses writes, and the UnitSet accepts them. Writes paused for %d ms."
              .formatted(match.message(), pause.orElseThrow().toMillis());
    }
    String unfence = importer.unfenceStatement();
    message = (message + " " + importer.fenceWarning()).strip();
    try {
      importer.finish();
    } catch (SQLException e) {
      throw PluginException.retryable(
          "The cutover is done, but its cleanup failed: %s. Repeat the cutover to finish it."
              .formatted(importer.describe(e)),
          e);
    }
    return new Cutover(new Match(message, totals), pause, unfence);
  }

  /** Returns the exception for an abort after the cutover. */
  public static PluginException alreadyCutOver() {
    return PluginException.user(
        "The import can't be aborted, because the cutover is done and the UnitSet may have newer data. Repeat the cutover to finish its cleanup.");
  }
}
