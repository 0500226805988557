package io.upm.spi.instance;

import java.time.Duration;

/** Runs short-lived programs in the engine's container, as the engine's user. */
public interface ProcessRunner {
  /**
   * Runs a program until it exits.
   *
   * @param spec what to run
   * @param input written to its standard input, which is then closed; pass secrets here
   * @param limit the timeout, after which the program is killed
   * @throws io.upm.spi.PluginException if it can't be started or times out
   */
  Result run(ProcessSpec spec, byte[] input, Duration limit);

  /**
   * The result of a program.
   *
   * @param exitCode 0 for success; 128 plus the signal number if it was killed
   * @param output the last 64 KiB of its standard output and standard error
   */
  record Result(int exitCode, String output) {
    public boolean succeeded() {
      return exitCode == 0;
    }
  }
}
