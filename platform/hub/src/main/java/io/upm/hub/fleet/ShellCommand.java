package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.operations.ShellWords;
import io.upm.operations.plan.Redaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A command that a user can paste. Each word is quoted as needed, so that a value stays one word.
 */
public final class ShellCommand {
  private final List<String> words = new ArrayList<>();

  private final List<ShellCommand> followers = new ArrayList<>();

  private ShellCommand(String program, String... arguments) {
    words.add(program);
    words.addAll(List.of(arguments));
  }

  public static ShellCommand upm(String... arguments) {
    return new ShellCommand("upm", arguments);
  }

  public static ShellCommand kubectl(String... arguments) {
    return new ShellCommand("kubectl", arguments);
  }

  /** Returns the command for the manifest that the preview shows. */
  public static ShellCommand applyManifest() {
    return kubectl("apply", "-f", "manifest.yaml");
  }

  public static ShellCommand patch(String resource, String name, JsonNode patch) {
    return kubectl(
        "patch", resource, name, "--type", "merge", "-p", Redaction.inParameters(patch).toString());
  }

  public ShellCommand add(String... arguments) {
    words.addAll(List.of(arguments));
    return this;
  }

  public ShellCommand option(String name, Optional<?> value) {
    value.ifPresent(present -> add(name, present.toString()));
    return this;
  }

  public ShellCommand flag(String name, boolean set) {
    return set ? add(name) : this;
  }

  /** Appends a command that runs if this one succeeds. */
  public ShellCommand then(ShellCommand next) {
    followers.add(next);
    return this;
  }

  public ShellCommand in(String namespace) {
    return add("-n", namespace);
  }

  @Override
  public String toString() {
    return words.stream().map(ShellWords::quoteIfNeeded).collect(Collectors.joining(" "))
        + followers.stream().map(next -> " && " + next).collect(Collectors.joining());
  }
}
