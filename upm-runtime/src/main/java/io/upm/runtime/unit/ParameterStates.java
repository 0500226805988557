package io.upm.runtime.unit;

import io.upm.operations.plan.Redaction;
import io.upm.runtime.agent.AgentView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parameters of a unit whose running values differ from the desired ones. Agents report drift
 * as sentences, which start as {@link io.upm.spi.instance.LiveParameters#drift} specifies.
 *
 * @param effective the running values of drifted parameters, where the plugin quotes them
 */
record ParameterStates(
    List<String> pendingRestart, List<String> drifted, Map<String, String> effective) {
  static final ParameterStates NONE = new ParameterStates(List.of(), List.of(), Map.of());

  private static final Pattern DRIFT =
      Pattern.compile("(\\S+) (?:is|differs) (?:\"([^\"]*)\"(?=[ ,:;]|$))?");

  /** A sentence quotes the running value and the expected one. More quotes are part of a value. */
  private static final int MAX_QUOTES = 4;

  static ParameterStates of(AgentView.Config config) {
    var drifted = new TreeSet<String>();
    var effective = new TreeMap<String, String>();
    for (String sentence : config.drift()) {
      Matcher start = DRIFT.matcher(sentence);
      if (start.lookingAt()) {
        String name = start.group(1);
        drifted.add(name);
        if (start.group(2) != null
            && sentence.chars().filter(one -> one == '"').count() <= MAX_QUOTES
            && !Redaction.isSecret(name)) {
          effective.putIfAbsent(name, start.group(2));
        }
      }
    }
    return new ParameterStates(
        config.pendingRestart() ? List.copyOf(new TreeSet<>(config.restartFor())) : List.of(),
        List.copyOf(drifted),
        effective);
  }
}
