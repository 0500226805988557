package io.upm.hub.engines.telemetry;

import io.upm.view.plan.Redaction;
import io.upm.view.status.LogLine;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides statements and values in a log from those who may not read the data.
 *
 * <p>Where a literal ends can't be known: engines don't escape the values in their messages, and a
 * log's tail may start inside a statement. So this keeps only the start of an entry, up to the
 * first place where a value can begin. Other lines are hidden completely.
 */
final class LogLiterals {
  /** An entry starts with a time, which may follow a process id. */
  private static final Pattern ENTRY_START =
      Pattern.compile(
          "\\[?\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d|\\d+:[A-Z] \\d\\d \\w{3} \\d{4} |launcher: ");

  /** Each match ends where a value can begin. */
  private static final Pattern BEFORE_VALUE =
      Pattern.compile(
          """
          # Labels of texts that a client or its code has written.
            \\b(?:ERROR|WARNING|NOTICE|INFO|DETAIL|HINT|CONTEXT|QUERY|STATEMENT|AUDIT|Detail|statement|plan|\\w*Exception):\\s*
          | \\b(?:execute|parse|bind)\\s
          # A statement without a label.
          | (?=\\b(?i:select|insert|update|delete|replace|merge|call|values|where)\\b|\\bSET\\b)
          # Quotes, except in a word such as "can't", and the columns of a query log.
          | (?=["`{$«»„“\\t]|=\\() | (?=')(?!(?<=[a-z]{2})'[st]\\s)
          # Brackets within a message. Those of an entry's header follow no word.
          | (?<=[a-z]:?\\s?)(?=\\[)
          """,
          Pattern.COMMENTS);

  private LogLiterals() {}

  static String mask(LogLine line) {
    // The log files that an agent forwards are query logs.
    boolean isFromFile =
        !line.source().equals(LogLine.AGENT) && !line.source().equals(LogLine.ENGINE);
    if (isFromFile || !ENTRY_START.matcher(line.text()).lookingAt()) {
      return Redaction.MASK;
    }
    Matcher value = BEFORE_VALUE.matcher(line.text());
    return value.find() ? line.text().substring(0, value.end()) + Redaction.MASK : line.text();
  }
}
