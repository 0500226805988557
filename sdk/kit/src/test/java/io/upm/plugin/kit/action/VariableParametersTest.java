package io.upm.plugin.kit.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VariableParametersTest {
  @Test
  void whatYamlMadeOfAValueIsTheEnginesTextAgain() {
    var given = new VariableParameters(Map.of("a", true, "b", 12, "c", "x"), "d", false, null);

    assertThat(given.texts("yes", "no"))
        .isEqualTo(Map.of("a", "yes", "b", "12", "c", "x", "d", "no"));
  }

  @Test
  void nothingAndListsAreRefusedWithOneMessage() {
    assertThatThrownBy(() -> new VariableParameters(Map.of(), null, null, null).texts("1", "0"))
        .hasMessage("spec.parameters.variables is missing: names and values of variables");
    assertThatThrownBy(
            () -> new VariableParameters(Map.of(), "a", List.of(1), null).texts("1", "0"))
        .hasMessage(
            "spec.parameters.variables.a: \"[1]\" is not allowed: text, a number or a boolean");
  }
}
