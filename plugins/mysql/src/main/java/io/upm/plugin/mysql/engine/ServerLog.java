package io.upm.plugin.mysql.engine;

import io.upm.plugin.mysql.client.MessageText;

/** Parses the server's error log. */
public final class ServerLog {
  private ServerLog() {}

  /** Returns the first error in some output. Later errors are usually its consequences. */
  public static String firstError(String output) {
    return output
        .lines()
        .filter(line -> line.contains("[ERROR]"))
        // A server in a container that lacks native AIO goes on without it.
        .filter(line -> !line.contains("Linux Native AIO"))
        .findFirst()
        .or(() -> output.lines().filter(line -> !line.isBlank()).reduce((first, last) -> last))
        .map(line -> line.replaceFirst("^\\S+ \\d+ ", ""))
        .map(MessageText::truncate)
        .orElse("it printed nothing");
  }
}
