package io.upm.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.Golden;
import io.upm.operations.StatusView;
import io.upm.operations.Views;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class StatusTextTest {
  @ParameterizedTest(name = "{0}")
  @MethodSource("screens")
  void drawsTheScreen(String file, StatusView view, boolean wide) {
    String text = draw(view, wide, Style.PLAIN);

    Golden.assertMatches(file, text);
  }

  static Stream<Arguments> screens() {
    return Stream.of(
        Arguments.of("healthy.txt", Views.healthy(), false),
        Arguments.of("healthy-wide.txt", Views.healthy(), true),
        Arguments.of("troubled.txt", Views.troubled(), false),
        Arguments.of("troubled-wide.txt", Views.troubled(), true),
        Arguments.of("without-units.txt", Views.withoutUnits(), false));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("screens")
  void narrowScreensFit120Columns(String file, StatusView view, boolean wide) {
    if (!wide) {
      assertThat(draw(view, false, Style.PLAIN).lines()).allMatch(line -> line.length() <= 120);
    }
  }

  @Test
  void commandsStayOnOneLineAtEveryWidth() {
    String restart = "upm restart unitset/orders -n shop";
    String patch =
        "kubectl patch unitset orders -p '{\"spec\": {\"units\": 3, \"paused\": false}}'";
    String advice =
        "Restart the set when it suits: %s. Or add a unit: %s".formatted(restart, patch);

    for (int width = 10; width < advice.length(); width++) {
      var lines = StatusText.wrap("", advice, width);
      assertThat(lines)
          .hasSizeGreaterThan(1)
          .anyMatch(line -> line.contains(restart))
          .anyMatch(line -> line.contains(patch));
      assertThat(String.join(" ", lines)).isEqualTo(advice);
    }
  }

  @Test
  void aProblemOfSeveralUnitsIsDescribedOnce() {
    StatusView view =
        Views.troubled()
            .withConcerns(
                List.of(
                    problem("db-0", "db-0 can't pull a:1: udp 10.0.0.1:4001->10.0.0.2:53"),
                    problem("db-1", "db-1 can't pull a:2"),
                    problem("db-2", "db-2 can't pull a:1: udp 10.0.0.1:4002->10.0.0.2:53")));

    assertThat(draw(view, false, Style.PLAIN))
        .containsOnlyOnce("can't pull a:1")
        .containsSubsequence(
            "Unit db-0", "The same problem affects db-2.\n    -> Fix it.\n  Unit db-1");
    assertThat(draw(view, true, Style.PLAIN)).contains("db-2 can't pull");
  }

  @Test
  void hundredsOfAlikeProblemsTakeAFewLines() {
    StatusView view =
        Views.troubled()
            .withConcerns(
                IntStream.range(0, 300).mapToObj(at -> problem("db-" + at, "It waits.")).toList());

    assertThat(draw(view, false, Style.PLAIN)).contains("289 more").doesNotContain("db-299");
    assertThat(draw(view, true, Style.PLAIN)).contains("db-299");
  }

  private static StatusView.Concern problem(String unit, String message) {
    return new StatusView.Concern(
        "Unit " + unit, "Ready=False", "NoPod", message, null, null, "Fix it.");
  }

  @Test
  void colourChangesNothingButColour() {
    String coloured = draw(Views.troubled(), false, Style.COLOUR);

    assertThat(coloured).contains("\u001B[31mnot Ready\u001B[0m");
    assertThat(coloured.replaceAll("\u001B\\[[0-9]*m", ""))
        .isEqualTo(draw(Views.troubled(), false, Style.PLAIN));
  }

  private static String draw(StatusView view, boolean wide, Style style) {
    return StatusText.render(view, new StatusText.Options(wide, style, Views.NOW));
  }
}
