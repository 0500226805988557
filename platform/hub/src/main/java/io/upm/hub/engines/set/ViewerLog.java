package io.upm.hub.engines.set;

import io.upm.hub.fleet.MessageLiterals;
import io.upm.operations.status.LogLine;
import io.upm.records.log.LogLiterals;

/**
 * Hides values in a Pod's log from those who may not read the data. The log has values if its set
 * asks for them, or if an agent of 0.4.0 has started the engine. Its tail may start inside a
 * statement, so each line is judged alone.
 */
public final class ViewerLog {
  private ViewerLog() {}

  /** Returns the part of a line that a viewer may see. */
  public static String mask(LogLine line) {
    return switch (line.source()) {
      case LogLine.AGENT -> MessageLiterals.mask(line.text());
      case LogLine.ENGINE -> LogLiterals.maskSingleLine(line.text());
      // The log files that an agent forwards are query logs.
      default -> LogLiterals.MASK;
    };
  }
}
