package io.upm.operations.fleet;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How many sets have the change after each wave, such as {@code 1,10%,100%}. The last step is
 * always 100%, so that a list can't be mistaken for the sizes of the waves.
 */
public record WaveSizes(List<Step> steps) {
  private static final int ALL = 100;
  private static final Pattern STEP = Pattern.compile("([1-9]\\d{0,5})(%?)");

  /** A number of sets, or a percentage that is rounded up. */
  public record Step(int value, boolean percent) {
    int of(int sets) {
      return Math.min(sets, percent ? Math.ceilDiv(sets * value, ALL) : value);
    }
  }

  /**
   * Parses the value of {@code --waves}.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public static WaveSizes parse(String text) {
    var steps = new ArrayList<Step>();
    for (String word : text.split(",", -1)) {
      Matcher form = STEP.matcher(word.strip());
      if (!form.matches()) {
        throw invalid(text, "each entry is a number of sets or a percentage, and at least 1");
      }
      var step = new Step(Integer.parseInt(form.group(1)), !form.group(2).isEmpty());
      if (steps.stream()
          .anyMatch(one -> one.percent() == step.percent() && one.value() >= step.value())) {
        throw invalid(text, "each entry includes the earlier waves, so it must be larger");
      }
      steps.add(step);
    }
    if (!steps.getLast().equals(new Step(ALL, /* percent= */ true))) {
      throw invalid(text, "the last entry must be 100%");
    }
    return new WaveSizes(List.copyOf(steps));
  }

  /** Returns the size of each wave. A step that would add no set is left out. */
  public List<Integer> of(int sets) {
    var sizes = new ArrayList<Integer>();
    int reached = 0;
    for (Step step : steps) {
      if (step.of(sets) > reached) {
        sizes.add(step.of(sets) - reached);
        reached = step.of(sets);
      }
    }
    return sizes;
  }

  private static IllegalArgumentException invalid(String text, String rule) {
    return new IllegalArgumentException(
        "'%s' is not a list of waves such as 1,10%%,100%%: %s".formatted(text, rule));
  }
}
