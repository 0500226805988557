package io.upm.acceptance.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the manual's commands of other tools against what those tools refuse. */
class ClusterCommandsTest {
  /** CloudNativePG and Velero have these kinds too. */
  @Test
  void kubectlQualifiesBackupsAndDatabases() {
    assertThat(find("kubectl (-n \\S+ )?[a-z]+ (backup|database)s?(?![\\w.])")).isEmpty();
  }

  /** Kubernetes refuses a new Pod with the ephemeral container of an agent's upgrade. */
  @Test
  void veleroRestoresNoPods() {
    assertThat(find("velero restore create.*"))
        .isNotEmpty()
        .allMatch(command -> command.contains("--exclude-resources pods"));
  }

  private static List<String> find(String regex) {
    Pattern pattern = Pattern.compile(regex);
    return Pages.all().stream()
        .flatMap(page -> pattern.matcher(Pages.read(page)).results())
        .map(MatchResult::group)
        .toList();
  }
}
