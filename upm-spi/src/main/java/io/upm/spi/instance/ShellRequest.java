package io.upm.spi.instance;

import io.upm.spi.Password;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What a plugin needs to describe the shell of {@code upm connect}.
 *
 * @param instance the instance in whose container the shell runs
 * @param parameters the instance's parameters, {@linkplain
 *     io.upm.spi.config.ParameterCatalog#normalize normalized}
 * @param login who logs in
 * @param directory the private directory that gets the shell's {@linkplain ClientShell#files files}
 * @param terminal whether the shell's input and output are a terminal
 * @param arguments the user's arguments for the client, which the script gets as {@code "$@"}
 */
public record ShellRequest(
    Instance instance,
    Map<String, String> parameters,
    Login login,
    Path directory,
    boolean terminal,
    List<String> arguments) {

  /**
   * The user that logs in.
   *
   * @param database the database to open; empty for the engine's default
   * @param administrator whether it is the account {@code admin}, and not a declared user. For a
   *     proxy, a declared user is one of the database behind it
   */
  public record Login(String user, Password password, String database, boolean administrator) {
    public Login {
      Objects.requireNonNull(user, "user");
      Objects.requireNonNull(password, "password");
      Objects.requireNonNull(database, "database");
    }
  }

  public ShellRequest {
    Objects.requireNonNull(instance, "instance");
    parameters = Map.copyOf(parameters);
    Objects.requireNonNull(login, "login");
    Objects.requireNonNull(directory, "directory");
    arguments = List.copyOf(arguments);
  }

  /** Whether a parameter is set to a word that means true, such as {@code on}. */
  public boolean isEnabled(String parameter) {
    return Set.of("on", "true", "yes", "1")
        .contains(parameters.getOrDefault(parameter, "").toLowerCase(Locale.ROOT));
  }
}
