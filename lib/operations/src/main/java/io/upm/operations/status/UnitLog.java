package io.upm.operations.status;

import io.upm.records.log.LogLiterals;
import io.upm.records.log.QuotedErrors;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Prepares the log of a unit's Pod for readers outside the cluster. */
public final class UnitLog {
  private UnitLog() {}

  /**
   * Hides the values that the log has if its set asks for them, or if an agent of 0.4.0 has started
   * the engine.
   *
   * @param tail the end of the log, which may start inside a statement
   */
  public static String withoutValues(String tail) {
    Map<String, LogLiterals> sources = new HashMap<>();
    tail.lines()
        .map(LogLine::of)
        .forEach(line ->
            sources.computeIfAbsent(line.source(), _ -> new LogLiterals()).mask(line.text()));
    // The first pass has shown which sources have entries, whose start can be awaited.
    sources.values().stream()
        .filter(LogLiterals::hasKnownFormat)
        .forEach(LogLiterals::hideUntilNextEntry);
    return tail.lines().map(line -> mask(line, sources) + "\n").collect(Collectors.joining());
  }

  private static String mask(String line, Map<String, LogLiterals> sources) {
    String source = LogLine.of(line).source();
    LogLiterals literals = sources.computeIfAbsent(source, _ -> new LogLiterals());
    return source.equals(LogLine.AGENT)
        ? QuotedErrors.mask(line)
        : LogLine.replaceText(line, text -> literals.mask(text).orElse(LogLiterals.MASK));
  }
}
