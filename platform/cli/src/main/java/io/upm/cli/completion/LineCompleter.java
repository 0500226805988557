package io.upm.cli.completion;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Prints the candidates for the last word of a command line, and then a directive, as kubectl
 * expects from a plugin. An argument's label in the help decides which names are offered.
 */
public final class LineCompleter {
  /** The hidden command with which the shells ask. */
  public static final String COMMAND = "__complete";

  private static final String OFFER_FILES = ":0";
  private static final String OFFER_NO_FILES = ":4";

  /** Bash inserts a candidate without quoting it. */
  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w-][\\w@:/.-]*");

  private final TypedLine line;
  private final ClusterNames cluster;

  private LineCompleter(TypedLine line) {
    this.line = line;
    this.cluster = new ClusterNames(line::connection);
  }

  /**
   * @param words the arguments, of which the last is being typed and may be empty
   */
  public static void print(CommandLine root, List<String> words) {
    var line = new TypedLine(root.getCommandSpec(), words.isEmpty() ? List.of("") : words);
    PrintWriter out = root.getOut();
    new LineCompleter(line)
        .candidates().stream()
            .filter(word -> word.startsWith(line.prefix()) && PLAIN_WORD.matcher(word).matches())
            .distinct()
            .sorted()
            .forEach(out::println);
    out.println(
        line.argument().filter(LineCompleter::isPath).isPresent() ? OFFER_FILES : OFFER_NO_FILES);
    out.flush();
  }

  private static boolean isPath(ArgSpec argument) {
    return argument.auxiliaryTypes()[0] == Path.class || argument.paramLabel().endsWith("FILE");
  }

  private Collection<String> candidates() {
    ArgSpec argument = line.argument().orElse(null);
    if (argument == null && line.prefix().startsWith("-")) {
      return line.options().values().stream()
          .filter(option -> !option.hidden())
          .flatMap(option -> Stream.of(option.names()))
          .toList();
    }
    if (argument instanceof OptionSpec || line.command().subcommands().isEmpty()) {
      return argument == null ? List.of() : valuesOf(argument);
    }
    return line.positionals().isEmpty()
        ? line.command().subcommands().values().stream().map(CommandLine::getCommandName).toList()
        : List.of();
  }

  private List<String> valuesOf(ArgSpec argument) {
    if (argument.type().isEnum()) {
      return Stream.of(argument.type().getEnumConstants())
          .map(value -> value.toString().toLowerCase(Locale.ROOT))
          .toList();
    }
    if (!line.options().containsKey("--kubeconfig")) {
      return List.of();
    }
    return switch (argument.paramLabel()) {
      case "CONTEXT" -> cluster.contexts();
      case "NAMESPACE" -> cluster.namespaces();
      case "ENGINE", "TYPE" -> cluster.engines();
      case "SET", "UNITSET", "[NAMESPACE/]SET" -> cluster.objects("unitsets");
      case "UNIT" -> cluster.objects("units");
      case "WHAT" -> List.of("all", "sets", "units", "topologies");
      case "NAME" -> argument.isPositional() ? targets() : List.of();
      default -> List.of();
    };
  }

  private List<String> targets() {
    return switch (line.command().name()) {
      case "create", "restore", "explain" -> List.of();
      case "connect", "top", "logs", "run", "restart", "stop", "start" ->
          cluster.objects("unitsets", "units");
      case "get" -> cluster.listedBy(line.positionals().getFirst());
      default -> cluster.objects("unitsets");
    };
  }
}
