package io.upm.hub.engines.set;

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
public final class LogLiterals {
  /** An entry starts with a time, which may follow a process id. */
  private static final Pattern ENTRY_START =
      Pattern.compile(
          "\\[?\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d|\\d+:[A-Z] \\d\\d \\w{3} \\d{4} |launcher: ");

  /** How a server's own messages about its state begin. */
  private static final String SERVER_MESSAGES =
      """
      starting .+, compiled by |listening on (?:IPv|Unix)|database system (?:is|was)|shutting down$|aborting any active transactions
      received (?:SIGHUP|promote request|\\w+ shutdown request)|(?:checkpoint|restartpoint) (?:starting|complete):|checkpoints are occurring
      entering standby mode|redo (?:starts at|done at|is not required)|consistent recovery state|recovery restart point|archive recovery complete
      started streaming WAL|restarted WAL streaming|waiting for WAL|replication terminated by primary|selected new timeline|invalid record length
      archive command failed|server process [(]PID|terminating any other active server|all server processes terminated|duration: [0-9.]+ ms  (?=statement|execute|parse|bind|plan)
      """;

  /** Each match ends where a value can begin. */
  private static final Pattern BEFORE_VALUE =
      Pattern.compile(
          """
          # Labels of texts that a client or its code has written.
            \\b(?:ERROR|WARNING|NOTICE|INFO|DETAIL|HINT|CONTEXT|QUERY|STATEMENT|AUDIT|Detail|statement|plan|\\w*Exception):\\s*
          | \\b(?:execute|parse|bind)\\s
          # Users' functions can write at these levels too, so only the server's known messages pass.
          | \\b(?:LOG|DEBUG):\\s++(?!%s)
          # An action's failure may quote an engine's error.
          | \\sagent\\sOperations:\\s
          # A statement without a label.
          | (?=\\b(?i:select|insert|update|delete|replace|merge|call|values|where)\\b|\\bSET\\b)
          # Quotes, except in a word such as "can't", and the columns of a query log.
          | (?=["`{$«»„“\\t]|=\\() | (?=')(?!(?<=[a-z]{2})'[st]\\s)
          # Brackets within a message. Those of an entry's header follow no word.
          | (?<=[a-z]:?\\s?)(?=\\[)
          """
              .formatted(SERVER_MESSAGES.strip().replace("\n", "|").replace(" ", "\\s")),
          Pattern.COMMENTS);

  private LogLiterals() {}

  /** Returns the part of a line that a viewer may see. */
  public static String mask(LogLine line) {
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
