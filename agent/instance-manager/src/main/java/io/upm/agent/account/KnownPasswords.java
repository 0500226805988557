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
  KnownPasswords withRotationStarted(SortedMap<String, String> desired) {
    return desired.equals(inForce)
        ? this
        : new KnownPasswords(inForce, desired, former, sinceMillis);
  }

  /**
   * Records that the engine accepts the new passwords, and the previous ones during the overlap.
   */
  KnownPasswords withRotationDone(SortedMap<String, String> desired, long nowMillis) {
    var before = new TreeMap<>(former);
    before.putAll(begun);
    before.putAll(differing(inForce, desired));
    return new KnownPasswords(desired, new TreeMap<>(), differing(before, desired), nowMillis);
  }

  /** Records that the engine accepts only the current passwords. */
  KnownPasswords withoutPrevious() {
    return new KnownPasswords(inForce, begun, new TreeMap<>(), sinceMillis);
  }

  /**
   * Returns the passwords that the engine may accept as secondary ones, which a further change
   * would not retain.
   */
  SortedMap<String, String> secondary() {
    var secondary = new TreeMap<>(former);
    if (!begun.isEmpty()) {
      secondary.putAll(differing(inForce, begun));
    }
    return secondary;
  }

  /** Returns the entries of the first map for users that have a different value in the other. */
  private static SortedMap<String, String> differing(
      Map<String, String> first, Map<String, String> other) {
    var differing = new TreeMap<>(first);
    differing.keySet().retainAll(other.keySet());
    differing.entrySet().removeIf(entry -> entry.getValue().equals(other.get(entry.getKey())));
    return differing;
  }

  String text() {
    var text = new StringBuilder();
    appendLines(text, IN_FORCE, inForce);
    appendLines(text, BEGUN, begun);
    appendLines(text, FORMER, former);
    return text.append("%s %d -%n".formatted(SINCE, sinceMillis)).toString();
  }

  /** Neither Secret keys nor base64 contain spaces. */
  private static void appendLines(StringBuilder text, String label, Map<String, String> values) {
    values.forEach((user, value) -> text.append("%s %s %s%n".formatted(label, user, value)));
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
