package io.upm.cli.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.EngineContainer;
import io.upm.api.Unit;
import io.upm.cli.text.LogLine;
import io.upm.view.StatusView;
import io.upm.view.StatusView.Concern;
import io.upm.view.advice.Trouble;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What engines said before they ended. The agent knows their exit code only: their output goes past
 * it into the container's log, from where this tool reads it.
 */
public final class LastWords {
  private static final String CRASHED = "Crashed";
  private static final int LINES = 200;
  private static final int LONGEST = 300;

  /** How many of the last lines are searched for errors; older ones are about something else. */
  private static final int ENDING = 8;

  /** From the severity on: without time and process id, a repeated error is quoted once. */
  private static final Pattern ERROR =
      Pattern.compile("(\\b(FATAL|PANIC)\\b|\\[ERROR]|\\b\\w+(Exception|Error): ).*");

  /** An engine on a JVM ends with a stack trace, whose frames don't say what is wrong. */
  private static final Pattern STACK_FRAME = Pattern.compile("at \\S+\\(.*|\\.\\.\\. \\d+ .*");

  private final KubernetesClient client;

  public LastWords(KubernetesClient client) {
    this.client = client;
  }

  /** The same status, with them in what is said of engines that ended. */
  public StatusView in(StatusView view, List<Unit> units) {
    if (view.concerns().stream().noneMatch(LastWords::isEnd)) {
      return view;
    }
    return view.withConcerns(
        view.concerns().stream()
            .map(concern -> isEnd(concern) ? completed(concern, units) : concern)
            .toList());
  }

  private static boolean isEnd(Concern concern) {
    return concern.reason().equals(CRASHED) && concern.condition().startsWith("EngineRunning=");
  }

  private Concern completed(Concern concern, List<Unit> units) {
    return units.stream()
        .filter(unit -> Trouble.Subject.of(unit).about().equals(concern.about()))
        .findFirst()
        .flatMap(this::of)
        .map(words -> concern.withMessage("%s; it said: %s".formatted(concern.message(), words)))
        .orElse(concern);
  }

  /** Of one unit's engine; empty when it said nothing, or who asks may read no logs. */
  private Optional<String> of(Unit unit) {
    String container = EngineContainer.of(unit).map(EngineContainer::type).orElse("");
    try {
      return last(
          client
              .pods()
              .inNamespace(unit.getMetadata().getNamespace())
              .withName(unit.getMetadata().getName())
              .inContainer(container)
              .tailingLines(LINES)
              .getLog());
    } catch (KubernetesClientException e) {
      return Optional.empty();
    }
  }

  /**
   * The errors among the engine's last lines, as a server usually logs its shutdown after the
   * cause; without any, its last line that isn't blank. Pure.
   */
  public static Optional<String> last(String log) {
    List<String> lines =
        log.lines()
            .map(LogLine::of)
            .filter(line -> line.source().equals(LogLine.ENGINE))
            .map(line -> line.text().strip())
            .filter(text -> !text.isEmpty() && !STACK_FRAME.matcher(text).matches())
            .toList();
    String errors =
        lines.stream()
            .skip(Math.max(0, lines.size() - ENDING))
            .flatMap(line -> ERROR.matcher(line).results().map(MatchResult::group))
            .distinct()
            .collect(Collectors.joining(" | "));
    return Optional.of(errors)
        .filter(text -> !text.isEmpty())
        .or(() -> lines.stream().reduce((_, next) -> next))
        .map(text -> text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text);
  }
}
