package io.upm.agent.account;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The passwords that the engine accepts, by user. Values are the Secret's bytes in base64, so what
 * is encrypted there is encrypted here too. Immutable.
 *
 * @param inForce the current passwords, each verified
 * @param begun passwords of an unfinished rotation, which the engine may already accept; otherwise
 *     empty
 * @param former the previous passwords, as long as the engine still accepts them
 * @param sinceMillis when the current passwords took effect, in milliseconds since the epoch
 */
record KnownPasswords(
    SortedMap<String, String> inForce,
    SortedMap<String, String> begun,
    SortedMap<String, String> former,
    long sinceMillis) {
  static final KnownPasswords NONE =
      new KnownPasswords(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), 0);

  private static final String IN_FORCE = "in-force";
  private static final String BEGUN = "begun";
  private static final String FORMER = "former";
  private static final String SINCE = "since";

  KnownPasswords {
    inForce = new TreeMap<>(inForce);
    begun = new TreeMap<>(begun);
    former = new TreeMap<>(former);
  }

  /**
   * Records a rotation before it is sent to the engine. Reverting to the current passwords keeps
   * the record of an unfinished one.
   */
  KnownPasswords beginning(SortedMap<String, String> wanted) {
    return wanted.equals(inForce) ? this : new KnownPasswords(inForce, wanted, former, sinceMillis);
  }

  /**
   * Records that the engine accepts the new passwords, and the previous ones during the overlap.
   */
  KnownPasswords changedTo(SortedMap<String, String> wanted, long nowMillis) {
    var before = new TreeMap<>(former);
    before.putAll(begun);
    before.putAll(differing(inForce, wanted));
    return new KnownPasswords(wanted, new TreeMap<>(), differing(before, wanted), nowMillis);
  }

  /** Records that the engine accepts only the current passwords. */
  KnownPasswords settled() {
    return new KnownPasswords(inForce, begun, new TreeMap<>(), sinceMillis);
  }

  /**
   * Returns the passwords that the engine may accept as secondary ones, which a further change
   * would not retain.
   */
  SortedMap<String, String> second() {
    var second = new TreeMap<>(former);
    if (!begun.isEmpty()) {
      second.putAll(differing(inForce, begun));
    }
    return second;
  }

  /** Returns the entries of the first map for users that have a different value in the other. */
  private static SortedMap<String, String> differing(
      Map<String, String> these, Map<String, String> those) {
    var differing = new TreeMap<>(these);
    differing.keySet().retainAll(those.keySet());
    differing.entrySet().removeIf(entry -> entry.getValue().equals(those.get(entry.getKey())));
    return differing;
  }

  String text() {
    var text = new StringBuilder();
    lines(text, IN_FORCE, inForce);
    lines(text, BEGUN, begun);
    lines(text, FORMER, former);
    return text.append("%s %d -%n".formatted(SINCE, sinceMillis)).toString();
  }

  /** Neither Secret keys nor base64 contain spaces. */
  private static void lines(StringBuilder text, String what, Map<String, String> values) {
    values.forEach((user, value) -> text.append("%s %s %s%n".formatted(what, user, value)));
  }

  /**
   * Parses the result of {@link #text}. Ignores unknown lines, which a newer version may have
   * written.
   */
  static KnownPasswords parse(String text) {
    var found = new KnownPasswords(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), 0);
    long since = 0;
    for (String line : text.lines().toList()) {
      String[] words = line.split(" ", 3);
      if (words.length == 3) {
        switch (words[0]) {
          case IN_FORCE -> found.inForce.put(words[1], words[2]);
          case BEGUN -> found.begun.put(words[1], words[2]);
          case FORMER -> found.former.put(words[1], words[2]);
          case SINCE -> since = Long.parseLong(words[1]);
          default -> {
            // Written by a newer version.
          }
        }
      }
    }
    return new KnownPasswords(found.inForce, found.begun, found.former, since);
  }

  /** Omits the passwords. */
  @Override
  public String toString() {
    return "passwords of " + inForce.keySet();
  }
}
