package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

/** The exit code of a command, and all that it printed. */
public record CommandResult(int exitCode, String output) {
  /** Returns the output, or fails with it. */
  public String requireSuccess() {
    assertThat(exitCode).as("exit code after: %s", output).isZero();
    return output;
  }
}
