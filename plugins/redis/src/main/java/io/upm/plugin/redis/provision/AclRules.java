package io.upm.plugin.redis.provision;

import io.upm.spi.config.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Validates a declared user's ACL rules. Administrative commands are always removed, because UPM's
 * data guarantees depend on it alone controlling replication, users and configuration.
 */
final class AclRules {
  static final String SYNTAX =
      "keys as ~orders:*, %R~orders:* or allkeys, channels as &news or allchannels, commands as"
          + " +get, -keys, +@read or -@dangerous, and selectors in parentheses";

  private static final Pattern RULE =
      Pattern.compile(
          "~.+|%(R|W|RW|WR)~.+|&.+|[+-]@?[a-z0-9._-]+(\\|[a-z0-9._-]+)?"
              + "|allkeys|resetkeys|allchannels|resetchannels|allcommands|nocommands",
          Pattern.CASE_INSENSITIVE);

  /** The commands in {@code @admin} that a user may be granted by name. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "[+-](role|lastsave|monitor|(latency|slowlog)(\\|.+)?|client\\|(list|kill|no-evict))",
          Pattern.CASE_INSENSITIVE);

  /**
   * The rest of {@code @admin}. Granting one by name is rejected, instead of being revoked
   * silently.
   */
  private static final Pattern ADMINISTRATIVE =
      Pattern.compile(
          "\\+(@admin|(config|debug|module)(\\|.+)?|bgrewriteaof|bgsave|failover|pfdebug"
              + "|pfselftest|psync|replconf|replicaof|save|shutdown|slaveof|sync"
              + "|acl\\|(deluser|dryrun|getuser|list|load|log|save|setuser|users)"
              + "|client\\|(pause|unpause)"
              + "|cluster\\|(addslots|addslotsrange|bumpepoch|count-failure-reports|delslots"
              + "|delslotsrange|failover|flushslots|forget|meet|migration|replicas|replicate|reset"
              + "|saveconfig|set-config-epoch|setslot|slaves))",
          Pattern.CASE_INSENSITIVE);

  /** Rules that can grant administrative commands implicitly. */
  private static final Pattern BROAD =
      Pattern.compile("\\+@.+|allcommands|\\+(acl|client|cluster)", Pattern.CASE_INSENSITIVE);

  /**
   * What clients send by themselves to connect, to find a cluster's nodes and to run a pipeline.
   * None of it reaches other keys, as {@code SELECT} and {@code CLIENT TRACKING} would. The
   * category stands for commands that older versions would refuse by name, like {@code CLIENT
   * SETINFO}.
   */
  private static final List<String> CONNECTION_RULES =
      List.of(
          ("+@connection -@dangerous -select -client|tracking +@transaction +info +cluster|info"
                  + " +cluster|keyslot +cluster|myid +cluster|nodes +cluster|shards +cluster|slots")
              .split(" ", -1));

  private static final Pattern CHANNELS = Pattern.compile("(?i)&.+|allchannels");
  private static final Pattern MESSAGING =
      Pattern.compile(
          "(?i)\\+(@pubsub|@connection|ping|pubsub(\\|.+)?|s?publish|[ps]?(un)?subscribe)");

  /** Modules and later versions add others, so only a typo of one of these is refused. */
  private static final List<String> CATEGORIES =
      List.of(
          ("admin all bitmap blocking connection dangerous fast geo hash hyperloglog keyspace list"
                  + " pubsub read scripting set slow sortedset stream string transaction write")
              .split(" ", -1));

  private static final Pattern PASSWORD = Pattern.compile("(^|\\s|\\()[><#!]");

  private AclRules() {}

  /** Whether the rules contain a password, and so must not be repeated in a message. */
  static boolean containsPassword(String text) {
    return PASSWORD.matcher(text).find();
  }

