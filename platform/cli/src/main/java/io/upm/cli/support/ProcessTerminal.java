package io.upm.cli.support;

import java.io.Console;
import java.io.InputStream;
import java.util.Objects;
import java.util.Optional;

/** The real terminal and environment of this process. */
public final class ProcessTerminal implements UserTerminal {
  @Override
  public boolean isInteractive() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  @Override
  public String ask(String prompt) {
    return Objects.requireNonNullElse(
        Objects.requireNonNull(System.console()).readLine("%s", prompt), "");
  }

  @Override
  public String askSecret(String prompt) {
    char[] answer = Objects.requireNonNull(System.console()).readPassword("%s", prompt);
    return answer == null ? "" : new String(answer);
  }

  @Override
  public InputStream standardInput() {
    return System.in;
  }

  @Override
  public Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
  }
}
