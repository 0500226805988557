package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScenarioCatalogTest {
  @Test
  void scenariosAreNumberedWithoutGaps() {
    assertThat(ScenarioCatalog.select(" ")).doesNotHaveDuplicates();
    assertThat(ScenarioCatalog.all().stream().map(ScenarioCatalog::number).distinct())
        .containsExactlyElementsOf(IntStream.rangeClosed(1, 17).boxed().toList());
  }

  @Test
  void aNumberSelectsAllItsCasesAndNoLongerNumber() {
    assertThat(ScenarioCatalog.select(" 1, 4 8B,")).containsExactly("1", "4a", "4b", "8b");
  }

  @Test
  void anUnknownIdIsRefusedWithTheKnownOnes() {
    assertThatThrownBy(() -> ScenarioCatalog.select("4,99"))
        .hasMessageContainingAll("\"99\"", "4a, 4b");
  }

  @Test
  void aScenarioCannotBeSkippedWithoutAReason() {
    assertThatThrownBy(() -> Applicability.notApplicable(" ")).hasMessageContaining("reason");
    assertThatThrownBy(() -> Applicability.of(List.of())).hasMessageContaining("notApplicable");
  }
}