  /**
   * Returns the arguments for {@code ACL SETUSER}.
   *
   * @throws IllegalArgumentException if a rule is not allowed; its message says what is
   */
  static List<String> parse(String text) {
    var words = new ArrayList<String>();
    var rules = new ArrayList<String>();
    var selector = new ArrayList<String>();
    boolean inSelector = false;
    for (String word : text.strip().split("\\s+")) {
      String rule = word;
      if (!inSelector && rule.startsWith("(")) {
        inSelector = true;
        rule = rule.substring(1);
      }
      boolean ends = inSelector && rule.endsWith(")");
      if (ends) {
        rule = rule.substring(0, rule.length() - 1);
      }
      if (!rule.isEmpty()) {
        (inSelector ? selector : rules).add(checked(rule));
      }
      if (ends) {
        words.add("(" + String.join(" ", withoutAdmin(selector)) + ")");
        selector.clear();
        inSelector = false;
      }
    }
    if (inSelector) {
      throw new IllegalArgumentException("a selector must end with a closing parenthesis");
    }
    words.addAll(0, withoutAdmin(rules));
    return words;
  }

  /**
   * Adds the commands that every client needs. They precede the user's own rules, which can take
   * them away. But they follow a {@code -@all}, with which many lists of rules begin.
   */
  static List<String> withConnectionCommands(List<String> rules) {
    int start = rules.size();
    while (start > 0 && !rules.get(start - 1).matches("(?i)-@all|nocommands")) {
      start--;
    }
    var all = new ArrayList<>(rules);
    all.addAll(start, CONNECTION_RULES);
    return all;
  }

  /** Whether valid rules give no keys. A user that only publishes and subscribes needs none. */
  static boolean lacksKeys(String text) {
    Map<Boolean, List<String>> bySelector =
        parse(text).stream().collect(Collectors.partitioningBy(word -> word.startsWith("(")));
    var groups = new ArrayList<List<String>>();
    groups.add(bySelector.getOrDefault(false, List.of()));
    for (String selector : bySelector.getOrDefault(true, List.of())) {
      groups.add(List.of(selector.substring(1, selector.length() - 1).split(" ", -1)));
    }
    List<String> all = groups.stream().flatMap(List::stream).toList();
    boolean onlyMessages =
        all.stream().anyMatch(CHANNELS.asMatchPredicate())
            && all.stream()
                .filter(rule -> rule.matches("(?i)\\+.+|allcommands"))
                .allMatch(MESSAGING.asMatchPredicate());
    return !onlyMessages && groups.stream().noneMatch(AclRules::givesKeys);
  }

  private static boolean givesKeys(List<String> rules) {
    return rules.reversed().stream()
        .takeWhile(rule -> !rule.equalsIgnoreCase("resetkeys"))
        .anyMatch(rule -> rule.matches("(?i)[~%].+|allkeys"));
  }

  private static String checked(String rule) {
    if (!RULE.matcher(rule).matches()) {
      throw new IllegalArgumentException("\"%s\" is none of %s".formatted(rule, SYNTAX));
    }
    if (rule.matches("[+-]@.+")) {
      checkCategory(rule.substring(2).toLowerCase(Locale.ROOT));
    }
    if (ADMINISTRATIVE.matcher(rule).matches()) {
      throw new IllegalArgumentException(
          ("%s is reserved for UPM, like all administrative commands; you can grant"
                  + " +role, +slowlog, +latency, +client|list and similar commands")
              .formatted(rule));
    }
    return rule;
  }

  private static void checkCategory(String name) {
    for (String known : CATEGORIES) {
      if (!CATEGORIES.contains(name) && Spelling.isTypo(name, known)) {
        throw new IllegalArgumentException("@%s is no category; use @%s".formatted(name, known));
      }
    }
  }

  private static List<String> withoutAdmin(List<String> rules) {
    var withoutAdmin = new ArrayList<>(rules);
    if (rules.stream().anyMatch(rule -> BROAD.matcher(rule).matches())) {
      withoutAdmin.add("-@admin");
      rules.stream().filter(rule -> HARMLESS.matcher(rule).matches()).forEach(withoutAdmin::add);
    }
    return withoutAdmin;
  }
}
