package io.upm.spi.instance;

import java.util.Map;
import java.util.Objects;

/**
 * How {@code upm connect} starts the engine's own client in the engine's container.
 *
 * <p>The host writes the files to the {@linkplain ShellRequest#directory private directory}, runs
 * the script there with {@code HOME} set to it, and deletes it afterwards. A password belongs only
 * in the files, because other processes can see the script and the variables.
 *
 * @param script a POSIX shell script, whose exit code is that of the command
 * @param variables its environment variables
 * @param files the contents of text files by name. Only the engine's user can read and execute them
 * @param passwordPrompt for a client that takes its password only from a terminal: the prompt at
 *     which the host types it. Empty for all other clients
 */
public record ClientShell(
    String script,
    Map<String, String> variables,
    Map<String, String> files,
    String passwordPrompt) {

  public ClientShell {
    Objects.requireNonNull(script, "script");
    variables = Map.copyOf(variables);
    files = Map.copyOf(files);
    Objects.requireNonNull(passwordPrompt, "passwordPrompt");
    for (String name : variables.keySet()) {
      if (!name.matches("[A-Za-z_]\\w*")) {
        throw new IllegalArgumentException("invalid variable name " + name);
      }
    }
    for (String name : files.keySet()) {
      if (!name.matches("\\.?\\w[\\w.-]*")) {
        throw new IllegalArgumentException("invalid file name " + name);
      }
    }
  }

  /** Describes a client that reads its password from one of the files. */
  public static ClientShell of(
      String script, Map<String, String> variables, Map<String, String> files) {
    return new ClientShell(script, variables, files, "");
  }

  /** Names the files without their contents, which have the password. */
  @Override
  public String toString() {
    return "ClientShell" + files.keySet();
  }
}
