package io.upm.testkit.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the scenarios, and selects some by their ids. */
final class ScenarioCatalog {
  private ScenarioCatalog() {}

  static List<Scenario> all() {
    return Stream.of(ScenarioSuite.class.getMethods())
        .flatMap(method -> Stream.ofNullable(method.getAnnotation(Scenario.class)))
        .sorted(Comparator.comparingInt(ScenarioCatalog::number).thenComparing(Scenario::id))
        .toList();
  }

  /**
   * Returns the ids that a selection such as {@code 4, 8b} stands for. A blank one stands for all.
   */
  static List<String> select(String selection) {
    List<Scenario> all = all();
    List<String> ids = all.stream().map(Scenario::id).toList();
    var selected = new ArrayList<String>();
    for (String word :
        Pattern.compile("[^,\\s]+").matcher(selection).results().map(MatchResult::group).toList()) {
      List<String> matches =
          all.stream()
              .filter(one ->
                  one.id().equalsIgnoreCase(word) || word.equals(String.valueOf(number(one))))
              .map(Scenario::id)
              .toList();
      if (matches.isEmpty()) {
        throw new IllegalArgumentException(
            "There is no scenario \"%s\". Choose from %s.".formatted(word, String.join(", ", ids)));
      }
      selected.addAll(matches);
    }
    return selected.isEmpty() ? ids : selected;
  }

  static int number(Scenario scenario) {
    return Integer.parseInt(scenario.id().replaceAll("\\D", ""));
  }
}
