package io.upm.cli.connect;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The user's terminal in raw mode, which passes every key to the remote shell. */
final class LocalTerminal implements AutoCloseable {
  private static final Size DEFAULT_SIZE = new Size(24, 80);
  private static final Pattern SIZE = Pattern.compile("([1-9]\\d{0,3}) ([1-9]\\d{0,3})");

  /** The size in characters. */
  record Size(int rows, int columns) {}

  private final String previousSettings;

  private LocalTerminal(String previousSettings) {
    this.previousSettings = previousSettings;
  }

  /** Whether both standard input and standard output are a terminal. */
  static boolean isPresent() {
    var console = System.console();
    return console != null && console.isTerminal();
  }

  static LocalTerminal enterRawMode() {
    var terminal = new LocalTerminal(stty("-g"));
    stty("raw", "-echo");
    return terminal;
  }

  static Size size() {
    Matcher size = SIZE.matcher(stty("size"));
    return size.matches()
        ? new Size(Integer.parseInt(size.group(1)), Integer.parseInt(size.group(2)))
        : DEFAULT_SIZE;
  }

  @Override
  public void close() {
    stty(previousSettings);
  }

  /** Java has no API for a terminal's settings. */
  private static String stty(String... arguments) {
    try {
      Process process =
          new ProcessBuilder(Stream.concat(Stream.of("stty"), Stream.of(arguments)).toList())
              .redirectInput(Redirect.INHERIT)
              .redirectError(Redirect.DISCARD)
              .start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      process.onExit().join();
      return output.strip();
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.FAILURE,
          "an interactive shell needs the program stty. Install it, or use --command");
    }
  }
}
