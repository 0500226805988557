package io.upm.plugin.redis.account;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps users from publishing on the channel from which Sentinels learn their peers and the source.
 *
 * <p>An ACL can't deny one channel, and {@code PSUBSCRIBE} needs its pattern literally among the
 * rules. So a user's channels stay as they are, and only {@code PUBLISH} moves to a selector with
 * the same channels except for this one.
 */
public final class HelloChannel {
  static final String NAME = "__sentinel__:hello";

  /** A selector in parentheses, or one rule. */
  private static final Pattern ARGUMENT = Pattern.compile("\\(.*?\\)(?= |$)|[^ ]+");

  private HelloChannel() {}

  /**
   * Returns the arguments for {@code ACL SETUSER} without the permission to publish there. A user
   * that may run {@code REPLICAOF} keeps it, because that is an administrator or a Sentinel.
   */
  public static List<String> deny(List<String> arguments) {
    List<String> root = arguments.stream().filter(one -> !isSelector(one)).toList();
    if (allows(root, "@all|@admin|@dangerous|@slow|replicaof|slaveof")) {
      return arguments;
    }
    var added = new ArrayList<String>();
    var denied = new ArrayList<>(movePublish(root, added));
    for (String selector : arguments.stream().filter(HelloChannel::isSelector).toList()) {
      List<String> rules = List.of(selector.substring(1, selector.length() - 1).split(" "));
      denied.add("(" + String.join(" ", movePublish(rules, added)) + ")");
    }
    denied.addAll(added);
    return added.isEmpty() ? arguments : denied;
  }

  /** Like {@link #deny}, for a line of an ACL file. */
  static String denyInLine(String line) {
    return "user %s %s".formatted(AclFile.user(line), String.join(" ", deny(arguments(line))));
  }

  /** Returns the arguments for {@code ACL SETUSER} that follow the user's name in a line. */
  static List<String> arguments(String line) {
    return ARGUMENT.matcher(line.split(" ", 3)[2]).results().map(MatchResult::group).toList();
  }

  private static boolean isSelector(String argument) {
    return argument.startsWith("(");
  }

  private static List<String> movePublish(List<String> rules, List<String> selectors) {
    List<ChannelPattern> channels = channels(rules);
    if (!allows(rules, "@all|@pubsub|@fast|publish")
        || channels.stream().noneMatch(one -> one.matches(NAME))) {
      return rules;
    }
    selectors.add(
        channels.stream()
            .flatMap(one -> one.without(NAME).stream())
            .distinct()
            // In the ACL file, a parenthesis at the end of a pattern would end the selector.
            .map(one -> "&" + one.replaceFirst("\\\\?\\)$", "[)]") + " ")
            .collect(Collectors.joining("", "(", "+publish)")));
    return Stream.concat(rules.stream(), Stream.of("-publish")).toList();
  }

  private static List<ChannelPattern> channels(List<String> rules) {
    var channels = new ArrayList<ChannelPattern>();
    for (String rule : rules) {
      if (rule.equalsIgnoreCase("resetchannels")) {
        channels.clear();
      } else if (rule.equalsIgnoreCase("allchannels")) {
        channels.add(ChannelPattern.parse("*"));
      } else if (rule.startsWith("&")) {
        channels.add(ChannelPattern.parse(rule.substring(1)));
      }
    }
    return channels;
  }

  /**
   * Whether the last rule that concerns a command allows it.
   *
   * @param names a pattern for the command and its categories
   */
  private static boolean allows(List<String> rules, String names) {
    return rules.reversed().stream()
        .filter(rule -> rule.matches("(?i)(all|no)commands|[+-](" + names + ")"))
        .findFirst()
        .filter(rule -> rule.startsWith("+") || rule.equalsIgnoreCase("allcommands"))
        .isPresent();
  }
}
