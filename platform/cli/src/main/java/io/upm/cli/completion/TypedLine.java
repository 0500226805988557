package io.upm.cli.completion;

import io.upm.cli.support.Connection;
import io.upm.cli.support.ConnectionArguments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** An unfinished command line. Unlike the parser, this accepts any words and converts no value. */
final class TypedLine {
  private final List<String> positionals = new ArrayList<>();
  private final Map<String, String> values = new HashMap<>();
  private CommandSpec command;
  private @Nullable OptionSpec awaitingValue;
  private String prefix;

  /**
   * @param words the arguments, of which the last is being typed and may be empty
   */
  TypedLine(CommandSpec root, List<String> words) {
    command = root;
    words.subList(0, words.size() - 1).forEach(this::read);
    prefix = words.getLast();
    if (awaitingValue == null && prefix.startsWith("-") && prefix.contains("=")) {
      String[] parts = prefix.split("=", 2);
      awaitingValue = options().get(parts[0]);
      prefix = awaitingValue == null ? prefix : parts[1];
    }
  }

  private void read(String word) {
    if (awaitingValue != null) {
      values.put(awaitingValue.longestName(), word.replaceAll("^['\"]|['\"]$", ""));
      awaitingValue = null;
    } else if (word.startsWith("-") && word.length() > 1) {
      String name = word.startsWith("--") ? word.split("=", 2)[0] : word.substring(0, 2);
      OptionSpec option = options().get(name);
      awaitingValue = option != null && option.arity().min() > 0 ? option : null;
      if (awaitingValue != null && !word.equals(name)) {
        read(word.substring(name.length()).replaceFirst("^=", ""));
      }
    } else if (positionals.isEmpty()
        && command.subcommands().get(word) instanceof CommandLine sub) {
      command = sub.getCommandSpec().helpCommand() ? command : sub.getCommandSpec();
    } else {
      positionals.add(word);
    }
  }

  /** Returns the options that are allowed here, by each of their names. */
  Map<String, OptionSpec> options() {
    var options = new HashMap<>(command.optionsMap());
    if (ConnectionArguments.isOnlyAGroup(command.commandLine())) {
      options.putAll(CommandSpec.forAnnotatedObject(new Connection()).optionsMap());
    }
    return options;
  }

  /** Returns the option or parameter whose value is being typed. */
  Optional<ArgSpec> argument() {
    if (awaitingValue != null || prefix.startsWith("-")) {
      return Optional.ofNullable(awaitingValue);
    }
    return command.positionalParameters().stream()
        .filter(parameter -> parameter.index().contains(positionals.size()))
        .map(ArgSpec.class::cast)
        .findFirst();
  }

  /** Returns the connection that the line's options select. The shell has not expanded them. */
  Connection connection() {
    String home = System.getenv().getOrDefault("HOME", "~");
    return CommandLine.populateCommand(
        new Connection(),
        values.entrySet().stream()
            .filter(option -> ConnectionArguments.OPTIONS.contains(option.getKey()))
            .map(option ->
                (option.getKey() + "=" + option.getValue()).replace("=~/", "=" + home + "/"))
            .toArray(String[]::new));
  }

  CommandSpec command() {
    return command;
  }

  List<String> positionals() {
    return positionals;
  }

  /** Returns what has been typed of the last word, or of its value in {@code --option=value}. */
  String prefix() {
    return prefix;
  }
}
