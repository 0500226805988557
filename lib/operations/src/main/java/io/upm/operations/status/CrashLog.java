package io.upm.operations.status;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.EngineContainer;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.operations.StatusView;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.advice.ProblemFinder;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Adds the last log lines of a crashed engine to the status. The agent reports only the exit code.
 */
public final class CrashLog {
  private static final int TAIL_LINES = 200;
  private static final int MAX_LENGTH = 300;

  /**
   * Only this many of the last lines are searched for errors. Older lines are unrelated to the
   * crash.
   */
  private static final int SEARCHED_LINES = 8;

  /**
   * Matches from the severity on. Without timestamp and process id, a repeated error is quoted only
   * once.
   */
  private static final Pattern ERROR =
      Pattern.compile("(\\b(FATAL|PANIC)\\b|\\[ERROR]|\\b\\w+(Exception|Error): ).*");

  /** Matches the frames of a JVM stack trace, which don't explain the failure. */
  private static final Pattern STACK_FRAME = Pattern.compile("at \\S+\\(.*|\\.\\.\\. \\d+ .*");

  /** Reads the last lines of a container's log. */
  @FunctionalInterface
  public interface LogTail {
    /** Returns empty if the user may not read the log, or there is none. */
    Optional<String> read(Unit unit, String container, int lines);
  }

  private final LogTail logs;

  public CrashLog(LogTail logs) {
    this.logs = logs;
  }

  public static CrashLog readingFrom(KubernetesClient client) {
    return new CrashLog((unit, container, lines) -> {
      try {
        return Optional.of(
            client
                .pods()
                .inNamespace(unit.getMetadata().getNamespace())
                .withName(unit.getMetadata().getName())
                .inContainer(container)
                .tailingLines(lines)
                .getLog());
      } catch (KubernetesClientException e) {
        return Optional.empty();
      }
    });
  }

  /** Returns the status with a log excerpt in the message of each crashed engine. */
  public StatusView addTo(StatusView view, List<Unit> units) {
    if (view.concerns().stream().noneMatch(CrashLog::isCrash)) {
      return view;
    }
    return view.withConcerns(
        view.concerns().stream()
            .map(concern -> isCrash(concern) ? withLogExcerpt(concern, units) : concern)
            .toList());
  }

  private static boolean isCrash(Concern concern) {
    return concern.reason().equals(Reasons.CRASHED)
        && concern.condition().startsWith("EngineRunning=");
  }

  private Concern withLogExcerpt(Concern concern, List<Unit> units) {
    return units.stream()
        .filter(unit -> ProblemFinder.Subject.of(unit).displayName().equals(concern.about()))
        .findFirst()
        .flatMap(this::readExcerpt)
        .map(logLines -> appendExcerpt(concern, logLines))
        .orElse(concern);
  }

  public static Concern appendExcerpt(Concern concern, String logLines) {
    return concern.withMessage("%s. Engine log: %s".formatted(concern.message(), logLines));
  }

  /**
   * Reads one unit's excerpt. It is empty if the engine logged nothing or the user may not read
   * logs.
   */
  public Optional<String> readExcerpt(Unit unit) {
    String container = EngineContainer.of(unit).map(EngineContainer::type).orElse("");
    return logs.read(unit, container, TAIL_LINES).flatMap(CrashLog::excerpt);
  }

  /**
   * Returns the errors among the engine's last lines, because a server usually logs its shutdown
   * after the cause. Without errors, it returns the last line that isn't blank.
   */
  public static Optional<String> excerpt(String log) {
    List<String> lines =
        log.lines()
            .map(LogLine::of)
            .filter(line -> line.source().equals(LogLine.ENGINE))
            .map(line -> line.text().strip())
            .filter(text -> !text.isEmpty() && !STACK_FRAME.matcher(text).matches())
            .toList();
    String errors =
        lines.stream()
            .skip(Math.max(0, lines.size() - SEARCHED_LINES))
            .flatMap(line -> ERROR.matcher(line).results().map(MatchResult::group))
            .distinct()
            .collect(Collectors.joining(" | "));
    return Optional.of(errors)
        .filter(text -> !text.isEmpty())
        .or(() -> lines.stream().reduce((_, next) -> next))
        .map(text -> text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "…" : text);
  }
}
