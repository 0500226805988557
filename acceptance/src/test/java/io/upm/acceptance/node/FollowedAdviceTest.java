package io.upm.acceptance.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Whoever adds advice to {@code upm status} adds a test that follows it on a node, or says here why
 * there is none. That a test which names a piece really gets it, {@link Advised} sees to.
 */
class FollowedAdviceTest {
  private static final Path TESTS = Path.of("src/test/java/io/upm/acceptance/node");
  private static final List<Path> CHOOSERS =
      List.of(
          Path.of("../upm-view/src/main/java/io/upm/view/advice/HintSelector.java"),
          Path.of("../upm-view/src/main/java/io/upm/view/advice/ProblemFinder.java"),
          Path.of("../upm-view/src/main/java/io/upm/view/advice/RootCauseFilter.java"),
          Path.of("../upm-view/src/main/java/io/upm/view/status/StatusAssembly.java"),
          Path.of("../upm-cli/src/main/java/io/upm/cli/text/StatusText.java"));
  private static final Pattern FOLLOWED = Pattern.compile("\\bremedy\\(\\s*\"(\\w+)\"");

  /** The scenario suite finds advice by its command. Scenario 2 follows this one. */
  private static final Set<String> FOLLOWED_BY_SCENARIOS = Set.of("RETRY_RESTORE");

  private static final Set<String> NOT_FOLLOWED =
      Set.of(
          // They say where to look when the cause isn't known, and mend nothing.
          "WAIT",
          "WAIT_FOR_ENGINE",
          "WAIT_FOR_TOPOLOGY",
          "POD",
          "AGENT_UNREACHABLE",
          "REACH",
          "RUNTIME");

  @Test
  void eachPieceIsFollowedOrListedHere() throws IOException {
    var followed = new TreeSet<>(FOLLOWED_BY_SCENARIOS);
    try (var tests = Files.newDirectoryStream(TESTS, "*IT.java")) {
      for (Path test : tests) {
        FOLLOWED
            .matcher(Files.readString(test))
            .results()
            .forEach(one -> followed.add(one.group(1)));
      }
    }

    assertThat(Remedies.names())
        .containsAll(followed)
        .filteredOn(name -> !followed.contains(name))
        .as("advice that no test follows")
        .containsExactlyInAnyOrderElementsOf(NOT_FOLLOWED);
  }

  @Test
  void whatChoosesAdviceHasNoneOfItsOwn() throws IOException {
    for (Path source : CHOOSERS) {
      assertThat(Files.readString(source))
          .as("%s", source)
          .doesNotContainPattern("\"[^\"\\n]*\\b(kubectl|upm) [a-z-]");
    }
  }
}
