package io.upm.view.advice;

import io.upm.view.advice.Trouble.Subject;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Commands in the sentences of conditions and of plugins, completed so that they can be typed as
 * they stand: whoever wrote them knew no namespace, and a plugin not even the name of the topology.
 * In another namespace there may be a unit of the same name. Pure.
 */
public final class TypedCommands {
  /** Up to the end of the clause, whatever stands between quotes. */
  private static final Pattern COMMAND =
      Pattern.compile("\\b(kubectl|upm) ([a-z]+)((?:'[^']*'|[^;,.:)\"']|[;,.:)\"](?!\\s|$))*+)");

  private static final Pattern PLACED = Pattern.compile(" (-n|-A|--namespace|--all-namespaces)\\b");

  /** What belongs to no namespace. */
  private static final Pattern EVERYWHERE =
      Pattern.compile(" (nodes?|pv|storageclass(es)?|namespaces?|plugins?)\\b.*");

  /** Commands about what is in a namespace. */
  private static final Set<String> WITHIN =
      Set.of(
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

  /** Commands whose first argument is a topology, which a plugin leaves out. */
  private static final Set<String> OF_TOPOLOGY = Set.of("promote", "switchover");

  private static final Pattern NAMELESS = Pattern.compile("^(?: NAME)?(?= --|$)");

  private TypedCommands() {}

  public static String complete(Subject subject, String sentence) {
    return COMMAND
        .matcher(sentence)
        .replaceAll(found -> Matcher.quoteReplacement(complete(subject, found)));
  }

  private static String complete(Subject subject, MatchResult found) {
    String tool = found.group(1);
    String verb = found.group(2);
    String rest = found.group(3);
    boolean ours = tool.equals("upm");
    if (ours && OF_TOPOLOGY.contains(verb)) {
      rest = NAMELESS.matcher(rest).replaceFirst(Matcher.quoteReplacement(" " + subject.name()));
    }
    if (PLACED.matcher(rest).find()
        || (ours ? !WITHIN.contains(verb) : EVERYWHERE.matcher(rest).matches())) {
      return tool + " " + verb + rest;
    }
    return ours
        ? "upm %s%s -n %s".formatted(verb, rest, subject.namespace())
        : "kubectl -n %s %s%s".formatted(subject.namespace(), verb, rest);
  }
}
