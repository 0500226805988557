package io.upm.operations.advice;

import io.upm.operations.advice.ProblemFinder.Subject;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Completes the commands in condition and plugin messages, so that they can be pasted. The authors
 * of those messages don't know the namespace, and plugins don't know the topology's name. Without
 * the namespace, a command could hit a unit with the same name in another namespace.
 */
public final class CommandHints {
  /**
   * Matches a command up to the end of its clause, or to the next command. Punctuation between
   * single quotes doesn't end it.
   */
  private static final Pattern COMMAND =
      Pattern.compile(
          "\\b(kubectl|upm) ([a-z]+)((?:'[^']*'|(?! && )[^;,.:)\"']|[;,.:)\"](?![;,.:)\"]*(?:\\s|$)))*+)");

  private static final Pattern NAMESPACE_OPTION =
      Pattern.compile(" (-n|-A|--namespace|--all-namespaces)\\b");

  /** Matches cluster-scoped resources. */
  private static final Pattern CLUSTER_SCOPED =
      Pattern.compile(" (nodes?|pv|storageclass(es)?|namespaces?|plugins?)\\b.*");

  /** The commands that operate on namespaced objects. */
  private static final Set<String> NAMESPACED_COMMANDS =
      Set.of(
          "connect",
          "delete",
          "run",
          "scale",
          "set",
          "upgrade",
          "fence",
          "get",
          "logs",
          "pause",
          "promote",
          "rebuild",
          "restart",
          "resume",
          "start",
          "status",
          "stop",
          "switchover",
          "topology",
          "unfence");

  /** The commands whose first argument is the topology's name, which plugins omit. */
  private static final Set<String> TOPOLOGY_COMMANDS = Set.of("promote", "switchover");

  private static final Pattern MISSING_NAME = Pattern.compile("^(?: NAME)?(?= --|$)");

  private CommandHints() {}

  public static String complete(Subject subject, String message) {
    return COMMAND
        .matcher(message)
        .replaceAll(found -> Matcher.quoteReplacement(complete(subject, found)));
  }

  private static String complete(Subject subject, MatchResult found) {
    String tool = found.group(1);
    String verb = found.group(2);
    String rest = found.group(3);
    boolean isUpm = tool.equals("upm");
    if (isUpm && TOPOLOGY_COMMANDS.contains(verb)) {
      rest =
          MISSING_NAME.matcher(rest).replaceFirst(Matcher.quoteReplacement(" " + subject.name()));
    }
    if (NAMESPACE_OPTION.matcher(rest).find()
        || (isUpm ? !NAMESPACED_COMMANDS.contains(verb) : CLUSTER_SCOPED.matcher(rest).matches())) {
      return tool + " " + verb + rest;
    }
    return isUpm
        ? "upm %s%s -n %s".formatted(verb, rest, subject.namespace())
        : "kubectl -n %s %s%s".formatted(subject.namespace(), verb, rest);
  }
}
