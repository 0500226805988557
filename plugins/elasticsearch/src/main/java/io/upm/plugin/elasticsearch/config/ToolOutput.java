package io.upm.plugin.elasticsearch.config;

import io.upm.spi.instance.ProcessRunner;

/** Reads the output of the server's command line tools. */
public final class ToolOutput {
  private ToolOutput() {}

  /** Returns the last line that is not part of a stack trace. */
  public static String error(ProcessRunner.Result result) {
    return result
        .output()
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("\t"))
        .reduce((_, last) -> last)
        .orElse("exit code " + result.exitCode());
  }
}
